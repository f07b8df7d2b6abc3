/**
 * Plans for the fixed runs (see fixed-runs.ts): labs with fewer events and early faults. Every service is in at least
 * one. Only used to regenerate a run.
 */
import { readFileSync } from "node:fs";
import { registry } from "../../../src/os/registry.ts";
import type { PlainValue } from "../../../src/shared/codec.ts";
import type { LabOverrides } from "../../../src/shared/lab/compile.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { type ExerciseName, exerciseLab, solutionOf } from "../../programs/exercises/exercise-cases.ts";
import { tinyPlan } from "../kernel/tiny-plan.ts";
import { nodeWith } from "../services/database-run.ts";
import { labPlan } from "./lab-run.ts";
import { processPlan } from "./process-plan.ts";
import { programPlan } from "./program-plan.ts";
import { kafkaPlan, transactionPlan } from "./workload-plans.ts";

type Scenario = readonly (readonly [atUs: number, line: string])[];

interface PlanChanges {
	readonly overrides?: LabOverrides;
	/** Replaces the scenario of the lab. */
	readonly story?: Scenario;
	/** An additional service on a node of the lab. */
	readonly extraService?: { readonly node: string; readonly service: string; readonly config: PlainValue };
}

function fromLab(lab: string, { overrides, story, extraService }: PlanChanges = {}): Plan {
	const plan = labPlan(lab, overrides);
	const nodes = plan.nodes.map(({ position: _, ...node }) =>
		extraService?.node === node.name
			? { ...node, services: [...node.services, { service: extraService.service, config: extraService.config }] }
			: node,
	);
	const names = new Set([
		...plan.names,
		...(extraService === undefined ? [] : (registry.get(extraService.service)?.names ?? [])),
	]);
	return {
		...plan,
		nodes,
		names: [...names].sort(),
		story: story === undefined ? plan.story : story.map(([atUs, line]) => ({ atUs, line })),
		// Services cannot observe these fields.
		checks: [],
		parameters: {},
	};
}

/** An exercise with its reference solution. */
const fromExercise = (name: ExerciseName): Plan => ({
	...labPlan(name, {}, exerciseLab(name, solutionOf(name)).text),
	checks: [],
});

/** For services and settings that no built-in lab uses any more: the plan that is stored with the run. */
const fromStoredRun = (run: string): Plan =>
	JSON.parse(readFileSync(new URL(`../../fixtures/fixed-runs/${run}.json`, import.meta.url), "utf8")).plan;

const ms = 1_000;
const crashAndRestart = (node: string): Scenario => [
	[400 * ms, `crash ${node}`],
	[700 * ms, `restart ${node}`],
];

/** The clients use all four services as servers, so their replies are not linearizable. */
function maelstromPlan(): Plan {
	const stores = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"];
	const config = {
		workload: "lin-kv",
		servers: stores,
		rate: 60,
		timeLimit: "600ms",
		recovery: "100ms",
		timeout: "100ms",
		routing: "any",
	};
	const clients = ["c1", "c2"].map((name) => [name, { services: [{ service: "maelstrom-client", config }] }]);
	const nodes = Object.fromEntries([...stores.map((name) => [name, { services: [name] }]), ...clients]);
	return tinyPlan({ nodes, story: crashAndRestart("lin-kv") }, registry);
}

/** A web server with every kind of dependency. Its breaker opens, and a message is delivered twice. */
function shopPlan(): Plan {
	const calls = { optionalCalls: "reviews", database: "primary", items: 3, cache: "cache", queue: "orders" };
	const limits = { callTimeout: "50ms", pool: 1, retries: 1, backoff: "10ms", breaker: "on", breakerAttempts: 4 };
	const nodes = {
		visitors: nodeWith("crowd", { target: "shop", ratePerSecond: 20, idempotentRatio: 0.7 }),
		shop: nodeWith("web-server", { ...calls, ...limits, breakerOpen: "100ms" }),
		reviews: nodeWith("web-server"),
		cache: nodeWith("cache", { size: 2, warm: 2, ttl: "300ms" }),
		orders: nodeWith("queue", { visibility: "100ms" }),
		worker: nodeWith("queue-worker", { queue: "orders", work: "120ms", timeout: "300ms" }),
		db: nodeWith("db-server"),
	};
	return tinyPlan({ nodes, story: [[100 * ms, "slow reviews 50x"], ...crashAndRestart("orders")] }, registry);
}

/** Any change to the runtime of Python processes, or to their sandbox, changes the fuel that this program uses. */
function pythonPoolPlan(): Plan {
	const program = [
		"from multiprocessing import Pool",
		'if __name__ == "__main__":',
		"    total = sum(Pool(2).map(abs, range(9)))",
		'    print(total, file=open("sum.txt", "w"))',
		"    print(total)",
	];
	const lines = [`echo -e '${program.join("\\n")}' > sum.py`, "python sum.py"];
	return fromLab("one-computer", { story: lines.map((line) => [1_000 * ms, `ask laptop ${JSON.stringify(line)}`]) });
}

/** Enough events to exercise the services, and few enough that all runs finish in seconds. */
const defaultEventsMax = 2_000;
/** Higher limits for runs whose services start slowly. */
const eventsMaxByRun: { readonly [run: string]: number } = {
	"files-user": 6_000,
	jobs: 6_000,
	"python-pool": 8_000,
	"ten-thousand-drives": 3_500,
	"unix-shell": 9_000,
};

export function eventsMax(run: string): number {
	return eventsMaxByRun[run] ?? defaultEventsMax;
}

export const fixedPlans: { readonly [name: string]: () => Plan } = {
	"bank-snapshot": () => fromLab("bank-snapshot"),
	"causal-broadcast": () => fromLab("causal-broadcast"),
	chatter: () =>
		tinyPlan(
			{
				nodes: Object.fromEntries(["a", "b", "c"].map((name) => [name, { services: ["chatter"] }])),
				story: crashAndRestart("b"),
			},
			registry,
		),
	"clock-sync": () => fromLab("clock-sync"),
	deadlock: () => fromLab("deadlock"),
	elections: () => fromLab("elections"),
	"exercise-at-most-once": () => fromStoredRun("exercise-at-most-once"),
	"exercise-at-most-once-rush": () => fromExercise("at-most-once"),
	"exercise-broadcast": () => fromStoredRun("exercise-broadcast"),
	"exercise-broadcast-extremes": () => fromExercise("broadcast"),
	"exercise-lamport-clocks": () => fromStoredRun("exercise-lamport-clocks"),
	"exercise-lamport-clocks-streak": () => fromExercise("lamport-clocks"),
	"exercise-leader-election": () => fromStoredRun("exercise-leader-election"),
	"exercise-leader-election-races": () => fromExercise("leader-election"),
	"exercise-leader-election-fixed": () => fromStoredRun("exercise-leader-election-fixed"),
	"exercise-load-balancer": () => fromStoredRun("exercise-load-balancer"),
	"exercise-load-balancer-outage": () => fromStoredRun("exercise-load-balancer-outage"),
	"exercise-load-balancer-repeated": () => fromExercise("load-balancer"),
	"exercise-load-balancer-visitor": () => fromStoredRun("exercise-load-balancer-visitor"),
	"exercise-raft": () => fromStoredRun("exercise-raft"),
	"exercise-raft-uneven": () => fromExercise("raft"),
	"exercise-register": () => fromStoredRun("exercise-register"),
	"exercise-register-races": () => fromExercise("register"),
	"exercise-register-fixed": () => fromStoredRun("exercise-register-fixed"),
	"failure-detectors": () => fromLab("failure-detectors", { story: crashAndRestart("node-3") }),
	"files-user": () =>
		fromLab("three-copies", {
			story: [[2_000 * ms, "crash texas-1"]],
			extraService: { node: "laptop", service: "files-user", config: { think: "100ms" } },
		}),
	"front-door": () =>
		fromLab("front-door", { overrides: { parameters: { ratePerSecond: "100" } }, story: crashAndRestart("web-3") }),
	gossip: () => fromLab("gossip"),
	jobs: () =>
		fromLab("server-on-fire", {
			story: [
				[1_000 * ms, 'ask laptop "run primes 1000000"'],
				[1_400 * ms, "crash machine-2"],
			],
		}),
	"leader-election": () =>
		fromLab("leader-election", { overrides: { parameters: { think: "200ms" } }, story: crashAndRestart("server-*") }),
	leaderless: () => fromLab("leaderless", { story: crashAndRestart("store-3") }),
	maelstrom: maelstromPlan,
	"maelstrom-kafka": kafkaPlan,
	"maelstrom-txn": transactionPlan,
	misbehaving: () => fromLab("misbehaving", { overrides: { variant: "throws" } }),
	"movie-night": () =>
		fromLab("movie-night", { story: [[1_000 * ms, 'ask laptop "play movie"'], ...crashAndRestart("chicago-edge-1")] }),
	"mutual-exclusion": () => fromLab("mutual-exclusion"),
	"one-box-or-many": () => fromLab("one-box-or-many"),
	ping: () => fromLab("ping"),
	process: processPlan,
	program: programPlan,
	"python-pool": pythonPoolPlan,
	"primary-replicas": () =>
		fromLab("primary-replicas", {
			story: [
				[300 * ms, "partition {db-1 shop} {*}"],
				[1_800 * ms, "heal all"],
			],
		}),
	"quorum-of-three": () =>
		fromLab("quorum-of-three", {
			story: [
				[1_000 * ms, "cut server-1 server-2"],
				[3_000 * ms, "heal all"],
			],
		}),
	register: () =>
		fromLab("leaderless", {
			extraService: { node: "ann", service: "register-client", config: { server: "store-1", think: "50ms" } },
			story: crashAndRestart("store-3"),
		}),
	shards: () => fromLab("shards", { story: [[200 * ms, "ask monitor add E"], ...crashAndRestart("b-1")] }),
	shop: shopPlan,
	"shopping-cart": () => fromLab("shopping-cart", { story: crashAndRestart("web-2") }),
	"slowest-answer": () =>
		fromLab("slowest-answer", {
			overrides: { parameters: { servers: "10", slowRatio: "0.05" } },
			story: crashAndRestart("server-3"),
		}),
	"split-brain": () =>
		fromLab("split-brain", {
			overrides: { parameters: { guard: "stonith" } },
			story: [[1_000 * ms, "cut server-1 server-2"]],
		}),
	"ten-thousand-drives": () =>
		fromLab("ten-thousand-drives", {
			overrides: {
				parameters: { machinesEach: "3", drivesEach: "30", sparesEach: "3", unitsPerDrive: "1", heartbeat: "1h" },
			},
			story: [[3_600_000 * ms, "fail drive texas-a-* 3"]],
		}),
	paxos: () =>
		fromLab("paxos", { overrides: { parameters: { pause: "100ms" } }, story: crashAndRestart("acceptor-2") }),
	tickets: () =>
		fromLab("tickets", {
			overrides: { parameters: { period: "100ms" } },
			story: [...crashAndRestart("server"), [800 * ms, "crash client-1"]],
		}),
	"two-phase-commit": () => fromLab("two-phase-commit"),
	"unix-shell": () =>
		fromLab("one-computer", {
			story: [
				[1_000 * ms, 'ask laptop "lorem 20KB > book.txt"'],
				[1_100 * ms, 'ask laptop "primes 100000 &"'],
				[1_200 * ms, 'ask laptop "wc book.txt | head -1"'],
				[4_600 * ms, "crash a1"],
			],
		}),
	"which-came-first": () => fromLab("which-came-first"),
};
