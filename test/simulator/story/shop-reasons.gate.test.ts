/** The stories of calls, caches and queues. With every seed, each case gives its own reasons and no others. */
import { describe, expect, test } from "vitest";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { firstSeeds } from "../../support/depth.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { ToldRun } from "../../support/runs/told-run.ts";
import { trueStoryOf } from "./check-story.ts";

/** By name, a service and its settings. */
type Nodes = { readonly [name: string]: readonly [service: string, config?: string] };

function planOf(nodes: Nodes, check: string, seconds: number): Plan {
	const lines = Object.entries(nodes).map(
		([name, [service, config = ""]]) =>
			`  - { name: ${name}, services: [{ service: ${service}, config: { ${config} } }] }`,
	);
	const text = `id: custom
title: Custom
shows: A test.
duration: ${seconds}s
nodes:
${lines.join("\n")}
switches: [{ name: net }]
links: [{ between: [net, [${Object.keys(nodes)}]], latency: 1ms }]
checks: [{ id: safe, expression: ${check}, shows: Nothing goes wrong. }]
`;
	return labPlan("custom", {}, text);
}

const crowd = (target: string, config = "ratePerSecond: 30"): Nodes[string] => [
	"crowd",
	`target: ${target}, visitors: 10000, timeout: 1500ms, ${config}`,
];

const caller = (config: string, stock = "meanWork: 10ms"): Nodes => ({
	visitors: crowd("app"),
	app: ["web-server", config],
	stock: ["web-server", `shape: constant, ${stock}`],
});

const balanced = (config: string): Nodes => ({
	...caller(config),
	visitors: crowd("front"),
	front: ["balancer", "servers: app, maxUtilisation: off"],
});

const cached = (cache: string, items = 60): Nodes => ({
	visitors: crowd("app", "ratePerSecond: 40"),
	app: ["web-server", `database: primary, cache: cache, items: ${items}`],
	cache: ["cache", `ttl: 1h, ${cache}`],
	db: ["db-server", "work: 80ms"],
});

/** One item, which is written at 1 s. */
const written = ({ cache = "warm: 1", admin = "", from = "primary" }): Nodes => ({
	visitors: crowd("app", "ratePerSecond: 10, shape: uniform, start: 890ms"),
	writer: ["crowd", "target: admin, visitors: 1, start: 1s, shape: uniform, idempotentRatio: 0"],
	app: ["web-server", `meanWork: 100us, database: ${from}, items: 1, cache: cache`],
	admin: ["web-server", `meanWork: 100us, database: primary, items: 1, cache: cache, ${admin}`],
	cache: ["cache", cache],
	db: ["db-server"],
});

const replicated: Nodes = { "db-2": ["db-server", "acknowledge: primary"], monitor: ["db-monitor"] };

const queued = (worker: string): Nodes => ({
	orders: ["queue", "visibility: 1s, deliveriesMax: 2"],
	"worker-1": ["queue-worker", `queue: orders, ${worker}`],
	"worker-2": ["queue-worker", `queue: orders, ${worker}`],
	db: ["db-server", "acknowledge: primary"],
});
const append = "1s ask orders append";
const crashWorkers = (time: string): readonly string[] => [1, 2].map((n) => `${time} crash worker-${n} for 100ms`);

const served = "errors of visit == 0 after 3s";
const [fresh, once, kept] = ["holds cache.freshReads", "holds queue.noDuplicate", "holds queue.noLostMessage"];

/** The reasons are codes with their nodes. Without a check, the story is that of the first outage. */
type Case = readonly [title: string, nodes: Nodes, commands: readonly string[], check: string | null, reasons: string];

const cases: readonly Case[] = [
	[
		"all workers wait for a slow optional service",
		caller("optionalCalls: stock, concurrency: 4"),
		["0s slow stock 50x"],
		served,
		"web.workersWait app, call.overloaded stock",
	],
	[
		"the server's own work is too much",
		caller("calls: stock, concurrency: 4, meanWork: 100ms"),
		[],
		served,
		"web.overloaded app",
	],
	[
		"its own queue is full",
		caller("calls: stock, concurrency: 1, queueLimit: 0, meanWork: 300ms, shape: constant", "meanWork: 10us"),
		[],
		served,
		"web.queueFull app",
	],
	[
		"the called service's queue is full",
		caller("calls: stock", "meanWork: 300ms, queueLimit: 0"),
		[],
		served,
		"web.queueFull stock",
	],
	[
		"the pool is full",
		caller("calls: stock, pool: 2, poolWait: 0ms, callTimeout: 1min"),
		["1s crash stock"],
		served,
		"web.poolFull app, call.silent stock",
	],
	[
		"the breaker is open",
		caller("calls: stock, breaker: on"),
		["0s fail requests stock 100%"],
		served,
		"web.breakerOpen app",
	],
	[
		"retries keep a service overloaded",
		caller("calls: stock, retries: 3, callTimeout: 100ms", "meanWork: 15ms"),
		["500ms pause stock for 1s"],
		served,
		"web.retries app, call.overloaded stock",
	],
	[
		"retries load no service that is down",
		caller("calls: stock, retries: 3, callTimeout: 100ms"),
		["1s crash stock"],
		served,
		"call.silent stock, web.timeout app",
	],
	[
		"a timeout without retries",
		caller("calls: stock"),
		["1s slow stock 50x"],
		served,
		"call.overloaded stock, web.timeout app",
	],
	[
		"the last of three layers is slow",
		{
			...caller("optionalCalls: stock, concurrency: 4", "calls: last, callTimeout: 5s, meanWork: 1ms"),
			last: ["web-server", "meanWork: 500ms, shape: constant"],
		},
		[],
		served,
		"web.workersWait app, call.overloaded last",
	],
	[
		"deep health checks call a service that is down",
		balanced("optionalCalls: stock, healthCheck: deep"),
		["500ms crash stock"],
		served,
		"balancer.deepCheck front, call.silent stock",
	],
	[
		"deep health checks call a database that is down",
		{ ...balanced("database: primary, healthCheck: deep"), db: ["db-server"] },
		["500ms crash db"],
		served,
		"balancer.deepCheck front, call.silent db",
	],
	[
		"a server with deep health checks is down itself",
		balanced("optionalCalls: stock, healthCheck: deep"),
		["500ms crash app"],
		served,
		"balancer.noServer front",
	],
	[
		"the cache restarts",
		cached("warm: 60"),
		["1s crash cache for 10ms"],
		served,
		"cache.cold cache, call.overloaded db",
	],
	["the cache is down", cached("warm: 60"), ["1s crash cache"], served, "cache.silent cache, call.overloaded db"],
	["a full cache is too small", cached("warm: 10, size: 10"), [], served, "call.overloaded db, web.timeout app"],
	["an invalidation is lost", written({}), ["0s partition {admin} {cache}"], fresh, "cache.lostInvalidation cache"],
	["the writer does not invalidate", written({ admin: "invalidation: off" }), [], fresh, "cache.notInvalidated cache"],
	[
		"a slow reader stores an old version",
		written({ cache: "leases: off" }),
		["997ms pause app for 200ms", "997ms pause visitors for 400ms"],
		fresh,
		"cache.staleSet cache",
	],
	[
		"a replica fills the cache",
		{ ...written({ from: "replica" }), ...replicated, db: ["db-server", "acknowledge: primary"] },
		["900ms partition {db} {db-2}"],
		fresh,
		"cache.staleSource cache",
	],
	[
		"a worker crashes after the effect",
		queued("idempotent: off"),
		[append, ...crashWorkers("1170ms")],
		once,
		"queue.crashed worker, queue.notIdempotent worker",
	],
	[
		"the work outlasts the visibility timeout",
		queued("idempotent: off, work: 1500ms"),
		[append],
		once,
		"queue.outlasted worker, queue.notIdempotent worker",
	],
	[
		"an acknowledgement is lost",
		queued("idempotent: off"),
		[append, "1170ms partition {orders} {worker-*} for 100ms"],
		once,
		"queue.lateAcknowledgement worker, queue.notIdempotent worker",
	],
	[
		"a worker acknowledges first, and crashes",
		queued("acknowledge: before"),
		[append, ...crashWorkers("1070ms")],
		kept,
		"queue.acknowledgedFirst worker",
	],
	[
		"a failover drops a message",
		{ ...queued("work: 10ms"), ...replicated },
		["0s crash worker-* for 3s", "900ms partition {db orders} {*} for 200ms", append, "1050ms crash db"],
		kept,
		"queue.dropped orders, db.promotedWithout db",
	],
	[
		"a failover drops an effect",
		{ ...queued("acknowledge: before, work: 1s"), ...replicated },
		[append, "1300ms partition {worker-* db} {*} for 3s"],
		kept,
		"queue.effectDropped db",
	],
	[
		"a writer crashes before the database's answer",
		written({ cache: "staleLimit: 1s" }),
		["0s when facts db.entry >= 1 wait 100us then crash admin"],
		"holds cache.boundedStaleness",
		"cache.unansweredWrite cache",
	],
	["all workers are down", queued(""), ["0s crash worker-*", append], null, "queue.noWorker orders"],
	[
		"a poison message is given up",
		queued(""),
		[append.replace("append", "poison")],
		null,
		"queue.failed worker, queue.deadLetter orders",
	],
];

test.each(cases)("%s", (_title, nodes, commands, check, expected) => {
	const plan = planOf(nodes, check ?? kept, "orders" in nodes ? 7 : 5);
	for (const seed of firstSeeds(3, 10)) {
		const run = new ToldRun(plan, { seed, commands });
		const { reasons } = trueStoryOf(run, check === null ? undefined : "safe");
		run.close();
		const found = reasons.map(({ code, node }) => `${code} ${plan.nodes[node]?.name.replace(/-\d$/, "")}`);
		expect(found.join(", "), `seed ${seed}`).toBe(expected);
	}
});

describe("the work of a queue", () => {
	const burst = Array<string>(40).fill(append);
	const outagesOf = (commands: readonly string[]) => {
		const run = new ToldRun(planOf(queued("work: 500ms"), kept, 13), { commands });
		return run.outagesAt(run.untilUs);
	};

	test("a backlog of ten seconds that the workers reduce is no outage", () => {
		expect(outagesOf(burst)).toEqual([]);
	});

	test("a backlog whose workers stop is an outage, until they have caught up", () => {
		const [outage, ...others] = outagesOf([...burst.slice(30), "2s crash worker-* for 7s"]);
		expect(others).toEqual([]);
		expect(outage?.noticedUs).toBeLessThan(9_000_000);
		expect(outage?.endUs).toBeGreaterThan(9_000_000);
	});
});
