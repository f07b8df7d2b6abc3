import { describe, expect, test } from "vitest";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { registryOf, type TinyNode, tinyPlan } from "../../../test/support/kernel/tiny-plan.ts";
import { runWithInvariants } from "../../../test/support/runs/checked-run.ts";
import type { InvariantResult } from "../../core/invariants.ts";
import type { PlainValue } from "../../core/node-api.ts";
import type { FactName, FactValue } from "../../shared/fact.ts";
import { boxDefinition } from "./box.ts";
import { readBoxConfig, readLeadConfig } from "./config.ts";
import { partDone, workDone } from "./fact-names.ts";
import { leadDefinition } from "./lead.ts";
import { workerDefinition } from "./worker.ts";
import { computePart, expectedResult, partOf, type Sizes } from "./works.ts";

const registry = registryOf(boxDefinition, leadDefinition, workerDefinition);
const sizes: Sizes = { increments: 400, items: 1_600, order: 16, parts: 16 };
const seeds = [1, 2, 3, 4, 5, 6];

interface Setting {
	readonly box?: { readonly [key: string]: PlainValue };
	readonly lead?: { readonly [key: string]: PlainValue };
	readonly cores?: number;
	readonly lossRatio?: number;
	readonly story?: readonly (readonly [atUs: number, line: string])[];
}

/** @param where "box", or the number of workers without shared memory */
function run(
	where: "box" | number,
	{ box = {}, lead = {}, cores = 4, lossRatio = 0, story = [] }: Setting = {},
	seed = 1,
) {
	const nodes: { [name: string]: TinyNode } =
		where === "box"
			? { box: { services: [{ service: "coupling-box", config: box }], cores } }
			: {
					lead: { services: [{ service: "coupling-lead", config: lead }] },
					...Object.fromEntries(
						Array.from({ length: where }, (_, i) => [
							`w${i + 1}`,
							{ services: [{ service: "coupling-worker", config: { lead: "lead" } }] } satisfies TinyNode,
						]),
					),
				};
	const plan = tinyPlan(
		{
			nodes,
			untilUs: 20_000_000,
			physics: { floorUs: 250, lossRatio, duplicateRatio: lossRatio },
			story,
			...(where === "box" ? { links: [] } : {}),
		},
		registry,
	);
	const list = new EventList(plan);
	const { invariants } = runWithInvariants({ plan, registry, seed }, list);
	const stated = <Value extends PlainValue>(name: FactName<Value>): Value[] =>
		list.of("factStated").flatMap(({ fields, body }) => (fields.name === name ? [body as Value] : []));
	const broken = invariants
		.verdicts()
		.flatMap(({ name, violation }: InvariantResult) => (violation === null ? [] : [name]));
	return { results: stated(workDone), parts: stated(partDone), broken, list };
}

describe("the computations", () => {
	test.each([1, 3, 16, 16_00])("have the same result in %i parts", (parts) => {
		for (const work of ["sum", "matrix"] as const) {
			const whole = computePart(partOf(work, { ...sizes, parts: 1 }, 0));
			expect(expectedResult(work, { ...sizes, parts })).toBe(whole);
			expect(whole).toBeGreaterThan(10_000);
		}
	});
});

describe("a node with shared memory", () => {
	test("counts correctly with atomic operations, for any number of threads and cores", () => {
		for (const seed of seeds)
			for (const cores of [1, 2, 4, 8]) {
				const { results, broken } = run("box", { cores, box: { threads: 4, partWork: "1ms" } }, seed);
				expect(broken, `seed ${seed}`).toEqual([]);
				expect(results.map(({ work, got }) => [work, got])).toEqual(
					(["counter", "sum", "matrix"] as const).map((work) => [work, expectedResult(work, sizes)]),
				);
			}
	});

	test("loses updates without atomic operations, but only if threads run at the same time", () => {
		for (const seed of seeds) {
			const counted = run("box", { box: { atomics: "off", partWork: "1ms" } }, seed).results[0] as FactValue<
				typeof workDone
			>;
			expect(counted.got).toBeLessThan(390);
			expect(counted.got).toBeGreaterThanOrEqual(100);
			expect(counted.touches).toBe(400);
			expect(run("box", { box: { atomics: "off", threads: 1, partWork: "1ms" } }, seed).broken).toEqual([]);
		}
	});

	test("loses all its work in a crash", () => {
		const { results, parts } = run("box", { story: [[300_000, "restart box"]] });
		expect(results.filter(({ work }) => work === "sum").length).toBe(1);
		// 8 of the sum's 16 parts were computed before the crash; all 16 are computed again.
		expect(parts.filter(({ work }) => work === "sum").length).toBe(16 + 8);
	});
});

describe("several nodes", () => {
	test("count correctly with lost and duplicated messages, and each increment needs two messages", () => {
		for (const seed of seeds) {
			const { results, broken } = run(4, { lossRatio: 0.1 }, seed);
			expect(broken, `seed ${seed}`).toEqual([]);
			expect(results.map(({ got }) => got)).toEqual(
				(["counter", "sum", "matrix"] as const).map((work) => expectedResult(work, sizes)),
			);
			expect(results[0]?.touches).toBeGreaterThan(400);
		}
		// 100 increments each, one after the other: 0.5 ms for the round trip, plus the first message.
		expect(run(4).results[0]?.tookUs).toBe(100 * 500);
	});

	test("count too much if repeated requests count again", () => {
		for (const seed of seeds)
			expect(run(4, { lossRatio: 0.1, lead: { steps: "counted-each-time" } }, seed).broken).toContain(
				"coupling.rightAnswer",
			);
	});

	test("lose only the parts that a crashed one was computing", () => {
		for (const seed of seeds) {
			const { broken, parts } = run(4, { story: [[300_000, "crash w2"]] }, seed);
			expect(broken).toEqual([]);
			expect(parts.filter(({ work }) => work === "sum").length).toBe(16);
		}
	});

	test("use workers again after their restart", () => {
		const story: [number, string][] = [
			[10_000, "crash w1 w2 w3 w4"],
			[2_000_000, "restart w1 w2 w3 w4"],
		];
		expect(run(4, { story }).broken).toEqual([]);
	});

	test("compute one part again for each answer that was lost, and no more", () => {
		// Every worker finishes a part, cannot send the result, and then crashes.
		const story: [number, string][] = [
			[300_000, "partition {lead} {w1 w2 w3 w4}"],
			[450_000, "restart w1 w2 w3 w4"],
			[500_000, "heal all"],
		];
		for (const seed of seeds) {
			const { broken, parts } = run(4, { story }, seed);
			expect(broken).toEqual([]);
			expect(parts.length).toBe(2 * 16 + 4);
		}
	});

	test("never finish if they wait for a crashed one, or start again each time", () => {
		const story: [number, string][] = [[300_000, "crash w2"]];
		expect(run(4, { story, lead: { onSilence: "wait" } }).broken).toEqual(["coupling.finishes"]);
		// If one worker stays down, all wait for it after each new start.
		expect(run(4, { story, lead: { onSilence: "start-over" } }).broken).toEqual([
			"coupling.finishes",
			"coupling.littleRedone",
		]);
	});
});

test("an invalid configuration is refused with what was expected", () => {
	expect(() => readBoxConfig({ atomics: "maybe" })).toThrow("coupling-box: atomics must be one of on, off");
	expect(() => readLeadConfig({ onSilence: "weep" })).toThrow(
		"coupling-lead: onSilence must be one of give-again, start-over, wait",
	);
});
