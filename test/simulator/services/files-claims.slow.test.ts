/** Checks documented claims about the file system against the event log. */
import { describe, expect, test } from "vitest";
import { EventList } from "../../support/kernel/event-list.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { type FilesLab, runFiles, type Scenario, violationsOf } from "../../support/services/files-run.ts";

const second = 1_000_000;

function run(lines: Scenario, lab: FilesLab = {}) {
	let list: EventList | undefined;
	const story = [
		...lines.map(([atUs, line]) => [atUs, `ask user ${JSON.stringify(line)}`] as const),
		...(lab.story ?? []),
	].sort(([a], [b]) => a - b);
	const filesRun = runFiles({ untilUs: 8 * second, ...lab, story }, 5, (plan) => {
		list = new EventList(plan);
		return list;
	});
	const events = list as EventList;
	expect(violationsOf(filesRun)).toEqual([]);
	return { run: filesRun, events, answers: events.of("answered", "user").map(({ body }) => String(body)) };
}

interface BlockMove {
	readonly atUs: number;
	readonly machine: string;
	readonly part: string;
	readonly from: readonly string[];
	readonly isFinished: boolean;
}

function readBlockMoves(events: EventList): readonly BlockMove[] {
	return events
		.of("factStated")
		.filter(({ fields }) => fields.name === "files.moving")
		.map(({ atUs, node, body }) => {
			const {
				key,
				from = [],
				gone = false,
			} = body as { readonly key: string; readonly from?: readonly string[]; readonly gone?: boolean };
			return { atUs, machine: node, part: key, from, isFinished: gone };
		});
}

/** The peak number of concurrent repairs, in total and per node. */
function peakRepairs(events: EventList): { readonly total: number; readonly perNode: number } {
	const activeMoves = new Map<string, readonly string[]>();
	let total = 0;
	let perNode = 0;
	for (const { machine, part, from, isFinished } of readBlockMoves(events)) {
		if (isFinished) activeMoves.delete(`${machine} ${part}`);
		else activeMoves.set(`${machine} ${part}`, [machine, ...from]);
		total = Math.max(total, activeMoves.size);
		const loads = new Map<string, number>();
		for (const name of [...activeMoves.values()].flat()) loads.set(name, (loads.get(name) ?? 0) + 1);
		perNode = Math.max(perNode, ...loads.values());
	}
	return { total, perNode };
}

describe("a save", () => {
	test("uses a pipeline: the laptop sends each packet to one node, which forwards it at once", () => {
		const { events } = run([[2 * second, "save a 4KB"]]);
		const writes = events
			.of("messageSent")
			.filter(({ fields, atUs }) => fields.name === "files.write" && fields.expects !== "nothing" && atUs > second);
		const requests = writes.filter(({ fields }) => fields.inReplyTo === 0 || fields.inReplyTo === -1);
		const hops = requests.map(({ node, fields }) => `${node}>${String(fields.to)}`);
		expect(new Set(hops).size).toBe(3);
		const first = hops.find((hop) => hop.startsWith("user>"))?.split(">")[1];
		const next = hops.find((hop) => hop.startsWith(`${first}>`))?.split(">")[1];
		expect(hops.some((hop) => hop.startsWith(`${next}>`))).toBe(true);
		expect(hops.filter((hop) => hop.startsWith("user>")).length).toBe(requests.length / 3);
	});

	test("is acknowledged only after all nodes of the pipeline have it on a synced drive", () => {
		const { events } = run([[2 * second, "save a 4KB"]]);
		const storedFacts = events.of("factStated").filter(({ fields }) => fields.name === "files.held");
		const answeredUs = events.of("answered", "user")[0]?.atUs ?? 0;
		expect(new Set(storedFacts.map(({ node }) => node)).size).toBe(3);
		for (const { node, atUs } of storedFacts) {
			expect(atUs).toBeLessThan(answeredUs);
			expect(events.of("diskSynced", node).some((synced) => synced.atUs <= atUs && synced.atUs > 2 * second)).toBe(
				true,
			);
		}
	});

	test("has the number of copies that its user chose, for each file", () => {
		const { answers } = run([
			[2 * second, "save one --copies 1"],
			[2.5 * second, "save five --copies 5"],
			[3 * second, "save usual"],
			[5 * second, "whereis five"],
		]);
		expect(answers.map((answer) => /, (\d of \d cop\w+)/.exec(answer)?.[1]).slice(0, 3)).toEqual([
			"1 of 1 copy",
			"5 of 5 copies",
			"3 of 3 copies",
		]);
		const [, block = ""] = (answers[3] ?? "").split("\n").filter((line) => line.includes("(block "));
		expect(new Set(block.match(/m\d/g)).size).toBe(5);
	});
});

describe("repairs", () => {
	const twoNodesCrash = { machines: 6, untilUs: 12 * second, story: [[4 * second, "crash m1 m2"]] as Scenario };

	test("are limited in number: in total, and for one node", () => {
		const tightLimits = run([[2 * second, "save a 120KB"]], {
			...twoNodesCrash,
			steward: { repairsMax: 2, repairsEach: 1 },
		});
		expect(peakRepairs(tightLimits.events)).toEqual({ total: 2, perNode: 1 });
		const looseLimits = run([[2 * second, "save a 120KB"]], {
			...twoNodesCrash,
			steward: { repairsMax: 8, repairsEach: 4 },
		});
		expect(peakRepairs(looseLimits.events).total).toBeGreaterThan(2);
		expect(peakRepairs(looseLimits.events).total).toBeLessThanOrEqual(8);
	});

	test("use no more bandwidth than allowed", () => {
		const meanRepairUs = (steward: FilesLab["steward"]): number => {
			const { events } = run([[2 * second, "save a 80KB"]], {
				...twoNodesCrash,
				untilUs: 20 * second,
				steward: { repairsMax: 1, repairsEach: 1, ...steward },
			});
			const moves = readBlockMoves(events);
			const repairCount = moves.filter(({ isFinished }) => !isFinished).length;
			expect(repairCount).toBeGreaterThan(5);
			return ((moves.at(-1)?.atUs ?? 0) - (moves[0]?.atUs ?? 0)) / repairCount;
		};
		const blockUs = (4_096 / 8_192) * second;
		expect(meanRepairUs({ repairBytesPerSecond: 8_192 })).toBeGreaterThanOrEqual(blockUs * 0.9);
		expect(meanRepairUs({})).toBeLessThan(blockUs * 0.9);
	});

	test("begin with the blocks that have the fewest remaining copies", () => {
		const { events } = run(
			[
				[2 * second, "save many 40KB --copies 4"],
				[2.5 * second, "save few 40KB --copies 2"],
			],
			{ ...twoNodesCrash, untilUs: 16 * second, steward: { repairsMax: 1, repairsEach: 1 } },
		);
		const order = readBlockMoves(events)
			.filter(({ isFinished }) => !isFinished)
			.map(({ part }) => part.split("/")[0] as string);
		const [fourCopyFileId, twoCopyFileId] = [
			...new Set(
				events
					.of("factStated")
					.flatMap(({ fields, body }) =>
						fields.name === "files.held" ? [String((body as { key: string }).key).split("/")[0]] : [],
					),
			),
		];
		expect(new Set(order)).toEqual(new Set([fourCopyFileId, twoCopyFileId]));
		expect(order.lastIndexOf(twoCopyFileId as string)).toBeLessThan(order.indexOf(fourCopyFileId as string));
	});
});

test("a drained node can be switched off, and no block is ever under-replicated", () => {
	const { answers, events } = run(
		[
			[2 * second, "save a 24KB"],
			[10 * second, "open a"],
			[10.5 * second, "whereis a"],
		],
		{
			untilUs: 12 * second,
			story: [
				[3 * second, 'ask k1 "drain m1"'],
				[7 * second, "crash m1"],
				[7 * second, "wipe m1"],
			],
		},
	);
	expect(answers[1]).toContain("exactly as it was saved");
	expect(answers[2]).not.toMatch(/m1 drive \d \(/);
	const healthFacts = events
		.of("factStated")
		.filter(({ fields, atUs }) => fields.name === "files.health" && atUs > 3 * second);
	expect(
		healthFacts.filter(
			({ body }) =>
				(body as { readonly standing?: number }).standing !== undefined &&
				(body as { readonly standing: number }).standing < 3,
		),
	).toEqual([]);
});

test("copies are rebalanced automatically if disk usage differs too much", () => {
	const usageRatios = (rebalanceAbove: number): readonly number[] => {
		const { run: filesRun } = run([[2 * second, "save a 200KB"]], {
			untilUs: 14 * second,
			capacityBytes: 300_000,
			drives: 1,
			steward: { rebalanceAbove },
			story: [
				[0, "crash m1"],
				[4 * second, "restart m1"],
			],
		});
		return ["m1", "m4"].map(
			(machine) =>
				((filesRun.inspect(machine, "files-blocks").drives as readonly { readonly used: number }[])[0]?.used ?? 0) /
				300_000,
		);
	};
	const [usedM1 = 0, usedM4 = 1] = usageRatios(0.2);
	expect(Math.abs(usedM1 - usedM4)).toBeLessThan(0.25);
	expect(usageRatios(1)[0]).toBeLessThan(0.05);
});

test("a photo is stored in Texas, Ireland and Tokyo, and can be opened after any two of them have failed, in any order", () => {
	const regions = ["texas", "ireland", "tokyo"];
	for (const firstFire of regions) {
		for (const secondFire of regions.filter((region) => region !== firstFire)) {
			const plan = labPlan("three-copies", { parameters: { firstFire, secondFire } });
			const list = new EventList(plan);
			// Cut the scenario short: its later faults assume that the metadata nodes in Ireland are still up.
			const { failures } = runPlan(
				{ ...plan, untilUs: 50 * second, story: plan.story.filter(({ atUs }) => atUs < 50 * second) },
				2,
				{ observers: [list] },
			);
			const answers = list.of("answered", "laptop").map(({ body }) => String(body));
			for (const block of (answers[1] ?? "").split("\n").filter((line) => line.includes("(block ")))
				for (const region of regions) expect(block).toContain(`(${region})`);
			expect([firstFire, secondFire, answers[2]]).toEqual([
				firstFire,
				secondFire,
				expect.stringContaining("exactly as it was saved"),
			]);
			expect(failures).toEqual([]);
		}
	}
});
