// Also runs under Wine.
/**
 * Random edits, editions and answers, compared with a model in which every step and option has a hidden id. The model
 * knows nothing of digests or stamps.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { stampActions } from "../../../src/teaching/lesson/editions/layout.ts";
import { continueHistory, findRewordedOptions } from "../../../src/teaching/lesson/editions/next-edition.ts";
import { resolveWork } from "../../../src/teaching/lesson/editions/resolve-work.ts";
import type { Lesson, LessonBlock } from "../../../src/teaching/lesson/lesson.ts";
import { actionLog, type LessonAction } from "../../../src/teaching/lesson/progress/action-log.ts";
import { compactLog } from "../../../src/teaching/lesson/progress/lesson-work.ts";
import { parseTestLesson } from "./lesson-page.ts";

const template = parseTestLesson(`---
title: T
summary: S
lab: ping
---

## H

:::choice{#q}
Q?

- [x] A
- [ ] B
:::
`);

interface Option {
	/** An unconfirmed rewording gives a new id. */
	id: number;
	text: string;
}
interface Step {
	readonly id: number;
	heading: string;
	/** Null in a step that has only text. */
	readonly options: Option[] | null;
}

class Model {
	steps: Step[] = [];
	lesson: Lesson;
	readonly log: LessonAction[] = [];
	/** By step id: the ids of the options that were chosen last. */
	readonly chosen = new Map<number, readonly number[]>();
	readonly completed = new Set<number>();
	/** Whether the student still has a release that writes no stamps, which ends with the first edition. */
	isUnstamped: boolean;
	#nextId = 0;
	readonly #pick: (count: number) => number;

	constructor(pick: (count: number) => number) {
		this.#pick = pick;
		this.steps = Array.from({ length: 4 }, () => this.#newStep());
		this.lesson = this.#render();
		this.isUnstamped = pick(2) === 0;
	}

	#newOption(): Option {
		return { id: ++this.#nextId, text: `Text ${this.#nextId}` };
	}

	#newStep(): Step {
		const options = this.#pick(3) === 0 ? null : Array.from({ length: 3 }, () => this.#newOption());
		return { id: ++this.#nextId, heading: `Heading ${this.#nextId}`, options };
	}

	#render(): Lesson {
		const steps = this.steps.map(({ id, heading, options }) => {
			const question = {
				...template.steps[0]?.blocks[0],
				id: `q${id}`,
				options: options?.map(({ text }) => ({ text, isRight: false, feedback: "" })),
			};
			const block = options === null ? { kind: "text", text: `About ${id}` } : question;
			return { heading, isOptional: false, blocks: [block as LessonBlock] };
		});
		return { ...template, steps };
	}

	#editList<Item>(items: Item[], create: () => Item): void {
		const change = this.#pick(4);
		const take = (): Item => items.splice(this.#pick(items.length), 1)[0] as Item;
		if (change === 0 && items.length > 2) take();
		if (change === 1 && items.length < 8) items.splice(this.#pick(items.length + 1), 0, create());
		if (change === 2) items.splice(this.#pick(items.length), 0, take());
	}

	publish(): void {
		const reworded: { option: Option; before: string }[] = [];
		this.#editList(this.steps, () => this.#newStep());
		for (const step of this.steps) {
			if (this.#pick(4) === 0) step.heading = `Heading ${++this.#nextId}`;
			if (step.options === null) continue;
			this.#editList(step.options, () => this.#newOption());
			const option = step.options[this.#pick(3 * step.options.length)];
			if (option === undefined) continue;
			reworded.push({ option, before: option.text });
			option.text += ` ${++this.#nextId}`;
		}
		const editions = { former: this.lesson, lesson: this.#render() };
		const offered = findRewordedOptions(editions);
		const confirmed = reworded.flatMap(({ option, before }) => {
			const offer = offered.find((each) => each.before === before && each.after === option.text);
			if (offer !== undefined && this.#pick(2) === 0) return offer.id;
			option.id = ++this.#nextId;
			return [];
		});
		this.lesson = { ...editions.lesson, history: continueHistory(editions, confirmed) };
		this.isUnstamped = false;
	}

	#append(action: LessonAction): void {
		const actions = this.isUnstamped ? [action] : stampActions({ lesson: this.lesson, isAssigned: false }, [action]);
		this.log.push(...actionLog.parse(JSON.parse(JSON.stringify(actions))));
	}

	/** Does some steps in order, from the first or, after an edition, from any. */
	work(): void {
		const first = this.isUnstamped ? 0 : this.#pick(this.steps.length);
		this.#append({ kind: "back", to: first });
		const steps = this.steps.slice(first, first + 1 + this.#pick(this.steps.length));
		for (const [offset, { id, options }] of steps.entries()) {
			if (options !== null) {
				const chosen = [...new Set([this.#pick(options.length), this.#pick(options.length)])];
				this.#append({ kind: "reopen", block: `q${id}` });
				this.#append({ kind: this.#pick(4) === 0 ? "draft" : "answer", block: `q${id}`, chosen, text: "" });
				this.chosen.set(
					id,
					chosen.map((position) => (options[position] as Option).id),
				);
			}
			if (offset === steps.length - 1) return;
			this.#append({ kind: "next", to: first + offset + 1 });
			this.completed.add(id);
		}
	}

	check(log: readonly LessonAction[]): void {
		const work = resolveWork(this.lesson, log);
		for (const [index, { id, options }] of this.steps.entries()) {
			if (index < work.passedStepCount) expect(work.missedSteps.includes(index)).toBe(!this.completed.has(id));
			if (options === null) continue;
			const chosen = this.chosen.get(id);
			const isOutdated = chosen?.some((chosenId) => !options.some((option) => option.id === chosenId)) === true;
			const block = work.blocks.get(`q${id}`);
			const shown = (block?.draft ?? block?.attempts.at(-1))?.chosen.map((position) => options[position]?.id);
			expect(shown).toEqual(isOutdated ? undefined : chosen);
			expect(work.outdated.has(`q${id}`)).toBe(isOutdated);
			if (chosen !== undefined) expect(Math.max(0, work.reached)).toBeGreaterThanOrEqual(index);
		}
	}
}

test("through any editions, an answer stays the same options or is outdated, and no unseen step is done", async () => {
	const seen = { outdated: 0, missed: 0, carried: 0 };
	await fc.assert(
		fc.property(fc.noBias(fc.iterator(fc.nat(9_999), { minLength: Infinity })), (numbers) => {
			const pick = (count: number): number => numbers.next().value! % count;
			const model = new Model(pick);
			for (let round = 0; round < 10; round++) {
				// Several editions in a row are skipped ones.
				if (pick(2) === 0) model.publish();
				else model.work();
				model.check(model.log);
				model.check(compactLog(model.log));
			}
			const work = resolveWork(model.lesson, model.log);
			seen.outdated += work.outdated.size;
			seen.missed += work.missedSteps.length;
			seen.carried += Object.keys(model.lesson.history?.formerOptions ?? {}).length;
		}),
		{ seed: 80, numRuns: 150 },
	);
	expect(Math.min(...Object.values(seen))).toBeGreaterThan(30);
});
