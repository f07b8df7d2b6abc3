import { describe, expect, test } from "vitest";
import type { TinyNode } from "../../../test/support/kernel/tiny-plan.ts";
import { type Config, DatabaseRun, nodeWith } from "../../../test/support/services/database-run.ts";
import { readMessage } from "../database/protocol.ts";
import { cacheUsed, itemWritten } from "./fact-names.ts";

const second = 1_000_000;
const app = (config: Config): TinyNode =>
	nodeWith("web-server", { meanWork: "100us", database: "primary", cache: "cache", ...config });

function run(otherNodes: { [node: string]: TinyNode }, scenario: readonly string[], seconds: number, work = "200us") {
	return new DatabaseRun({ shards: { A: 1 }, monitor: null, server: { work }, otherNodes, scenario, seconds });
}

// Bronson and others, "Metastable Failures in Distributed Systems" (HotOS 2021), 2.2.
describe("a cache with 90% hits", () => {
	const shop = (config: Config = {}) => ({
		visitors: nodeWith("crowd", { target: "app", visitors: 100_000, ratePerSecond: 100, shape: "uniform" }),
		app: app({ items: 200, ...config }),
		cache: nodeWith("cache", { size: 180, warm: 180, ttl: "1h" }),
	});
	const between = (from: number, to: number) => (atUs: number) => atUs >= from * second && atUs < to * second;
	const servedRatio = (ran: DatabaseRun, from: number, to: number): number => {
		const visits = ran.spans("visit").filter(({ startedUs }) => between(from, to)(startedUs));
		return visits.filter(({ isOk }) => isOk).length / visits.length;
	};
	/** The database answers 30 queries a second. */
	const slowQuery = "33ms";

	test("multiplies the database's load by ten when it is lost", () => {
		const queriesUs = run(shop(), ["20s crash cache"], 25).receivedUs(readMessage);
		const perSecond = (from: number, to: number): number => queriesUs.filter(between(from, to)).length / (to - from);
		expect(perSecond(21, 25)).toBe(100);
		// 2,000 requests make 200 misses, with a standard deviation of 13.
		expect(perSecond(21, 25) / perSecond(0, 20)).toBeCloseTo(10, -0.5);
	});

	test("never fills again after a restart, although the load has not changed", () => {
		const ran = run(shop(), ["4s crash cache for 10ms"], 25, slowQuery);
		expect(servedRatio(ran, 0, 3)).toBe(1);
		expect(servedRatio(ran, 20, 24)).toBeLessThan(0.15);
		expect(ran.events.facts(cacheUsed).filter(({ atUs, body }) => atUs > 6 * second && body.did === "store")).toEqual(
			[],
		);
	});

	test("fills again if a pool of five limits the queries", () => {
		expect(servedRatio(run(shop({ pool: 5 }), ["4s crash cache for 10ms"], 16, slowQuery), 12, 15)).toBe(1);
	});
});

describe("one item that is written at 1 s", () => {
	const nodes = (cache: Config, writer: Config = {}) => ({
		readers: nodeWith("crowd", { target: "app", start: "890ms", ratePerSecond: 10, shape: "uniform" }),
		writers: nodeWith("crowd", { target: "admin", visitors: 1, start: "1s", shape: "uniform", idempotentRatio: 0 }),
		app: app({ items: 1 }),
		admin: app({ items: 1, ...writer }),
		cache: nodeWith("cache", { ttl: "3s", ...cache }),
	});
	const staleHitsUs = (ran: DatabaseRun): readonly number[] => {
		const writtenUs = ran.events.facts(itemWritten).at(-1)?.atUs as number;
		const hits = ran.events.facts(cacheUsed).filter(({ body }) => body.did === "hit" && body.version === 1);
		return hits.map(({ atUs }) => atUs - writtenUs).filter((ageUs) => ageUs > 0);
	};
	/** The first reader's answer from the database arrives after the write. */
	const overtaken = ["0s clog a1 -> app for 1200ms", "1050ms pause readers for 400ms"];

	test("is read in its new version after the invalidation", () => {
		const ran = run(nodes({ warm: 1 }), [], 6);
		expect(staleHitsUs(ran)).toEqual([]);
		expect(ran.events.facts(cacheUsed).at(-1)?.body).toMatchObject({ did: "hit", version: 2 });
		expect(ran.violated).toEqual([]);
	});

	// Nishtala and others, "Scaling Memcache at Facebook" (NSDI 2013), 3.2.1.
	test("stays stale after a slow reader has stored the old version, unless the cache uses leases", () => {
		const racy = run(nodes({ leases: "off" }), overtaken, 6);
		expect(racy.violated).toEqual(["cache.freshReads"]);
		expect(racy.resultOf("cache.freshReads").finding).toEqual({ code: "number", value: staleHitsUs(racy).length });
		const leased = run(nodes({}), overtaken, 6);
		expect(leased.violated).toEqual([]);
		expect(leased.events.facts(cacheUsed).filter(({ body }) => body.did === "refuse")).toHaveLength(1);
	});

	test.each([
		{ cause: "the invalidation is lost", scenario: ["0s cut admin cache"], writer: {} },
		{ cause: "the writer does not invalidate", scenario: [], writer: { invalidation: "off" } },
	])("stays stale until the TTL ends if $cause", ({ scenario, writer }) => {
		const ran = run(nodes({ warm: 1 }, writer), scenario, 6);
		expect(ran.violated).toEqual(["cache.freshReads"]);
		expect(Math.max(...staleHitsUs(ran)) / second).toBeCloseTo(1.9, 0.5);
		const strict = run(nodes({ warm: 1, staleLimit: "1s" }, writer), scenario, 6);
		expect(strict.violated).toContain("cache.boundedStaleness");
	});

	test.each([
		{ servers: 1, scenario: ["1500ms fail drive a1 0", "1500ms crash a1 for 100ms"] },
		{ servers: 2, scenario: ["500ms cut a1 a2", "1500ms crash a1", "1500ms wipe a1"] },
	])("is not stale once no server has the newer version: $scenario", ({ servers, scenario }) => {
		const otherNodes = nodes({ warm: 1, staleLimit: "1s" }, { invalidation: "off" });
		const ran = new DatabaseRun({ shards: { A: servers }, monitor: null, otherNodes, scenario, seconds: 4 });
		expect(ran.violated.toSorted()).toEqual(["cache.freshReads", "db.noLostWrite"]);
	});
});

test("several caches share the items, so that one crash leaves the hits of the other", () => {
	const ran = run(
		{
			visitors: nodeWith("crowd", { target: "app" }),
			app: app({ items: 40, cache: "cache-*" }),
			"cache-1": nodeWith("cache"),
			"cache-2": nodeWith("cache"),
		},
		["3s crash cache-1"],
		5,
	);
	const [first, other] = ["cache-1", "cache-2"].map((node) => ran.events.facts(cacheUsed, node).at(-1)?.body.size ?? 0);
	expect((first as number) + (other as number)).toBe(40);
	const late = ran.events.facts(cacheUsed, "cache-2").filter(({ atUs }) => atUs > 3 * second);
	expect(new Set(late.map(({ body }) => body.did))).toEqual(new Set(["hit"]));
	expect(ran.spans("visit").filter(({ isOk }) => !isOk)).toEqual([]);
});
