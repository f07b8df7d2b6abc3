/** The Raft view's explanations in real runs, compared with what the servers do next. */
import { expect, test } from "vitest";
import { explainLeadership } from "../../../src/os/raft/view/leadership.ts";
import { findLeader, readServerRows } from "../../../src/os/raft/view/model.ts";
import { explainVacancy } from "../../../src/os/raft/view/no-leader.ts";
import { buildLogModel } from "../../../src/renderer/views/raft/drawing-model.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { type Props, type Run, restart, runUntil, separate, start } from "./view-run.ts";

const leaderOf = (props: Props): string | undefined => findLeader(readServerRows(props))?.name;

function explain(props: Props): string {
	const { headline, reasons } = explainLeadership(readServerRows(props));
	return [`${headline}.`, ...reasons].join(" ");
}

/** A cluster that server-1 leads, with clients that keep writing. */
function startLed(): Run {
	const run = start(labPlan("leader-election", { parameters: { think: "300ms" } }));
	const leader = leaderOf(run(600_000));
	expect(leaderOf(run(400_000, ...(leader === "server-1" ? [] : [`ask ${leader} "transfer server-1"`])))).toBe(
		"server-1",
	);
	return run;
}

test("Raft's view says who is cut off, when a leader cannot commit, and which leader is the old one", () => {
	const run = start(labPlan("leader-election", { variant: "few-writes" }));
	const first = findLeader(readServerRows(run(600_000)))?.name;
	expect(explain(run(1, "partition {leader of server-*} {server-*}"))).toMatch(
		/but cannot commit\..* It reaches 1 of 5 servers\. A commit needs 3\./,
	);
	// Paused, it cannot notice that it has lost its majority.
	const replaced = run(700_000, `pause ${first}`);
	expect(
		readServerRows(replaced)
			.filter(({ isOldLeader }) => isOldLeader)
			.map(({ name }) => name),
	).toEqual([first]);
	const resumed = run(1, `resume ${first}`);
	expect(explain(resumed)).toMatch(
		new RegExp(`term \\d\\. Elected by .* It reaches 4 of 5 servers\\..* Cut off: ${first}\\.$`),
	);
	const split = run(1_000_000, "partition {server-1 server-2} {server-3 server-4} {server-5}");
	expect(explain(split)).toBe("No leader. A leader needs 3 votes. The network lets no server reach more than 2.");
	expect(explain(run(1_000_000, "heal all"))).toMatch(/5 of 5 servers up\.$/);
});

test.each([
	{
		lines: ["crash server-1 server-2", "pause server-3"],
		reason: "Only 2 servers can vote. server-1 and server-2 are down. server-3 is paused.",
	},
	{
		lines: ["crash server-1", "crash server-2 server-3", "wipe server-2 server-3", "restart server-2 server-3"],
		reason: "Only 2 servers can vote. server-1 is down. server-2 and server-3 lost their disks and may not vote.",
	},
	{
		lines: ["partition {server-1 server-2} {server-3 server-4 server-5}", "crash server-3"],
		reason: "The network lets no server reach more than 2. server-3 is down.",
	},
	{
		lines: [
			"crash server-1 server-2",
			"cut server-3 -> server-4",
			"cut server-3 -> server-5",
			"cut server-4 -> server-5",
		],
		reason: "The network lets no server reach more than 1. server-1 and server-2 are down.",
	},
])("after $lines no leader is elected, and the view says why", ({ lines, reason }) => {
	const run = startLed();
	run(1_000_000, ...lines);
	const later = run(2_000_000);
	expect(explain(later)).toBe(`No leader. A leader needs 3 votes. ${reason}`);
	expect(buildLogModel(later, 1).hasQuorum).toBe(false);
});

test("the only server that reaches a majority cannot win with an old log", () => {
	const run = startLed();
	run(2_000_000, "crash server-3");
	run(1_000_000, "crash server-1 server-2", "cut server-4 server-5", "restart server-3");
	const stuck = run(2_000_000);
	expect(readServerRows(stuck).map(({ votesInReach }) => votesInReach)).toEqual([0, 0, 3, 2, 2]);
	expect(explain(stuck)).toBe(
		"No leader. A leader needs 3 votes. Only server-3 reaches enough servers, but its log is too old. " +
			"server-4 and server-5 have newer logs and refuse.",
	);
	expect(leaderOf(run(1_000_000, "heal all"))).toMatch(/server-[45]/);
});

test("a crashed leader no longer counts as the former one once it has had a successor", () => {
	const run = startLed();
	const led = run(2_000_000, "crash server-1");
	const successor = leaderOf(led);
	const follower = successor === "server-2" ? "server-3" : "server-2";
	const stuck = run(5_000_000, separate(led, successor, follower));
	expect(readServerRows(stuck).map(({ leader }) => leader)).toEqual(["server-1", "", "", "", ""]);
	expect(readServerRows(stuck).filter(({ wasLeader }) => wasLeader)).toEqual([]);
});

test("after the leader's crash the servers wait for a timeout, then hold an election that one of them wins", () => {
	const run = startLed();
	const causeIn = (props: Props): string => explainVacancy(readServerRows(props)).cause;
	const crashed = run(1, "crash server-1");
	expect(causeIn(crashed)).toBe("waiting");
	expect(readServerRows(crashed).map(({ wasLeader }) => wasLeader)).toEqual([true, false, false, false, false]);
	expect(explain(runUntil(run, (props) => causeIn(props) === "electing"))).toMatch(/An election is running: server-\d/);
	expect(leaderOf(run(1_000_000))).toBeDefined();
});

test("slow links are named while they keep elections from ending", () => {
	const run = startLed();
	run(1_000_000, "crash server-1", "set link server-* server-* floorUs 2s");
	expect(explain(run(2_000_000))).toMatch(/^No leader\..* Votes of server-2, .* can be late or lost\.$/);
});

test("a wipe empties the log of a server that is down, and a running server keeps its vote", () => {
	const run = startLed();
	const [, running, crashed] = readServerRows(run(1, "crash server-3", "wipe server-2 server-3"));
	expect(running).toMatchObject({ noVoteReason: null, votesInReach: 4 });
	expect(running?.lastIndex).toBeGreaterThan(0);
	expect(crashed).toMatchObject({ lastIndex: 0, terms: [] });
});

test("a restarted leader has no role and no commit index while it reads its disk", () => {
	const run = startLed();
	run(1, "slow disk server-1 1000x", "crash server-1");
	expect(readServerRows(restart(run, "server-1"))[0]).toMatchObject({ status: "up", role: "", commitIndex: 0 });
});

test.each([
	["partition {server-1} {server-2 server-3 server-4 server-5}", "noMajority"],
	["pause server-1", "paused"],
	["crash server-2", null],
])("after %s a majority still runs, and the drawing knows whether the leader can commit", (line, leaderObstacle) => {
	expect(buildLogModel(startLed()(1, line), 1)).toMatchObject({ hasMajority: true, hasQuorum: true, leaderObstacle });
});
