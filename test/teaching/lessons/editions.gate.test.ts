// Also runs under Wine.
/** What a student finds on the lesson page after the lesson has changed. */
import { mkdirSync, writeFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { readLessonWithHistory } from "../../../src/main/teaching/lesson-catalog/lesson-history.ts";
import { listPendingSteps } from "../../../src/renderer/features/lessons/state/lesson-state.ts";
import { isBlockVisible } from "../../../src/renderer/features/lessons/state/step-view.ts";
import { stampActions } from "../../../src/teaching/lesson/editions/layout.ts";
import { continueHistory, findRewordedOptions } from "../../../src/teaching/lesson/editions/next-edition.ts";
import { resolveWork } from "../../../src/teaching/lesson/editions/resolve-work.ts";
import type { Lesson } from "../../../src/teaching/lesson/lesson.ts";
import type { ActionLog } from "../../../src/teaching/lesson/progress/action-log.ts";
import { compactLog } from "../../../src/teaching/lesson/progress/lesson-work.ts";
import { makeTestAssignment, trustingTester } from "../../support/teaching/assignment.ts";
import { plan } from "../../support/teaching/corrections.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { parseTestLesson, setUpTab } from "./lesson-page.ts";
import type { LessonTab } from "./lesson-tab.ts";

let tab: LessonTab;
setUpTab((newTab) => {
	tab = newTab;
});

const choice = (id: string, ...options: readonly string[]): string =>
	`:::choice{#${id}}\nWhich?\n\n${options.map((text, index) => `- [${index === 0 ? "x" : " "}] ${text}`).join("\n")}\n:::\n`;
const write = (...criteria: readonly string[]): string =>
	`:::write{#why}\nWhy?\n\n> Because.\n\n${criteria.map((text) => `- ${text}`).join("\n")}\n:::\n`;
const source = (steps: Readonly<Record<string, string>>): string =>
	`---\ntitle: T\nsummary: S\nlab: ping\n---\n\n${Object.entries(steps)
		.map(([heading, text]) => `## ${heading}\n\n${text}\n`)
		.join("\n")}`;
const lessonOf = (steps: Readonly<Record<string, string>>): Lesson => parseTestLesson(source(steps));
const stamp = (lesson: Lesson, log: ActionLog): ActionLog => stampActions({ lesson, isAssigned: false }, log);
const first = { Start: "Hello.", Votes: choice("votes", "All", "Most"), End: "Bye." };

function pending(): string | undefined {
	const [found] = listPendingSteps(tab.lesson.state);
	return found && `${found.step.heading} ${found.reason}`;
}

async function finishFirstEdition(): Promise<void> {
	await tab.openLesson(lessonOf(first));
	await tab.lesson.performMainAction();
	await tab.answer({ chosen: [0] });
	await tab.lesson.performMainAction();
	await tab.lesson.performMainAction();
	expect([tab.lesson.state.isOnSummary, pending()]).toEqual([true, undefined]);
}

test("an answer whose option is gone is asked again, also in a finished lesson", async () => {
	await finishFirstEdition();
	await tab.openLesson(lessonOf({ ...first, Votes: choice("votes", "Each", "Most") }));
	expect(pending()).toBe("Votes outdated");
	await tab.lesson.openStep(1);
	expect(tab.openBlock).toMatchObject({ key: "votes", answer: null });
	await tab.answer({ chosen: [0] });
	expect([pending(), tab.lesson.state.work.formerAnswers.size]).toEqual([undefined, 0]);
});

test("an inserted step and its run are not done until the student has done them", async () => {
	await finishFirstEdition();
	const { Start, ...rest } = first;
	await tab.openLesson(lessonOf({ Start, Run: "::run[Start]{until=1s}", ...rest }));
	expect([pending(), tab.block("run:1").status]).toEqual(["Run missed", "open"]);
	expect(tab.block("votes")).toMatchObject({ status: "done", before: { atUs: 1_000_000 } });
	await tab.lesson.openStep(1);
	await tab.lesson.openStep(3);
	await tab.lesson.performMainAction();
	expect([tab.lesson.state.isOnSummary, pending()]).toEqual([true, "Run missed"]);
	await tab.lesson.openStep(1);
	await tab.lesson.performMainAction();
	expect([pending(), tab.block("run:1").status]).toEqual([undefined, "done"]);
});

test("a step that is appended to a finished lesson is pending until the lesson is finished again", async () => {
	await finishFirstEdition();
	await tab.openLesson(lessonOf({ ...first, More: "New." }));
	expect(pending()).toBe("More missed");
	await tab.lesson.openStep(3);
	await tab.lesson.performMainAction();
	expect([tab.lesson.state.isOnSummary, pending()]).toEqual([true, undefined]);
});

test("an added question neither hides nor discards the answer after it", async () => {
	await finishFirstEdition();
	await tab.openLesson(lessonOf({ ...first, Votes: `${choice("added", "Yes", "No")}\n${first.Votes}` }));
	expect(pending()).toBe("Votes open");
	await tab.lesson.openStep(1);
	expect([tab.openBlock?.key, isBlockVisible(tab.lesson.state.step, 1)]).toEqual(["added", true]);
	await tab.answer({ chosen: [0] });
	expect([pending(), tab.block("votes").status]).toEqual([undefined, "done"]);
});

test("the hand-in page names an outdated answer until it is given again", async () => {
	const steps = { Start: "::run[Start]{until=1s}", Votes: first.Votes };
	const key = await makeTestAssignment({ seeds: 1, lesson: source(steps) });
	await tab.openAssignment(key);
	await tab.lesson.performMainAction();
	await tab.answer({ chosen: [0] });
	await tab.lesson.performMainAction();
	const text = source({ ...steps, Votes: choice("votes", "Each", "Some") });
	const corrected = await plan(key, text, { confirmed: ["one-link/votes"] }).verify(trustingTester);
	const describe = async (): Promise<unknown> => {
		const { lines, doneLessons } = await tab.handInContent(corrected);
		return [lines.map(({ warning }) => warning), doneLessons.size];
	};
	expect(await describe()).toEqual([["outdated"], 0]);
	await tab.openAssignment(corrected);
	await tab.answer({ chosen: [0] });
	expect(await describe()).toEqual([[null], 1]);
});

test("positions of an earlier release keep the meaning that they had when this one first opened the lesson", async () => {
	const lesson = lessonOf(first);
	await tab.learners.logStore({ lesson: lesson.id, assignment: null }).append([
		{ kind: "next", to: 1 },
		{ kind: "draft", block: "votes", chosen: [1], text: "" },
	]);
	await tab.openLesson(lesson);
	await tab.openLesson(lessonOf({ New: "New.", ...first, Votes: choice("votes", "None", "All", "Most") }));
	const { step, work } = tab.lesson.state;
	expect([step.heading, work.blocks.get("votes")?.draft?.chosen, pending()]).toEqual(["Votes", [2], "New missed"]);
});

test("a written answer survives changed criteria, and keeps the ticks of those that remain", () => {
	const log = stamp(lessonOf({ Why: write("a", "b") }), [
		{ kind: "answer", block: "why", chosen: [0, 1], text: "Mine" },
	]);
	const work = resolveWork(lessonOf({ Why: write("b", "c") }), log);
	expect(work.blocks.get("why")?.attempts).toEqual([{ chosen: [0], text: "Mine" }]);
});

test("the text for a replaced question stays until a new answer is submitted, and a blank draft leaves it in force", () => {
	const former = lessonOf({ Why: write("a") });
	const lesson = { ...former, history: { replaced: { why: 2 } } };
	const withDraft = (text: string): ActionLog => [
		...stamp(former, [{ kind: "draft", block: "why", chosen: [], text: "Mine" }]),
		...stamp(lesson, [{ kind: "draft", block: "why", chosen: [], text }]),
	];
	expect(resolveWork(lesson, compactLog(withDraft(""))).outdated.get("why")).toMatchObject({
		reason: "replaced",
		text: "Mine",
	});
	const { outdated, formerAnswers } = resolveWork(lesson, withDraft("N"));
	expect([outdated.size, formerAnswers.get("why")?.text]).toEqual([0, "Mine"]);
});

test("an option that returns beside its rewording does not become that one when it is removed again", () => {
	const publish = (former: Lesson, ...options: readonly string[]): Lesson => {
		const editions = { former, lesson: lessonOf({ Votes: choice("votes", ...options) }) };
		const confirmed = findRewordedOptions(editions).map(({ id }) => id);
		return { ...editions.lesson, history: continueHistory(editions, confirmed) };
	};
	const third = publish(publish(lessonOf(first), "Each", "Most"), "Each", "Most", "All");
	const log = stamp(third, [{ kind: "answer", block: "votes", chosen: [2], text: "" }]);
	expect([...resolveWork(publish(third, "Each", "Most"), log).outdated.keys()]).toEqual(["votes"]);
});

test("work on a lesson of the library continues in its translation", () => {
	const library = new TempFolder();
	onTestFinished(() => library.remove());
	mkdirSync(library.file("lessons/own"), { recursive: true });
	writeFileSync(library.file("lessons/own/lesson.md"), source(first));
	const german = { Anfang: "Hallo.", Stimmen: choice("votes", "Alle", "Viele"), Ende: "Tschüss." };
	writeFileSync(library.file("lessons/own/lesson.de.md"), source(german));
	const log = stamp(readLessonWithHistory("own", "en", library.path), [
		{ kind: "next", to: 1 },
		{ kind: "answer", block: "votes", chosen: [1], text: "" },
		{ kind: "next", to: 2 },
	]);
	const work = resolveWork(readLessonWithHistory("own", "de", library.path), log);
	expect([work.step, work.missedSteps, work.blocks.get("votes")?.attempts[0]?.chosen]).toEqual([2, [], [1]]);
});
