/** The reasons of the store, the balancer, web servers, the pair and carts, each in a short run. */
import { describe, expect, test } from "vitest";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { storyLines, ToldRun } from "../../support/runs/told-run.ts";
import { trueStoryOf } from "./check-story.ts";

interface Case {
	readonly plan: () => Plan;
	readonly seconds: number;
	readonly commands?: readonly string[];
	/** Default: the first outage. */
	readonly check?: string;
}

function linesOf({ plan, seconds, commands = [], check }: Case): readonly string[] {
	const run = new ToldRun(plan(), { seed: 42, commands, untilUs: seconds * usPerSecond });
	const story = trueStoryOf(run, check);
	run.close();
	return storyLines(story, run.plan);
}

const free =
	(lab: string, parameters = {}) =>
	(): Plan =>
		labPlan(lab, { freePlay: true, parameters });
const variantOf = (lab: string, variant: string) => (): Plan => labPlan(lab, { variant });
const custom = (body: string) => (): Plan =>
	labPlan("custom", {}, `id: custom\ntitle: Custom\nshows: A test.\n${body}`);

const store = ({ server = "", patience = "500ms", load = "clients: 1, think: 50ms", reader = "requests: 0" } = {}) =>
	custom(`duration: 4s
nodes:
  - { name: "s{n}", count: 3, services: [{ service: store, config: { electionTimeout: 300ms, heartbeat: 50ms, ${server} } }] }
  - { name: app, role: client, services: [{ service: store-load, config: { ${load}, keys: 1, patience: ${patience} } }] }
  - { name: reader, role: client, services: [{ service: store-load, config: { clients: 1, keys: 1, readRatio: 1, think: 50ms, ${reader} } }] }
links:
  - { between: [s*, [s*, app, reader]], latency: 3ms }
checks:
  - { id: single-copy, expression: holds store.linearizable, shows: No write is lost. }
  - { id: complete, expression: holds raft.leaderCompleteness, shows: Leaders have all entries. }
  - { id: same, expression: holds raft.stateMachineSafety, shows: Servers agree. }
  - { id: answered, expression: errors of store-load.request == 0 after 2s, shows: Requests work. }
  - { id: early, expression: errors of store-load.request == 0 after 1500ms, shows: Requests work. }
  - { id: first, expression: errors of store-load.request == 0, shows: Requests work. }
`);

const web = (server: string, balancer = "") =>
	custom(`duration: 3s
nodes:
  - { name: crowd, role: client, services: [{ service: crowd, config: { target: balancer, visitors: 1000, ratePerSecond: 100, timeout: 1s } }] }
  - { name: balancer, services: [{ service: balancer, config: { servers: web, healthPeriod: 1h, retries: 0, ${balancer} } }] }
  - { name: web, cores: 1, services: [{ service: web-server, config: { meanWork: 30ms, ${server} } }] }
links:
  - { between: [balancer, [crowd, web]], latency: 1ms }
`);

const leaderFirst = ["s2", "s3"].map((node) => `800ms ask ${node} "transfer s1"`);
const unsynced = {
	plan: store({ server: 'sync: "off"', patience: "2s" }),
	seconds: 4,
	commands: ["2s crash s*", "2100ms restart s*"],
};
const door = free("front-door");
const pair = (guard: string, ...commands: string[]): Case => ({
	plan: free("split-brain", { guard }),
	seconds: 5,
	commands,
});
const inVariant = (lab: string, variant: string, seconds: number, check?: string): Case => ({
	plan: variantOf(lab, variant),
	seconds,
	...(check && { check }),
});

const cases: readonly (readonly [code: string, run: Case, sentence: string])[] = [
	[
		"raft.tooFewVotes",
		{ plan: store(), seconds: 3, commands: ["1500ms crash s2 s3"] },
		"s1 cannot be leader: it has 1 vote and needs 2.",
	],
	[
		"raft.lostDisk",
		{ plan: store(), seconds: 4, commands: ["1s crash s2 s3", "1500ms wipe s2 s3", "2s restart s2 s3"] },
		"s2 has no vote, because its disk was wiped.",
	],
	[
		"raft.cannotCommit",
		{ plan: store({ server: 'checkQuorum: "off"' }), seconds: 3, commands: [...leaderFirst, "1500ms crash s2 s3"] },
		"s1 cannot commit: it needs 2 servers, and reaches only itself.",
	],
	[
		"raft.awaitsTimeout",
		{ plan: store({ patience: "60ms" }), seconds: 1.7, commands: [...leaderFirst, "1500ms crash s1"], check: "early" },
		"s2 still follows s1, although s1 is down: s2's election timeout has not run out.",
	],
	[
		"raft.tooFewRunning",
		{
			plan: store({ patience: "60ms" }),
			seconds: 1.7,
			commands: [...leaderFirst, "1500ms crash s1 s2"],
			check: "early",
		},
		"s3 cannot get a leader: an election needs 2 servers, and only 1 is running.",
	],
	[
		"raft.noLeaderYet",
		{ plan: store({ patience: "60ms" }), seconds: 0.3, check: "first" },
		"s1 knows no leader: it waits for its election timeout.",
	],
	[
		"raft.noneRunning",
		{ plan: store(), seconds: 3, commands: ["1500ms crash s*"] },
		"app gets no answer, because no server of the store is running.",
	],
	[
		"raft.leaderOutOfReach",
		{ plan: store(), seconds: 3, commands: [...leaderFirst, "1500ms partition {app} {s* reader}"] },
		"app gets no answer from the leader, s1: the network separates them.",
	],
	[
		"raft.leaderCompleteness",
		{ ...unsynced, check: "complete" },
		"s1 becomes leader, although its log lacks an entry that was already committed.",
	],
	[
		"raft.stateMachineSafety",
		{ ...unsynced, check: "same" },
		"s1 commits an entry, although a different one was already committed in its place.",
	],
	[
		"store.sessionLost",
		inVariant("leader-election", "no-sync", 11.6, "answered"),
		"server-3 does not run the write: it no longer knows the session of clients-2.",
	],
	[
		"store.lostWrite",
		{ ...unsynced, check: "single-copy" },
		"s1 answers without the acknowledged write: its copy of the data does not have it.",
	],
	[
		"store.deposedLeader",
		{
			plan: store({ server: 'reads: unchecked, checkQuorum: "off"', reader: "requests: 1000", patience: "2s" }),
			seconds: 4,
			commands: [...leaderFirst, "1500ms partition {s1 reader} {s2 s3 app}"],
			check: "single-copy",
		},
		"s1 answers without the acknowledged write: it does not know that s2 is the leader now.",
	],
	[
		"balancer.noServer",
		{ plan: door, seconds: 3.5, commands: ["100ms crash crowd", "500ms crash web-*", "2s restart crowd"] },
		"The balancer has nowhere to send the request: all its servers have failed their health checks.",
	],
	[
		"balancer.single",
		{ plan: door, seconds: 4, commands: ["1s crash balancer"] },
		"crowd gets no answer: balancer is down, and there is no second balancer.",
	],
	[
		"balancer.passesError",
		{ plan: door, seconds: 2, commands: ["1s fail requests web-2 100%"] },
		"The balancer passes on the error of web-2, because it does not retry a request that a server has failed.",
	],
	[
		"balancer.overloaded",
		{ plan: web(""), seconds: 2 },
		"The balancer finds no server with spare capacity: it has 1 server in use, and its queue holds 62 requests.",
	],
	[
		"balancer.noLimit",
		inVariant("front-door", "no-admission", 1.5, "no-server-overloaded"),
		"The balancer keeps sending requests to web-3, because it has no limit on a server's load.",
	],
	[
		"balancer.believesUp",
		inVariant("front-door", "no-health-checks", 7.5, "routed-around"),
		"The balancer still sends requests to web-3, because its health checks have not taken that server out.",
	],
	[
		"balancer.noSlowStart",
		inVariant("front-door", "no-slow-start", 13.5, "eased-in"),
		"The balancer gives web-3 its full share right after its restart, because slow start is off.",
	],
	[
		"web.overloaded",
		{ plan: web("", 'maxUtilisation: "off"'), seconds: 3 },
		"web is overloaded: 59 requests wait for its 1 worker.",
	],
	[
		"web.queueFull",
		{ plan: web("queueLimit: 2", 'maxUtilisation: "off"'), seconds: 2 },
		"web refuses the request: it is busy, and its queue has room for only 2 requests.",
	],
	[
		"pair.noDatabase",
		pair("none", "2s cut server-1 database"),
		"server-1 cannot confirm the order: it is cut off from the database.",
	],
	[
		"pair.heartbeatsArrive",
		pair("none", "2s cut server-1 database"),
		"server-2 stays standby, because server-1's heartbeats still arrive.",
	],
	[
		"pair.awaitsTimeout",
		pair("none", "3s crash server-1"),
		"server-2 has not taken over yet: server-1's heartbeats have stopped, but it first waits for its timeout.",
	],
	[
		"pair.activeOutOfReach",
		pair("none", "2s partition {server-* database} {ann-* bob-*}"),
		"server-1 is the active server, but ann-2 cannot reach server-1.",
	],
	[
		"pair.cannotOpen",
		pair("none", "2s crash server-1 database"),
		"server-2 cannot take over: it must open the database, and database is down.",
	],
	["pair.noneRunning", pair("none", "2s crash server-*"), "ann-2 gets no answer, because neither server is running."],
	[
		"pair.tooFewVotes",
		pair("quorum", "2s crash server-1 witness"),
		"server-2 cannot take over: it has 1 vote and needs 2.",
	],
	[
		"pair.noLease",
		{ ...pair("lease", "3s crash witness"), seconds: 7 },
		"server-1 cannot take over: it needs the lease, and witness is down.",
	],
	[
		"pair.notSwitchedOff",
		pair("stonith", "2s crash server-1 board-1"),
		"server-2 cannot take over: it has no confirmation that server-1 is switched off.",
	],
	[
		"pair.wiped",
		{ ...pair("none", "2s crash database", "3s wipe database"), check: "no-order-lost" },
		"database has lost confirmed orders: its disk was wiped, and there is no other copy.",
	],
	[
		"pair.drains",
		inVariant("split-brain", "late-write", 7),
		"server-2 cannot take over yet: it first waits for any last writes of server-1 to arrive.",
	],
	[
		"pair.lateWrite",
		inVariant("split-brain", "late-write", 9.1, "no-order-lost"),
		"server-1's write arrives late: a link held it for 4.01 s, and server-2 took over.",
	],
	[
		"pair.twoWriters",
		inVariant("split-brain", "naive-pair", 6, "one-writer"),
		"The database accepts both writers: it ignores that token 1 is older than token 2.",
	],
	[
		"pair.bothActive",
		inVariant("split-brain", "naive-pair", 6, "no-order-lost"),
		"Both servers are active, and server-2's heartbeats do not reach server-1.",
	],
	[
		"pair.stillOn",
		inVariant("split-brain", "stonith-same-cable", 7, "one-writer"),
		"Both servers are active: the request to cut server-1's power was lost, and server-2 took over anyway.",
	],
	[
		"pair.wasPaused",
		inVariant("split-brain", "quorum-and-a-sleeper", 8.1, "no-order-lost"),
		"server-1 was paused, and did not notice that server-2 took over.",
	],
	[
		"pair.votedTwice",
		inVariant("quorum-of-three", "forgetful-witness", 9, "one-leader"),
		"witness votes twice in term 2: it forgot its first vote when it crashed.",
	],
	[
		"carts.lostInCrash",
		inVariant("shopping-cart", "in-memory", 7, "nothing-lost"),
		"web-1 does not have “blanket”: it was only in the memory of web-2, which crashed.",
	],
	[
		"carts.otherMemory",
		inVariant("shopping-cart", "any-server", 1, "nothing-lost"),
		"web-3 does not have “easel”: it is only in the memory of web-1.",
	],
	[
		"carts.overwritten",
		inVariant("shopping-cart", "two-tabs", 1, "nothing-lost"),
		"db-3 overwrites the cart: the last write wins, and it does not contain “easel”.",
	],
];

describe("reasons", () => {
	test.each(cases)("%s", (code, run, sentence) => {
		const lines = linesOf(run);
		const reason = lines.find((line) => line.startsWith(`${code} at `));
		expect(reason?.slice(reason.indexOf(": ") + 2), lines.join("\n")).toBe(sentence);
	});
});

test("a visit that meets three crashed servers is drawn with each try", () => {
	expect(linesOf({ plan: door, seconds: 6, commands: ["5s crash web-2 web-3 web-4"] }).slice(1)).toEqual([
		"1 crowd → balancer “request”",
		"2 balancer → web-2 “request” nodeDown",
		"2 balancer → web-3 “request” nodeDown",
		"2 balancer → web-4 “request” nodeDown",
		"3 balancer → crowd “error 502” refusal",
		"[1] A visitor asks for a page.",
		"[2] The balancer tries web-2, web-3 and web-4, which it still believes to be up.",
		"[3] The visitor gets an error, although web-1 and web-5 are up.",
		"balancer.gaveUp at balancer: The balancer gives up, because all 3 tries got no answer.",
		"web-1: not tried",
		"web-5: not tried",
	]);
});

test("an overwritten order is drawn as two requests that reach the database", () => {
	const lines = linesOf(inVariant("split-brain", "naive-pair", 6, "no-order-lost"));
	expect(lines.filter((line) => line.endsWith("→ database “write”"))).toHaveLength(2);
	expect(lines).toContain(
		"pair.overwritten at database: The database overwrites an order: two orders were both given record-49, and it ignores fencing tokens.",
	);
});

test("a write that worked is drawn with its replication, also if the leader sent that for another request", () => {
	const plan = store({ patience: "2s", load: "clients: 8, readRatio: 0, think: 2ms" })();
	const run = new ToldRun(plan, { untilUs: 800_000 });
	const node = plan.nodes.findIndex(({ name }) => name === "app");
	const stories = Array.from({ length: 20 }, (_, offset) =>
		run.tell({ subject: { kind: "span", node, sequence: 60 + offset } }),
	);
	const served = stories.filter((story) => story?.outcome === "served");
	expect(served.length).toBeGreaterThan(5);
	for (const story of served) expect(story?.arrows.map(({ label }) => label)).toContain("new entry");
});
