/** The file system as users see it: saving, opening, listing, deleting and replacing files, and errors. */
import { describe, expect, test } from "vitest";
import { EventList } from "../../support/kernel/event-list.ts";
import { type FilesLab, runFiles, type Scenario, violationsOf } from "../../support/services/files-run.ts";

const second = 1_000_000;

/** Types shell lines at the given times. */
function runLines(lines: Scenario, lab: FilesLab = {}) {
	let list: EventList | undefined;
	const story = [
		...lines.map(([atUs, line]) => [atUs, `ask user ${JSON.stringify(line)}`] as const),
		...(lab.story ?? []),
	].sort(([a], [b]) => a - b);
	const run = runFiles({ untilUs: 8 * second, ...lab, story }, 5, (plan) => {
		list = new EventList(plan);
		return list;
	});
	const events = list as EventList;
	return { run, events, answers: events.of("answered", "user").map(({ body }) => String(body)) };
}

describe("a user", () => {
	test("saves, lists, opens and deletes a file, and can see which nodes have it", () => {
		const { answers, run } = runLines([
			[2 * second, "save photos/cat.jpg 24KB"],
			[3 * second, "ls"],
			[3.2 * second, "open photos/cat.jpg"],
			[3.5 * second, "whereis photos/cat.jpg"],
			[4 * second, "rm photos/cat.jpg"],
			[4.5 * second, "open photos/cat.jpg"],
			[5 * second, "ls"],
		]);
		const checksum = /checksum (\w+)/.exec(answers[0] as string)?.[1];
		expect(answers.filter((_, index) => index !== 3)).toEqual([
			`photos/cat.jpg is saved (24.0 KB, 3 of 3 copies, checksum ${checksum})`,
			"photos/cat.jpg  24.0 KB  00:00:02",
			`photos/cat.jpg: 24.0 KB, exactly as it was saved (checksum ${checksum})`,
			"photos/cat.jpg is deleted",
			"file not found: photos/cat.jpg",
			"no files",
		]);
		const blocks = (answers[3] as string).split("\n").filter((line) => line.includes("(block "));
		expect(blocks).toHaveLength(6);
		for (const block of blocks) for (const region of ["texas", "ireland", "tokyo"]) expect(block).toContain(region);
		expect(violationsOf(run)).toEqual([]);
	});

	test("deletes a file, and soon no drive has any part of it", () => {
		const { run } = runLines([
			[2 * second, "save a 24KB"],
			[3 * second, "save b 1KB"],
			[4 * second, "rm a"],
		]);
		const copies = ["m1", "m2", "m3", "m4", "m5", "m6"].map(
			(machine) => (run.inspect(machine, "files-blocks").copies as readonly unknown[]).length,
		);
		expect(copies.reduce((sum, count) => sum + count)).toBe(3);
	});

	test("replaces whole files, and can save empty ones", () => {
		const { answers, run } = runLines([
			[2 * second, "save a 9KB"],
			[3 * second, "save a 0"],
			[4 * second, "open a"],
			[4.5 * second, "save a 5KB --copies 1"],
			[5 * second, "open a"],
		]);
		expect(answers[2]).toContain("a: 0 B, exactly as it was saved");
		expect(answers[4]).toContain("a: 5.0 KB, exactly as it was saved");
		expect(violationsOf(run)).toEqual([]);
	});

	test("gets a clear error for invalid requests", () => {
		const { answers } = runLines([
			[2 * second, "save a//b"],
			[2.1 * second, "save ../b"],
			[2.2 * second, `save ${"n".repeat(300)}`],
			[2.3 * second, "save big 16MB"],
			[2.4 * second, "rm nothing"],
			[2.5 * second, "whereis nothing"],
			[2.6 * second, "save a lots"],
			[2.7 * second, "save a 1KB --copies 20"],
			[2.8 * second, "sva a"],
		]);
		expect(answers).toEqual([
			"a name must not start or end with a slash, or contain two in a row",
			"a name must not contain . or .. as a folder",
			"the name has 300 characters; the maximum is 255",
			"the file has 16.0 MB; the maximum for one file is 400.0 KB; nothing was changed",
			"file not found: nothing",
			"file not found: nothing",
			"a size must be a number with B, KB or MB, such as 40KB",
			"--copies must be a whole number from 1 to 9, such as --copies 3",
			'unknown command "sva"; there is save, open, ls, rm, whereis, put, get, date and 2 more',
		]);
	});

	test("opens an erasure-coded file while three of nine nodes are down", () => {
		const { answers, run } = runLines(
			[
				[2 * second, "save a 40KB --layout rs-6-3"],
				[5 * second, "open a"],
			],
			{
				machines: 9,
				steward: { repairs: "off" },
				story: [
					[4 * second, "crash m1"],
					[4 * second, "crash m5"],
					[4 * second, "crash m9"],
				],
			},
		);
		expect(answers[0]).toContain("a is saved (40.0 KB, 9 of 9 shards");
		expect(answers[1]).toContain("a: 40.0 KB, exactly as it was saved");
		expect(violationsOf(run)).toEqual([]);
	});

	test("gets an error if there is no space, and still has the old file", () => {
		const { answers, run } = runLines(
			[
				[2 * second, "save small 8KB"],
				[3 * second, "save large 60KB"],
				[4 * second, "open small"],
				[4.5 * second, "open large"],
				[6 * second, "save other 2KB"],
			],
			{ machines: 3, drives: 1, capacityBytes: 40_000 },
		);
		expect(answers[1]).toMatch(/^the drives have no space for block \d+ of large; nothing was changed$/);
		expect(answers[2]).toContain("exactly as it was saved");
		expect(answers[3]).toBe("file not found: large");
		expect(answers[4]).toContain("other is saved");
		expect(violationsOf(run)).toEqual([]);
	});

	test("has a quota for each folder", () => {
		const { answers, events } = runLines(
			[
				[2 * second, "save photos/a 8KB"],
				[3 * second, "save photos/b 8KB"],
				[4 * second, "save b 8KB"],
				[4.5 * second, "rm photos/a"],
				[5 * second, "save photos/b 8KB"],
			],
			{ story: [[1 * second, 'ask k2 "quota photos 10KB"']] },
		);
		expect(events.of("answered", "k2").map(({ body }) => body)).toEqual(["photos can use 10.0 KB"]);
		expect(answers[1]).toBe(
			"quota exceeded: the folder photos can use 10.0 KB and already uses 8.0 KB; nothing was changed",
		);
		for (const index of [0, 2, 4]) expect(answers[index]).toContain("is saved");
	});

	test("can continue after a crash of any single database server", () => {
		for (const crashedNode of ["k1", "k2", "k3"]) {
			const { answers, run } = runLines(
				[
					[2 * second, "save a 8KB"],
					[3.001 * second, "open a"],
					[4 * second, "save b 8KB"],
				],
				{ story: [[3 * second, `crash ${crashedNode}`]] },
			);
			expect(answers[1]).toContain("exactly as it was saved");
			expect(answers[2]).toContain("b is saved");
			expect(violationsOf(run)).toEqual([]);
		}
	});
});

test("`whereis` answers at any time, with nodes, drives and blocks", () => {
	const whereisCommands = Array.from({ length: 44 }, (_, i) => [2_030_000 + i * 220_000, "whereis a"] as const);
	const { answers } = runLines(
		[[2 * second, "save a 200KB"], ...whereisCommands, [11.7 * second, "save none 0"], [12 * second, "whereis none"]],
		{
			machines: 4,
			untilUs: 13 * second,
			story: [
				[4 * second, "crash m1"],
				[7 * second, "restart m1"],
				[8 * second, 'ask m2 "scrap 0"'],
				[9 * second, "crash m1 m2 m3 m4"],
				[9 * second, "wipe m1 m2 m3 m4"],
				[9.3 * second, "restart m1 m2 m3 m4"],
			],
		},
	);
	const expectedPatterns = [
		/^a is being saved; it has no location yet$/,
		/bytes 0 to 4095 \(block [\d/-]+\): m\d drive \d \(\w+\); m\d drive \d \(\w+\); m\d drive \d \(\w+\)\n/,
		/m1 drive \d \(\w+\), which does not answer/,
		/; 1 of 3 missing; repair follows\n/,
		/no copy left; 3 of 3 missing\n/,
		/removed: a copy at m1, drive \d: it was missing after a restart of its node/,
	];
	const locations = answers.filter(
		(answer) => answer.startsWith("a is stored:") || answer.startsWith("a is being saved"),
	);
	expect(locations).toHaveLength(whereisCommands.length);
	for (const answer of locations)
		if (answer.startsWith("a is stored:"))
			expect(answer).toMatch(
				/in 50 blocks, 3 copies of each:.*its name: in the shared database.*You do not need to know this/s,
			);
	expect(expectedPatterns.filter((pattern) => !locations.some((answer) => pattern.test(answer)))).toEqual([]);
	expect(answers.at(-1)).toContain("in no block: the file is empty");
});

/**
 * Block health by block, as last published by a steward (metadata server). `standing` is the number of available
 * replicas.
 */
function readBlockHealth(
	events: EventList,
): ReadonlyMap<string, { readonly state: string; readonly standing: number }> {
	const health = new Map();
	for (const { fields, body } of events.of("factStated")) {
		if (fields.name !== "files.health") continue;
		const fact = body as { readonly key: string; readonly gone?: boolean };
		if (fact.gone === true) health.delete(fact.key);
		else health.set(fact.key, fact);
	}
	return health;
}

describe("the steward", () => {
	test("replaces the copies of a crashed node, and removes surplus ones when it returns", () => {
		const { answers, events, run } = runLines(
			[
				[2 * second, "save a 24KB"],
				[6 * second, "whereis a"],
			],
			{
				untilUs: 10 * second,
				story: [
					[3 * second, "crash m1"],
					[3 * second, "crash m2"],
					[7 * second, "restart m1"],
					[7 * second, "restart m2"],
				],
			},
		);
		expect(answers[1]).not.toContain("which does not answer");
		expect(answers[1]).toContain("its node did not answer for too long");
		expect(
			[...readBlockHealth(events).values()].every(({ state, standing }) => state === "whole" && standing === 3),
		).toBe(true);
		expect(violationsOf(run)).toEqual([]);
	});

	test("reports which block was lost and why", () => {
		const { answers, run } = runLines(
			[
				[2 * second, "save a 4KB"],
				[6 * second, "open a"],
			],
			{
				machines: 3,
				story: ["m1", "m2", "m3"].flatMap(
					(machine): Scenario => [
						[3 * second, `crash ${machine}`],
						[3 * second, `wipe ${machine}`],
						[3.1 * second, `restart ${machine}`],
					],
				),
			},
		);
		expect(answers[1]).toMatch(
			/^a cannot be opened: 1 of 1 blocks are lost\n {2}bytes 0 to 4095 \(block \d+-1\/00\): 0 of 1 needed parts are left; a copy at m\d, drive \d: it was missing after a restart of its node/,
		);
		expect(violationsOf(run)).toEqual([]);
	});

	test("replaces corrupted replicas while intact ones remain", () => {
		const { answers, events, run } = runLines(
			[
				[2 * second, "save a 24KB"],
				[6 * second, "open a"],
			],
			{
				story: [
					[3 * second, 'ask m1 "rot 100"'],
					[3 * second, 'ask m4 "rot 100"'],
				],
			},
		);
		expect(String(events.of("answered", "m1")[0]?.body)).toMatch(
			/^changed a bit in \d of \d copies; the system has not detected it yet$/,
		);
		expect(
			events
				.of("factStated")
				.some(
					({ fields, body }) =>
						fields.name === "files.held" && String((body as { why?: string }).why).includes("its data was corrupted"),
				),
		).toBe(true);
		expect(answers[1]).toContain("exactly as it was saved");
		expect([...readBlockHealth(events).values()].every(({ state }) => state === "whole")).toBe(true);
		expect(violationsOf(run)).toEqual([]);
	});

	test("drains a node, and all blocks are fully replicated afterwards", () => {
		const { events, run } = runLines([[2 * second, "save a 24KB"]], { story: [[3 * second, 'ask k1 "drain m1"']] });
		expect(run.inspect("m1", "files-blocks").copies).toEqual([]);
		expect(
			[...readBlockHealth(events).values()].every(({ state, standing }) => state === "whole" && standing === 3),
		).toBe(true);
		expect(violationsOf(run)).toEqual([]);
	});

	test("moves copies to emptier nodes with `rebalance`", () => {
		const { run } = runLines([[2 * second, "save a 200KB"]], {
			untilUs: 12 * second,
			capacityBytes: 300_000,
			drives: 1,
			story: [
				[0, "crash m1"],
				[4 * second, "restart m1"],
				[5 * second, 'ask k1 "rebalance"'],
			],
		});
		const usageRatio = (machine: string) =>
			((run.inspect(machine, "files-blocks").drives as readonly { readonly used: number }[])[0]?.used ?? 0) / 300_000;
		expect(usageRatio("m1")).toBeGreaterThan(0.2);
		expect(Math.abs(usageRatio("m1") - usageRatio("m4"))).toBeLessThan(0.1);
		expect(violationsOf(run)).toEqual([]);
	});

	test("moves copies back to a region that was unavailable", () => {
		const { answers } = runLines(
			[
				[3 * second, "save a 8KB"],
				[3.5 * second, "whereis a"],
				[8 * second, "whereis a"],
			],
			{
				untilUs: 9 * second,
				story: [
					[0, "crash m3"],
					[0, "crash m6"],
					[4 * second, "restart m3"],
					[4 * second, "restart m6"],
				],
			},
		);
		expect(answers[1]).not.toContain("tokyo");
		for (const block of (answers[2] as string).split("\n").filter((line) => line.includes("(block ")))
			expect(block).toContain("tokyo");
	});
});

test("the replacement of a drive in a running node is detected, and its blocks are re-replicated", () => {
	const { events, run } = runLines([[2 * second, "save a 24KB"]], { story: [[3 * second, 'ask m1 "scrap 0"']] });
	expect(String(events.of("answered", "m1")[0]?.body)).toBe("drive 0 was replaced by an empty one");
	expect(
		[...readBlockHealth(events).values()].every(({ state, standing }) => state === "whole" && standing === 3),
	).toBe(true);
	expect(violationsOf(run)).toEqual([]);
});

test("a failed drive is distinguished from an empty one and not used, and its blocks are re-replicated to working drives", () => {
	const { answers, events, run } = runLines(
		[
			[2 * second, "save a 24KB"],
			[4 * second, "save b 24KB"],
			[6 * second, "whereis a"],
		],
		{ machines: 3, story: ["m1", "m2", "m3"].map((machine) => [3 * second, `fail drive ${machine} 0`] as const) },
	);
	expect(answers[1]).toContain("b is saved (24.0 KB, 3 of 3 copies");
	expect(answers[2]).not.toMatch(/m\d drive 0/);
	expect(answers[2]).toContain("drive 0: the drive failed");
	expect(
		[...readBlockHealth(events).values()].every(({ state, standing }) => state === "whole" && standing === 3),
	).toBe(true);
	expect(violationsOf(run)).toEqual([]);
});

test("a replica whose metadata cannot be read at first is not removed", () => {
	const machines = ["m1", "m2", "m3"];
	const { answers, run } = runLines(
		[
			[2 * second, "save a 24KB --copies 1"],
			[6 * second, "open a"],
		],
		{
			machines: 3,
			readErrorRatio: 0.9,
			story: machines.flatMap(
				(machine): Scenario => [
					[3 * second, `crash ${machine}`],
					[3.1 * second, `restart ${machine}`],
				],
			),
		},
	);
	expect(answers[1]).toContain("exactly as it was saved");
	expect(violationsOf(run)).toEqual([]);
});
