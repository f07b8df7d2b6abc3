/** What the parts of a web shop promise, and the cures that `quorate why` finds for each variant. */
import { expect, test } from "vitest";
import { findUnsafeSettings, findUnusedProtections } from "../../../src/engine/services/unsafe-settings.ts";
import { labChanges } from "../../../src/engine/why/lab-changes.ts";
import { serviceTables } from "../../../src/os/registry.ts";
import { labPlan, labText } from "../../support/runs/lab-run.ts";
import { ToldRun } from "../../support/runs/told-run.ts";
import { type Config, databasePlan, nodeWith, safeSettings } from "../../support/services/database-run.ts";
import { briefly, explain } from "./explain-inline.ts";

const seed = 42;
const text = labText("web-shop");

test.each([
	["no-limits", "served", "pool: 4"],
	["retry-storm", "recovers", "breaker: on"],
	["deep-health-checks", "served", "healthCheck: shallow"],
	["no-leases", "fresh", "leases: on"],
	["cold-cache", "recovers", "pool: 4"],
	["paid-twice", "paid-once", "idempotent: on"],
	["lost-order", "no-lost-order", "acknowledge: after"],
])("variant %s: %s is cured by %s, which a run confirms", { timeout: 120_000 }, (variant, check, setting) => {
	const failure = explain(text, { variant, seed }).failures.find((one) => one.check === check);
	expect(failure && briefly(failure).settings).toContain(setting);
	const plan = labPlan("web-shop", { variant });
	const cured = labChanges(serviceTables, plan, text).find((change) => change.setting === setting)?.plan ?? plan;
	expect(new ToldRun(cured, { seed }).verdicts.find(({ id }) => id === check)?.result).toBe("passed");
});

const curesOf = (lab: string, variant: string): readonly (readonly string[])[] =>
	explain(lab, { variant, seed }).failures.map((failure) => briefly(failure).settings);

test("no setting prevents the stale reads after a lost invalidation, but the TTL bounds them", () => {
	expect(curesOf(text, "lost-invalidation")).toEqual([[]]);
	const bounded = text
		.replace("holds cache.freshReads", "holds cache.boundedStaleness")
		.replace("warm: 20,", "warm: 20, staleLimit: 1s,");
	expect(curesOf(bounded, "lost-invalidation")).toEqual([["ttl: 1s"]]);
});

test("a pool keeps the workers free only together with a short wait for it", () => {
	const lab = `id: custom
title: Custom
shows: A test.
duration: 5s
nodes:
  - { name: visitors, services: [{ service: crowd, config: { target: app, ratePerSecond: 30, timeout: 1s } }] }
  - { name: app, services: [{ service: web-server, config: { concurrency: 8, optionalCalls: reviews, callTimeout: 30s } }] }
  - { name: reviews, services: [{ service: web-server, config: { shape: constant } }] }
links: [{ between: [app, [visitors, reviews]], latency: 1ms }]
scenario: [0s pause reviews]
checks: [{ id: served, expression: errors of visit == 0 after 2s, shows: No visit fails. }]
`;
	expect(curesOf(lab, "")).toEqual([["pool: 4, poolWait: 0ms"]]);
});

test("a web server without dependencies has no settings for calls to try", () => {
	const plan = databasePlan({ shards: {}, monitor: null, otherNodes: { web: nodeWith("web-server") }, seconds: 1 });
	expect(findUnsafeSettings(serviceTables, plan)).toEqual([]);
	expect(findUnusedProtections(serviceTables, plan).map(({ key }) => key)).toEqual(["queueLimit"]);
});

const [bounded, fresh] = ["cache.boundedStaleness", "cache.freshReads"];

test.each<[string, { app?: Config; cache?: Config; server?: Config }, readonly string[]]>([
	["the safe settings", {}, []],
	["no invalidation", { app: { invalidation: "off" } }, [fresh]],
	["a TTL above the limit", { cache: { ttl: "2s", staleLimit: "1s" } }, [bounded]],
	["a TTL at the limit", { cache: { ttl: "1s", staleLimit: "1000ms" } }, []],
	["reads from a replica", { app: { database: "replica" } }, [bounded, fresh]],
	[
		"asynchronous replicas",
		{ server: { acknowledge: "primary" } },
		[bounded, fresh, "queue.noDuplicate", "queue.noLostMessage"],
	],
])(
	"the guarantees of the cache and the queue that are given up with %s",
	(_title, { app, cache, server }, expected) => {
		const otherNodes = {
			app: nodeWith("web-server", { database: "primary", cache: "cache", ...app }),
			cache: nodeWith("cache", cache),
		};
		const plan = databasePlan({ ...safeSettings, ...(server && { server }), otherNodes, seconds: 1 });
		const givenUp = new Set(findUnsafeSettings(serviceTables, plan).flatMap(({ givesUp }) => givesUp));
		expect([...givenUp].filter((name) => !name.startsWith("db.")).sort()).toEqual(expected);
	},
);

test.each([
	["200ms", []],
	["3s", ["6s"]],
])("with %s of work, the longer visibility timeouts to try are %j", (work, expected) => {
	const otherNodes = { q: nodeWith("queue"), worker: nodeWith("queue-worker", { queue: "q", work }) };
	const uses = findUnusedProtections(serviceTables, databasePlan({ otherNodes, seconds: 1 }));
	expect(uses.map(({ safeValue }) => safeValue)).toEqual(expected);
});
