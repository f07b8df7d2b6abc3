import { describe, expect, test } from "vitest";
import { firstSeeds } from "../../../test/support/depth.ts";
import { type PairLab, type PairRun, runPair } from "../../../test/support/services/pair-run.ts";
import { readPairConfig } from "./config.ts";
import { recordWritten, roleChanged } from "./fact-names.ts";

const seeds = firstSeeds(1, 2);
const cutUs = 1_500_000;
const healUs = 4_000_000;
const cutCable: [number, string][] = [
	[cutUs, "cut s1 s2"],
	[healUs, "heal all"],
];

function hold(result: PairRun): void {
	expect([...result.failures, ...result.violations]).toEqual([]);
}

/** Servers that were active at a time, according to their facts. */
function activeAt(result: PairRun, atUs: number): string[] {
	return ["s1", "s2"].filter((server) => {
		const roles = result.facts(roleChanged, server).filter((fact) => fact.atUs <= atUs);
		return roles.at(-1)?.body.role === "active";
	});
}

test("without faults, the first of two servers is active and accepts all orders", () => {
	for (const guard of ["none", "quorum", "lease", "stonith"]) {
		const result = runPair({ pair: { guard }, database: { tokens: "ignored" } });
		hold(result);
		expect(activeAt(result, 6_000_000)).toEqual(["s1"]);
		expect(result.acknowledged(1_000_000)).toBeGreaterThan(60);
		expect(result.list.of("nodeCrashed")).toEqual([]);
	}
});

describe("without the link between the servers", () => {
	test("without a guard both are active, and the facts show who overwrote which order", () => {
		for (const seed of seeds) {
			const result = runPair({ seed, database: { tokens: "ignored" }, story: cutCable });
			expect(activeAt(result, healUs)).toEqual(["s1", "s2"]);
			expect(result.violations.join()).toContain("pair.noLostOrder: record-");
			const overwritten = result.facts(recordWritten).filter(({ body }) => body.was !== null);
			expect(overwritten.length).toBeGreaterThan(5);
			for (const { body } of overwritten) expect(body.was?.by).not.toBe(body.by);
			// When the link works again, the older one steps down; this does not repair the database.
			expect(activeAt(result, 6_000_000)).toHaveLength(1);
		}
	});

	test.each<[string, PairLab]>([
		["tokens", { database: { tokens: "checked" } }],
		["votes", { pair: { guard: "quorum" }, database: { tokens: "ignored" } }],
		["a lease", { pair: { guard: "lease" }, database: { tokens: "ignored" } }],
		["the power switch", { pair: { guard: "stonith" }, database: { tokens: "ignored" } }],
	])("%s: no order is lost, and orders are accepted", (_, lab) => {
		for (const seed of seeds) {
			const result = runPair({ seed, ...lab, story: cutCable });
			hold(result);
			expect(result.acknowledged(healUs)).toBeGreaterThan(20);
		}
	});
});

describe("the power switch", () => {
	test("switches off the other server: its node crashes and stays down", () => {
		const result = runPair({ pair: { guard: "stonith" }, story: cutCable });
		expect(result.list.of("nodeCrashed").map(({ node, body }) => `${node}: ${body}`)).toEqual([
			"s1: Error: power cut by b1",
		]);
		expect(result.facts(roleChanged, "s1").at(-1)?.atUs).toBeLessThan(cutUs);
		expect(activeAt(result, 6_000_000)).toContain("s2");
	});

	test("switches off a crashed server, and orders are accepted again", () => {
		const result = runPair({ pair: { guard: "stonith" }, story: [[cutUs, "crash s1"]] });
		expect(activeAt(result, 6_000_000)).toContain("s2");
		expect(result.acknowledged(3_000_000)).toBeGreaterThan(30);
	});

	test("switches off a paused server: it crashes when it would resume, before it writes anything", () => {
		const resumeUs = 3_500_000;
		const story: [number, string][] = [
			[cutUs, "pause s1"],
			[resumeUs, "resume s1"],
		];
		for (const seed of seeds) {
			const result = runPair({
				seed,
				pair: { guard: "stonith" },
				database: { tokens: "ignored" },
				customer: { think: "5ms" },
				story,
			});
			hold(result);
			expect(activeAt(result, resumeUs - 1)).toContain("s2");
			expect(result.list.of("nodeCrashed").map(({ node, atUs }) => [node, atUs])).toEqual([["s1", resumeUs]]);
			expect(
				result.list
					.of("messageSent", "s1")
					.filter(({ atUs, fields }) => atUs >= resumeUs && fields.name === "pair.write"),
			).toEqual([]);
			expect(result.acknowledged(2_500_000)).toBeGreaterThan(30);
		}
	});

	test("does not confirm if the BMC does not answer: no server takes over, unless this counts as off", () => {
		const story: [number, string][] = [[cutUs, "crash s1 b1"]];
		expect(activeAt(runPair({ pair: { guard: "stonith" }, story }), 6_000_000)).not.toContain("s2");
		expect(activeAt(runPair({ pair: { guard: "stonith" }, power: { noAnswer: "off" }, story }), 6_000_000)).toContain(
			"s2",
		);
	});

	test("protects the data without a link to the BMC only if a missing answer does not count as off", () => {
		const story: [number, string][] = [[cutUs, "cut pw b1"], ...cutCable];
		for (const seed of seeds) {
			const lab = { seed, story, pair: { guard: "stonith" }, database: { tokens: "ignored" } };
			expect(runPair({ ...lab, power: { noAnswer: "off" } }).violations).not.toEqual([]);
			hold(runPair(lab));
			hold(runPair({ ...lab, power: { noAnswer: "off" }, database: { tokens: "checked" } }));
		}
	});

	test("cannot stop writes that are already in transit", () => {
		const story: [number, string][] = [[cutUs - 60_000, "clog s1 -> db"], ...cutCable];
		for (const seed of seeds) {
			const lab = { seed, story, pair: { guard: "stonith" }, customer: { think: "5ms" } };
			expect(runPair({ ...lab, database: { tokens: "ignored" } }).violations).not.toEqual([]);
			hold(runPair({ ...lab, database: { tokens: "checked" } }));
		}
	});
});

test.each(["lease", "quorum"])("with the guard %s, only tokens stop a write that is still in transit", (guard) => {
	const story: [number, string][] = [
		[cutUs - 60_000, "clog s1 -> db"],
		[cutUs, "crash s1"],
		[healUs, "heal all"],
	];
	const lab = { story, pair: { guard } };
	const customer = { think: "5ms", lasts: "3s" };
	expect(runPair({ ...lab, customer, database: { tokens: "ignored" } }).violations.join()).toContain("noLostOrder");
	hold(runPair({ ...lab, customer, database: { tokens: "checked" } }));
});

describe("the lease", () => {
	const cut: [number, string][] = [[cutUs, "cut s1 w"], ...cutCable];

	test("ends for its holder earlier than for the witness, if the drift is less than the margin (Leases 2)", () => {
		for (const seed of seeds) {
			// 10 % of 400 ms is less than 50 ms; 40 % is more.
			const lab = {
				seed,
				pair: { guard: "lease", timeout: "100ms" },
				database: { tokens: "ignored" },
				customer: { think: "5ms" },
			};
			hold(runPair({ ...lab, story: [[100_000, "drift s1 -100000ppm"], ...cut] }));
			expect(runPair({ ...lab, story: [[100_000, "drift s1 -500000ppm"], ...cut] }).violations).not.toEqual([]);
			hold(runPair({ ...lab, story: [[100_000, "drift s1 -500000ppm"], ...cut], database: { tokens: "checked" } }));
		}
	});

	test("without a margin the holder still writes when the next lease begins", () => {
		const drift: [number, string] = [100_000, "drift s1 -100000ppm"];
		const broken = seeds.filter((seed) => {
			const lab = {
				seed,
				pair: { guard: "lease", margin: "0us", timeout: "150ms" },
				database: { tokens: "ignored" },
				customer: { think: "2ms" },
			};
			return runPair({ ...lab, story: [drift, ...cut] }).violations.length > 0;
		});
		expect(broken.length).toBeGreaterThan(0);
	});

	test("must have ended before a restarted witness grants the next one; a witness that forgets it grants two (Leases 2)", () => {
		// The holder cannot renew its lease, and the witness has forgotten it.
		const story: [number, string][] = [
			[cutUs - 300_000, "cut s1 s2"],
			[cutUs, "cut s1 w"],
			[cutUs, "crash w"],
			[cutUs + 1_000, "restart w"],
		];
		const lab = {
			pair: { guard: "lease", timeout: "100ms" },
			witness: { lease: "2s" },
			database: { tokens: "ignored" },
			customer: { think: "5ms" },
			story,
		};
		for (const seed of seeds) {
			hold(runPair({ ...lab, seed }));
			expect(runPair({ ...lab, seed, witness: { lease: "2s", mistake: "forgets" } }).violations).not.toEqual([]);
		}
	});
});

describe("votes", () => {
	test("with any one of three voters down, orders are accepted", () => {
		for (const victim of ["s1", "s2", "w"]) {
			const result = runPair({
				pair: { guard: "quorum" },
				database: { tokens: "ignored" },
				story: [[cutUs, `crash ${victim}`]],
			});
			hold(result);
			expect(result.acknowledged(4_000_000)).toBeGreaterThan(30);
		}
	});

	test("a cut link between the servers changes nothing: the witness has a leader and does not vote for another one (thesis 4.2.3)", () => {
		for (const seed of seeds) {
			const result = runPair({ seed, pair: { guard: "quorum" }, database: { tokens: "ignored" }, story: cutCable });
			hold(result);
			expect([
				activeAt(result, healUs),
				result.facts(roleChanged).filter(({ body }) => body.role === "active").length,
			]).toEqual([["s1"], 1]);
		}
	});

	test("if no two voters can communicate, no server is active, no order is accepted, and none is lost (thesis 6.2)", () => {
		const story: [number, string][] = [
			[cutUs, "crash w"],
			[cutUs, "cut s1 s2"],
		];
		const result = runPair({ pair: { guard: "quorum" }, database: { tokens: "ignored" }, story });
		hold(result);
		expect([activeAt(result, 4_000_000), result.acknowledged(3_000_000)]).toEqual([[], 0]);
	});

	test("a vote is on disk before it is sent: a witness that crashes does not vote again in a term (thesis 3.8)", () => {
		const story: [number, string][] = [
			[1_500_000, "cut s1 s2"],
			[1_500_000, "cut s1 w"],
			[3_000_000, "cut s2 w"],
			[3_000_000, "crash w"],
			[3_100_000, "restart w"],
			[3_150_000, "heal s1 w"],
		];
		for (const seed of seeds) {
			const lab = { seed, story, pair: { guard: "quorum" }, database: { tokens: "ignored" } };
			expect(runPair({ ...lab, witness: { mistake: "forgets" } }).violations.join()).toContain("pair.oneLeader");
			const result = runPair(lab);
			expect(result.violations.filter((sentence) => sentence.startsWith("pair.oneLeader"))).toEqual([]);
		}
	});

	test("one vote is not enough (thesis 3.4)", () => {
		for (const seed of seeds) {
			expect(
				runPair({ seed, story: cutCable, pair: { guard: "quorum", votes: 1 }, database: { tokens: "ignored" } })
					.violations,
			).not.toEqual([]);
		}
	});

	test("a paused server writes when it resumes, and only the database can refuse this (Chubby 2.4)", () => {
		const story: [number, string][] = [
			[cutUs, "pause s1"],
			[3_500_000, "resume s1"],
		];
		for (const seed of seeds) {
			const lab = { seed, story, pair: { guard: "quorum" }, customer: { think: "5ms" } };
			expect(runPair({ ...lab, database: { tokens: "ignored" } }).violations).not.toEqual([]);
			hold(runPair({ ...lab, database: { tokens: "checked" } }));
		}
	});
});

describe("the database", () => {
	test("loses no acknowledged record in crashes that tear unsynced writes", () => {
		const story = Array.from({ length: 6 }, (_, index): [number, string] => [
			1_000_000 + index * 317_000,
			index % 2 === 0 ? "crash db" : "restart db",
		]);
		for (const seed of seeds) {
			const result = runPair({ seed, story, disk: { tornRatio: 1 } });
			hold(result);
			expect(result.acknowledged(3_000_000)).toBeGreaterThan(20);
		}
	});

	test("knows the newest token after a crash, and refuses older ones (Chubby 2.4)", () => {
		const story: [number, string][] = [...cutCable, [2_500_000, "crash db"], [2_600_000, "restart db"]];
		for (const seed of seeds) hold(runPair({ seed, story }));
	});
});

test("an invalid configuration is refused with what was expected", () => {
	expect(() => readPairConfig({ guard: "prayer" })).toThrow("pair: guard must be one of none, quorum, lease, stonith");
});
