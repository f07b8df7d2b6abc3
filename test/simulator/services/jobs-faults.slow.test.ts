/**
 * Cleanup of old checkpoints after crashes, and recovery from lost checkpoints. For jobs under random faults see
 * faults.gate.test.ts.
 */
import { describe, expect, test } from "vitest";
import type { Scenario } from "../../support/services/files-run.ts";
import { type JobsFaultRun, runJobsFaults, workerNodes, wrongAnswers } from "../../support/services/jobs-faults.ts";

const listProblems = ({ problems, exchanges }: JobsFaultRun): readonly string[] => [
	...problems,
	...wrongAnswers(exchanges),
];

describe("old checkpoints", () => {
	const crashAll = (atUs: number): Scenario => [
		[atUs, "crash m1 m2 m3"],
		[2_200_000, "restart m1 m2 m3"],
	];
	const jobs = { checkpointSteps: 1 };

	test("are soon removed after a crash at any time while a checkpoint is saved or a job ends", () => {
		const problems = Array.from({ length: 24 }, (_, i) => {
			const hasFiles = i % 3 > 0;
			const lines: Scenario = [[300_000, "run primes 400000"], ...(hasFiles ? ([[5_500_000, "ls"]] as const) : [])];
			return listProblems(
				runJobsFaults({ lines, story: crashAll(600_000 + i * 61_000), jobs, hasFiles, untilUs: 6_500_000 }, 1),
			);
		});
		expect(problems.flat()).toEqual([]);
	});

	test("of a job that was stopped while its node was down are removed only by the periodic sweep", () => {
		const lines: Scenario = [
			[300_000, "run primes 400000"],
			[1_200_000, "kill 1"],
			[5_500_000, "ls"],
		];
		const remainingFiles = (sweep: string): unknown =>
			runJobsFaults(
				{ lines, story: crashAll(1_000_000), jobs: { ...jobs, sweep }, hasFiles: true, untilUs: 6_500_000 },
				1,
			).exchanges.at(-1)?.answer;
		expect(remainingFiles("500ms")).toBe("no files");
		expect(remainingFiles("100h")).toMatch(/^jobs\/1\/\d-m\d/);
	});
});

test("if all copies of a checkpoint are lost, its steps are computed again once, and the user still gets the answer", () => {
	const story: Scenario = [
		...workerNodes.map((machine) => [650_000, `ask ${machine} "scrap 0"`] as const),
		...workerNodes.map((machine) => [650_000, `ask ${machine} "scrap 1"`] as const),
		[660_000, "crash m1 m2 m3"],
		[700_000, "restart m1 m2 m3"],
	];
	const run = runJobsFaults(
		{
			lines: [[300_000, "run primes 400000"]],
			story,
			jobs: { checkpointSteps: 1 },
			hasFiles: true,
			untilUs: 6_000_000,
		},
		1,
	);
	expect(listProblems(run)).toEqual([]);
	expect(run.lostCheckpoints).toBe(1);
});
