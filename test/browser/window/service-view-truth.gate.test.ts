/** Service views after crashes and partitions in real runs, compared with the state of the services themselves. */
import { expect, test } from "vitest";
import { readDatabaseAccess } from "../../../src/os/carts/view/database.ts";
import { readCarts } from "../../../src/os/carts/view/model.ts";
import { readCommit, summariseCommit } from "../../../src/os/commit/view/model.ts";
import { readWorkloadRuns } from "../../../src/os/coupling/view/model.ts";
import { countStranded, readDeadlockMembers } from "../../../src/os/deadlock/view/model.ts";
import { countDriveFaults, readDriveYear } from "../../../src/os/drives/view/model.ts";
import { readRacks } from "../../../src/os/drives/view/racks.ts";
import { readAudiences, readPlayers } from "../../../src/os/edge/view/model.ts";
import { countCutOffFollowers, findLeaderAbsence, readElectionMembers } from "../../../src/os/elections/view/model.ts";
import { readMachines } from "../../../src/os/files/view/model.ts";
import { readRumour } from "../../../src/os/gossip/view/model.ts";
import { currentStateOf, readJobs } from "../../../src/os/jobs/view/model.ts";
import { countClocks, readSyncedClocks } from "../../../src/os/logical-clocks/view/model.ts";
import { readMembers } from "../../../src/os/membership/view/model.ts";
import { listMissingVoters, readContenders } from "../../../src/os/mutual-exclusion/view/model.ts";
import { readPair } from "../../../src/os/pair/view/model.ts";
import { readQuorum } from "../../../src/os/quorum-store/view/model.ts";
import { readBank } from "../../../src/os/snapshot/view/model.ts";
import { labPlan, reducedParameters } from "../../support/runs/lab-run.ts";
import { type Props, restart, runUntil, separate, start } from "./view-run.ts";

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
		readMachines(props).flatMap(({ replicas }) => replicas).length;
	run(4_000_000);
	const saved = run(4_000_000, 'ask laptop "save a.txt"');
	const holders = readMachines(saved).filter(({ replicas }) => replicas.length > 0);
	expect(countReplicas(run(3_000_000, `restart ${holders[0]?.name}`))).toBeGreaterThan(0);
	expect(countReplicas(run(30_000_000, 'ask laptop "rm a.txt"'))).toBe(0);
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

test("the shop's database is usable only with a leader, and only by the servers that reach it", () => {
	const run = start(labPlan("shopping-cart", { variant: "no-faults", parameters: { carts: "database" } }));
	const lastWriteOf = (props: Props): number =>
		Math.max(...(readCarts(props).database ?? []).map(({ eventIndex }) => eventIndex));
	const working = run(2_000_000);
	expect(readDatabaseAccess(working)).toEqual({ kind: "serving", userCount: 3, runningCount: 3 });
	expect(readDatabaseAccess(run(1, separate(working, "web-1")))).toMatchObject({ userCount: 2, runningCount: 3 });
	const split = run(1, "partition {db-1} {db-2} {db-3}");
	expect(readDatabaseAccess(split)).toEqual({ kind: "blocked" });
	const stopped = run(1_000_000, "heal all", "crash db-1 db-3");
	expect(readDatabaseAccess(stopped)).toEqual({ kind: "noMajority" });
	expect(lastWriteOf(run(2_000_000))).toBe(lastWriteOf(stopped));
	const repaired = run(3_000_000, "restart db-1");
	expect(readDatabaseAccess(repaired)).toMatchObject({ kind: "serving" });
	expect(lastWriteOf(repaired)).toBeGreaterThan(lastWriteOf(stopped));
});

test("items that a crash erased count as lost before a shopper misses them, and only once afterwards", () => {
	const run = start(labPlan("shopping-cart", { variant: "no-faults", parameters: { carts: "memory" } }));
	const carts = readCarts(run(5_000_000)).servers[1]?.carts ?? [];
	expect(carts).not.toEqual([]);
	expect(readCarts(run(1, "crash web-2")).servers[1]?.lostCarts).toEqual(carts);
	const noticed = readCarts(run(4_000_000));
	expect(noticed.rows.some(({ lost }) => lost.length > 0)).toBe(true);
	expect(noticed.servers[1]?.lostCarts).toEqual(carts);
});

test("nodes and drives count as down and failed at once, and a rack is destroyed only by a wipe", () => {
	const lab = "ten-thousand-drives";
	const run = start(labPlan(lab, { variant: "no-faults", parameters: { ...reducedParameters[lab] } }));
	const firstRack = (props: Props) => readRacks(props)[0];
	const before = run(86_400_000_000);
	const nodes = (firstRack(before)?.nodes ?? []).map((node) => before.plan.nodes[node]?.name);
	const crashed = run(1, `fail drive ${nodes[0]} 0`, `crash ${nodes.join(" ")}`);
	expect(countDriveFaults(crashed)).toEqual({
		downNodes: nodes.length,
		failedDrives: countDriveFaults(before).failedDrives + 1,
	});
	expect(readDriveYear(crashed.facts, crashed.nameOf)?.days.at(-1)?.consideredDead).toBe(0);
	expect(firstRack(crashed)).toMatchObject({ liveNodes: 0, isWiped: false });
	expect(firstRack(run(1, `wipe ${nodes.join(" ")}`))?.isWiped).toBe(true);
});

test("a replica of the quorum store is empty once its node has crashed and lost its disk", () => {
	const run = start(labPlan("leaderless"));
	const firstReplica = (props: Props) => readQuorum(props).keys[0]?.replicas[0];
	const name = firstReplica(run(4_000_000))?.name;
	expect(firstReplica(run(1, `crash ${name}`))?.versions).not.toEqual([]);
	expect(firstReplica(run(1, `wipe ${name}`))).toMatchObject({ versions: [] });
});

test("a paused leader does not lead, although the others still follow it", () => {
	const run = start(labPlan("elections"));
	const absenceIn = (props: Props) => findLeaderAbsence(readElectionMembers(props), "node-5");
	const elected = runUntil(run, (props) => readElectionMembers(props).every(({ leader }) => leader === "node-5"));
	expect(absenceIn(elected)).toBeNull();
	expect(absenceIn(run(1, "pause node-5"))).toBe("paused");
});

test("a job whose node has crashed is interrupted until another node takes it over", () => {
	const run = start(labPlan("server-on-fire"));
	run(3_000_000);
	run(1, 'ask laptop "run primes 6000000"');
	const statesIn = (props: Props) => readJobs(props).map((job) => currentStateOf(job, props));
	const owner = readJobs(runUntil(run, (props) => statesIn(props)[0] === "running"))[0]?.owner;
	expect(statesIn(run(1, `crash ${owner}`))).toEqual(["interrupted"]);
	const [resumed] = readJobs(runUntil(run, (props) => statesIn(props)[0] === "running"));
	expect([resumed?.owner, resumed?.backupNode].filter((name) => name !== "" && name !== owner)).toHaveLength(1);
});

test("the bank's money adds up until a message is lost, and then the part in transit is unknown", () => {
	const run = start(labPlan("bank-snapshot"));
	const before = run(300_000);
	const { totalBalance, inFlight, openingTotal } = readBank(before);
	expect(inFlight).toBe(openingTotal - totalBalance);
	expect(readBank(run(300_000, separate(before, before.plan.nodes[0]?.name))).inFlight).toBeNull();
});

test("a crash takes away a clock's correction and its limit", () => {
	const run = start(labPlan("clock-sync"));
	const clocks = readSyncedClocks(run(8_000_000));
	const total = clocks.length - 1;
	expect(countClocks(clocks)).toEqual({ total, set: total, bounded: total });
	const crashed = readSyncedClocks(run(1, `crash ${clocks[1]?.name}`));
	expect(countClocks(crashed)).toEqual({ total, set: total - 1, bounded: total - 1 });
});

test("a task does not keep running on a crashed node", () => {
	const run = start(labPlan("one-box-or-many"));
	const statesIn = (props: Props) => readWorkloadRuns(props, "many").map(({ state }) => state);
	const working = runUntil(run, (props) => statesIn(props).includes("working"));
	const crashed = statesIn(run(1, `crash ${working.plan.nodes.map(({ name }) => name).join(" ")}`));
	expect(crashed).toEqual(statesIn(working).map((state) => (state === "working" ? "crashed" : state)));
});

test("members that wait for a crashed one are reported, although no cycle and no occupant shows it", () => {
	const locks = start(labPlan("deadlock"));
	expect(countStranded(readDeadlockMembers(locks(1_000_000)))).toBe(0);
	expect(countStranded(readDeadlockMembers(locks(1_000_000, "crash node-2")))).toBeGreaterThan(0);
	const mutex = start(labPlan("mutual-exclusion"));
	expect(listMissingVoters(readContenders(mutex(1_000_000)))).toEqual([]);
	expect(listMissingVoters(readContenders(mutex(1_000_000, "crash node-2")))).toEqual(["node-2"]);
});
