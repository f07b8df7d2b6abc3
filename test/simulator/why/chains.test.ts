/** The links between a fault and its failure, and the settings that cure it. */
import { expect, test } from "vitest";
import type { ExplainedFailure, Step } from "../../../src/application/batch/explanation.ts";
import { executeInline } from "../../../src/engine/run/headless-run.ts";
import { Explainer } from "../../../src/engine/why/explainer.ts";
import { explanationBlocks } from "../../../src/engine/why/explanation-text.ts";
import { observedRun } from "../../../src/engine/why/observed-run.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { serviceTables } from "../../../src/os/registry.ts";
import { attachFiles } from "../../../src/shared/program/attached-files.ts";
import { labPlan, labText } from "../../support/runs/lab-run.ts";
import { storyLines, ToldRun } from "../../support/runs/told-run.ts";
import { trueStoryOf } from "../story/check-story.ts";
import { expectTrueChains } from "./chain-truth.ts";
import { briefly, explain, incident, saveRun, wordsOf } from "./explain-inline.ts";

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

/** The chain of a lab's first failure, once its sentences have been checked against both runs. */
function trueChainOf(text: string): string {
	const [failure] = expectTrueChains(saveRun(text)).failures;
	return failure!.steps.map((step) => step.text).join("\n");
}

test.each([
	["cold-caches", /restarted with empty memory.*messages to origin by .*, instead of \d.*origin was overloaded/s],
	["sick-balancer", /“error 500”.*kept sending .* to lb-active .* \d+ “health check” messages without an error/s],
	["lost-blocks", /considered .* dead.*ordered a new copy on host-a-.* in the same rack.*were wiped.*were lost/s],
	["two-active", /“heartbeat” messages .* were lost.*gave up waiting for a heartbeat.*took over.*split brain/s],
])("the chain of %s tells its mechanism", (name, mechanism) => expect(trueChainOf(incident(name))).toMatch(mechanism));

test("the chain tells once that a crashed node lost writes", () => {
	const powerCut = `
id: power-cut
title: A power cut
shows: Block servers that do not sync lose power together.
duration: 6s
nodes:
  - { name: user, role: client, services: [{ service: files-user, config: { think: 200ms, removeRatio: 0 } }] }
  - { name: meta, services: [{ service: store }, { service: files-steward }] }
  - name: blocks-{n}
    count: 3
    disk: { cacheLoss: 1 }
    services: [{ service: files-blocks, config: { rack: "rack-{n}", sync: "off" } }]
links: [{ between: [[user, meta, blocks-*], [meta, blocks-*]], latency: 1ms }]
scenario: [3s crash blocks-* for 1s]
checks: [{ id: durable, expression: holds files.noneLost, shows: Every saved file can be read. }]
`;
	const lines = trueChainOf(powerCut).split("\n");
	expect(lines.filter((line) => /blocks-2.* lost writes/.test(line))).toHaveLength(1);
});

test("the chain is printed with its times, and only a failure without a fault has measurements", () => {
	expect(wordsOf(explain(incident("two-active")))).toMatch(
		/What differed from the run without the fault:\nAt 3.0 s, the link .* was cut.\nFrom 3.0 s, .*\nSo by 3.8 s, 2 nodes/s,
	);
	const [overloaded] = explanationBlocks(explain(retryStorm.replace("20ms", "60ms").replace(/scenario:.*/, "")));
	expect([overloaded?.chain.length, overloaded?.measurements.length !== 0]).toEqual([0, true]);
});

test("no run records its messages before the first cause is known", () => {
	const explainer = new Explainer(serviceTables, saveRun(incident("two-active")));
	const experiments = explainer.experiments();
	let step = experiments.next();
	while (step.done !== true && step.value.trials[0]!.trace === undefined) {
		const input = explainer.inputOf(step.value.trials[0]!);
		step = experiments.next([executeInline(engineContext, observedRun(serviceTables, input))]);
	}
	expect(step.done).toBe(false);
	expect(explainer.result("cancelled").failures[0]).toMatchObject({ causes: [[{}]], obstacle: null });
});

test("the story of a retry storm says that retries outlast the repair, and having none cures it", () => {
	expect(storyTextOf(retryStorm, "recovers")).toMatch(
		/The retries of users keep the load high: .* \d+ of \d+ requests/,
	);
	const failure = explain(retryStorm).failures[0]!;
	expect(textsOf(failure, "reaction")).toMatch(/users sent \d+ “request” messages to server.*piled up at server/s);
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
	expect(textsOf(failure, "reaction")).toMatch(/client logged \d+ lines by .* starting with “offline in round 4”/);
	expect(failure.steps.filter(({ text }) => text.includes("“round"))).toEqual([]);
});

test("the chain names the node that crashed in the critical section", () => {
	const typed = ["1380ms crash node-2", "4485ms restart node-2"];
	const failure = explain(labText("mutual-exclusion"), { seed: 42, typed }).failures[0]!;
	expect(textsOf(failure, "reaction")).toContain("node-2 was inside the critical section");
	expect(failure.observed).toMatch(/^(node-\d, ){4}node-\d and node-\d still wait/);
});

test("the chain has no effect of a fault that was not needed", () => {
	const typed = ["3s crash database", "15s restart database"];
	const failure = explain(labText("split-brain"), { seed: 42, typed, untilUs: 19_440_000 }).failures[0]!;
	expect(briefly(failure).notNeeded).toEqual(["5s cut server-1 server-2"]);
	expect(textsOf(failure, "symptom")).toMatch(/\d+ orders/);
	expect(textsOf(failure, "reaction")).not.toContain("server-2");
});

test("missing votes lead to aborts", () => {
	const typed = ["5s crash participant-2 for 5s"];
	const { failures } = explain(labText("two-phase-commit"), { seed: 42, typed, untilUs: 20_000_000 });
	const failure = failures.find(({ causes }) => causes[0]?.[0]?.owner === "user")!;
	expect(textsOf(failure, "reaction")).toContain("aborted because a vote did not arrive in time");
});

test("the chain of a check ends before a later fault, whose outage is another failure", () => {
	const failure = explain(incident("lock-with-lease")).failures.find(({ check }) => check === "kept")!;
	const secondPauseUs = 10_000_000;
	expect(failure.atUs).toBeLessThan(secondPauseUs);
	expect(failure.steps.length).toBeGreaterThan(1);
	expect(failure.steps.filter(({ atUs }) => atUs >= secondPauseUs)).toEqual([]);
});

test("a silence that an earlier crash began is not listed under a later one", () => {
	const typed = ["1856ms crash server-3", "11379ms crash server-1", "12815ms crash server-5", "12815ms crash server-4"];
	const plan = { ...labPlan("leader-election", { freePlay: true }), untilUs: 17_600_000 };
	const { failures } = expectTrueChains(saveRun(labText("leader-election"), { plan, seed: 42, typed }));
	const { steps } = failures.find(({ chainTwins }) => chainTwins === "allFaults")!;
	const silences = steps.filter(({ text }) => /sent no .* to server-3|^server-3 sent no/.test(text));
	expect([...new Set(silences.map(({ fault }) => fault?.line))]).toEqual(["crash server-3"]);
});
