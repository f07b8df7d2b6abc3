import { describe, expect, test } from "vitest";
import { runService, type ServiceRun, type ServiceRunOptions } from "../../../test/support/services/service-run.ts";
import { ChandyLamport, type SnapshotPart } from "./chandy-lamport.ts";
import { readSnapshotConfig } from "./config.ts";
import { partFinished } from "./fact-names.ts";
import { snapshotDefinition } from "./snapshot.ts";

describe("the marker rules", () => {
	function member() {
		const parts: SnapshotPart<number, string>[] = [];
		const markers: number[] = [];
		let state = 100;
		const core = new ChandyLamport<number, string>([1, 2], {
			state: () => state,
			sendMarkers: (snapshot) => markers.push(snapshot),
			finished: (part) => parts.push(part),
		});
		return { core, parts, markers, set: (value: number) => (state = value) };
	}

	test("sending: the state is recorded at once, and a marker is sent on every channel", () => {
		const { core, markers, set, parts } = member();
		core.begin(1);
		set(5);
		expect(markers).toEqual([1]);
		core.marker(1, 1);
		core.marker(2, 1);
		expect(parts).toEqual([{ snapshot: 1, state: 100, inChannels: [] }]);
	});

	test("receiving, the first: the state is recorded, and that channel is empty", () => {
		const { core, markers, parts } = member();
		core.marker(1, 1);
		core.message(1, "after the marker");
		core.marker(2, 1);
		expect(markers).toEqual([1]);
		expect(parts).toEqual([{ snapshot: 1, state: 100, inChannels: [] }]);
	});

	test("receiving, a later one: the channel contains all messages since the state was recorded", () => {
		const { core, parts } = member();
		core.message(2, "before");
		core.marker(1, 1);
		core.message(2, "under way");
		core.marker(2, 1);
		core.message(2, "later");
		expect(parts).toEqual([{ snapshot: 1, state: 100, inChannels: ["under way"] }]);
	});

	test("a duplicated marker, or one of an old snapshot, is ignored", () => {
		const { core, markers, parts } = member();
		core.marker(1, 1);
		core.marker(2, 1);
		core.marker(2, 1);
		core.begin(1);
		expect(markers).toEqual([1]);
		expect(parts).toHaveLength(1);
	});

	test("a single member finishes at once", () => {
		const parts: SnapshotPart<number, string>[] = [];
		new ChandyLamport<number, string>([], {
			state: () => 7,
			sendMarkers: () => {},
			finished: (part) => parts.push(part),
		}).begin(1);
		expect(parts).toEqual([{ snapshot: 1, state: 7, inChannels: [] }]);
	});
});

const seeds = [1, 2, 3, 4, 5];
const slow = { floorUs: 5_000, jitter: { kind: "exponential", meanUs: 20_000 }, fifo: true } as const;

function run(options: Partial<ServiceRunOptions>): ServiceRun {
	return runService({ definition: snapshotDefinition, count: 5, physics: slow, untilUs: 6_000_000, ...options });
}

test.each([1, 2, 5, 8])(
	"a bank of %i branches always shows the same total, with N(N-1) markers per snapshot",
	(count) => {
		for (const seed of seeds) {
			const result = run({ count, seed });
			expect(result.exceptions).toEqual([]);
			expect(result.measured("snapshot.total")).toEqual(Array(5).fill(count * 1_000));
			expect(result.sent("snapshot.marker")).toHaveLength(5 * count * (count - 1));
			for (const name of ["totalConstant", "allFinish", "markersAsInTheBook"])
				expect(result.violationOf(`snapshot.${name}`)).toBeNull();
		}
	},
);

test("money was in transit in these snapshots", () => {
	expect(
		run({})
			.facts(partFinished)
			.some(({ body }) => body.underway > 0),
	).toBe(true);
});

describe("the command send", () => {
	function recordedParts(line: string): readonly (readonly number[])[] {
		const story: [number, string][] = [[509_000, `ask n2 "${line}"`]];
		return run({ count: 2, config: { transfers: 0, snapshots: 1 }, story })
			.facts(partFinished)
			.map(({ body }) => [body.balance, body.underway]);
	}

	test("makes a transfer, which a snapshot records as in transit", () => {
		expect(recordedParts("send 30 n1")).toEqual([
			[970, 0],
			[1_000, 30],
		]);
	});

	test.each(["send 1001 n1", "send 0 n1", "send -5 n1", "send 30 n2", "send 30 n9", "send"])("refuses %s", (line) => {
		expect(recordedParts(line).flat()).toEqual([1_000, 0, 1_000, 0]);
	});
});

describe("each rule is needed", () => {
	test.each(["no-markers", "forget-channels"])("%s: the total is wrong", (mistake) => {
		for (const seed of seeds)
			expect(run({ seed, config: { mistake } }).violationOf("snapshot.totalConstant")).not.toBeNull();
	});

	test("channels that change the order of messages: the total is wrong", () => {
		for (const seed of seeds)
			expect(run({ seed, physics: { ...slow, fifo: false } }).violationOf("snapshot.totalConstant")).not.toBeNull();
	});

	test("a lost marker: the snapshot is never finished", () => {
		const story: [number, string][] = [[400_000, "cut n1 n2"]];
		expect(run({ story }).violationOf("snapshot.allFinish")).not.toBeNull();
	});
});

test("an invalid configuration is refused with what was expected", () => {
	expect(() => readSnapshotConfig({ balance: -1 })).toThrow("snapshot: balance must be a whole number from 0");
});
