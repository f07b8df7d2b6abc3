/** What happens between a fault and its failure, and the settings that cure it. */
import { expect, test } from "vitest";
import { explanationBlocks } from "../../../src/engine/why/explanation-text.ts";
import type { ExplainedFailure, Step } from "../../../src/shared/batch/explanation.ts";
import { attachFiles } from "../../../src/shared/program/attached-files.ts";
import { labPlan, labText } from "../../support/runs/lab-run.ts";
import { storyLines, ToldRun } from "../../support/runs/told-run.ts";
import { trueStoryOf } from "../story/check-story.ts";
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

/** The reasons and sentences of a check's story, once they have been checked against the log. */
function storyTextOf(text: string, check: string, story: readonly string[] = []): string {
	const run = new ToldRun(labPlan("lab", { story }, text));
	return storyLines(trueStoryOf(run, check), run.plan).join("\n");
}

test("a failure has the decisions that followed its fault, or measurements if no fault is to blame", () => {
	const [blamed] = explanationBlocks(explain(incident("two-active")));
	expect([blamed?.decisions.length, blamed?.measurements.length]).toEqual([1, 0]);
	const [overloaded] = explanationBlocks(explain(retryStorm.replace("20ms", "60ms").replace(/scenario:.*/, "")));
	expect([overloaded?.decisions.length, overloaded?.measurements.length !== 0]).toEqual([0, true]);
});

test("the story of a retry storm says that retries outlast the repair, and having none cures it", () => {
	expect(storyTextOf(retryStorm, "recovers")).toMatch(
		/The retries of users keep the load high: .* \d+ of \d+ requests/,
	);
	const failure = explain(retryStorm).failures[0]!;
	expect(textsOf(failure, "reaction")).toMatch(/users gave up waiting.*users (retried|tried|sent)/s);
	expect(briefly(failure).settings).toContain("retries: 0");
});

test("the story names the server that deposes every leader, and a pre-vote cures it", () => {
	expect(storyTextOf(deafFollower, "stable")).toContain("s3 starts a new term with each election");
	expect(briefly(explain(deafFollower).failures[0]!).settings).toContain("preVote: on");
});

test("harmless elections are explained only in a run in which nothing failed", () => {
	const harmlessOf = (lab: string) => explain(lab).failures.filter(({ outage }) => outage?.isHarmless === true);
	expect(harmlessOf(deafFollower.replace("<= 2", "<= 200"))).not.toEqual([]);
	expect(harmlessOf(deafFollower)).toEqual([]);
});

test("a story says that a lost message is not sent again, but only after the repair", () => {
	const lab = labText("mutual-exclusion");
	const { id } = labPlan("mutual-exclusion").checks.find(({ shows }) => shows.includes("gets it"))!;
	const sentence = "After the repair, node-1 does not send the lost message to node-2 again.";
	expect(storyTextOf(lab, id, ["300ms cut node-1 node-2 for 300ms"])).toContain(sentence);
	expect(storyTextOf(lab, id, ["300ms cut node-1 node-2"])).not.toContain("After the repair");
});

test("the steps of a program have the lines that it logs only with the fault", () => {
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
	expect(textsOf(failure, "reaction")).toMatch(/client logged \d+ lines by .* starting with “offline in round 4”/);
	expect(failure.steps.filter(({ text }) => text.includes("“round"))).toEqual([]);
});

test("the steps have no effect of a fault that was not needed", () => {
	const typed = ["3s crash database", "15s restart database"];
	const failure = explain(labText("split-brain"), { seed: 42, typed, untilUs: 19_440_000 }).failures[0]!;
	expect(briefly(failure).notNeeded).toEqual(["5s cut server-1 server-2"]);
	expect(failure.steps).not.toEqual([]);
	expect(textsOf(failure, "reaction")).not.toMatch(/heartbeat|take over|took over/);
});

test("the steps of a check end before a later fault, whose outage is another failure", () => {
	const failure = explain(incident("lock-with-lease")).failures.find(({ check }) => check === "kept")!;
	const secondPauseUs = 10_000_000;
	expect(failure.atUs).toBeLessThan(secondPauseUs);
	expect(failure.steps.length).toBeGreaterThan(0);
	expect(failure.steps.filter(({ atUs }) => atUs >= secondPauseUs)).toEqual([]);
});

test("a count of decisions does not mix two phases", () => {
	const typed = ["2s crash web-1", "5s crash web-2 web-3 web-4 web-5"];
	const options = { freePlay: true, parameters: { ratePerSecond: "20" }, untilUs: 9_000_000, typed };
	const { steps } = explain(labText("front-door"), options).failures.find(({ causes }) => causes[0]?.length === 2)!;
	const [early, late] = ["web-1", "web-2"].map((server) =>
		steps.filter(({ text }) => text.includes(server) && text.includes(" down")),
	);
	expect(early).not.toEqual([]);
	expect(late!.filter((step) => step.atUs < 5_000_000 || early!.includes(step))).toEqual([]);
});
