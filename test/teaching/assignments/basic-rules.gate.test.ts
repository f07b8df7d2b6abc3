/**
 * An assignment embeds its labs, so one that was handed out before the strict rules keeps its judges, its faults and
 * its marks. If a test here fails, change the product and not the files in basic-rules/.
 */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { expect, test } from "vitest";
import { LessonSimulator } from "../../../src/engine/lesson/lesson-simulator.ts";
import { testInline } from "../../../src/engine/program-test/inline-test.ts";
import { labWithCode } from "../../../src/engine/program-test/lab-with-code.ts";
import { type CodeToTest, testOverrides } from "../../../src/engine/program-test/program-tests.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { markHandIn } from "../../../src/main/teaching/assignment/mark-hand-in.ts";
import { createPlanCache } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { ProgramMarker } from "../../../src/main/teaching/marking/program-marks.ts";
import { serviceTables } from "../../../src/os/registry.ts";
import { readKey } from "../../../src/teaching/assignment/assignment.ts";
import { listMarkingRuns } from "./marking-runs.ts";

const samplePath = (name: string): string => join(import.meta.dirname, "../../fixtures/assignments/basic-rules", name);
const key = readKey(readFileSync(samplePath("exercises.key.json"), "utf8"), "key");
const rows = parse<Record<string, string>>(readFileSync(samplePath("marks.csv")), { columns: true, bom: true });
/** By student and exercise. */
const releasedRuns: Record<string, Record<string, string[]>> = JSON.parse(
	readFileSync(samplePath("runs.json"), "utf8"),
);
/** Every mistake fails within these seeds. All of the key's seeds would take a minute. */
const markedSeeds = 3;

test.each(rows)("the hand-in $file gets the runs and the marks of release 78f5550", async (row) => {
	const expectedRuns = releasedRuns[row.name ?? ""] ?? {};
	const runs: Record<string, readonly string[]> = {};
	const marker = new ProgramMarker(key, async (toTest: CodeToTest) => {
		const { lesson, block, code } = toTest;
		runs[block.id] = listMarkingRuns(toTest, expectedRuns[block.id]?.length ?? 1);
		return testInline(engineContext, labWithCode(serviceTables, lesson, block, code), {
			...testOverrides(toTest),
			seeds: markedSeeds,
		});
	});
	const file = { path: samplePath(row.file ?? ""), file: "", hash: "", platformId: null, name: "" };
	const { flags, questions } = await marker.mark(
		markHandIn(file, key, new LessonSimulator(engineContext, createPlanCache())),
	);
	expect(runs).toEqual(expectedRuns);
	expect(flags).toEqual([]);
	expect(questions.map(({ lesson, question, points }) => [`${lesson}/${question}`, String(points)])).toEqual(
		Object.entries(row).filter(([column]) => column.includes("/")),
	);
});
