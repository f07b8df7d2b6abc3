import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/fact-table.ts";
import { clockCaptions } from "./captions.ts";

const names = ["node-1", "node-2", "node-3"] as const;

test("a clock's caption shows its error against simulation time", () => {
	const propsFor = factTableBuilder(Object.fromEntries(names.map((name) => [name, ["time-sync"]])));
	const set = (timeUs: number) => ({
		timeUs,
		boundUs: 20_000,
		limitUs: 0,
		isSettled: false,
		correctionUs: 0,
		roundTripUs: 40_000,
		minDelayUs: 0,
	});
	const { byNode } = clockCaptions.read(
		propsFor([
			["node-1", "time.served", 1_000_000, 1_000_000],
			["node-2", "time.set", set(1_023_000), 1_000_000],
			["node-3", "time.set", set(993_000), 1_000_000],
		]),
	);
	expect([...byNode.values()].map(({ text }) => text)).toEqual(["exact", "23 ms ahead", "7 ms behind"]);
});
