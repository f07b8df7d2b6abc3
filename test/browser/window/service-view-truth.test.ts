/** Service views after crashes and partitions in real runs, compared with the state of the services themselves. */
import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { registry } from "../../../src/os/registry.ts";
import { readCommit, summariseCommit } from "../../../src/renderer/views/commit/model.ts";
import { readDeadlockMembers } from "../../../src/renderer/views/deadlock/model.ts";
import { countCutOffFollowers, readElectionMembers } from "../../../src/renderer/views/elections/model.ts";
import { readFilesMap } from "../../../src/renderer/views/files/model.ts";
import { readRumour } from "../../../src/renderer/views/gossip/model.ts";
import { readMembers } from "../../../src/renderer/views/membership/model.ts";
import { readContenders } from "../../../src/renderer/views/mutual-exclusion/model.ts";
import { readPair } from "../../../src/renderer/views/pair/model.ts";
import { explainLeadership } from "../../../src/renderer/views/raft/leadership.ts";
import { findLeader, readServerRows } from "../../../src/renderer/views/raft/model.ts";
import { readAudiences, readPlayers } from "../../../src/renderer/views/streaming/model.ts";
import type { ViewProps } from "../../../src/renderer/views/view.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { LatestFacts } from "../../../src/shared/projection/latest-facts.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { labPlan } from "../../support/lab-run.ts";

type Props = Omit<ViewProps, "command">;
type Run = (durationUs: number, ...lines: readonly string[]) => Props;

/** @returns a function that applies commands, runs for a while, and returns the props that a view then gets */
function start(labPlan: Plan): Run {
	const plan = { ...labPlan, story: [] };
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const facts = new LatestFacts();
	const projection = new Projection(plan);
	kernel.log.observe(facts);
	kernel.log.observe({ onEvent: (words, offset) => projection.apply(words, offset) });
	return (durationUs, ...lines) => {
		for (const line of lines) kernel.command(line);
		kernel.advance({ untilUs: kernel.nowUs + durationUs });
		const cluster = projection.snapshot();
		return {
			plan,
			cluster,
			atUs: kernel.nowUs,
			facts: facts.entries(new Set(plan.names.keys()), 4_000),
			statusOf: (node) => cluster.nodes[node]?.status ?? "down",
			nameOf: ({ name }) => plan.names[name] ?? "",
		};
	};
}

function runUntil(run: Run, isReached: (props: Props) => boolean): Props {
	for (let step = 0; step < 2_000; step++) {
		const props = run(5_000);
		if (isReached(props)) return props;
	}
	throw new Error("The run did not reach the state that the test needs.");
}

/** The command that separates these nodes from all others. */
function separate({ plan }: Props, ...names: readonly (string | undefined)[]): string {
	const others = plan.nodes.map(({ name }) => name).filter((name) => !names.includes(name));
	return `partition {${names.join(" ")}} {${others.join(" ")}}`;
}

/** @returns the props just after the node is up again */
function restart(run: Run, name: string): Props {
	run(1, `restart ${name}`);
	return runUntil(run, ({ cluster }) => cluster?.nodes.find((node) => node.name === name)?.status === "up");
}

test("Raft's view says who is cut off, when a leader cannot commit, and which leader is the old one", () => {
	const run = start(labPlan("leader-election", { variant: "few-writes" }));
	const explain = (props: ReturnType<typeof run>): string => {
		const { headline, reasons } = explainLeadership(readServerRows(props));
		return [`${headline}.`, ...reasons].join(" ");
	};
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

test("a member that has restarted is neither in the critical section nor waiting for it", () => {
	const run = start(labPlan("mutual-exclusion"));
	let contending = readContenders(run(1)).filter(({ state }) => state !== "outside");
	for (let step = 0; step < 100 && contending.length === 0; step++)
		contending = readContenders(run(20_000)).filter(({ state }) => state !== "outside");
	const name = contending[0]?.name;
	const restarted = readContenders(run(3_000_000, `restart ${name}`)).find((member) => member.name === name);
	expect(restarted).toMatchObject({ status: "up", state: "outside" });
});

test("a replica that a server found at its restart disappears with its file", () => {
	const run = start(labPlan("three-copies"));
	const countReplicas = (props: ReturnType<typeof run>): number =>
		readFilesMap(props).regions.flatMap(({ machines }) =>
			machines.flatMap(({ drives }) => drives.flatMap(({ replicas }) => replicas)),
		).length;
	run(4_000_000);
	const saved = run(4_000_000, 'ask laptop "save a.txt"');
	const holders = readFilesMap(saved).regions.flatMap(({ machines }) =>
		machines.filter(({ drives }) => drives.some(({ replicas }) => replicas.length > 0)),
	);
	expect(countReplicas(run(3_000_000, `restart ${holders[0]?.name}`))).toBeGreaterThan(0);
	expect(countReplicas(run(30_000_000, 'ask laptop "rm a.txt"'))).toBe(0);
});

test("replicas behind a partition count as missing until the steward notices", () => {
	const run = start(labPlan("three-copies"));
	run(4_000_000);
	const props = run(4_000_000, 'ask laptop "save a.txt"');
	const saved = readFilesMap(props);
	const holder = saved.regions
		.flatMap(({ machines }) => machines)
		.find(({ drives }) => drives.some(({ replicas }) => replicas.length > 0));
	const replicaCount = holder?.drives.flatMap(({ replicas }) => replicas).length;
	expect(saved.undetectedLosses).toBe(0);
	expect(readFilesMap(run(1, separate(props, holder?.name))).undetectedLosses).toBe(replicaCount);
});

test("a vote is blocked while its participant is cut off from the coordinator, or the coordinator is paused", () => {
	const run = start(labPlan("two-phase-commit"));
	const countBlocked = (props: Props): number => summariseCommit(readCommit(props)).blockedCount;
	const prepared = runUntil(run, (props) => {
		const cells = readCommit(props).transactions[0]?.cells.slice(1) ?? [];
		return cells.length > 1 && cells.every(({ state }) => state === "votedYes");
	});
	expect(countBlocked(prepared)).toBe(0);
	expect(countBlocked(run(1, separate(prepared, "participant-1")))).toBe(1);
	expect(countBlocked(run(1, "heal all"))).toBe(0);
	expect(countBlocked(run(1, "pause coordinator"))).toBe(readCommit(prepared).members.length - 1);
});

test("a crash ends a member's request for a resource", () => {
	const run = start(labPlan("deadlock"));
	const findWaiting = (props: Props) => readDeadlockMembers(props).find(({ waitsFor }) => waitsFor !== null);
	const { name, node = -1 } = findWaiting(runUntil(run, (props) => findWaiting(props) !== undefined)) ?? {};
	expect(readDeadlockMembers(run(1, `crash ${name}`))[node]).toMatchObject({ requestedResource: null, waitsFor: null });
});

test("a restarted member has lost the rumour, but the curve still counts it", () => {
	const run = start(labPlan("gossip"));
	const informed = runUntil(run, (props) => (readRumour(props)?.informedCounts.at(-1) ?? 0) > 1);
	const name = readRumour(informed)?.members.findLast(({ round }) => round !== null)?.name;
	run(1, separate(informed, name));
	const rumour = readRumour(restart(run, name ?? ""));
	expect(rumour?.members.find((member) => member.name === name)?.round).toBeNull();
	expect(rumour?.informedCounts.at(-1)).toBeGreaterThan(1);
});

test("a server of a pair has no role and no token after a crash", () => {
	const run = start(labPlan("quorum-of-three"));
	const findActive = (props: Props) => readPair(props).servers.find(({ role }) => role === "active");
	const active = findActive(runUntil(run, (props) => findActive(props) !== undefined));
	expect(active?.token).toBeGreaterThan(0);
	const crashed = readPair(run(1, `crash ${active?.name}`)).servers.find(({ name }) => name === active?.name);
	expect(crashed).toMatchObject({ role: "", token: 0, term: 0 });
});

test("followers behind a partition count as cut off, and a restarted one follows nobody", () => {
	const run = start(labPlan("elections"));
	const countCutOff = (props: Props): number => countCutOffFollowers(props, readElectionMembers(props), "node-5");
	const elected = runUntil(run, (props) => readElectionMembers(props).every(({ leader }) => leader === "node-5"));
	expect(countCutOff(elected)).toBe(0);
	expect(countCutOff(run(1, separate(elected, "node-1", "node-2")))).toBe(2);
	expect(readElectionMembers(restart(run, "node-1"))[0]).toMatchObject({ status: "up", leader: "" });
});

test("a restarted member has none of its earlier opinions", () => {
	const run = start(labPlan("failure-detectors"));
	const listAlive = (props: Props) =>
		[...(readMembers(props)[0]?.peerStates ?? [])].filter(([node, { startCount }]) => node > 0 && startCount > 0);
	const acquainted = runUntil(run, (props) => listAlive(props).length > 0);
	run(1, separate(acquainted, "node-1"));
	expect(listAlive(restart(run, "node-1"))).toEqual([]);
});

test("a crash stops a player's film and an audience's viewers", () => {
	const run = start(labPlan("movie-night"));
	const countPlaying = (props: Props) => readAudiences(props).find(({ name }) => name === "viewers-chicago")?.playing;
	run(3_000_000);
	const watching = run(3_000_000, 'ask laptop "play movie"');
	expect(readPlayers(watching)[0]?.phase).toBe("playing");
	expect(countPlaying(watching)).toBeGreaterThan(0);
	const crashed = run(1, "crash laptop viewers-chicago");
	expect(readPlayers(crashed)[0]).toMatchObject({ phase: "stopped", bufferedUs: 0 });
	expect(countPlaying(crashed)).toBe(0);
});
