import { expect, onTestFinished, test } from "vitest";
import { expectedWorkLimits, StandbyPool } from "./standby-pool.ts";

const defaults = { threads: undefined, heapMb: 1_024, timeMs: 300_000 };

test.each([
	["sweep ping --seeds 5", defaults],
	["sweep --seeds 5 --threads 3 ping --set a=1 --memory-mb=64", { ...defaults, threads: 3, heapMb: 64 }],
	["search ping --json --time-limit 2s", { ...defaults, timeMs: 2_000 }],
	["", null],
	["run ping", null],
	["sweep --help", null],
	["sweep --merge --out runs.csv", null],
	["sweep ping --threads", null],
	["sweep ping --threads none", null],
	["sweep ping --memory-mb 1", null],
])("the pool expected for 'quorate %s'", (commandLine, limits) => {
	expect(expectedWorkLimits(commandLine.split(" "))).toEqual(limits);
});

test("a command with other limits gets its own pool, and a taken pool outlives the standby", async () => {
	const standby = new StandbyPool({ threads: 1 });
	const other = standby.take({ threads: 2 });
	const taken = standby.take({ threads: 1 });
	onTestFinished(async () => void (await Promise.all([other.close(), taken.close()])));
	await standby.close();
	expect([other.threads, taken.threads]).toEqual([2, 1]);
	expect(await taken.run("sweepRuns", { setup: null as never, indices: [] })).toEqual([]);
});
