/** The levels of an exercise in `quorate test`: selects one, tests them after the full test, and prints them. */
import { levelShareText, levelsSummary } from "../../shared/assignment/level-credit.ts";
import { levelsToTest, levelVerdicts } from "../../shared/batch/program-verdict.ts";
import { type TestVerdict, testVerdict } from "../../shared/batch/test-verdict.ts";
import { QuorateError } from "../../shared/errors.ts";
import { type Level, levelSpec } from "../../shared/lesson/level.ts";
import type { SearchResult } from "../../shared/search/search-spec.ts";
import { prepareSearch, type SearchSetup } from "../batch/search-setup.ts";
import type { Exercise } from "../run/lesson-exercise.ts";
import { printable } from "./format.ts";

/** Part of the `--json` output. */
export interface LevelReport
	extends Pick<Level, "id" | "title" | "weight">,
		Pick<TestVerdict, "status" | "summary" | "explanation"> {
	/** The shell command that repeats the failing seed. */
	readonly command: string | null;
}

export interface ExerciseLevels {
	readonly all: readonly Level[];
	repeatCommand(level: Level, seed: number): string;
}

/** @throws QuorateError `usage` */
export function findLevel({ title, levels = [] }: Exercise, id: string): Level {
	const level = levels.find((candidate) => candidate.id === id);
	if (level !== undefined) return level;
	if (levels.length === 0) throw new QuorateError("usage", `The exercise "${title}" has no levels`);
	throw new QuorateError("usage", `The exercise "${title}" has no level "${id}"`, {
		advice: `Its levels are: ${levels.map((candidate) => candidate.id).join(", ")}.`,
	});
}

export function prepareLevelTest({ lab, spec, warnings }: SearchSetup, level: Level): SearchSetup {
	return { ...prepareSearch(lab, levelSpec(spec, level)), warnings };
}

/** Ends at the first level that is interrupted. */
export async function testLevels(
	{ all, repeatCommand }: ExerciseLevels,
	full: { readonly setup: SearchSetup; readonly verdict: TestVerdict },
	search: (setup: SearchSetup) => Promise<SearchResult>,
): Promise<readonly LevelReport[]> {
	const verdicts = new Map<string, TestVerdict>();
	for (const level of levelsToTest(all, full.verdict)) {
		const setup = prepareLevelTest(full.setup, level);
		const verdict = testVerdict(await search(setup), setup.spec);
		verdicts.set(level.id, verdict);
		if (verdict.status === "incomplete") break;
	}
	return levelVerdicts(all, full.verdict, verdicts).map(
		({ id, title, weight, status, summary, explanation, seed }, index) => {
			const command = seed === null ? null : repeatCommand(all[index] as Level, seed);
			return { id, title, weight, status, summary, explanation, command };
		},
	);
}

const statusWords: { readonly [status in TestVerdict["status"]]: string } = {
	passed: "passed",
	failed: "failed",
	overLimit: "failed",
	undecided: "not decided",
	incomplete: "not completed",
};
const statusWidth = 14;

/** Follows the report of the full test, so the last level needs no details. */
export function levelLines(levels: readonly LevelReport[]): readonly string[] {
	const isComplete = levels.every(({ status }) => status !== "incomplete");
	const outcomes = levels.map(({ weight, status }) => ({ weight, isPassed: status === "passed" }));
	const lines = levels.flatMap((level) => {
		const { title, status, summary, explanation, command } = level;
		const isFullTest = level === levels.at(-1);
		const heading = `${title} (${levelShareText(level, levels)})${isFullTest ? ", the full test above" : ""}`;
		const details =
			status === "passed" || isFullTest
				? []
				: [summary, ...explanation.split("\n"), command === null ? "" : `again: ${command}`];
		return [
			`  ${statusWords[status].padEnd(statusWidth)}${heading}`,
			...details.filter((line) => line !== "").map((line) => `  ${"".padEnd(statusWidth)}  ${line}`),
		];
	});
	return [isComplete ? levelsSummary(outcomes) : "Not all levels were tested.", ...lines].map(printable);
}
