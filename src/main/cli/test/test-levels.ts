/** The levels of an exercise in `quorate test`: selects one, tests them after the full test, and prints them. */

import { prepareSearch, type SearchSetup } from "../../../engine/search/search-setup.ts";
import { type TestVerdict, testVerdict } from "../../../shared/batch/test-verdict.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { SearchResult } from "../../../shared/search/search-spec.ts";
import { levelShareText } from "../../../teaching/assignment/level-credit.ts";
import { describeLevels, levelsToTest, levelVerdicts } from "../../../teaching/assignment/program-verdict.ts";
import { type Level, levelSpec } from "../../../teaching/lesson/level.ts";
import { engineContext } from "../../run/engine-context.ts";
import type { Exercise } from "../../teaching/lesson-catalog/lesson-exercise.ts";
import { printable } from "../format.ts";

/** Part of the `--json` output. */
export interface LevelReport
	extends Pick<Level, "id" | "title" | "weight">,
		Pick<TestVerdict, "status" | "summary" | "explanation"> {
	/** For a failure: the faults that it needs, the scenario's included. */
	readonly faults: readonly string[];
	/** The shell command that repeats the failing seed. */
	readonly command: string | null;
}

export interface ExerciseLevels {
	readonly all: readonly Level[];
	repeatCommand(levelId: string, seed: number): string;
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
	return { ...prepareSearch(engineContext, lab, levelSpec(spec, level)), warnings };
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
	return levelVerdicts(all, full.verdict, verdicts).map((verdict) => {
		const { id, title, weight, status, summary, explanation, seed, cause } = verdict;
		const command = seed === null ? null : repeatCommand(id, seed);
		return { id, title, weight, status, summary, explanation, faults: cause?.faults ?? [], command };
	});
}

const statusWords: { readonly [status in TestVerdict["status"]]: string } = {
	passed: "passed",
	failed: "failed",
	overLimit: "failed",
	undecided: "not decided",
	incomplete: "not completed",
};
const statusWidth = 14;

function detailLines({ summary, explanation, faults, command }: LevelReport): readonly string[] {
	return [
		summary,
		...(explanation === "" ? [] : `reason: ${explanation}`.split("\n")),
		...faults.map((fault) => `fault: ${fault}`),
		...(command === null ? [] : [`again: ${command}`]),
	];
}

const levelHeading = (level: LevelReport, levels: readonly LevelReport[]): string =>
	`  ${statusWords[level.status].padEnd(statusWidth)}${level.title} (${levelShareText(level, levels)})`;

/** One test has decided all levels, and its report has the details. */
export function designLevelLines(levels: readonly LevelReport[]): readonly string[] {
	return ["", describeLevels(levels), ...levels.map((level) => levelHeading(level, levels))].map(printable);
}

/** Follows the report of the full test, so the last level needs no details. */
export function levelLines(levels: readonly LevelReport[]): readonly string[] {
	const lines = levels.flatMap((level) => {
		const isFullTest = level === levels.at(-1);
		const heading = `${levelHeading(level, levels)}${isFullTest ? ", the full test above" : ""}`;
		const details = level.status === "passed" || isFullTest ? [] : detailLines(level);
		return [heading, ...details.map((line) => `  ${"".padEnd(statusWidth)}  ${line}`)];
	});
	const hasOwnSeeds = levels.slice(0, -1).some(({ command }) => command !== null);
	const notes = hasOwnSeeds ? ["Each level is a separate test, and names the first seed that fails in it."] : [];
	return ["", describeLevels(levels), ...lines, ...notes].map(printable);
}
