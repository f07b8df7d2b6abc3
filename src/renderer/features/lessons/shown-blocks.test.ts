import { expect, test } from "vitest";
import type { LessonBlock, LessonStep } from "../../../shared/lesson/lesson.ts";
import { shownBlocks } from "./shown-blocks.ts";

const show = (heading: string): LessonBlock => ({
	kind: "show",
	view: "topology",
	heading,
	series: [],
	highlight: [],
	hide: [],
});
const continueBlock: LessonBlock = { kind: "continue", button: "Continue", commands: [], untilUs: 1, waitFor: null };
const text: LessonBlock = { kind: "text", text: "" };
const steps: readonly LessonStep[] = [
	[show("One"), continueBlock],
	[text, continueBlock],
	[text],
	[text, show("Two"), show("Three")],
].map((blocks) => ({
	heading: "",
	isOptional: false,
	blocks,
}));
const headings = (step: number, openIndex: number): readonly string[] =>
	shownBlocks(steps, step, openIndex).map(({ block, isStale }) => `${block.heading}${isStale ? " (old)" : ""}`);

test("a step shows its own drawings, or else the latest earlier one", () => {
	expect(headings(1, 2)).toEqual(["One"]);
	expect(headings(3, 3)).toEqual(["Two", "Three"]);
});

test("a heading is stale once the run has advanced past its step", () => expect(headings(2, 1)).toEqual(["One (old)"]));

test("a drawing that follows an open question is not shown yet", () => expect(headings(3, 0)).toEqual(["One (old)"]));
