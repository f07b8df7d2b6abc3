/** Violates each guarantee on purpose and checks that it is detected, and that correct behaviour is not reported. */
import { describe, expect, test } from "vitest";
import { emptyCluster } from "../../../test/support/kernel/empty-cluster.ts";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import {
	type FilesLab,
	filesPlan,
	runFiles,
	type Scenario,
	violationsOf,
} from "../../../test/support/services/files-run.ts";
import type { PlainValue } from "../../core/node-api.ts";
import {
	blockStated,
	changeBegun,
	changeEnded,
	copiesFound,
	copyHarmed,
	copyHeld,
	openingBegun,
	openingEnded,
} from "./fact-names.ts";
import { filesInvariants } from "./invariants.ts";

/** A fact, or with the name `crashed` a crash of the node. */
type Told = readonly [node: string, name: string, value: PlainValue];

/** @returns the first violation of a guarantee */
function judged(name: string, told: readonly Told[]): string | null {
	const fold = filesInvariants.find((invariant) => invariant.name === name)?.start(emptyCluster);
	for (const [index, [node, fact, value]] of told.entries()) {
		const breach =
			fact === "crashed"
				? fold?.onNodeEvent?.({ node, kind: "crashed", atUs: index })
				: fold?.onFact({ node, name: fact, value, atUs: index });
		if (breach !== null) return breach ?? "there is no such promise";
	}
	return null;
}

const part = "1-1/00/0";
const held = (node: string, isSynced = true): Told => [
	node,
	copyHeld,
	{ key: part, copy: 7, drive: 0, bytes: 9, isSynced },
];
const dropped = (node: string, wasHarmed: boolean): Told => [
	node,
	copyHeld,
	{ key: part, gone: true, copy: 7, why: "so", wasHarmed },
];
const calls = (call: string, id: string | null, checksum = 5): Told => [
	"user",
	changeBegun,
	{ call, path: "a", id, checksum },
];
const ends = (call: string, outcome: string, machines: readonly string[] = [], wanted = 3): Told => [
	"user",
	changeEnded,
	{
		call,
		outcome,
		spare: 1,
		blocks:
			machines.length === 0
				? []
				: [{ block: "1-1/00", needed: 1, wanted, copies: machines.map((machine) => [machine, part, 7]) }],
	},
];
const asks = (call: string): Told => ["user", openingBegun, { call, path: "a" }];
const gets = (call: string, outcome: string, id: string | null, checksum = 5): Told => [
	"user",
	openingEnded,
	{ call, outcome, id, checksum, lost: [] },
];
const saved = [calls("1", "1-1"), held("x"), held("y"), held("z"), ends("1", "done", ["x", "y", "z"])];

describe("files.noneLost", () => {
	test("is violated if the system removes the last copies", () => {
		expect(
			judged("files.noneLost", [...saved, dropped("x", true), dropped("y", false), dropped("z", false)]),
		).toContain("is lost, although only 1 copy was destroyed");
	});

	test("is violated if copies are missing after a restart", () => {
		const restart = (node: string): Told => [node, copiesFound, { wiped: [false], copies: [] }];
		expect(judged("files.noneLost", [...saved, restart("x"), restart("y"), restart("z")])).toContain(
			"it was missing after a restart",
		);
	});

	describe("after a power cut", () => {
		const machines = ["x", "y"];
		const unsynced = [calls("1", "1-1"), ...machines.map((node) => held(node, false)), ends("1", "done", machines, 2)];
		const powerCut = machines.map((node): Told => [node, "crashed", null]);
		const restart = (...copies: PlainValue[]) =>
			machines.map((node): Told => [node, copiesFound, { wiped: [false], copies }]);
		const [begin, done] = [calls("2", "1-2"), ends("2", "done")];
		const judge = (...told: readonly Told[]) => judged("files.noneLost", [...unsynced, ...told]);

		test("is violated if the lost file is replaced before the nodes restart", () => {
			expect(judge(...powerCut, begin, done, ...restart())).toMatch(
				/although none of its copies was wiped or corrupted: .*missing after a restart/,
			);
			expect(judge(begin, done, ...powerCut, ...restart())).toBeNull();
		});

		test("is violated if the data of the described copies is missed only after the replacement", () => {
			const missed = machines.map((node) => dropped(node, false));
			expect(judge(...powerCut, ...restart([part, 7, 0]), begin, done, ...missed)).toContain("is lost");
		});

		test("is violated during a later save only if that save does not replace the file", () => {
			const lost = [begin, ...powerCut, ...restart()];
			const declared: Told = ["k1", blockStated, { key: "1-1/00", state: "lost" }];
			expect(judge(...lost, done, declared)).toBeNull();
			expect(judge(...lost, ends("2", "not"))).toContain("is lost");
			expect(judge(...lost, ends("2", "unknown"), declared)).toContain("is lost");
		});
	});

	test("is violated if an existing file is reported as lost", () => {
		const declared: Told = ["k1", blockStated, { key: "1-1/00", state: "lost" }];
		expect(judged("files.noneLost", [...saved, declared])).toContain("k1 reported it as lost");
	});

	test("holds if more copies were destroyed than the layout tolerates", () => {
		const burnt = (node: string): Told => [node, copiesFound, { wiped: [true], copies: [] }];
		expect(judged("files.noneLost", [...saved, burnt("x"), burnt("y"), burnt("z")])).toBeNull();
		const harmed = (node: string): Told => [node, copyHarmed, { key: part, copy: 7 }];
		expect(judged("files.noneLost", [...saved, harmed("x"), harmed("y"), dropped("x", false), harmed("z")])).toBeNull();
	});

	test("does not count copies that were destroyed before all existed again", () => {
		const again = [dropped("x", true), dropped("y", true), held("x"), held("y")];
		expect(
			judged("files.noneLost", [...saved, ...again, dropped("x", true), dropped("y", false), dropped("z", false)]),
		).toContain("is lost, although only 1 copy");
	});

	test("ignores deleted files", () => {
		const gone = [calls("2", null), ends("2", "done"), dropped("x", false), dropped("y", false), dropped("z", false)];
		expect(judged("files.noneLost", [...saved, ...gone])).toBeNull();
	});
});

test("files.acknowledgedStands is violated by an acknowledgement before two copies are on synced drives", () => {
	expect(judged("files.acknowledgedStands", saved)).toBeNull();
	const early = [calls("1", "1-1"), held("x"), held("y", false), ends("1", "done", ["x", "y"])];
	expect(judged("files.acknowledgedStands", early)).toContain("acknowledged with 1 copy");
});

test("files.acknowledgedStands counts a copy that was synced just before a crash, before its node could report it", () => {
	const restarted: Told = ["y", copiesFound, { wiped: [false], copies: [[part, 7, 0]] }];
	const end = ends("1", "done", ["x", "y"]);
	expect(judged("files.acknowledgedStands", [calls("1", "1-1"), held("x"), restarted, end])).toBeNull();
	expect(judged("files.acknowledgedStands", [calls("1", "1-1"), held("x"), end])).toContain("acknowledged with 1 copy");
});

test("files.rightBytes is violated by a single wrong byte", () => {
	expect(judged("files.rightBytes", [...saved, asks("2"), gets("2", "content", "1-1")])).toBeNull();
	expect(judged("files.rightBytes", [...saved, asks("2"), gets("2", "content", "1-1", 6)])).toContain(
		"received wrong bytes",
	);
});

describe("files.namesHold", () => {
	const second = [calls("2", "1-2"), ends("2", "done")];

	test("is violated by an older file, and by no file", () => {
		expect(judged("files.namesHold", [...saved, ...second, asks("3"), gets("3", "content", "1-1")])).toContain(
			"the older file",
		);
		expect(judged("files.namesHold", [...saved, asks("3"), gets("3", "notFound", null)])).toContain("received no file");
	});

	test("allows both files while the second one is being saved, or if that save was never answered", () => {
		for (const seen of ["1-1", "1-2"]) {
			expect(
				judged("files.namesHold", [
					...saved,
					calls("2", "1-2"),
					asks("3"),
					ends("2", "done"),
					gets("3", "content", seen),
				]),
			).toBeNull();
			expect(
				judged("files.namesHold", [
					...saved,
					calls("2", "1-2"),
					ends("2", "unknown"),
					asks("3"),
					gets("3", "content", seen),
				]),
			).toBeNull();
		}
		expect(
			judged("files.namesHold", [
				...saved,
				calls("2", "1-2"),
				ends("2", "not"),
				asks("3"),
				gets("3", "content", "1-2"),
			]),
		).not.toBeNull();
	});
});

const second = 1_000_000;
const used: Scenario = [
	[2 * second, 'ask user "save a 24KB"'],
	[6 * second, 'ask user "open a"'],
];

/** @returns the guarantees that a run of the whole system violates */
function brokenBy(lab: FilesLab, story: Scenario): readonly string[] {
	const run = runFiles({ untilUs: 8 * second, ...lab, story: [...used, ...story].sort(([a], [b]) => a - b) }, 3);
	return violationsOf(run).map((text) => text.split(":")[0] as string);
}

describe("without one of the rules, the same run", () => {
	const machines = ["m1", "m2", "m3", "m4", "m5", "m6"];
	const power: Scenario = machines.flatMap(
		(machine): Scenario => [
			[3 * second, `crash ${machine}`],
			[3.2 * second, `restart ${machine}`],
		],
	);
	const rot: Scenario = machines.map((machine) => [3 * second, `ask ${machine} "rot 100"`]);

	test("loses files in a power failure without sync", () => {
		expect(brokenBy({ tornRatio: 1 }, power)).toEqual([]);
		expect(brokenBy({ tornRatio: 1, blocks: { sync: "off" } }, power)).toEqual([
			"files.acknowledgedStands",
			"files.noneLost",
		]);
	});

	test("has the shell report the wrong bytes that it receives without checksums", () => {
		const story: Scenario = [[1.5 * second, 'ask user "save a 1KB"'], ...rot, [3.5 * second, 'ask user "open a"']];
		const lab = { blocks: { checksums: "off" }, steward: { checksums: "off" }, story, untilUs: 4 * second };
		const list = new EventList(filesPlan(lab).plan);
		runFiles(lab, 1, () => list);
		const answers = list.of("answered").map(({ body }) => String(body));
		expect(answers).toContain("found no copy to change");
		expect(answers.at(-1)).toMatch(/^a: 1.0 KB, but corrupted \(checksum \w+, saved with \w+\)$/);
	});

	test("returns wrong bytes from corrupted drives without checksums", () => {
		expect(brokenBy({}, rot)).toEqual([]);
		expect(brokenBy({ blocks: { checksums: "off" }, steward: { checksums: "off" } }, rot)).toEqual([
			"files.rightBytes",
		]);
	});
});
