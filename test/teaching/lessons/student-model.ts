/**
 * A model-based test of the lesson page's controller, the progress database and automatic marking. A simulated student
 * with two tabs randomly idles, makes mistakes, skips, changes answers, goes back and reloads. The model records every
 * answer that a tab has acknowledged, and checks that a task reports a dead end exactly if it is in one.
 */

import * as fc from "fast-check";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { makeAssignment } from "../../../src/main/teaching/assignment/new-assignment.ts";
import {
	createPlanCache,
	type LessonText,
	lessonsFolder,
	parseWithLabs,
	readLessonText,
} from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { chooseMainAction, isAtEnd } from "../../../src/renderer/features/lessons/state/lesson-state.ts";
import { RunPlayer } from "../../../src/renderer/features/lessons/state/run-player.ts";
import { parseDelayedCommand } from "../../../src/shared/command/delayed-command.ts";
import { assert } from "../../../src/shared/errors.ts";
import type { AssignmentKey } from "../../../src/teaching/assignment/assignment.ts";
import { questionsOf } from "../../../src/teaching/assignment/questions.ts";
import { findValidOrder, orderedOperations } from "../../../src/teaching/lesson/consistency/orders.ts";
import type { Lesson, LessonBlock } from "../../../src/teaching/lesson/lesson.ts";
import type { AnswerInput } from "../../../src/teaching/lesson/progress/action-log.ts";
import { type BlockProgress, isRunBlock, isTaskBlock } from "../../../src/teaching/lesson/progress/progress.ts";
import { defaultLessonSeed, isSameState } from "../../../src/teaching/lesson/progress/simulation.ts";
import { isRight } from "../../../src/teaching/lesson/questions/verdict.ts";
import { stableHash } from "../../../src/teaching/lesson/shuffle.ts";
import { type TestLab, testLab } from "../../support/hosts/lab-window.ts";
import { trustingTester } from "../../support/teaching/assignment.ts";
import { LessonTab } from "./lesson-tab.ts";
import { attemptTask } from "./task-driver.ts";
import { findRecovery, solutionOf } from "./task-recovery.ts";

interface Model {
	/** The lesson, including its correct answers. */
	readonly solved: Lesson;
	/** The acknowledged answers by block key. `isRight` is null if the model does not know the correct answer. */
	readonly acknowledged: Map<string, { readonly input: AnswerInput; readonly isRight: boolean | null }>;
}

/** One student action. `choice` is a random number that varies the input. */
type Behaviour = (model: Model, tab: LessonTab, choice: number) => Promise<void>;

const getPlan = createPlanCache();
const hourMs = 3_600_000;
const actionsMax = 100;
const questionKinds: readonly string[] = ["choice", "number", "order", "history", "write"];

const isAssignedQuestion = (tab: LessonTab): boolean =>
	tab.lesson.state.isAssigned && questionKinds.includes(tab.openBlock?.block.kind ?? "");

function buildInput(
	solvedBlock: LessonBlock,
	shownBlock: LessonBlock,
	{ isMistake, choice }: { readonly isMistake: boolean; readonly choice: number },
): AnswerInput {
	// An assignment shuffles the options.
	if ("options" in solvedBlock && "options" in shownBlock)
		return {
			text: "",
			chosen: solvedBlock.options
				.filter((option) => option.isRight !== isMistake)
				.map((option) => shownBlock.options.findIndex(({ text }) => text === option.text))
				.slice(0, isMistake ? 1 : undefined)
				.toSorted((a, b) => a - b),
		};
	if (solvedBlock.kind === "order" && shownBlock.kind === "order")
		return {
			text: "",
			chosen: (isMistake ? solvedBlock.items.toReversed() : solvedBlock.items).map((item) =>
				shownBlock.items.indexOf(item),
			),
		};
	if (solvedBlock.kind === "history") {
		const order = findValidOrder(solvedBlock);
		const deniesOrder = (order === undefined) !== isMistake;
		return deniesOrder ? { chosen: [], text: "none" } : { chosen: order ?? orderedOperations(solvedBlock), text: "" };
	}
	if (solvedBlock.kind === "number")
		return { chosen: [], text: isMistake ? "-77" : String(Number(solvedBlock.answer) || 6) };
	if (solvedBlock.kind === "try") return { chosen: [], text: String(Number(solvedBlock.solution) + Number(isMistake)) };
	return { chosen: [], text: solvedBlock.kind === "select" ? `event ${choice}` : `Answer ${choice} <b>{=}` };
}

/** Whether the open task has had a single turn, in a run that earlier tasks left as their solutions do. */
function isOnlyMistake(solved: Lesson, tab: LessonTab): boolean {
	const { key = "", before } = tab.openBlock ?? {};
	const { work, isAssigned } = tab.lesson.state;
	const turnCount = work.blocks.get(key)?.moves.filter(({ kind }) => kind === "advance").length;
	if (turnCount !== 1 || before == null || solved.id in reductions) return false;
	const intended = attemptTask({ lesson: solved.id, task: key, inputs: [] }).progress.before;
	// An assignment embeds the text of the same lab.
	return intended !== null && isSameState(isAssigned ? { ...before, setup: intended.setup } : before, intended);
}

/**
 * A task that reports a dead end is solved by none of its solutions, and offers a way out as the main action. A task
 * that none of them solves reports a dead end.
 * @param isSearchComplete the known solutions cover this attempt, so that their failure shows a dead end. That holds
 * for a single mistake in the run that the lesson intends; several faults can need a solution that nobody wrote down.
 */
function expectTrueDeadEnd(
	solved: Lesson,
	tab: LessonTab,
	{ isSearchComplete }: { readonly isSearchComplete: boolean },
): void {
	const { state } = tab.lesson;
	const { openBlock } = tab;
	if (openBlock?.clock == null || openBlock.before === null) return;
	const { key, before: start, clock, deadEnd } = openBlock;
	const block = solved.steps[state.step.index]?.blocks[state.step.blocks.indexOf(openBlock)];
	assert(block?.kind === "wait" || block?.kind === "task", "only tasks have a clock");
	expect(["restart", "skip"].includes(chooseMainAction(state).kind), key).toBe(deadEnd !== null);
	if (deadEnd === null && !isSearchComplete && !clock.isExhausted) return;
	const moves = state.work.blocks.get(key)?.moves ?? [];
	const recovery = findRecovery({ lesson: solved.id, key, block, start, moves });
	const attempt = `${key} after ${JSON.stringify(moves)}`;
	if (deadEnd === null) expect(recovery, `${attempt} reports no dead end, so it can be solved`).not.toBeNull();
	else expect(recovery, `${attempt} reports a dead end, so it cannot be solved`).toBeNull();
}

async function attemptOpenBlock(
	{ solved: lesson, acknowledged }: Model,
	tab: LessonTab,
	options: { readonly isMistake: boolean; readonly choice: number },
): Promise<void> {
	const { step, isOnSummary } = tab.lesson.state;
	const openBlock = tab.openBlock;
	if (isOnSummary) return step.isOptional ? tab.lesson.back() : tab.lesson.openOptional();
	if (openBlock === undefined || isRunBlock(openBlock.block)) return tab.lesson.performMainAction();
	if (openBlock.block.kind === "walkthrough") {
		await tab.lesson.performMainAction();
		tab.lesson.walkthrough.goTo(options.choice % openBlock.block.sentences.length);
		tab.lesson.walkthrough.answer(options.choice % 2);
		return tab.lesson.walkthrough.close();
	}
	const solvedBlock = lesson.steps[step.index]?.blocks[step.blocks.indexOf(openBlock)] ?? openBlock.block;
	if (solvedBlock.kind === "wait" || solvedBlock.kind === "task") {
		const nodes = openBlock.before === null ? [] : getPlan(openBlock.before.setup).nodes;
		if (options.isMistake) {
			await tab.lesson.command(
				`${options.choice % 2 === 0 ? "crash" : "pause"} ${nodes[options.choice % nodes.length]?.name}`,
			);
			return expectTrueDeadEnd(lesson, tab, { isSearchComplete: isOnlyMistake(lesson, tab) });
		}
		const start = openBlock.before;
		for (const line of start === null ? [] : solutionOf({ block: solvedBlock, start }))
			if (tab.openBlock?.key === openBlock.key) await tab.lesson.command(parseDelayedCommand(line).command);
	} else {
		const input = buildInput(solvedBlock, openBlock.block, options);
		await (solvedBlock.kind === "select" ? tab.lesson.submit(openBlock, input) : tab.answer(input));
		const isAnswerKnown =
			solvedBlock.kind === "choice" ||
			solvedBlock.kind === "order" ||
			solvedBlock.kind === "history" ||
			(solvedBlock.kind === "number" && !Number.isNaN(Number(solvedBlock.answer)));
		const isAccepted =
			tab.lesson.state.isAssigned ||
			solvedBlock.kind === "write" ||
			solvedBlock.kind === "predict" ||
			(isAnswerKnown && !options.isMistake);
		const isFinal = solvedBlock.kind === "predict" && acknowledged.has(openBlock.key);
		if (isAccepted && !isFinal && solvedBlock.kind !== "try" && solvedBlock.kind !== "select")
			acknowledged.set(openBlock.key, { input, isRight: isAnswerKnown ? !options.isMistake : null });
		if (isAccepted && solvedBlock.kind !== "try") expect(tab.block(openBlock.key).status).toBe("done");
	}
	if (!options.isMistake && tab.openBlock?.key === openBlock.key) await tab.lesson.skip();
}

const behaviours = {
	progress: (model, tab, choice) => attemptOpenBlock(model, tab, { isMistake: false, choice }),
	mistake: (model, tab, choice) => attemptOpenBlock(model, tab, { isMistake: true, choice }),
	back: (_, tab) => tab.lesson.back(),
	restart: (_, tab) => tab.lesson.restartStep(),
	async wait({ solved }, tab) {
		if (tab.openBlock?.clock == null) return;
		await tab.lesson.command();
		expectTrueDeadEnd(solved, tab, { isSearchComplete: false });
	},
	skip: (_, tab) =>
		isTaskBlock(tab.openBlock?.block) || isAssignedQuestion(tab) ? tab.lesson.skip() : Promise.resolve(),
	reveal: (_, tab) =>
		isTaskBlock(tab.openBlock?.block) && !tab.lesson.state.isAssigned ? tab.lesson.revealSolution() : Promise.resolve(),
	/** "Change my answer" withdraws an acknowledged answer. */
	async reopen({ acknowledged }, tab) {
		const target = tab.lesson.state.step.blocks.findLast(
			({ block, status }) => questionKinds.includes(block.kind) && status !== "open",
		);
		if (target === undefined || !tab.lesson.state.isAssigned) return;
		acknowledged.delete(target.key);
		await tab.lesson.reopen(target);
	},
	async pause(_, tab) {
		const { progress, work } = tab.lesson.state;
		await vi.advanceTimersByTimeAsync(hourMs);
		await tab.lesson.settled;
		expect(tab.lesson.state.progress).toBe(progress);
		expect(tab.lesson.state.work).toBe(work);
	},
	async reload({ acknowledged }, tab) {
		await tab.lesson.refresh();
		const { progress } = tab.lesson.state;
		await tab.reload();
		expect(tab.lesson.state.progress).toEqual(progress);
		for (const [key, { input }] of acknowledged)
			expect(tab.block(key), key).toMatchObject({ status: "done", answer: input });
	},
} satisfies { readonly [name: string]: Behaviour };

const behaviourName = fc.oneof(
	{ weight: 4, arbitrary: fc.constant("progress" as const) },
	{ weight: 2, arbitrary: fc.constant("mistake" as const) },
	{ weight: 3, arbitrary: fc.constantFrom("back", "restart", "wait", "pause", "reload") },
	{ weight: 1, arbitrary: fc.constantFrom("skip", "reveal", "reopen") },
);

const command = fc.tuple(behaviourName, fc.constantFrom(0, 0, 0, 1), fc.nat(50)).map(
	([name, tabIndex, choice]): fc.AsyncCommand<Model, readonly [LessonTab, LessonTab]> => ({
		check: () => true,
		run: (model, tabs) => behaviours[name](model, tabs[tabIndex], choice),
		toString: () => `${name}(tab ${tabIndex}, ${choice})`,
	}),
);

async function expectMarksToMatchPage(
	{ acknowledged, solved }: Model,
	tab: LessonTab,
	key: AssignmentKey,
): Promise<void> {
	const { questions, flags } = await tab.handIn(key);
	const { lines } = await tab.handInContent(key);
	expect(flags).toEqual([]);
	expect(questions.map(({ question }) => question)).toEqual(questionsOf(solved).map(({ id }) => id));
	expect(questions.map(({ asked, answer }) => [asked, answer])).toEqual(
		lines.map(({ question, answer }) => [question, answer]),
	);
	for (const { question, kind, state, atUs } of questions) {
		const pageProgress: BlockProgress = tab.block(question);
		const expected =
			kind === "task" || kind === "try" ? isRight(pageProgress.verdict) : (acknowledged.get(question)?.isRight ?? null);
		if (expected !== null) expect(state === "right", question).toBe(expected);
		expect(atUs, question).toBe(pageProgress.after?.atUs ?? 0);
	}
}

/**
 * Text replacements that run the two largest lessons on about a tenth of their cluster. Their steps and blocks stay the
 * same, and their tasks stay solvable. tasks.slow.test.ts and every-lesson.slow.test.ts run them at full size.
 */
const reductions: { readonly [lesson: string]: readonly (readonly [original: string, replacement: string])[] } = {
	"files-on-cheap-drives": [["\nparameters: { ", "\nparameters: { machinesEach: 1, drivesEach: 110, sparesEach: 10, "]],
	"fifty-servers": [
		["\nvariant: no-faults", "\nvariant: no-faults\nparameters: { ratePerSecond: 850 }"],
		["solution=50", "solution=6"],
		["solution=47", "solution=5"],
		["servers=36", "servers=4"],
		["servers=36", "servers=4"],
		["servers=36", "servers=4"],
	],
};

function readReducedLesson(id: string): LessonText {
	const source = readLessonText(`${lessonsFolder()}/${id}/lesson.md`);
	let { text } = source;
	for (const [original, replacement] of reductions[id] ?? []) {
		expect(text).toContain(original);
		text = text.replace(original, replacement);
	}
	return { ...source, text };
}

/**
 * Runs random action sequences on a lesson, in practice mode and as an assignment. `QUORATE_SEEDS` sets the number of
 * sequences.
 */
async function checkLesson(lab: TestLab, id: string, { seed }: { readonly seed: number }): Promise<void> {
	const text = readReducedLesson(id);
	const solved = parseWithLabs(text, getPlan).lesson;
	const lessons = [{ text, isOpen: true, questions: [] }];
	const originalKey = await makeAssignment({ title: id, lessons, seeds: 1, points: {} }, trustingTester);
	// Use the seed of practice mode, so that both modes share the cached runs.
	const parts = originalKey.assignment.parts.map(({ cases }) => ({
		cases: cases.map((assignedCase) => ({ ...assignedCase, seeds: [defaultLessonSeed] })),
	}));
	const key: AssignmentKey = { ...originalKey, assignment: { ...originalKey.assignment, parts } };
	const property = fc.property(fc.array(command, { minLength: 45, maxLength: 60 }), async (commands) => {
		for (const isAssigned of [false, true]) {
			const firstTab = new LessonTab(lab);
			await (isAssigned ? firstTab.openAssignment(key) : firstTab.practise(solved));
			const secondTab = await firstTab.duplicate();
			const model: Model = { solved, acknowledged: new Map() };
			try {
				await fc.asyncModelRun(() => ({ model, real: [firstTab, secondTab] as const }), commands);
				for (let actionCount = 0; actionCount < actionsMax && !isAtEnd(firstTab.lesson.state); actionCount++)
					await behaviours.progress(model, firstTab, actionCount);
				expect(isAtEnd(firstTab.lesson.state)).toBe(true);
				await behaviours.reload(model, secondTab);
				if (isAssigned) await expectMarksToMatchPage(model, secondTab, key);
				expect([...firstTab.errors, ...secondTab.errors]).toEqual([]);
			} finally {
				firstTab.close();
				secondTab.close();
			}
		}
	});
	await fc.assert(property, { seed, numRuns: Number(process.env.QUORATE_SEEDS ?? 1), endOnFailure: true });
}

export function testLessons(ids: readonly string[]): void {
	let lab: TestLab;
	beforeAll(() => {
		vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"], shouldAdvanceTime: true });
		// Rendering does not affect the results and would take most of the time. The lesson page's tests cover it.
		vi.spyOn(RunPlayer.prototype, "show").mockResolvedValue();
		lab = testLab();
	});
	afterAll(async () => {
		vi.useRealTimers();
		vi.restoreAllMocks();
		await lab.close();
	});
	test.each(ids)(
		"a student can always finish the lesson %s, loses no answer, and gets marks that match what the page shows",
		(id) => checkLesson(lab, id, { seed: stableHash(id) % 2 ** 31 }),
	);
}
