/** A failed check leads to its requests, and their messages are followed as the programs handled them. */

import { describe, expect, test } from "vitest";
import { compile } from "../../src/engine/run/lab-text.ts";
import { prepareSearch } from "../../src/engine/search/search-setup.ts";
import { engineContext } from "../../src/main/run/engine-context.ts";
import { registry } from "../../src/os/registry.ts";
import { testSpec } from "../../src/shared/batch/test-spec.ts";
import { locateViolation } from "../../src/shared/check/violation.ts";
import { attachFiles } from "../../src/shared/program/attached-files.ts";
import { levelSpec } from "../../src/teaching/lesson/level.ts";
import { kafkaPrograms } from "../support/programs/kafka-programs.ts";
import { followedRun } from "../support/runs/followed-run.ts";
import { labPlan } from "../support/runs/lab-run.ts";
import { type ExerciseName, exerciseLab, levelsOf, mistakeOf } from "./exercises/exercise-cases.ts";
import { readKnownFailures } from "./exercises/known-failures.ts";
import { waitsForDeadVoter } from "./exercises/programs/waits-for-dead-voter.ts";

type Failure = ReturnType<typeof followedRun>["failures"][number];

/** Several tests read the report of one mistake. */
const failuresByMistake = new Map<string, Failure>();

function knownFailure(name: ExerciseName, title: string): Failure {
	const key = `${name} ${title}`;
	const failure = failuresByMistake.get(key) ?? runKnownFailure(name, title);
	failuresByMistake.set(key, failure);
	return failure;
}

function runKnownFailure(name: ExerciseName, title: string): Failure {
	const { seed, commands } = readKnownFailures(name)[title]!;
	const { plan } = compile(exerciseLab(name, mistakeOf(name, title)), registry, { story: [...commands] });
	return followedRun(plan, seed).failures[0]!;
}

describe("the report of an exercise shows the mistake of a solution that", () => {
	test.each<[ExerciseName, string, RegExp]>([
		[
			"at-most-once",
			"does not sync",
			/sent pay .*\n.*sent charge .*\n.*shop crashed and lost \d unsynced writes\n.*sent pay .*\n.*sent charge /,
		],
		[
			"at-most-once",
			"retries the bank",
			/sent charge .* to bank: timed out after \d+ ms \(reply lost: [\s\S]*sent charge /,
		],
		[
			"lamport-clocks",
			"ignores the sender's time",
			/sent note \{ event: "e\d+", time: 2 \} to n2: delivered\n.*n2 sent received .*time: 1 /,
		],
		[
			"broadcast",
			"tries three times",
			/sent share .* to n1: share_ok after \d+ ms(; (at [\d.]+ m?s )?to n3: timed out after \S+ m?s \(lost: partition\)){3}\n.*sent read to n3/,
		],
		[
			"leader-election",
			"does not sync",
			/sent status to n3: .*term: 3[\s\S]*n2 crashed and lost[\s\S]*sent status to n1: .*term: 3/,
		],
		[
			"leader-election",
			"remembers its vote only after the sync",
			/n2 sent vote \{ term: 1 \} .*to n3: vote_ok .*agrees: true.*\n.*n1 sent vote \{ term: 1 \} .*to n3: vote_ok .*agrees: true/,
		],
		["leader-election", "needs every vote", /n1 sent vote .* to n2: vote_ok .*agrees: true.*to n3: timed out/],
		["load-balancer", "has no health checks", /^at 4\.4 s, balancer sent health to web-1: timed out after 50 ms/],
		[
			"register",
			"waits for all replicas",
			/error 13 \(no majority\).*\n.*to n2: get_ok .*; to n3: timed out after \S+ m?s \(lost: partition\)$/,
		],
	])("in %s %s", (name, title, expected) => {
		expect(knownFailure(name, title).lines.join("\n")).toMatch(expected);
	});

	test.each<[ExerciseName, string, RegExp]>([
		["at-most-once", "reads and rewrites one key for all payments", /and \d+ more\n.*shop crashed\n.*sent pay /],
		["load-balancer", "never takes a backend back", /sent health .*to web-3: health_ok[\s\S]*sent work .* to web-2/],
		[
			"leader-election",
			"trusts that it still leads",
			/n3 sent heartbeat .*lost: partition.*\n.*n2 sent vote \{ term: 2 \}[\s\S]*sent status to n3/,
		],
		["register", "does not write back what it reads", /sent write .*: error 13 [\s\S]*sent read [\s\S]*sent read /],
		["register", "promises that a write without a majority has no effect", /^.*sent write .*: error 11 /],
	])("in %s %s, with the attempts that failed, in order of time", (name, title, expected) => {
		const text = knownFailure(name, title).lines.join("\n");
		expect(text).toMatch(expected);
		const timesMs = [...text.matchAll(/\bat ([\d.]+) (m?s)\b/g)].map(
			([, n, unit]) => Number(n) * (unit === "s" ? 1e3 : 1),
		);
		expect(timesMs).toEqual(timesMs.toSorted((a, b) => a - b));
	});

	test("in leader-election asks a dead node first, with the refused votes between the running nodes", () => {
		const level = levelsOf("leader-election")[0]!;
		const setup = prepareSearch(
			engineContext,
			exerciseLab("leader-election", waitsForDeadVoter),
			levelSpec(testSpec({}), level),
		);
		const { observed, lines } = followedRun(setup.plan, 7).failures[0]!;
		expect(observed).toContain("no node answered as leader");
		expect(lines.join("\n")).toMatch(/n2 sent vote .* to n1: timed out/);
		expect(lines.join("\n").match(/to n[23]: vote_ok \{ yes: false \}/g)?.length).toBeGreaterThanOrEqual(6);
	});

	test("in broadcast retries from a periodic timer, but only twice", () => {
		const source = `export default (node) => {
			const [seen, pending] = [new Set(), []];
			node.on("broadcast", ({ message }) => { seen.add(message); pending.push(message, message); });
			node.on("share", ({ message }) => void seen.add(message));
			node.on("read", () => ({ messages: [...seen] }));
			node.every(100, () => pending.splice(0, 1).forEach((message) => node.peers.forEach((peer) => node.send(peer, "share", { message }))));
		};`;
		const { lines } = followedRun(compile(exerciseLab("broadcast", source), registry, {}).plan, 1).failures[0]!;
		expect(lines.join("\n")).toMatch(/sent broadcast \{ message: (\d+) \}.*\n.*sent share \{ message: \1 \}.*lost: /);
	});

	test.each([
		["does not sync", /found (\d+), but the later write of (\d+) .*\. The read is stale: the newer value is \2$/],
		["does not write back what it reads", /\(found (\d+)\) and .*\. The later read is stale: the newer value is \1$/],
		["reads only its own copy", /together$/],
	])("in register %s, and calls a read stale only if it followed the newer value", (title, expected) => {
		expect(knownFailure("register", title).observed).toMatch(expected);
	});

	test("in leader-election does not sync, with each crash listed once", () => {
		const crashes = knownFailure("leader-election", "does not sync").lines.filter((line) => line.includes("crashed"));
		expect(crashes.length).toBeGreaterThan(0);
		expect(new Set(crashes).size).toBe(crashes.length);
	});

	test.each(["never retries", "has no health checks"])(
		"in load-balancer %s, with another request at the same time",
		(title) => {
			const { observed, lines } = knownFailure("load-balancer", title);
			const id = /^request (\d+)/.exec(observed)?.[1];
			expect(lines.filter((line) => !line.includes("sent health"))).toEqual([
				expect.stringContaining(`visitor sent request { id: ${id} } to balancer`),
				expect.stringMatching(
					`balancer sent work { id: ${id} } to web-1: timed out after \\d+ ms \\(lost: receiver down`,
				),
			]);
		},
	);
});

function workloadFailure(settings: string, server: string, check = "consistent") {
	const lab = `
format: 1
id: workload
title: Workload
shows: Two clients test a program.
duration: 8s
nodes:
  - { name: "n{n}", count: 2, role: server, services: [{ service: ./server.js }] }
  - name: c{n}
    count: 2
    services:
      - service: maelstrom-client
        config: { ${settings}, rate: 60, timeLimit: 500ms, recovery: 1s, timeout: 100ms }
links:
  - { between: [c*, n*], latency: 1ms }
  - { between: [n1, n2], latency: 1ms }
checks:
  - { id: failing, expression: holds maelstrom.${check}, shows: It holds. }
`;
	return followedRun(labPlan("workload", {}, attachFiles(lab, new Map([["server.js", server]]))), 1).failures[0]!;
}

describe("a workload's check", () => {
	const program = (handlers: string): string => `export default (node) => { let count = 0; ${handlers} };`;

	test("leads to the send of a lost Kafka message and the poll that missed it, although it is judged at the end", () => {
		const failure = workloadFailure(
			"workload: kafka",
			kafkaPrograms["single-node.js"].replace(
				"10 * (log.length + 1)",
				"10 * (log.length + 1) + Number(node.id.slice(1))",
			),
		);
		const [, sendMs] = /send to n\d at (\d+) ms/.exec(failure.observed) ?? [];
		expect(failure.evidence).toEqual([]);
		expect(Math.round(locateViolation(failure)!.atUs / 1_000)).toBe(Number(sendMs));
		expect(failure.lines).toEqual([expect.stringContaining(" sent send "), expect.stringContaining(" sent poll ")]);
	});

	test("follows a lost value into the gossip that a timer sends", () => {
		const handlers = `const seen = [];
			node.on("topology", () => ({}));
			node.on("broadcast", ({ message }) => void seen.push(message));
			node.on("read", () => ({ messages: seen }));
			node.on("gossip", () => {});
			node.after("1s", () => node.send(node.peers[0], "gossip", { seen }));`;
		const { lines } = workloadFailure("workload: broadcast", program(handlers), "consistent");
		expect(lines.map((line) => / sent (\w+)/.exec(line)?.[1])).toEqual(["broadcast", "gossip", "read"]);
	});

	test.each([
		["unique-ids", 'node.on("generate", () => ({ id: ++count }));', "consistent", ["generate", "generate"]],
		["echo", 'node.on("echo", () => ({ echo: "no" }));', "consistent", ["echo"]],
		["echo", 'node.on("echo", () => new Promise(() => {}));', "progress", ["echo"]],
		["g-set", 'node.on("add", () => ({})); node.on("read", () => ({ value: [] }));', "consistent", ["add", "read"]],
		["g-counter", 'node.on("add", () => ({})); node.on("read", () => ({ value: 0 }));', "consistent", ["read"]],
	])("of %s names its requests: %s", (workload, handlers, check, types) => {
		const { lines } = workloadFailure(`workload: ${workload}`, program(handlers), check);
		expect(lines.map((line) => / sent (\w+)/.exec(line)?.[1])).toEqual(types);
	});
});

test.each([
	{ name: "different timeouts", timeoutsMs: [20, 50, 80] },
	{ name: "a pause and a crash", story: ["300ms pause caller for 70ms", "600ms crash caller for 20ms"] },
	{ name: "a drifting clock", timeoutsMs: [20, 50, 80], clock: "{ drift: 50000ppm }" },
	{ name: "cancelled timers", cancelledRatio: 0.5 },
])("with $name, a timeout belongs to the call for which the program saw it, or to none", (options) => {
	const { timeoutsMs = [40], story = [], clock = "{}", cancelledRatio = 0 } = options;
	const lab = `
format: 1
id: calls
title: Calls
shows: Calls overlap, and replies are lost or late.
duration: 2s
nodes:
  - { name: caller, clock: ${clock}, services: [{ service: ./caller.js }] }
  - { name: server, services: [{ service: ./server.js }] }
links:
  - { between: [caller, server], latency: 2ms, loss: 0.2 }
`;
	const caller = `export default (node) => {
		async function call(timeout) {
			const name = node.random();
			if (name < ${cancelledRatio}) node.after(1000, () => {}).cancel();
			if (!(await node.call("server", "work", { name }, timeout)).ok) node.log(name);
		}
		const tick = () => { Array(3).fill([${timeoutsMs}][Math.floor(${timeoutsMs.length} * node.random())]).forEach(call); node.after(30 * node.random(), tick); };
		tick();
	};`;
	const server = 'export default (node) => node.on("work", async () => { await node.sleep(60 * node.random()); });';
	const files = new Map(Object.entries({ "caller.js": caller, "server.js": server }));
	const { traffic, events } = followedRun(labPlan("calls", { story }, attachFiles(lab, files)), 1);
	const timedOut = traffic.finish().filter(({ timeout }) => timeout !== null);
	const seen = new Map(events.of("logLine", "caller").map(({ body, atUs }) => [body, atUs]));
	expect(timedOut.filter(({ fields, timeout }) => seen.get(String(fields.name)) !== timeout?.atUs)).toEqual([]);
	expect(seen.size).toBeGreaterThan(100);
	expect(timedOut.length / seen.size).toBeGreaterThan(0.9);
});
