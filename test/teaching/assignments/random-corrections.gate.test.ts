// Also runs under Wine.
/** Marks hand-ins from random editions, and compares the points with a model that gives every option a hidden id. */
import { afterAll, expect, test } from "vitest";
import { required } from "../../../src/shared/errors.ts";
import type { AssignmentKey } from "../../../src/teaching/assignment/assignment.ts";
import { firstSeeds } from "../../support/depth.ts";
import { type DrawBelow, drawsOf } from "../../support/programs/random-modules.ts";
import { makeTestAssignment, trustingTester } from "../../support/teaching/assignment.ts";
import { mark, Pupil, plan } from "../../support/teaching/corrections.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

/** An id changes when the meaning does. A text changes whenever the teacher edits it. */
interface Item {
	id: number;
	text: string;
}
interface Question extends Item {
	readonly name: string;
	/** Empty for a number question. */
	options: Item[];
	/** The id of the right option, or the number. */
	right: number;
	points: number;
}
interface Answer {
	readonly question: number;
	/** Like `Question.right`. */
	readonly value: number;
}

class Teacher {
	questions: Question[] = [];
	/** The questions after each correction, oldest first. */
	readonly states: Question[][] = [];
	readonly #below: DrawBelow;
	#nextId = 1;
	#confirmedTexts: string[] = [];

	constructor(below: DrawBelow) {
		this.#below = below;
		for (let count = 0; count < 4; count++) this.#add();
		this.states.push(structuredClone(this.questions));
	}

	pick<Value>(values: readonly Value[]): Value {
		return required(values[this.#below(values.length)], "a value");
	}

	#newItem(): Item {
		return { id: this.#nextId, text: `Text ${this.#nextId++}` };
	}

	#add(): void {
		const options = Array.from({ length: this.pick([0, 4, 4]) }, () => this.#newItem());
		const question = { ...this.#newItem(), name: `q${this.#nextId}`, options, right: options[0]?.id ?? 1, points: 2 };
		this.questions.splice(this.#below(this.questions.length + 1), 0, question);
	}

	#reword(item: Item, isSame: boolean): void {
		const { id, text } = this.#newItem();
		item.text = text;
		if (isSame) this.#confirmedTexts.push(text);
		else item.id = id;
	}

	#edit(question: Question): void {
		const option = question.options.length === 0 ? undefined : this.pick(question.options);
		const edits = [
			() => this.#reword(question, true),
			() => this.#reword(question, false),
			() => option && this.#reword(option, true),
			() => option && option.id !== question.right && this.#reword(option, false),
			() => question.options.reverse(),
			() => this.questions.reverse(),
			() => this.#add(),
			() => this.questions.length > 2 && this.questions.splice(this.questions.indexOf(question), 1),
			() => Object.assign(question, { right: option?.id ?? 1 + this.#below(2) }),
			() => Object.assign(question, { points: 1 + this.#below(3) }),
			() => {
				if (question.options.length <= 2) return;
				question.options = question.options.filter((other) => other !== option);
				if (option?.id === question.right) question.right = this.pick(question.options).id;
			},
		];
		this.pick(edits)();
	}

	get lesson(): string {
		const steps = this.questions.map(({ name, text, options, right }) => {
			const list = options.map((option) => `- [${option.id === right ? "x" : " "}] ${option.text}`).join("\n");
			const block =
				options.length === 0
					? `:::number{#${name} answer=${right}}\n${text}`
					: `:::choice{#${name}}\n${text}\n\n${list}`;
			return `## About ${text}\n\n${block}\n:::\n`;
		});
		return `---\ntitle: One link\nsummary: Questions.\nlab: ping\n---\n\n${steps.join("\n")}`;
	}

	async correct(key: AssignmentKey): Promise<AssignmentKey> {
		this.#confirmedTexts = [];
		for (const question of this.questions.filter(() => this.#below(3) > 0)) this.#edit(question);
		this.states.push(structuredClone(this.questions));
		const points = Object.fromEntries(this.questions.map(({ name, points: value }) => [`one-link/${name}`, value]));
		const choices = { points, add: Object.keys(points) };
		const { rewordings } = plan(key, this.lesson, choices).review;
		const confirmed = rewordings.filter(({ after }) => this.#confirmedTexts.includes(after)).map(({ id }) => id);
		return plan(key, this.lesson, { ...choices, confirmed }).verify(trustingTester);
	}

	/** Null if the teacher must decide. */
	expectedPoints({ name, points }: Question, answer: Answer | undefined, seen: readonly Question[]): number | null {
		if (answer === undefined) return seen.some((question) => question.name === name) ? 0 : null;
		const fits = ({ id, options }: Question): boolean =>
			id === answer.question && (options.length === 0 || options.some((option) => option.id === answer.value));
		return required(this.states.flat().findLast(fits), "the question as asked").right === answer.value ? points : 0;
	}
}

test.each(firstSeeds(6, 200))("one key marks the hand-ins of all editions, with seed %i", async (seed) => {
	const below = drawsOf(seed);
	const teacher = new Teacher(below);
	let key = await makeTestAssignment({ lesson: teacher.lesson, seeds: 1 });
	const students = [1, 2, 3].map((number) => ({
		pupil: new Pupil(`${seed} ${number}`, key),
		answers: new Map<string, Answer>(),
	}));
	const handIns: {
		readonly path: string;
		readonly answers: ReadonlyMap<string, Answer>;
		readonly seen: readonly Question[];
	}[] = [];
	for (let round = 0; round < 5; round++) {
		for (const { pupil, answers } of students.filter(() => below(2) === 0)) {
			pupil.open(key);
			for (const { id, name, options } of teacher.questions.filter(() => below(2) === 0)) {
				const option = options.length === 0 ? undefined : teacher.pick(options);
				const value = option?.id ?? 1 + below(2);
				pupil.answer(name, option === undefined ? String(value) : [option.text]);
				answers.set(name, { question: id, value });
			}
			handIns.push({ path: pupil.handIn(folder.path), answers: new Map(answers), seen: [...teacher.questions] });
		}
		key = await teacher.correct(key);
	}
	expect(handIns.length).toBeGreaterThan(0);
	for (const { path, answers, seen } of handIns) {
		const { questions, flags } = mark(path, key);
		const expected = teacher.questions.map((question) => [
			question.name,
			teacher.expectedPoints(question, answers.get(question.name), seen),
		]);
		expect(
			questions.map(({ question, points }) => [question, points]),
			path,
		).toEqual(expected);
		expect(flags).toEqual([]);
	}
});
