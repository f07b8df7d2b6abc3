/**
 * The outcome of testing a program for an exercise: that of the full test, and that of each level. The full test runs
 * first, and a pass there counts for every level, so a correct program is tested only once. Pure.
 */

import type { TestVerdict } from "../../shared/batch/test-verdict.ts";
import type { Level } from "../lesson/level.ts";
import { levelsSummary } from "./level-credit.ts";

export type LevelVerdict = TestVerdict & Pick<Level, "id" | "title" | "weight">;

/** The inherited fields are about the full test. */
export interface ProgramVerdict extends TestVerdict {
	/** Absent if the exercise has none. */
	readonly levels?: readonly LevelVerdict[];
}

/** The levels that need a test of their own after this result of the full test. */
export function levelsToTest(levels: readonly Level[], { status }: TestVerdict): readonly Level[] {
	return status === "passed" || status === "incomplete" ? [] : levels.filter(({ test }) => test !== null);
}

const withoutRun = { explanation: "", seed: null, commands: [] };
const included: TestVerdict = { ...withoutRun, status: "passed", summary: "The full test counts for this level too." };
const untested: TestVerdict = { ...withoutRun, status: "incomplete", summary: "This level was not tested." };

/** One test decides all levels of a design, and ends at the first that fails. */
function designLevelVerdict(full: TestVerdict, index: number): TestVerdict {
	const { levelsPassed } = full.design ?? { levelsPassed: 0 };
	if (index < levelsPassed) return { ...withoutRun, status: "passed", summary: "The design passes this level." };
	if (index === levelsPassed || full.status === "incomplete") return full;
	return { ...withoutRun, status: "failed", summary: "The design must first pass the levels before this one." };
}

/** @param verdicts of `levelsToTest`, by id. A level without one is incomplete. */
export function levelVerdicts(
	levels: readonly Level[],
	full: TestVerdict,
	verdicts: ReadonlyMap<string, TestVerdict>,
): readonly LevelVerdict[] {
	const hasOneTest = levels.every(({ test }) => test === null);
	return levels.map(({ id, title, weight, test }, index) => {
		if (hasOneTest) return { ...designLevelVerdict(full, index), id, title, weight };
		const verdict = test === null ? full : full.status === "passed" ? included : (verdicts.get(id) ?? untested);
		return { ...verdict, id, title, weight };
	});
}

/** False if the full test or a level says nothing about the program. Such a verdict must not decide a mark. */
export function isConclusive({ status, levels = [] }: ProgramVerdict): boolean {
	return status !== "incomplete" && levels.every((level) => level.status !== "incomplete");
}

/** One sentence with the share of the points. */
export function describeLevels(levels: readonly Pick<LevelVerdict, "status" | "weight">[]): string {
	if (levels.some(({ status }) => status === "incomplete")) return "Not all levels were tested.";
	return levelsSummary(levels.map(({ weight, status }) => ({ weight, isPassed: status === "passed" })));
}
