import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
	DriverHarness,
	driverRegistry,
	driverTask,
	referenceDigest,
	runDriver,
} from "../../../test/support/kernel/driver-harness.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import type { RecordedCommand } from "../../core/kernel.ts";
import type { RunTask } from "./cluster-protocol.ts";
import { TrailingRun } from "./trailing-run.ts";

const commands: readonly RecordedCommand[] = [
	{ atUs: 200_000, line: "pause b", origin: "user" },
	{ atUs: 400_000, line: "resume b", origin: "user" },
	{ atUs: 900_000, line: "crash b", origin: "user" },
	{ atUs: 1_300_000, line: "restart b", origin: "user" },
];
const commandsBefore = (untilUs: number): readonly RecordedCommand[] => commands.filter(({ atUs }) => atUs < untilUs);

const branchAt = (atUs: number): RunTask => ({
	...driverTask,
	commands: commandsBefore(atUs),
	fork: { atUs, expected: null },
	initialCommands: [{ atUs, line: "clock a +1s" }],
	recording: { kind: "from-fork", path: "memory", parent: 0, name: "" },
});

async function trailTo(...timesUs: readonly number[]): Promise<{ trailing: TrailingRun; harnesses: DriverHarness[] }> {
	const trailing = new TrailingRun();
	const harnesses: DriverHarness[] = [];
	for (const untilUs of timesUs)
		await trailing.follow(
			{ runId: "run-1", task: { ...driverTask, commands: commandsBefore(untilUs) }, untilUs },
			(task) => {
				const executor = new InlineExecutor(driverRegistry);
				harnesses.push(new DriverHarness({ task, createExecutor: () => executor }));
				return { driver: harnesses.at(-1)!.driver, executor };
			},
			async () => {},
		);
	return { trailing, harnesses };
}

test("a branch that takes over records what one from the start would", async () => {
	const times = fc.array(fc.integer({ min: 1, max: 19 }), { minLength: 3, maxLength: 3 });
	const property = fc.asyncProperty(times, async (tenths) => {
		const [firstUs, secondUs, forkUs] = tenths.toSorted((a, b) => a - b).map((tenth) => tenth * 100_000);
		const { trailing, harnesses } = await trailTo(firstUs!, secondUs!);
		const outcome = await trailing.takeOver(branchAt(forkUs!))!.driver.run();
		const fresh = await runDriver({ task: branchAt(forkUs!) });
		expect(harnesses).toHaveLength(1);
		expect(outcome.digest).toBe(referenceDigest(fresh.outcome.commands));
		expect(harnesses[0]!.recorder!.commands).toEqual(fresh.harness.recorder!.commands);
		expect(harnesses[0]!.recorder!.blocks).toEqual(fresh.harness.recorder!.blocks);
	});
	await fc.assert(property, { seed: 1, numRuns: 25 });
});

test.each<[string, RunTask]>([
	["begins earlier", branchAt(500_000)],
	["has another seed", { ...branchAt(1_500_000), seed: 2 }],
	["lacks a command", { ...branchAt(1_500_000), commands: commands.slice(2) }],
	[
		"has a further command in the past",
		{ ...branchAt(1_500_000), commands: [...commandsBefore(1_000_000), commands[0]!] },
	],
	["is no branch", driverTask],
])("a run that %s does not take over", async (_, task) => {
	expect((await trailTo(1_000_000)).trailing.takeOver(task)).toBeNull();
});
