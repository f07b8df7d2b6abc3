/**
 * Regardless of earlier queries, the state at a time equals the state computed from the start of the log, and costs a
 * bounded number of events.
 */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { MemoryLog } from "../../../test/support/runs/memory-log.ts";
import { registry } from "../../os/registry.ts";
import { recordKindWord } from "../../shared/events/event-record.ts";
import { eventSchema } from "../../shared/events/event-schema.ts";
import { storedKinds } from "../../shared/session/session.ts";
import type { OpenLog } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";
import { StateIndex } from "./state-index.ts";

const foldFromStart = (log: OpenLog, atUs: number, names: readonly number[]): unknown => ({
	...new StateIndex(log, registry).at(log, atUs),
	facts: new StateIndex(log, registry).factsAt(log, { atUs, names }),
});

const runs = [
	["front-door", { untilUs: 1_000_000, story: ["300ms crash web-3", "500ms clock web-1 +2s", "700ms heal all"] }],
	["elections", { untilUs: 6_000_000 }],
	["bank-snapshot", {}],
	["clock-sync", { untilUs: 20_000_000 }],
	["deadlock", { untilUs: 4_000_000 }],
	["causal-broadcast", { variant: "plain" }],
	["causal-broadcast", { variant: "lossy" }],
] as const;

describe.each(runs)("seeking in %s", (lab, overrides) => {
	const log = new MemoryLog(lab, overrides);
	const names = log.kernel.plan.names.map((_, index) => index);

	test("matches a fold from the start, in any query order, while the log grows", async () => {
		const seek = fc.record({
			growthEvents: fc.integer({ min: 0, max: 400 }),
			positionPermille: fc.integer({ min: 0, max: 1_100 }),
			isAtEvent: fc.boolean(),
		});
		await fc.assert(
			fc.property(
				fc.array(seek, { minLength: 1, maxLength: 8 }),
				fc.integer({ min: 20, max: 400 }),
				(seeks, spacingEvents) => {
					let visibleEvents = Math.ceil(log.events.length / 4);
					const stateIndex = new StateIndex(log.open(visibleEvents), registry, { spacingEvents, checkpointsMax: 6 });
					for (const { growthEvents, positionPermille, isAtEvent } of seeks) {
						visibleEvents = Math.min(
							log.events.length,
							visibleEvents + (growthEvents > 300 ? log.events.length : growthEvents),
						);
						const openLog = log.open(visibleEvents);
						const atUs = isAtEvent
							? log.atUs(Math.min(visibleEvents - 1, Math.floor((visibleEvents * positionPermille) / 1_000)))
							: Math.floor((log.endUs * positionPermille) / 1_000);
						const actual = { ...stateIndex.at(openLog, atUs), facts: stateIndex.factsAt(openLog, { atUs, names }) };
						expect(actual).toEqual(foldFromStart(openLog, atUs, names));
					}
				},
			),
			{ seed: 9, numRuns: 6 },
		);
	});
});

test("faults have their true log indices from any checkpoint, even if not all events are stored", () => {
	const log = new MemoryLog("front-door", { untilUs: 3_000_000, story: ["1s crash web-3", "2s restart web-3"] });
	const stored = storedKinds("messages");
	const openLog = log.open(undefined, ({ words, start }) => stored[words[start + recordKindWord] as number] === 1);
	const stateIndex = new StateIndex(openLog, registry, { spacingEvents: 100, checkpointsMax: 8 });
	for (const atUs of [log.endUs, 2_500_000, 1_500_000]) {
		const { faults, events } = stateIndex.at(openLog, atUs).view;
		expect(faults.length).toBeGreaterThan(0);
		for (const { index, kind } of faults) {
			const event = log.events[index] as StoredEvent;
			expect(eventSchema[kind].id).toBe(event.words[event.start + recordKindWord]);
		}
		expect(events).toBeGreaterThan(Math.max(...faults.map(({ index }) => index)));
	}
});

test("an invariant fails exactly from the time of the violating event", () => {
	const log = new MemoryLog("causal-broadcast", { variant: "plain" });
	const openLog = log.open();
	const stateIndex = new StateIndex(openLog, registry, { spacingEvents: 64, checkpointsMax: 32 });
	const failedCheck = stateIndex.at(openLog, log.endUs).checks.find(({ ok }) => !ok);
	const violation = failedCheck?.evidence[0];
	expect(violation).toBeDefined();
	const isOkAt = (atUs: number): boolean | undefined =>
		stateIndex.at(openLog, atUs).checks.find(({ id }) => id === failedCheck?.id)?.ok;
	expect([isOkAt((violation?.atUs ?? 0) - 1), isOkAt(violation?.atUs ?? 0)]).toEqual([true, false]);
});

test("after one full pass, any seek reads a bounded number of events", () => {
	const log = new MemoryLog("front-door", { untilUs: 4_000_000 });
	const timesUs = log.events.map((_, index) => log.atUs(index));
	const openLog = log.open();
	const stateIndex = new StateIndex(openLog, registry, { spacingEvents: 64, checkpointsMax: 32 });
	stateIndex.at(openLog, log.endUs);
	const spacing = Math.max(64, (2 * log.events.length) / 32);
	expect(log.events.length).toBeGreaterThan(10 * spacing);
	for (let i = 0; i < 60; i++) {
		log.readCount = 0;
		const atUs = (i * 7_919_017) % log.endUs;
		const { flights } = stateIndex.at(openLog, atUs);
		// Allows for the look-ahead that resolves in-flight messages, and for reading one event past the target.
		const aheadUs = Math.max(atUs, ...flights.map(({ arrivesUs }) => arrivesUs));
		const lookAheadCount = timesUs.filter((us) => us > atUs && us <= aheadUs).length;
		expect(log.readCount).toBeLessThanOrEqual(spacing + lookAheadCount + 4);
	}
});
