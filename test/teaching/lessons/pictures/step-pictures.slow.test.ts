/**
 * Goes through every lesson with the window's own controller and components. Each node that a step names must be drawn
 * in that step, and each injected fault must be visible in the first picture after it.
 */
import { expect, test, vi } from "vitest";
import { estimateWidth } from "../../../../src/drawing/text/fonts.ts";
import { readLesson } from "../../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { isFaultHidden } from "../../../../src/renderer/features/lessons/hidden-fault.ts";
import { isDescribed, shownBlocks } from "../../../../src/renderer/features/lessons/shown-blocks.ts";
import type { LessonController } from "../../../../src/renderer/features/lessons/state/lesson-controller.ts";
import type { LessonRun } from "../../../../src/renderer/features/lessons/state/lesson-run.ts";
import { chooseMainAction } from "../../../../src/renderer/features/lessons/state/lesson-state.ts";
import { uninvolvedNames } from "../../../../src/renderer/features/lessons/walkthrough/scene.ts";
import { parseLiveLine } from "../../../../src/shared/command/command-grammar.ts";
import { targetsOf } from "../../../../src/shared/command/command-resolution.ts";
import { verticesOf } from "../../../../src/shared/command/command-targets.ts";
import { describeFaults } from "../../../../src/shared/command/fault-events.ts";
import { nullOnError } from "../../../../src/shared/errors.ts";
import type { NodeView } from "../../../../src/shared/events/snapshot.ts";
import type { LessonBlock } from "../../../../src/teaching/lesson/lesson.ts";
import { findOpenBlock, isRunBlock, type LessonProgress } from "../../../../src/teaching/lesson/progress/progress.ts";
import { pathLessonIds } from "../../../support/teaching/lesson-ids.ts";
import { setUpTab } from "../lesson-page.ts";
import type { LessonTab } from "../lesson-tab.ts";
import {
	displayedRuns,
	drawsNode,
	findUnmarked,
	lacksClickTarget,
	renderStage,
	waitUntilShown,
} from "./stage-picture.ts";

vi.hoisted(() => vi.stubGlobal("matchMedia", () => new EventTarget()));
vi.mock("uplot", () => ({ default: {} }));
vi.mock("../../../../src/renderer/views/drawing/use-log-query.ts", () => import("./loading-hooks.ts"));
vi.mock("../../../../src/renderer/views/drawing/use-run-facts.ts", () => import("./loading-hooks.ts"));
vi.mock("../../../../src/renderer/views/caption-feed.ts", () => import("./loading-hooks.ts"));
vi.mock("../../../../src/renderer/drawing/canvas.ts", async (importOriginal) => ({
	...(await importOriginal<object>()),
	measureTextWidth: (text: string) => estimateWidth(text, 17),
}));
// The stage of a 1280x720 window.
vi.mock("../../../../src/renderer/views/drawing/use-drawing-size.ts", () => ({
	useDrawingSize: () => ({ width: 843, height: 480 }),
}));

/** In the first lessons, the student causes the faults by clicking the drawing. */
const chapterLessonCount = 16;

let tab: LessonTab;
setUpTab((newTab) => {
	tab = newTab;
});

/** What the student reads beside the picture. Hints, explanations and notes may speak of other cases. */
function textsOf(block: LessonBlock): readonly string[] {
	if (block.kind === "show") return [block.heading];
	if (block.kind === "result") return [block.happened];
	if (block.kind === "note" || !("text" in block)) return [];
	return [block.text, ...("options" in block ? block.options.map(({ text }) => text) : [])];
}

/** A name such as "shop" is also a word, so it counts only as code. */
function namesIn(text: string, { controller }: LessonRun): readonly string[] {
	const mentions = [...text.replaceAll(/\{[^}]*\}/g, "").matchAll(/`([\w-]+)`|([a-z][\w-]*-\d+)/g)];
	const words = mentions.map(([, code, plain]) => code ?? plain);
	return controller.plan.nodes.map(({ name }) => name).filter((name) => words.includes(name));
}

function describeFault({ status, factorMilli, faults, hardware }: NodeView): string {
	const isClockWrong = (hardware?.clockStepUs ?? 0) !== 0;
	const labels = [status === "down" || status === "paused" ? status : "", factorMilli > 1_000 ? "slow" : ""];
	return [...labels, isClockWrong ? "wrong clock" : "", ...describeFaults(faults ?? {})].filter(Boolean).join(", ");
}

/** The nodes that the lesson's commands name, and that have a fault at the displayed time. */
function listFaultyNodes({ controller, point }: LessonRun): readonly (readonly [node: number, fault: string])[] {
	const lines = [...point.setup.commands, ...point.commands.map(({ line }) => line)];
	const rules = lines.flatMap((line) => nullOnError(() => parseLiveLine(line, controller.plan)) ?? []);
	const targets = verticesOf(rules.flatMap(({ template }) => ("nodes" in template ? targetsOf(template) : [])));
	const nodes = controller.state.shown?.view.nodes ?? [];
	return targets.map((node) => [node, describeFault(nodes[node] as NodeView)] as const).filter(([, fault]) => fault);
}

/** A run that never meets its event pauses at its upper bound, which says nothing about the event. */
function listMissedPauses(progress: LessonProgress): readonly string[] {
	return progress
		.flatMap(({ blocks }) => blocks)
		.flatMap(({ block, after, compared }) =>
			isRunBlock(block) && block.waitFor?.kind === "event" && (compared ?? after)?.atUs === block.untilUs
				? `"${block.button}" does not pause at its event ${block.waitFor.event}`
				: [],
		);
}

class PictureCheck {
	readonly #lesson: LessonController;
	readonly #problems = new Set<string>();
	/** By step. A node may be missing from a picture if another one of the step has it. */
	readonly #named = new Map<string, Set<string>>();
	readonly #drawn = new Map<string, Set<string>>();
	readonly #checkedFaults = new Set<string>();

	constructor(lesson: LessonController) {
		this.#lesson = lesson;
	}

	get #place(): string {
		const { lesson, step } = this.#lesson.state;
		return `${lesson.id}, step ${step.index + 1} (${step.heading})`;
	}

	get problems(): readonly string[] {
		const undrawn = [...this.#named].flatMap(([place, names]) => {
			const missing = [...names].filter((name) => !this.#drawn.get(place)?.has(name));
			return missing.length === 0 ? [] : `${place}: named, but not drawn: ${missing.join(", ")}`;
		});
		return [...undrawn, ...this.#problems];
	}

	async lookAtStep(): Promise<void> {
		const { step, run } = this.#lesson.state;
		if (run === null) return;
		const texts = [step.heading, ...step.blocks.flatMap(({ block }) => textsOf(block))];
		const named = new Set([...(this.#named.get(this.#place) ?? []), ...namesIn(texts.join("\n"), run)]);
		const drawn = this.#drawn.get(this.#place) ?? new Set();
		this.#named.set(this.#place, named);
		this.#drawn.set(this.#place, drawn);
		await this.#checkFaults();
		if ([...named].every((name) => drawn.has(name))) return;
		const markup = await renderStage(this.#lesson);
		for (const name of named) if (drawsNode(markup, name)) drawn.add(name);
	}

	/** Call before the step's button is pressed. */
	async lookAtButton(): Promise<void> {
		const { lesson, step, run } = this.#lesson.state;
		const block = step.blocks.at(-1)?.block;
		const isInChapter = (lesson.number ?? Number.POSITIVE_INFINITY) <= chapterLessonCount;
		if (!isInChapter || run === null || block?.kind !== "continue" || block.commands.length === 0) return;
		if (lacksClickTarget(await renderStage(this.#lesson)))
			this.#problems.add(`${this.#place}: the target of "${block.button}" cannot be clicked`);
	}

	/** Call before a step is left. Its last picture must not have a neutral heading, such as "The run at 16.8 s". */
	lookAtHeading(): void {
		const { state } = this.#lesson;
		const { lesson, step, run, compared } = state;
		const isInChapter = (lesson.number ?? Number.POSITIVE_INFINITY) <= chapterLessonCount;
		if (!isInChapter || run === null || run.point.atUs === 0 || compared !== null) return;
		const hasTask = step.blocks.some(({ block }) => block.kind === "wait" || block.kind === "task");
		if (hasTask && !shownBlocks(state).some((shown) => isDescribed(shown, run.point)))
			this.#problems.add(`${this.#place}: no heading describes the result of the task`);
	}

	async #checkFaults(): Promise<void> {
		if (isFaultHidden(this.#lesson.state)) return;
		for (const run of displayedRuns(this.#lesson)) {
			const { controller } = run;
			await waitUntilShown(run);
			const keyOf = (fault: readonly unknown[]): string => `${JSON.stringify(run.point.setup)} ${fault}`;
			const faults = listFaultyNodes(run).filter((fault) => !this.#checkedFaults.has(keyOf(fault)));
			if (faults.length === 0) continue;
			for (const fault of faults) this.#checkedFaults.add(keyOf(fault));
			const unmarked = await findUnmarked(
				this.#lesson,
				run,
				faults.map(([node]) => node),
			);
			for (const [node, fault] of faults)
				if (unmarked.includes(node))
					this.#problems.add(
						`${this.#place}: ${controller.plan.nodes[node]?.name} (${fault}) is drawn without its fault`,
					);
		}
	}

	/** The nodes that take part in a walkthrough are always drawn: in a row of their own, if need be. */
	async lookAtWalkthrough(): Promise<void> {
		const { walk, run: mainRun, compared } = this.#lesson.state;
		const run = walk?.block.isOfComparedRun ? compared : mainRun;
		if (walk === null || run === null) return;
		const uninvolved = uninvolvedNames(run.controller.plan, walk.moments);
		let markup: string | undefined;
		for (const [index, sentence] of walk.sentences.entries())
			for (const name of namesIn(`${sentence} ${walk.questions[index]?.text ?? ""}`, run)) {
				if (!uninvolved.includes(name)) continue;
				markup ??= await renderStage(this.#lesson);
				if (!drawsNode(markup, name))
					this.#problems.add(`${this.#place}, sentence ${index + 1}: named, but not drawn: ${name}`);
			}
	}
}

test.each(pathLessonIds())("the steps of %s draw the nodes that they name, and mark their faults", async (id) => {
	await tab.openLesson(readLesson(id).lesson);
	const { lesson } = tab;
	const check = new PictureCheck(lesson);
	const lastIndex = lesson.state.lesson.steps.length - 1;
	for (;;) {
		const { step, isOnSummary } = lesson.state;
		if (!isOnSummary) await check.lookAtStep();
		if (!isOnSummary && step.blocks.every(({ block, status }) => status !== "open" || isRunBlock(block)))
			check.lookAtHeading();
		if (step.index === lastIndex && findOpenBlock(step) === undefined) break;
		const action = chooseMainAction(lesson.state);
		if (isOnSummary) await lesson.openOptional();
		else if (action.kind === "walk") {
			await lesson.performMainAction();
			await check.lookAtWalkthrough();
			await lesson.walkthrough.close();
		} else if (action.kind === "run") {
			await check.lookAtButton();
			await lesson.performMainAction();
		} else if (action.kind === "next") await lesson.performMainAction();
		else await lesson.revealSolution();
		expect(tab.errors).toEqual([]);
		expect(lesson.state.step === step && !isOnSummary, "the lesson is stuck").toBe(false);
	}
	expect([...check.problems, ...listMissedPauses(lesson.state.progress)]).toEqual([]);
});
