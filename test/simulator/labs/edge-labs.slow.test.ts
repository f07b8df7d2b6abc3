/**
 * The shopping-cart and movie-night labs: a variant fails because of the mechanism it removes and not because of the
 * scenario, valid settings pass, and video traffic takes the documented path.
 */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { CheckSet } from "../../../src/core/checks/check-set.ts";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { Philox, wordToIntBelow } from "../../../src/core/random.ts";
import type { cartAnswered } from "../../../src/os/carts/fact-names.ts";
import { segmentLoaded, segmentPlayed } from "../../../src/os/edge/fact-names.ts";
import { distanceKm, type Place, placeOf, propagationUs } from "../../../src/os/edge/places.ts";
import { registry } from "../../../src/os/registry.ts";
import type { FactValue } from "../../../src/shared/fact.ts";
import { compileLab, type LabOverrides } from "../../../src/shared/lab/compile.ts";
import { firstSeeds } from "../../support/depth.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { EdgeFaults, regions } from "../../support/services/edge-faults.ts";

const seeds = firstSeeds(1, 3).slice(0, 3);

function readLabText(lab: string): string {
	return readFileSync(new URL(`../../../resources/labs/${lab}/lab.yaml`, import.meta.url), "utf8");
}

function run(
	lab: string,
	seed: number,
	overrides: LabOverrides = {},
	{ text = readLabText(lab), collectsEvents = false } = {},
) {
	const { plan } = compileLab({ text, fileName: `${lab}/lab.yaml`, services: registry.values(), overrides });
	const kernel = new Kernel({ plan, seed, executor: new InlineExecutor(registry) });
	const checks = new CheckSet(plan, registry);
	const list = new EventList(plan);
	kernel.log.observe(checks);
	if (collectsEvents) kernel.log.observe(list);
	kernel.advance({ untilUs: plan.untilUs });
	return { plan, list, failures: checks.verdicts(plan.untilUs).flatMap(({ id, ok }) => (ok ? [] : [id])) };
}

describe("shopping-cart", () => {
	test.each([
		["no sticky sessions", { sticky: "off" }],
		["two tabs", { tabs: "2" }],
		["four tabs and no sticky sessions", { tabs: "4", sticky: "off" }],
		["another victim", { victim: "web-3" }],
		["many shoppers", { shoppers: "60" }],
	])("every check passes with %s", (_, parameters) => {
		for (const seed of [1, 2]) expect(run("shopping-cart", seed, { parameters }).failures).toEqual([]);
	});

	const withoutFaults = (text: string): string => withScenario(text, ["1s heal all"]);

	test("in-memory carts lose nothing with sticky sessions and no crashes", () => {
		const text = withoutFaults(readLabText("shopping-cart"));
		for (const seed of seeds)
			expect(run("shopping-cart", seed, { parameters: { carts: "memory" } }, { text }).failures).toEqual([]);
	});

	test("no item is lost with last-writer-wins and one tab, or with compare-and-set and two tabs", () => {
		const text = withoutFaults(readLabText("shopping-cart"));
		for (const seed of seeds) {
			expect(run("shopping-cart", seed, { parameters: { write: "last-writer-wins" } }, { text }).failures).toEqual([]);
			expect(run("shopping-cart", seed, { parameters: { tabs: "2" } }, { text }).failures).toEqual([]);
		}
	});

	type CartResponse = Extract<FactValue<typeof cartAnswered>, { readonly lost: unknown }>;

	/** The last response for each cart. */
	function lastCartResponses(parameters: LabOverrides["parameters"]): ReadonlyMap<string, CartResponse> {
		const { list } = run("shopping-cart", 3, { parameters: parameters ?? {} }, { collectsEvents: true });
		const facts = list.of("factStated", "shoppers").map(({ body }) => body as CartResponse);
		return new Map(facts.map((fact) => [fact.key, fact]));
	}

	test("the same crash loses the crashed server's in-memory carts, but none in the database", () => {
		const memoryCarts = lastCartResponses({ carts: "memory" });
		const databaseCarts = lastCartResponses({ carts: "database" });
		expect([...memoryCarts.keys()].sort()).toEqual([...databaseCarts.keys()].sort());
		const cartsWithLoss = [...memoryCarts.values()].filter(({ lost }) => lost.length > 0);
		expect(cartsWithLoss.length).toBeGreaterThan(1);
		expect(cartsWithLoss.length).toBeLessThan(memoryCarts.size);
		for (const { key, items, lost } of cartsWithLoss) {
			// Both runs add the same items, so kept plus lost items in memory equal the database's.
			expect([...items, ...lost].sort()).toEqual([...(databaseCarts.get(key)?.items ?? [])].sort());
			expect(databaseCarts.get(key)?.lost).toEqual([]);
		}
	});
});

describe("movie-night", () => {
	test.each([
		["lfu", { cache: "lfu" }],
		["ttl", { cache: "ttl" }],
		["a tiny cache", { capacityBytes: "8000" }],
		["a TTL of zero", { ttl: "0s" }],
		["no other viewers", { viewers: "0" }],
		["a short film", { filmSeconds: "10" }],
		["a high bit rate within the bandwidth", { kilobitsPerSecond: "200", viewers: "0" }],
		["a link to Ohio with half of the needed bandwidth", { toOhio: "256kbit/s" }],
	])("playback never stalls with %s", (_, parameters) => {
		expect(run("movie-night", 2, { parameters }).failures.filter((id) => id !== "origin-calm")).toEqual([]);
	});

	test("over a slow link to Ohio, the bit rate drops while Chicago is down and recovers; a single bit rate stalls", () => {
		for (const seed of seeds) {
			const { failures, list } = run(
				"movie-night",
				seed,
				{ parameters: { toOhio: "256kbit/s" } },
				{ collectsEvents: true },
			);
			expect(failures).not.toContain("never-stops");
			const played = list.of("factStated", "laptop").filter(({ fields }) => fields.name === segmentPlayed);
			const bytesBetween = (fromSeconds: number, toSeconds: number): number[] =>
				played.flatMap(({ atUs, body }) =>
					atUs >= fromSeconds * 1_000_000 && atUs < toSeconds * 1_000_000 ? [(body as { bytes: number }).bytes] : [],
				);
			const mean = (sizes: readonly number[]): number => sizes.reduce((sum, bytes) => sum + bytes, 0) / sizes.length;
			expect(mean(bytesBetween(15, 30))).toBe(4_000);
			expect(mean(bytesBetween(33, 50))).toBeLessThan(3_000);
			expect(Math.max(...bytesBetween(55, 64))).toBe(4_000);
			expect(run("movie-night", seed, { variant: "one-picture" }).failures).toContain("never-stops");
		}
	});

	test("DNS responses with two addresses compensate for a long TTL", () => {
		const text = withTwoAddresses(readLabText("movie-night"));
		for (const seed of seeds) expect(run("movie-night", seed, { variant: "long-ttl" }, { text }).failures).toEqual([]);
	});

	test("link latency equals the propagation delay between the locations", () => {
		const { plan } = run("movie-night", 1, { untilUs: 1 });
		const locationOf = (index: number): Place | undefined =>
			placeOf(plan.switches[index - plan.nodes.length]?.name ?? "");
		const latencyPairs = plan.links.flatMap(({ a, b, forward }) => {
			const from = locationOf(a);
			const to = locationOf(b);
			return from === undefined || to === undefined ? [] : [[forward.floorUs, propagationUs(distanceKm(from, to))]];
		});
		expect(latencyPairs).toHaveLength(3);
		for (const [floorUs, expectedUs] of latencyPairs) expect(floorUs).toBe(expectedUs);
	});

	test("one trace covers starting playback: name lookup, balancer, edge, origin and back", () => {
		const { list } = run("movie-night", 1, { untilUs: 6_000_000 }, { collectsEvents: true });
		const [playSpan] = list.of("spanStarted", "laptop").filter(({ fields }) => fields.name === "player.play");
		const isInTrace = ({ fields }: { readonly fields: { readonly [field: string]: number | string } }): boolean =>
			fields.traceNode === playSpan?.fields.traceNode && fields.traceSequence === playSpan?.fields.traceSequence;
		const spans = list.of("spanStarted").filter(isInTrace);
		expect(spans.map(({ node, fields }) => `${node.replace(/-\d$/, "")} ${fields.name}`).sort()).toEqual([
			"chicago-edge edge.fetch",
			"chicago-edge edge.fetch",
			"chicago-edge edge.serve",
			"chicago-edge edge.serve",
			"laptop names.ask",
			"laptop player.play",
			"texas-origin origin.read",
			"texas-origin origin.read",
		]);
		const messages = list.of("messageSent").filter(isInTrace);
		const hops = messages.map(
			({ node, fields }) => `${node.replace(/-\d$/, "")} > ${String(fields.to).replace(/-\d$/, "")}`,
		);
		const toOrigin = [
			"laptop > chicago-door",
			"chicago-door > chicago-edge",
			"chicago-edge > texas-origin",
			"texas-origin > chicago-edge",
		];
		const toLaptop = ["chicago-edge > chicago-door", "chicago-door > laptop"];
		const [toNames, fromNames, ...rest] = hops;
		expect([toNames, fromNames]).toEqual([
			expect.stringMatching(/^laptop > names/),
			expect.stringMatching(/^names.* > laptop$/),
		]);
		expect(rest).toEqual([...toOrigin, ...toLaptop, ...toOrigin, ...toLaptop]);
	});

	test("traffic fails over to Ohio and returns when Chicago recovers", () => {
		const { list } = run("movie-night", 1, {}, { collectsEvents: true });
		const segments = list.of("factStated", "laptop").filter(({ fields }) => fields.name === segmentLoaded);
		const servers = segments.map(({ body }) => (body as { from: string }).from);
		const serverSequence = servers.filter((server, index) => server !== servers[index - 1]);
		expect(serverSequence).toEqual(["chicago-door", "ohio-door", "chicago-door"]);
		const firstFromOhio = segments.find(({ body }) => (body as { from: string }).from === "ohio-door");
		// Failover takes the health checks, the TTL, one timeout and the first segment.
		expect((firstFromOhio?.atUs ?? 0) - 25_000_000).toBeLessThan(5_000_000);
	});
});

/** Philox purpose word for generating scenarios; distinct from the kernel's. */
const scenarioPurpose = 98;

/** Seeded random crashes and pauses of the nodes; all end by `healUs`. */
function randomFaults(
	nodes: readonly string[],
	seed: number,
	{ fromUs, healUs, faults }: { fromUs: number; healUs: number; faults: number },
): readonly string[] {
	const philox = new Philox(seed);
	let drawCount = 0;
	const randomBelow = (count: number): number => {
		philox.draw(scenarioPurpose, ++drawCount, 0, 0);
		return wordToIntBelow(philox.w0, count);
	};
	const story: { readonly atUs: number; readonly line: string }[] = [];
	for (let fault = 0; fault < faults; fault++) {
		const node = nodes[randomBelow(nodes.length)] as string;
		const atUs = fromUs + randomBelow(healUs - fromUs - 10_000);
		const endUs = Math.min(healUs - 1_000, atUs + 1_000 + randomBelow(3_000_000));
		const [begin, end] = randomBelow(2) === 0 ? ["crash", "restart"] : ["pause", "resume"];
		story.push({ atUs, line: `${begin} ${node}` }, { atUs: endUs, line: `${end} ${node}` });
	}
	for (const node of nodes)
		story.push({ atUs: healUs, line: `resume ${node}` }, { atUs: healUs, line: `restart ${node}` });
	return story.sort((a, b) => a.atUs - b.atUs).map(({ atUs, line }) => `${atUs}us ${line}`);
}

const cartSeeds = firstSeeds(3, 12);

describe("under random crashes and pauses", () => {
	test("database carts lose no item, and every shopper reaches checkout", () => {
		const nodes = ["web-1", "web-2", "web-3", "db-1", "db-2", "db-3", "door"];
		for (const seed of cartSeeds) {
			const story = randomFaults(nodes, seed, { fromUs: 1_000_000, healUs: 12_000_000, faults: 8 });
			const text = withScenario(readLabText("shopping-cart"), story).replace("tries: 8", "tries: 100");
			const parameters = { tabs: String(1 + (seed % 2)), sticky: seed % 3 === 0 ? "off" : "cookie" };
			const { failures } = run("shopping-cart", seed, { parameters, untilUs: 40_000_000 }, { text });
			expect(
				failures.filter((id) => id !== "in-time"),
				`seed ${seed}: ${story.join("; ")}`,
			).toEqual([]);
		}
	});
});

/** Set `QUORATE_SEEDS` for a longer search. */
const filmSeeds = firstSeeds(4, 24);

describe("under random server and link faults", () => {
	test("the film is uncorrupted and plays to the end once the faults are over", () => {
		const { chicago, ohio } = regions;
		const allTargets = {
			machines: [...chicago.machines, ...ohio.machines, "names-texas", "texas-origin"],
			links: [...chicago.links, ...ohio.links, "chicago texas", "ohio texas"],
		};
		for (const seed of filmSeeds) {
			const { story } = new EdgeFaults(seed).addFaults(allTargets, {
				fromUs: 4_500_000,
				untilUs: 25_000_000,
				faults: 16,
				durationUsMax: 3_000_000,
			});
			const text = withScenario(readLabText("movie-night"), ['3s ask laptop "play movie"', ...story]);
			const parameters = {
				...{ filmSeconds: "30", viewers: "2", renditions: String(1 + (seed % 4)) },
				...{ buffer: seed % 2 === 0 ? "6s" : "1s", cache: seed % 3 === 0 ? "lfu" : "lru" },
			};
			const { failures } = run("movie-night", seed, { parameters, untilUs: 70_000_000 }, { text });
			expect(
				failures.filter((id) => id === "true-film" || id === "whole-film"),
				`seed ${seed}: ${story.join("; ")}`,
			).toEqual([]);
		}
	});

	test("playback never stalls while the origin and one region are up", () => {
		for (const seed of filmSeeds) {
			const faults = new EdgeFaults(seed);
			// Name servers cannot see a cut between the laptop and a region, so surviving one needs DNS responses with two
			// addresses.
			const isPartialPartition = seed % 2 === 0;
			const order =
				faults.below(2) === 0 ? (["chicago", "ohio", "chicago"] as const) : (["ohio", "chicago", "ohio"] as const);
			// Each region has 9 s of faults, then 8 s without, in which names update and the buffer refills.
			for (const [turn, region] of order.entries())
				faults.addFaults(regions[region], {
					fromUs: 8_000_000 + turn * 17_000_000,
					untilUs: 17_000_000 + turn * 17_000_000,
					faults: 8,
					durationUsMax: 9_000_000,
					isPartialPartition,
				});
			const lab = isPartialPartition ? withTwoAddresses(readLabText("movie-night")) : readLabText("movie-night");
			const text = withScenario(lab, ['3s ask laptop "play movie"', ...faults.story]);
			const { failures } = run("movie-night", seed, { parameters: { viewers: "2" }, untilUs: 75_000_000 }, { text });
			expect(
				failures.filter((id) => id === "never-stops" || id === "true-film" || id === "whole-film"),
				`seed ${seed}: ${faults.story.join("; ")}`,
			).toEqual([]);
		}
	});
});

function withTwoAddresses(text: string): string {
	return text.replaceAll(
		"service: name-service\n        config: {",
		"service: name-service\n        config: { answers: 2,",
	);
}

function withScenario(text: string, story: readonly string[]): string {
	return text.replace(/story:\n( {2}- .*\n)+/, `story:\n${story.map((line) => `  - '${line}'\n`).join("")}`);
}
