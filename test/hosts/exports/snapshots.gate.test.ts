// Also runs under Wine.
/** Cluster snapshots at several times from one pass over the log. */
import { describe, expect, test } from "vitest";
import { type ClusterSnapshot, snapshotAt, snapshotsAt } from "../../../src/main/export/cluster-snapshots.ts";
import { MemorySource } from "../../support/exports/memory-source.ts";
import { logEvent, playSyntheticRun } from "../../support/sessions/synthetic-run.ts";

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
