/**
 * Marks 200 hand-ins of ten simulated minutes (25 runs) each through the CLI. A first pass with 50 shows whether memory
 * grows with their number.
 */
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { openSession } from "../../src/main/session-store/reader.ts";
import { SessionWriter } from "../../src/main/session-store/writer.ts";
import type { AssignmentKey } from "../../src/teaching/assignment/assignment.ts";
import { type HandIn, handInField } from "../../src/teaching/assignment/hand-in.ts";
import { assignCases } from "../../src/teaching/assignment/student.ts";
import { stableHash } from "../../src/teaching/lesson/shuffle.ts";
import { createHandIn, makeTestAssignment } from "../../test/support/teaching/assignment.ts";
import { runProgram } from "./lab-child.ts";
import { type BenchResult, rounded } from "./result.ts";

const cli = join(import.meta.dirname, "..", "..", "out", "main", "cli.js");
const smallCount = 50;
const largeCount = 200;
const runCount = 25;
const growthMax = 1.15;

const questionText = (run: number): string =>
	`:::number{#sent-${run} answer="count messageSent"}\nHow many messages were sent?\n:::\n`;

/** Each run lasts 24 s. The late cuts make the runs distinct, because a hand-in stores equal runs once. */
const lesson = `---
title: Ten minutes
summary: Many runs, and a question about each.
lab: split-brain
---

## Run 1

::run[Start]{until=24s}
${Array.from({ length: runCount }, (_, run) => `\n## After run ${run + 1}\n\n${questionText(run + 1)}${run + 1 < runCount ? `\n::run[Start]{until=24s commands="${23_990 - run}ms cut server-1 server-2"}\n` : ""}`).join("")}`;

const studentSeed = ({ assignment }: AssignmentKey, name: string): number =>
	assignCases(assignment, { name, number: "" })[0]?.seed ?? 0;

/** Creates a student's hand-in. Only the first for each seed is simulated; the rest are copies under another name. */
function addHandIn(key: AssignmentKey, folder: string, pathsBySeed: Map<number, string>, name: string): void {
	const seed = studentSeed(key, name);
	const templatePath = pathsBySeed.get(seed);
	if (templatePath === undefined) {
		const answers = Object.fromEntries(Array.from({ length: runCount }, (_, run) => [`sent-${run + 1}`, "3"]));
		pathsBySeed.set(seed, createHandIn({ folder, key, student: { name, number: "" }, answers }));
		return;
	}
	const path = join(folder, `${name}.quorate`);
	copyFileSync(templatePath, path);
	const session = openSession(path, { depth: "structure" });
	const handIn = session.field(handInField) as unknown as HandIn;
	session.close();
	const writer = SessionWriter.open(path);
	writer.annotations.setField(handInField, {
		...handIn,
		student: { name, number: "" },
		work: stableHash(name).toString(16).padStart(16, "0"),
	});
	writer.close();
}

export async function benchMarking(): Promise<BenchResult> {
	const folder = mkdtempSync(join(tmpdir(), "quorate-marking-"));
	try {
		const key = await makeTestAssignment({ seeds: 4, lesson });
		const keyFile = join(folder, "key.json");
		writeFileSync(keyFile, JSON.stringify(key));
		const costs: { seconds: number; peakBytes: number; cpuMs: number }[] = [];
		for (const count of [smallCount, largeCount]) {
			const handIns = join(folder, String(count));
			mkdirSync(handIns);
			const pathsBySeed = new Map<number, string>();
			for (let student = 0; student < count; student++) addHandIn(key, handIns, pathsBySeed, `Student ${student}`);
			const startMs = performance.now();
			const { code, lastLine, peakBytes, cpuMs } = await runProgram(cli, [
				"mark",
				handIns,
				"--key",
				keyFile,
				"--out",
				join(folder, `${count}.csv`),
			]);
			if (code !== 0) throw new Error(`marking ended with ${code}: ${lastLine}`);
			costs.push({ seconds: (performance.now() - startMs) / 1_000, peakBytes, cpuMs });
		}
		const [small, large] = costs as [(typeof costs)[0], (typeof costs)[0]];
		const growth = large.peakBytes / small.peakBytes;
		return {
			name: "marking",
			metrics: {
				[`memory for ${largeCount} over ${smallCount} hand-ins`]: rounded(growth),
				seconds: rounded(large.seconds),
				peakMb: Math.round(large.peakBytes / 1e6),
			},
			target: `memory that does not grow with the number of hand-ins (at most ${growthMax})`,
			isTargetMet: growth <= growthMax,
			note: `${largeCount} hand-ins of ten simulated minutes: ${rounded(large.seconds)} s on ${availableParallelism()} cores, ${rounded(large.cpuMs / 1_000)} s CPU, ${Math.round(large.peakBytes / 1e6)} MB`,
		};
	} finally {
		rmSync(folder, { recursive: true, force: true });
	}
}
