import { describe, expect, test } from "vitest";
import { MemoryLog } from "../../../test/support/runs/memory-log.ts";
import type { CallReply } from "../../contract/calls.ts";
import { eventKindById, eventSchema } from "../../shared/events/event-schema.ts";
import { kindOf } from "../session-store/log-location.ts";
import { DensityIndex } from "./density.ts";

/** One command per millisecond. Each logs a command event and its effect. */
function slowCommands(count: number): readonly string[] {
	return Array.from({ length: count }, (_, i) => `${i + 1}ms slow server-1 ${2 + (i % 2)}x`);
}

function queryDensity(
	log: MemoryLog,
	{ fromUs, toUs }: { readonly fromUs: number; readonly toUs: number },
): CallReply<"log.density"> {
	const index = new DensityIndex(log.kernel.plan);
	while (!index.advance(log.open(), 4_096));
	return index.query(log.open(), { fromUs, toUs, buckets: 1, nodes: null });
}

/** Indices of the control events in a time range, read directly from the log. */
function controlEventIndexes(log: MemoryLog, fromUs: number, toUs: number): readonly number[] {
	return log.events.flatMap((event) => {
		const kind = eventKindById[kindOf(event)];
		const atUs = log.atUs(event.index);
		return kind !== undefined && eventSchema[kind].class === "control" && atUs >= fromUs && atUs <= toUs
			? [event.index]
			: [];
	});
}

describe("with more faults than the response limit", () => {
	test("the latest faults are returned and older ones are counted", () => {
		const log = new MemoryLog("ping", { untilUs: 1_000_000, story: slowCommands(700) });
		const allIndexes = controlEventIndexes(log, 0, 1_000_000);
		expect(allIndexes.length).toBeGreaterThan(1_400);
		const result = queryDensity(log, { fromUs: 0, toUs: 1_000_000 });
		expect(result.faults.map(({ index }) => index)).toEqual(allIndexes.slice(-1_000));
		expect(result.faultsOmitted).toBe(allIndexes.length - 1_000);
		expect(result.bandsOmitted).toBe(700 - result.bands.length);
		expect(queryDensity(log, { fromUs: 600_000, toUs: 1_000_000 })).toMatchObject({
			faultsOmitted: 0,
			bandsOmitted: 0,
		});
	});

	test("faults evicted from the index are still counted", () => {
		const log = new MemoryLog("ping", { untilUs: 11_000_000, story: slowCommands(10_500) });
		const allIndexes = controlEventIndexes(log, 0, 11_000_000);
		expect(allIndexes.length).toBeGreaterThan(20_000);
		const result = queryDensity(log, { fromUs: 0, toUs: 11_000_000 });
		expect(result.faults.map(({ index }) => index)).toEqual(allIndexes.slice(-1_000));
		expect(result.faultsOmitted).toBe(allIndexes.length - 1_000);
	});
});
