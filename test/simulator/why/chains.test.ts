/** The links between a fault and its failure, and the settings that cure it. */
import { describe, expect, test } from "vitest";
import type { ExplainedFailure, Step } from "../../../src/application/batch/explanation.ts";
import { decodeRecord, kindId } from "../../../src/shared/events/event-record.ts";
import { attachFiles } from "../../../src/shared/program/attached-files.ts";
import { labPlan, labText, runPlan } from "../../support/lab-run.ts";
import { briefly, explain, incident } from "./explain-inline.ts";

const textsOf = ({ steps }: ExplainedFailure, wanted: Step["kind"]): string =>
	steps.flatMap(({ kind, text }) => (kind === wanted ? [text] : [])).join("\n");

const retryStorm = `
id: storm
title: A retry storm
shows: Retries keep a server overloaded after a short disruption.
duration: 12s
nodes:
  - name: users
    services: [{ service: crowd, config: { target: server, ratePerSecond: 30, visitors: 330, timeout: 500ms, retries: 3 } }]
  - { name: server, services: [{ service: web-server, config: { meanWork: 20ms, shape: constant } }] }
links: [{ between: [users, server], latency: 2ms }]
scenario: [2s hold users server for 1s]
checks: [{ id: recovers, expression: errors of visit == 0 after 8s, shows: No visit fails in the end. }]
`;

const deafFollower = `
id: deaf
title: A deaf follower
shows: A server that sends but does not receive deposes every leader.
duration: 5s
nodes: [{ name: "s{n}", count: 3, services: [{ service: store, config: { preVote: "off", stickiness: "off" } }] }]
links: [{ between: [s*, s*], latency: 5ms }]
scenario: ['700ms ask leader of s* "transfer s1"', 1500ms cut s* -> s3]
checks: [{ id: stable, expression: facts raft.leader <= 2 after 1500ms, shows: The leader changes at most twice. }]
`;

describe("a retry storm", () => {
	const failure = explain(retryStorm).failures[0]!;

	test("outlasts its repair through retries and a queue, and has no retries as a cure", () => {
		expect(textsOf(failure, "aftermath")).toMatch(/users sent \d+ retries.*server had up to \d+ requests waiting/s);
		expect(textsOf(failure, "symptom")).toMatch(/\d+ visits failed/);
		expect(briefly(failure).settings).toContain("retries: 0");
	});

	test("is told with the number of retries that a plain run has", () => {
		const plan = labPlan("storm", {}, retryStorm);
		let count = 0;
		const onEvent = (words: Int32Array, start: number): void => {
			const event = decodeRecord(words, start);
			if (typeof event === "string" || event.kind !== "timerFired" || event.atUs < 3_000_000) return;
			if (plan.names[Number(event.fields.name)] === "crowd.retry") count++;
		};
		runPlan(plan, 1, { observers: [{ kindIds: new Set([kindId("timerFired")]), onEvent }] });
		expect(textsOf(failure, "aftermath")).toContain(`users sent ${count} retries by 12.0 s (none without the fault)`);
	});
});

test("the server that deposes every leader is named and marked, and a pre-vote cures it", () => {
	const failure = explain(deafFollower).failures[0]!;
	expect(failure.steps.find(({ text }) => /^s3 started \d+ elections/.test(text))?.nodes).toEqual([2]);
	expect(briefly(failure).settings).toContain("preVote: on");
});

test("a failure outlasts a short cut because a lost message is not sent again", () => {
	const { failures } = explain(labText("mutual-exclusion"), { story: ["300ms cut node-1 node-2 for 300ms"] });
	expect(textsOf(failures[0]!, "aftermath")).toBe("node-1 did not send the lost “mutex.request” to node-2 again");
});

test("the chain of a program has the lines that it logs only with the fault", () => {
	const lab = `
id: program
title: Program
shows: A client gives up too early.
duration: 2s
nodes:
  - { name: server, services: [{ service: ./server.js }] }
  - { name: client, services: [{ service: ./client.js, judge: true }] }
links: [{ between: [server, client], latency: 10ms }]
scenario: [250ms cut client server for 200ms]
checks: [{ id: judged, expression: holds program.judge, shows: The client gets its answers. }]
`;
	const server = 'export default function (node) { node.on("ask", () => ({})); }';
	const client = `export default function (node) {
		let round = 0;
		let isOffline = false;
		node.every("100ms", async () => {
			node.log("round", ++round);
			if (isOffline) node.log("offline in round", round);
			else isOffline = !(await node.call("server", "ask", {}, "50ms")).ok;
			if (round === 15) isOffline ? node.judge.fail("The client gave up.") : node.judge.pass();
		});
	}`;
	const files = new Map(Object.entries({ "server.js": server, "client.js": client }));
	const failure = explain(attachFiles(lab, files)).failures[0]!;
	expect(textsOf(failure, "aftermath")).toMatch(/client logged \d+ lines by .* starting with “offline in round 5”/);
	expect(failure.steps.filter(({ text }) => text.includes("“round"))).toEqual([]);
});

test("a failure without a fault is compared with the run that has the safe setting", () => {
	const failure = explain(labText("deadlock"), { parameters: { detector: "off" } }).failures[0]!;
	expect(failure.causes).toEqual([]);
	expect(textsOf(failure, "reaction")).toMatch(/finished .* tasks? from .* with “detector: probes”\)/);
});

test("no work from before the fault is counted", () => {
	const typed = ["1380ms crash node-2", "4485ms restart node-2"];
	const failure = explain(labText("mutual-exclusion"), { seed: 42, typed }).failures[0]!;
	expect(textsOf(failure, "reaction")).toContain("7 nodes had no turns in the critical section from 1.38 s to 10.0 s");
	expect(textsOf(failure, "reaction")).toContain("node-2 was inside the critical section");
	expect(failure.observed).toMatch(/^(node-\d, ){4}node-\d and node-\d still wait/);
});

test("the chain has no effect of a fault that was not needed", () => {
	const typed = ["3s crash database", "15s restart database"];
	const failure = explain(labText("split-brain"), { seed: 42, typed, untilUs: 19_440_000 }).failures[0]!;
	expect(briefly(failure).notNeeded).toEqual(["5s cut server-1 server-2"]);
	expect(textsOf(failure, "reaction")).toMatch(/server-1 got no answer to \d+ writes/);
	expect(textsOf(failure, "reaction")).not.toContain("server-2");
});

test("missing votes are dated at their beginning, and lead to aborts", () => {
	const typed = ["5s crash participant-2 for 5s"];
	const { failures } = explain(labText("two-phase-commit"), { seed: 42, typed, untilUs: 20_000_000 });
	const failure = failures.find(({ causes }) => causes[0]?.[0]?.owner === "user")!;
	expect(failure.steps.find(({ text }) => text.includes("participant-2 voted on"))?.atUs).toBeLessThan(5_500_000);
	expect(textsOf(failure, "reaction")).toContain("aborted because a vote did not arrive in time");
});

test("a periodic message that is no longer due is not told as never sent again", () => {
	const typed = ["2s partition {node-1 node-2} {node-3 node-4 node-5} for 1500ms"];
	const failure = explain(labText("elections"), { typed, untilUs: 3_900_000 }).failures[0]!;
	expect(textsOf(failure, "aftermath")).not.toContain("did not send");
});

test("the chain of a check ends before a later fault, whose outage is another failure", () => {
	const failure = explain(incident("lock-with-lease")).failures.find(({ check }) => check === "kept")!;
	const secondPauseUs = 10_000_000;
	expect(failure.atUs).toBeLessThan(secondPauseUs);
	expect(failure.steps.length).toBeGreaterThan(1);
	expect(failure.steps.filter(({ atUs }) => atUs >= secondPauseUs)).toEqual([]);
});
