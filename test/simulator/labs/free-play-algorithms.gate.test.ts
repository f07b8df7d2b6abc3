/** Free play of the labs about single algorithms: their buttons, experiments, unsafe variants and repairs. */
import { expect, test } from "vitest";
import { CheckSet } from "../../../src/core/checks/check-set.ts";
import { RunAccount } from "../../../src/main/run/run-account.ts";
import { registry } from "../../../src/os/registry.ts";
import type { LabOverrides } from "../../../src/shared/lab/compile.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { labPlan, runPlan, variantsOf } from "../../support/runs/lab-run.ts";

const second = 1_000_000;

function play(lab: string, seconds: number, overrides: LabOverrides = {}) {
	const untilUs = seconds * second;
	const plan = labPlan(lab, { freePlay: true, untilUs, ...overrides });
	const list = new EventList(plan);
	const account = new RunAccount(plan, registry);
	const checks = new CheckSet(plan, registry);
	const { failed } = runPlan(plan, 1, { observers: [list, account, checks] });
	return {
		failed,
		answers: list.of("answered").map(({ body }) => String(body)),
		outages: account.healthAt({ atUs: untilUs, reachedUs: untilUs }).outages,
		story: account.turningPointsAt(untilUs).map(({ text }) => text),
		/** The number of facts and finished spans with this name. */
		count: (name: string, fromSeconds = 0): number =>
			[...list.of("factStated"), ...list.of("spanFinished")].filter(
				({ atUs, fields }) => fields.name === name && fields.status !== "error" && atUs >= fromSeconds * second,
			).length,
	};
}

/** The window of time is too short for the lab's own work to hide the effect. */
test.each<[lab: string, answer: RegExp, name: string, addedMin: number, seconds: number]>([
	["gossip", /^node-1 has started a new rumour\.$/, "gossip.knows", 32, 14],
	["bank-snapshot", /^branch-1 has started snapshot 1\.$/, "snapshot.part", 5, 1.9],
	["causal-broadcast", /^node-1 has posted the message\.$/, "broadcast.posted", 1, 1.11],
	["clock-sync", /^fast has asked server for the time\.$/, "time.set", 1, 1.24],
	["deadlock", /^node-1 will lock all 5 resources/, "deadlock.wants", 1, 1.101],
	["elections", /^node-1 has called an election\.$/, "election.settled", 5, 3],
	["failure-detectors", /^node-1 considers all nodes alive\.$/, "membership.state", 0, 2],
	["mutual-exclusion", /^node-1 is asking for the resource\.$/, "mutex.wanted", 1, 1.101],
	["two-phase-commit", /^Transaction 2 has started\.$/, "commit.done", 1, 1.9],
	["which-came-first", /^A wrote “hello” at 12:00:\d\d\.\d+ by its own clock\.$/, "clock.write", 1, 1.2],
	["tickets", /^client-1 got ticket 1-4\.$/, "tickets.received", 1, 1.9],
	["ping", /^server-1 answered in 8[\d.]+ ms\.$/, "ping", 1, 2],
	["slowest-answer", /^Query 2 has been sent to all servers\.$/, "search.answered", 1, 2],
	["one-box-or-many", /^box will start again when it has finished\.$/, "coupling.result", 1, 3],
])("the button of %s has its effect, and disturbs nothing", (lab, answer, name, addedMin, seconds) => {
	const { nodes, freePlay } = labPlan(lab, { freePlay: true });
	const [action] = freePlay?.actions ?? [];
	const story = [`1100ms ask ${nodes[action?.nodes[0] ?? -1]?.name} "${action?.request}"`];
	const pressed = play(lab, seconds, { story });
	expect(pressed.answers).toEqual([expect.stringMatching(answer)]);
	expect(pressed.count(name) - play(lab, seconds).count(name)).toBeGreaterThanOrEqual(addedMin);
	expect([pressed.failed, pressed.outages]).toEqual([[], []]);
	for (const { id } of variantsOf(lab)) expect(labPlan(lab, { freePlay: true, variant: id }).story).toEqual([]);
});

test.each<[lab: string, story: string[], told: RegExp, failed: string[]]>([
	["gossip", ["1s crash node-2", "1s crash node-3", '2s ask node-9 "spread"'], /^node-9's rumour had reached/, []],
	[
		"bank-snapshot",
		["1s cut branch-1 branch-2", '2s ask branch-1 "snapshot"'],
		/longer than 5 s/,
		["finishes-in-time"],
	],
	["causal-broadcast", ["1s cut node-1 node-2 for 2s", '2s ask node-1 "Where?"'], /held a message back/, []],
	["clock-sync", ["3s clock fast +1s"], /^fast set its clock .* back/, ["together"]],
	["deadlock", ['1s ask node-1 "lock"', '1s ask node-2 "lock"'], /detected a deadlock/, []],
	["elections", ["1s crash node-5"], /^node-4 became the leader/, []],
	["failure-detectors", ["1s crash node-3", "1s pause node-5"], /considered node-5 dead/, ["none-buried-alive"]],
	["mutual-exclusion", ["1s crash node-2 for 4s"], /agreed to start afresh/, []],
	["two-phase-commit", ["1200ms crash coordinator for 5s"], /blocked in transaction 1/, ["not-blocked"]],
	["tickets", ["2500ms crash server for 1s"], /: 1-7; the last one before was 1-6/, []],
	["misbehaving", ['1s ask bad "throw"'], /^bad crashed because of a program error/, ["no-node-stops"]],
	["ping", ["1s cut client-1 server-1"], /server-1 did not answer/, ["every-ping-answered", "quick"]],
	["slowest-answer", ["3s crash server-5", "6s crash server-6"], /quer(y|ies) .*fail/, ["no-errors"]],
	["one-box-or-many", ["1800ms crash worker-2"], /^lead finished the sum with the right result/, []],
])("the experiment of %s shows its subject", (lab, story, told, failed) => {
	const run = play(lab, 12, { story });
	expect(run.story).toContainEqual(expect.stringMatching(told));
	expect(run.failed).toEqual(failed);
});

test.each<[lab: string, variant: string, check: string, seconds: number]>([
	["gossip", "lost-interest", "spreads-in-time", 46],
	["bank-snapshot", "overtaking", "total-constant", 30],
	["causal-broadcast", "fifo", "causal-order", 30],
	["causal-broadcast", "lossy", "few-held-back", 30],
	["clock-sync", "wrong-minimum", "bound-kept", 5],
	["deadlock", "nobody-looks", "tasks-finish", 25],
	["elections", "too-far-away", "one-leader-a-round", 3],
	["failure-detectors", "impatient", "none-buried-alive", 2],
	["mutual-exclusion", "never-defer", "one-at-a-time", 30],
	["mutual-exclusion", "no-inquiry", "enters-in-time", 12],
	["two-phase-commit", "ignore-votes", "votes-count", 20],
	["which-came-first", "wall-clock", "no-update-lost", 20],
	["slowest-answer", "no-second-request", "mostly-fast", 22],
	["one-box-or-many", "counted-each-time", "right-answer", 30],
])("in %s, the variant %s fails %s", (lab, variant, check, seconds) => {
	expect(play(lab, seconds, { variant }).failed).toContain(check);
});

const repairCases: [lab: string, node: string, work: string, parameters?: LabOverrides["parameters"]][] = [
	["gossip", "node-7", "gossip.knows", { roundTime: "400ms", members: "8" }],
	["bank-snapshot", "branch-1", "snapshot"],
	["causal-broadcast", "node-1", "broadcast.delivered"],
	["clock-sync", "server", "time.set"],
	["deadlock", "node-2", "deadlock.work"],
	["elections", "node-5", "election.won"],
	["elections", "node-5", "election.won", { algorithm: "ring" }],
	["mutual-exclusion", "node-1", "mutex.entered"],
	["mutual-exclusion", "node-1", "mutex.entered", { algorithm: "central" }],
	["mutual-exclusion", "node-1", "mutex.entered", { algorithm: "token-ring" }],
	["mutual-exclusion", "node-1", "mutex.entered", { algorithm: "maekawa" }],
	["two-phase-commit", "coordinator", "commit.done"],
	["tickets", "server", "ticket"],
	["ping", "server-1", "ping"],
	["one-box-or-many", "worker-2", "coupling.partDone"],
];
const safetyChecks = ["causal-order", "none-imagined", "one-at-a-time", "atomic", "no-ticket-twice", "right-answer"];

test.each(repairCases)("%s works again after %s was down or cut off (%s, %o)", (lab, node, work, parameters) => {
	for (const fault of [`crash ${node}`, `cut ${node} *`]) {
		const { count, outages, failed } = play(lab, 30, { parameters, story: [`2s ${fault} for 19s`] });
		expect(count(work, 21), fault).toBeGreaterThan(0);
		expect(outages.filter(({ endUs }) => endUs === null)).toEqual([]);
		expect(failed.filter((id) => safetyChecks.includes(id))).toEqual([]);
	}
});

test("the time server's outage lasts until a clock is set again", () => {
	const { outages } = play("clock-sync", 4, { story: ["1100ms crash server for 1s"] });
	// The clients next ask at 2.25 s.
	expect(outages.map(({ endUs }) => Math.floor((endUs ?? 0) / 250_000))).toEqual([9]);
});
