/**
 * Nodes with drives on the real kernel. The reported failures, repairs and losses are compared with the real content of
 * the drives.
 */

import { describe, expect, test } from "vitest";
import { sample } from "../../../test/support/depth.ts";
import { DriveRun, type DriveRunOptions, dayUs } from "../../../test/support/services/drive-run.ts";
import type { PlainValue } from "../../core/node-api.ts";
import { encode } from "../../shared/codec.ts";
import { readCoordinatorConfig, readDriveNodeConfig } from "./config.ts";
import { stripesLost } from "./fact-names.ts";
import { type CodeName, codes } from "./redundancy.ts";

const hourUs = dayUs / 24;

const whole = { lost: 0, missing: 0, duplicated: 0 };

describe("a cluster of drives", () => {
	test.each(["1", "2", "3", "6+3"] as const)("has all units at the start, %s", (copies) => {
		const run = new DriveRun({ copies, machines: 9, untilUs: dayUs });
		expect(run.actualCounts()).toEqual(whole);
		expect(run.coordinatorState).toMatchObject({
			stripes: Math.floor((9 * 4 * 6) / codes[copies].units),
			stripesMissingUnits: 0,
			stripesLost: 0,
		});
		const held = run.catalogues();
		expect(held.length).toBe(36);
		for (const { units } of held) expect(units.size).toBeLessThanOrEqual(24);
	});

	test.each(["2", "3", "6+3"] as const)("restores the units of a failed drive on other drives, %s", (copies) => {
		const run = new DriveRun({ copies, machines: 10, story: [[2 * dayUs, "fail drive m2 1"]], collectEvents: true });
		expect(run.exceptions).toEqual([]);
		expect(run.actualCounts()).toEqual(whole);
		expect(run.coordinatorState).toMatchObject({ dead: 1, stripesMissingUnits: 0, stripesLost: 0 });
		expect(run.catalogues().some(({ machine, drive }) => machine === "m2" && drive === 1)).toBe(false);
		expect(run.invariantsHold).toBe(true);
	});

	test("detects a failure with the next heartbeat", () => {
		const run = new DriveRun({ story: [[2 * dayUs, "fail drive m2 1"]], collectEvents: true });
		const beat = run.list
			.of("messageSent", "m2")
			.find(({ atUs, fields }) => fields.name === "drives.heartbeat" && atUs >= 2 * dayUs);
		const orders = run.list.of("messageSent", "boss").filter(({ fields }) => fields.name === "drives.rebuild");
		expect(beat?.body).toEqual({ dead: [1], fitted: [], making: [] });
		expect(orders.length).toBeGreaterThan(0);
		for (const { atUs } of orders) expect(atUs).toBeGreaterThan(beat?.atUs as number);
	});

	test("limits the repair bandwidth of a node: 36 GB at 10 MB/s take an hour", () => {
		const run = new DriveRun({ story: [[2 * dayUs, "fail drive m2 1"]], collectEvents: true });
		for (const machine of ["m1", "m3", "m4", "m5"]) {
			const replies = run.list
				.of("messageSent", machine)
				.filter(({ fields }) => fields.name === "drives.fetch" && fields.inReplyTo !== 0);
			for (const [index, { atUs }] of replies.entries())
				if (index > 0) expect(atUs - (replies[index - 1]?.atUs as number)).toBeGreaterThanOrEqual(hourUs);
		}
		const rebuilt = run.list.of("messageSent").filter(({ fields }) => fields.name === "drives.rebuilt");
		const order = run.list.of("messageSent", "boss").find(({ fields }) => fields.name === "drives.rebuild");
		expect(rebuilt.length).toBeGreaterThan(3);
		expect((rebuilt[0]?.atUs as number) - (order?.atUs as number)).toBeGreaterThanOrEqual(hourUs);
	});

	test("loses nothing if a drive fails while the units of a node are being restored", () => {
		const story: [number, string][] = [
			[2 * dayUs, "crash m1"],
			[2 * dayUs, "wipe m1"],
			[4.5 * dayUs, "fail drive m2 0"],
		];
		const run = new DriveRun({
			machines: 6,
			drives: 8,
			story,
			untilUs: 30 * dayUs,
			coordinator: { patience: "2d" },
			node: { repairMegabytesPerSecond: 4 },
		});
		expect(run.actualCounts()).toMatchObject({ lost: 0, missing: 0 });
	});
});

/** Nodes behind a single link, over which all copies are transferred. */
describe("the transfer of a unit", () => {
	const gigabit = 20; // bits per second, if a byte stands for 50 MB

	function repairOf({
		bitsPerSecond = 0,
		queueBytes = 1_000_000,
		node = {},
		...more
	}: DriveRunOptions & { bitsPerSecond?: number; queueBytes?: number }) {
		const run = new DriveRun({
			...{
				machines: 6,
				drives: 4,
				collectEvents: true,
				untilUs: 60 * dayUs,
				story: [[2 * dayUs, "fail drive m2 1"]],
				...more,
			},
			node: { unitGigabytes: 200, pieces: 4, repairMegabytesPerSecond: 1_000, megabytesPerByte: 50, ...node },
			physics: { bitsPerSecond, queueBytes },
		});
		const answers = run.list.of("messageSent").filter(({ fields }) => fields.name === "drives.rebuilt");
		const orders = run.list.of("messageSent", "boss").filter(({ fields }) => fields.name === "drives.rebuild");
		return { run, units: answers.length, tookUs: (answers.at(-1)?.atUs ?? 0) - (orders[0]?.atUs ?? 0) };
	}

	test("has messages of the scaled size: 200 GB in four messages, one byte for 50 MB", () => {
		const { run, units } = repairOf({});
		const pieces = run.list
			.of("messageSent")
			.filter(({ fields }) => fields.name === "drives.fetch" && fields.inReplyTo !== 0);
		expect(pieces.length).toBe(4 * units);
		// With the header of 64 bytes that every message has on the wire.
		for (const { body } of pieces) expect(encode(body).length + 64).toBe(1_000);
		expect(run.coordinatorState.movedGigabytes).toBe(200 * units);
	});

	test("depends on the bandwidth of the links", () => {
		const took = [0, 8 * gigabit, gigabit, gigabit / 2].map((bitsPerSecond) => repairOf({ bitsPerSecond }));
		for (const { run, units } of took) {
			expect(run.actualCounts()).toEqual(whole);
			expect(units).toBe(took[0]?.units);
		}
		const [free, wide, one, half] = took.map(({ tookUs }) => tookUs) as [number, number, number, number];
		// With 1,000 MB/s for repairs, a unit takes 200 s. A link with 1 Gbit/s needs 1,600 s.
		expect(free).toBeLessThan(wide);
		expect(wide).toBeLessThan(one);
		expect(one).toBeGreaterThanOrEqual(1_600 * 1_000_000);
		expect(half / one).toBeGreaterThan(1.8);
		expect(half / one).toBeLessThan(2.2);
	});

	test("shares a link with all others: twice as many take twice as long", () => {
		const one = repairOf({ bitsPerSecond: gigabit, machines: 2, copies: "2" });
		const two = repairOf({ bitsPerSecond: gigabit, machines: 2, copies: "2", coordinator: { unitsPerDrive: 12 } });
		expect(two.units / one.units).toBeGreaterThan(1.5);
		expect(two.tookUs / one.tookUs / (two.units / one.units)).toBeGreaterThan(0.85);
		expect(two.tookUs / one.tookUs / (two.units / one.units)).toBeLessThan(1.15);
	});

	test("is repeated after a loss on a full link, and finally all units are restored", () => {
		const { run } = repairOf({
			bitsPerSecond: gigabit,
			queueBytes: 2_500,
			machines: 3,
			coordinator: { streams: 8 },
			node: { streams: 8 },
		});
		expect(run.list.of("messageDropped").some(({ fields }) => fields.reason === "queueFull")).toBe(true);
		expect(run.actualCounts()).toEqual(whole);
		expect(run.exceptions).toEqual([]);
	});

	test("is not ordered again while its node reports it", () => {
		const { run, units } = repairOf({
			bitsPerSecond: gigabit / 50,
			coordinator: { repairTimeout: "13h" },
			node: { heartbeat: "6h" },
		});
		const orders = run.list
			.of("messageSent", "boss")
			.flatMap(({ fields, body }) =>
				fields.name === "drives.rebuild" ? (body as { orders: { unit: number }[] }).orders : [],
			);
		// A unit needs more than a day at this rate.
		expect(run.actualCounts()).toEqual(whole);
		expect(orders.length).toBe(units);
		expect(new Set(orders.map(({ unit }) => unit)).size).toBe(orders.length);
	});
});

describe("spares", () => {
	const shelf = { machines: 6, drives: 6, node: { spares: 2, replaceAfter: "3d" }, collectEvents: true } as const;

	test("have no units until they replace a failed drive", () => {
		const early = new DriveRun({ ...shelf, untilUs: 4.9 * dayUs, story: [[2 * dayUs, "fail drive m2 1"]] });
		expect(early.coordinatorState).toMatchObject({ drives: 24, stripes: 48, dead: 1, replaced: 0 });
		for (const { drive } of early.catalogues()) expect(drive).toBeLessThan(4);
		const run = new DriveRun({ ...shelf, untilUs: 30 * dayUs, story: [[2 * dayUs, "fail drive m2 1"]] });
		expect(run.coordinatorState).toMatchObject({ drives: 24, dead: 1, replaced: 1, stripesMissingUnits: 0 });
		expect(run.list.of("diskWritten", "m2").filter(({ body }) => (body as PlainValue[])[0] === "fitted").length).toBe(
			1,
		);
	});

	test("replace all failed drives, while there are any", () => {
		const story = [0, 1, 2, 3].map((drive): [number, string] => [(2 + drive) * dayUs, `fail drive m2 ${drive}`]);
		const run = new DriveRun({ ...shelf, untilUs: 60 * dayUs, story });
		expect(run.coordinatorState).toMatchObject({ dead: 4, replaced: 2, stripesMissingUnits: 0, stripesLost: 0 });
		expect(run.actualCounts()).toEqual(whole);
	});

	test("that failed before their use are skipped, and not counted", () => {
		const story: [number, string][] = [
			[1 * dayUs, "fail drive m2 4"],
			[2 * dayUs, "fail drive m2 1"],
		];
		const run = new DriveRun({ ...shelf, untilUs: 30 * dayUs, story });
		expect(run.coordinatorState).toMatchObject({ dead: 1, replaced: 1 });
		expect(
			run.list.of("diskWritten", "m2").find(({ body }) => (body as PlainValue[])[0] === "fitted")?.fields.drive,
		).toBe(5);
	});

	test("stay in service after a crash of their node and of the coordinator", () => {
		const story: [number, string][] = [
			[2 * dayUs, "fail drive m2 0"],
			[8 * dayUs, "fail drive m3 2"],
			[20 * dayUs, "restart m2 boss"],
			[22 * dayUs, "fail drive m4 1"],
		];
		const run = new DriveRun({ ...shelf, untilUs: 60 * dayUs, story });
		expect(run.coordinatorState).toMatchObject({ dead: 3, replaced: 3, stripesMissingUnits: 0 });
		expect(run.actualCounts()).toEqual(whole);
		expect(run.exceptions).toEqual([]);
	});

	test("get units like any other drive when they are in service", () => {
		const story: [number, string][] = [
			[2 * dayUs, "fail drive m1 0"],
			...[1, 2, 3].map((drive): [number, string] => [(10 + 8 * drive) * dayUs, `fail drive m2 ${drive}`]),
		];
		const run = new DriveRun({ ...shelf, untilUs: 90 * dayUs, story, coordinator: { unitsPerDrive: 20 } });
		expect(run.catalogues().find(({ machine, drive }) => machine === "m1" && drive === 4)?.units.size).toBeGreaterThan(
			0,
		);
	});
});

describe("a node with drives", () => {
	test("that is down for less than `patience` loses nothing and causes no repairs", () => {
		const story: [number, string][] = [
			[2 * dayUs, "crash m3"],
			[3 * dayUs, "restart m3"],
		];
		const run = new DriveRun({ story, collectEvents: true });
		expect(run.actualCounts()).toEqual(whole);
		expect(run.list.of("messageSent", "boss").filter(({ fields }) => fields.name === "drives.rebuild")).toEqual([]);
	});

	test("that returns late deletes units that were restored elsewhere, and has units that were lost", () => {
		const story: [number, string][] = [
			[2 * dayUs, "crash m3"],
			[12 * dayUs, "restart m3"],
		];
		const run = new DriveRun({ story, untilUs: 40 * dayUs });
		expect(run.actualCounts()).toEqual(whole);
		expect(run.coordinatorState).toMatchObject({ silentMachines: 0, stripesMissingUnits: 0 });
		const single = new DriveRun({ copies: "1", story, untilUs: 40 * dayUs, collectEvents: true });
		expect(single.list.of("factStated").some(({ fields }) => fields.name === stripesLost)).toBe(true);
		expect(single.actualCounts()).toEqual(whole);
		expect(single.coordinatorState).toMatchObject({ stripesLost: 0 });
		expect(single.invariantsHold).toBe(true);
	});

	test("that is destroyed is restored from the others; with one copy its data is reported as lost", () => {
		const story: [number, string][] = [
			[2 * dayUs, "crash m3"],
			[2 * dayUs, "wipe m3"],
		];
		const run = new DriveRun({ story, untilUs: 40 * dayUs });
		expect(run.actualCounts()).toEqual(whole);
		const single = new DriveRun({ copies: "1", story, untilUs: 40 * dayUs });
		expect(single.actualCounts().lost).toBeGreaterThan(15);
		expect(single.coordinatorState.stripesLost).toBe(single.actualCounts().lost);
		expect(single.invariantsHold).toBe(false);
	});

	test("that crashes during repairs gets its orders again after the restart", () => {
		const beats = new DriveRun({ collectEvents: true }).list
			.of("messageSent", "m2")
			.filter(({ fields }) => fields.name === "drives.heartbeat");
		const newsUs = beats.find(({ atUs }) => atUs > 2 * dayUs)?.atUs as number;
		const story: [number, string][] = [
			[newsUs - hourUs, "fail drive m2 1"],
			[newsUs + hourUs / 2, "restart m1 m3 m4 m5"],
		];
		const run = new DriveRun({ story, collectEvents: true });
		expect(run.actualCounts()).toEqual(whole);
		const hours = run.list.of("measured").filter(({ fields }) => fields.name === "drives.healedAfterHours");
		expect(hours.length).toBeGreaterThan(0);
		// Long before the order would be repeated after a week.
		for (const { fields } of hours) expect(fields.value).toBeLessThan(72);
	});

	test("that returns with empty drives has its units restored", () => {
		const run = new DriveRun({ story: [[2 * dayUs, "wipe m3"]], node: { report: "3d" } });
		expect(run.actualCounts()).toEqual(whole);
	});
});

describe("the coordinator", () => {
	test("asks the nodes for their units after a crash, and continues", () => {
		const story: [number, string][] = [
			[2 * dayUs, "fail drive m2 1"],
			[2.4 * dayUs, "crash boss"],
			[3 * dayUs, "fail drive m4 0"],
			[4 * dayUs, "restart boss"],
		];
		const run = new DriveRun({ story, untilUs: 30 * dayUs, collectEvents: true });
		expect(run.exceptions).toEqual([]);
		expect(run.actualCounts()).toEqual(whole);
		expect(run.coordinatorState).toMatchObject({ state: "running", dead: 2, stripesMissingUnits: 0, stripesLost: 0 });
		expect(run.invariantsHold).toBe(true);
	});

	test("waits at most `patience` for nodes that do not return", () => {
		const story: [number, string][] = [
			[2 * dayUs, "crash boss m1"],
			[2 * dayUs, "wipe m1"],
			[3 * dayUs, "restart boss"],
		];
		const run = new DriveRun({ story, untilUs: 40 * dayUs });
		expect(run.actualCounts()).toEqual(whole);
		expect(run.coordinatorState).toMatchObject({ silentMachines: 1, stripesLost: 0 });
	});

	test("answers a command with a sentence", () => {
		const run = new DriveRun({ story: [[10 * dayUs, 'ask boss "how is it?"']], collectEvents: true });
		expect(run.list.of("answered").map(({ body }) => body)).toEqual([
			"0 of 20 drives failed; 0 nodes do not answer; 0 of 40 stripes miss units, 0 are lost",
		]);
	});

	test("finally knows the real content of the drives, after any failures and lost messages", () => {
		let lostInAll = 0;
		// The seeds 5 to 8 have every code, and lose messages.
		for (const seed of sample([1, 2, 3, 4, 5, 6, 7, 8], [5, 6, 7, 8])) {
			const copies = (["1", "2", "3", "6+3"] as const)[seed % 4] as CodeName;
			const deaths = Array.from({ length: 12 }, (_, i): [number, string] => [
				(3 + i + seed / 30) * dayUs,
				`fail drive m${1 + ((seed * 7 + i * 3) % 10)} ${(i * 5 + seed) % 4}`,
			]);
			const story: [number, string][] = [
				[(5 + (seed % 3)) * dayUs, `restart m${1 + (seed % 9)}`],
				[9 * dayUs, `crash m${1 + (seed % 4)} m${6 + (seed % 3)}`],
				[(9.5 + (seed % 5)) * dayUs, `restart m${1 + (seed % 4)} m${6 + (seed % 3)}`],
				[14 * dayUs, seed % 2 === 0 ? "restart boss" : "pause boss"],
				[14.2 * dayUs, "resume boss"],
			];
			const run = new DriveRun({
				...{
					copies,
					machines: 10,
					startFailureRatio: 0.1,
					seed,
					untilUs: 90 * dayUs,
					physics: { lossRatio: seed > 4 ? 0.03 : 0 },
					collectEvents: true,
				},
				...{ story: [...deaths, ...story].sort((a, b) => a[0] - b[0]), node: { report: "7d" } },
			});
			const { lost, missing } = run.actualCounts();
			lostInAll += lost;
			expect(run.exceptions, `seed ${seed}`).toEqual([]);
			expect(run.coordinatorState, `seed ${seed}`).toMatchObject({ stripesLost: lost, stripesMissingUnits: missing });
			expect(missing, `seed ${seed}: what is not lost is whole`).toBe(lost);
			expect(run.invariantsHold, `seed ${seed}`).toBe(lost === 0);
		}
		expect(lostInAll).toBeGreaterThan(0);
	});
});

test("an invalid configuration is refused with what was expected", () => {
	expect(() => readCoordinatorConfig({ copies: "4" })).toThrow(
		"drives-coordinator: copies must be one of 1, 2, 3, 6+3",
	);
	expect(() => readDriveNodeConfig({})).toThrow("drives: coordinator is missing");
});
