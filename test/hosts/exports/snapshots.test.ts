/** Cluster snapshots at several times from one pass over the log, and the choice of key times for the report. */
import { describe, expect, test } from "vitest";
import { type ClusterSnapshot, snapshotAt, snapshotsAt } from "../../../src/main/export/cluster-snapshots.ts";
import { type KeyTimeInput, selectKeyTimes } from "../../../src/main/export/report/report-key-times.ts";
import { MemorySource } from "../../support/memory-source.ts";
import { logEvent, playSyntheticRun } from "../../support/synthetic-run.ts";

function runToEnd<Result>(generator: Generator<"", Result>): Result {
	for (let step = generator.next(); ; step = generator.next()) if (step.done === true) return step.value;
}

describe("snapshots from one pass", () => {
	const source = new MemorySource();
	playSyntheticRun(source.log, { eventCount: 3_000 });
	const sent = {
		name: 1,
		expects: 0,
		inReplyTo: 0,
		traceNode: -1,
		traceSequence: 0,
		spanNode: -1,
		spanSequence: 0,
		to: 1,
	};
	const lastUs = source.log.lastUs;
	// A duplicated message of which one copy arrives, and a message whose outcome is not in the log.
	logEvent(source.log, "messageSent", { atUs: lastUs + 1, node: 0 }, { ...sent, sequence: 1_000_001 }, null);
	logEvent(source.log, "messageDuplicated", { atUs: lastUs + 2, node: 0 }, { sequence: 1_000_001, copy: 1, link: 0 });
	logEvent(
		source.log,
		"messageDelivered",
		{ atUs: lastUs + 9, node: 1 },
		{ from: 0, sequence: 1_000_001, copy: 1, name: 1, inReplyTo: 0, sentUs: lastUs + 1 },
	);
	logEvent(source.log, "messageSent", { atUs: lastUs + 10, node: 0 }, { ...sent, sequence: 1_000_002 }, null);

	test("equal snapshots that are taken separately", () => {
		const timesUs = [0, 1, 20_000, 20_001, Math.floor(lastUs / 2), lastUs, lastUs + 5, lastUs + 50];
		const snapshots = runToEnd(snapshotsAt(source, { timesUs }));
		expect(snapshots).toEqual(timesUs.map((atUs) => runToEnd(snapshotAt(source, { atUs }))));
		expect(snapshots.some(({ flights }) => flights.length > 0)).toBe(true);
	});

	test("have the flows of the last second", () => {
		const [during, after] = runToEnd(snapshotsAt(source, { timesUs: [Math.floor(lastUs / 2), lastUs + 4_000_000] }));
		expect(during?.scene.flows?.length).toBeGreaterThan(0);
		expect(after?.scene.flows).toEqual([]);
	});

	test("give the outcome of each in-flight copy, or mark it unknown", () => {
		const outcomes = ({ flights }: ClusterSnapshot): readonly string[] =>
			flights.filter(({ enteredUs }) => enteredUs > lastUs).map(({ fate }) => fate);
		expect(outcomes(runToEnd(snapshotAt(source, { atUs: lastUs + 5 })))).toEqual(["unknown", "delivered"]);
		expect(outcomes(runToEnd(snapshotAt(source, { atUs: lastUs + 10 })))).toEqual(["unknown", "unknown"]);
	});
});

describe("key times for the report", () => {
	const fault = (atUs: number): { readonly atUs: number; readonly sentences: readonly string[] } => ({
		atUs,
		sentences: [`broke at ${atUs}.`],
	});
	const keyTimeInput = (changes: Partial<KeyTimeInput>): KeyTimeInput => ({
		history: { faultTimes: [], omittedFaultTimeCount: 0 },
		violations: [],
		nodeCount: 7,
		filter: {},
		endUs: 1_000,
		options: {},
		...changes,
	});
	const keyTimeRows = (changes: Partial<KeyTimeInput>): readonly (readonly [number, string, string])[] =>
		selectKeyTimes(keyTimeInput(changes)).keyTimes.map(({ atUs, title, description }) => [atUs, title, description]);

	test("are only the end if there are no faults", () => {
		expect(keyTimeRows({})).toEqual([[1_000, "End", ""]]);
	});

	test("are sorted, unique and within the exported range", () => {
		const history = { faultTimes: [fault(0), fault(100), fault(400), fault(1_000)], omittedFaultTimeCount: 0 };
		expect(
			keyTimeRows({
				history,
				violations: [{ summary: "a visit failed", atUs: 400, text: "a client saw it" }],
				options: { atUs: 250 },
			}),
		).toEqual([
			[0, "First fault", "broke at 0."],
			[100, "Fault 2", "broke at 100."],
			[250, "Selected time", ""],
			[400, "Fault 3", "broke at 400. A visit failed. a client saw it"],
			[1_000, "End", "broke at 1000."],
		]);
		expect(
			keyTimeRows({
				history,
				filter: { fromUs: 100 },
				endUs: 300,
				violations: [{ summary: "a visit failed", atUs: 400, text: "" }],
			}),
		).toEqual([
			[100, "Fault 2", "broke at 100."],
			[300, "End", ""],
		]);
		expect(keyTimeRows({ history, filter: { fromUs: 50 } })[0]).toEqual([99, "Before fault 2", ""]);
		expect(keyTimeRows({ history: { faultTimes: [fault(7)], omittedFaultTimeCount: 0 } })[0]).toEqual([
			6,
			"Before the first fault",
			"",
		]);
	});

	test("are limited in number, and the omitted ones are counted", () => {
		const history = { faultTimes: Array.from({ length: 500 }, (_, i) => fault(i + 1)), omittedFaultTimeCount: 12 };
		const { keyTimes, undrawnCount } = selectKeyTimes(keyTimeInput({ history }));
		expect([keyTimes.length, undrawnCount]).toEqual([8, 506]);
		const large = selectKeyTimes(keyTimeInput({ history, nodeCount: 200 }));
		expect([large.keyTimes.length, large.undrawnCount]).toEqual([4, 510]);
	});
});
