/** Algorithms for groups of peers. */
import { registry } from "../../../../src/os/registry.ts";
import { plainDisk, tinyPlan } from "../../../support/kernel/tiny-plan.ts";
import { type AdminCommands, type FaultKind, faultKinds, type ServiceUnderTest } from "../cluster.ts";
import { fromLab, nodesWithRole } from "./from-lab.ts";

/** Faults that delay messages, but neither lose nor reorder any. */
const delayFaults: readonly FaultKind[] = ["pause", "slow", "clock", "drift", "clog"];

const pickBySeed = <T>(seed: number, items: readonly T[]): T => items[seed % items.length] as T;

/** The others notice a crash after `answerTimeout`, and their first messages arrive during the next 60 ms. */
const restartDelaysUs = [80_000, 90_000, 100_000, 110_000, 120_000];

const restartDuringElection =
	(leader: string, delayUs: number): AdminCommands =>
	() => [
		[0, `crash ${leader}`],
		[delayUs, `restart ${leader}`],
	];

/**
 * A restart is dangerous only between the arrival of two messages of one round, while all higher members are down.
 * Random faults rarely hit this window, so latencies vary over nearly the whole timeout, and some restarts are aimed at
 * the election.
 */
export const electionsService: ServiceUnderTest = {
	name: "elections",
	excludedFaults:
		"faults that delay a reply beyond its timeout: link cuts, message loss, pauses and slow processors (docs/reference/os/elections.md)",
	runsMax: 1,
	cluster(seed) {
		const config = {
			algorithm: pickBySeed(seed, ["bully", "ring"]),
			checkPeriod: "20ms",
			answerTimeout: "100ms",
			coordinatorTimeout: "600ms",
		};
		const nodes = Array.from({ length: 3 + (seed % 3) }, (_, index) => `node-${index + 1}`);
		const member = { services: [{ service: "elections", config }], disk: plainDisk };
		const physics = { floorUs: 1_000, jitter: { kind: "uniform", maxUs: 40_000 }, fifo: true } as const;
		const plan = tinyPlan(
			{ nodes: Object.fromEntries(nodes.map((name) => [name, member])), physics, untilUs: 3_500_000 },
			registry,
		);
		const kinds: readonly FaultKind[] = ["crash", "crash", "crash", "crash", "wipe", "powerCut", "clock"];
		const adminCommands = restartDelaysUs.map((delayUs) => restartDuringElection(nodes.at(-1) as string, delayUs));
		return {
			plan,
			registry,
			nodes,
			kinds,
			adminCommands,
			wipesMax: 3,
			fromUs: 20_000,
			healUs: 2_000_000,
			faultDurationUsMax: 800_000,
		};
	},
};

export const mutexService: ServiceUnderTest = {
	name: "mutual-exclusion",
	excludedFaults:
		"none for safety (one lock holder at a time); liveness (every member gets the lock) excludes message loss and crashes (docs/reference/os/mutual-exclusion.md)",
	cluster(seed) {
		const algorithm = pickBySeed(seed, ["ricart-agrawala", "central", "token-ring", "maekawa"]);
		const parameters = { members: String(3 + (seed % 5)), algorithm, think: "20ms", entries: "20" };
		const { plan } = fromLab({ lab: "mutual-exclusion", parameters, untilUs: 2_000_000 });
		const waivedInvariants = ["mutex.everyoneEnters", "mutex.messagesAsInTheBook"];
		return {
			plan,
			registry,
			nodes: nodesWithRole(plan, "member"),
			kinds: faultKinds,
			wipesMax: 3,
			waivedInvariants,
			fromUs: 20_000,
			healUs: 1_500_000,
		};
	},
};

export const snapshotService: ServiceUnderTest = {
	name: "snapshot",
	excludedFaults: "crashes, message loss and link cuts (docs/reference/os/snapshot.md)",
	cluster(seed) {
		const { plan } = fromLab({
			lab: "bank-snapshot",
			parameters: { branches: String(3 + (seed % 3)), latency: "5ms" },
			untilUs: 8_000_000,
		});
		return {
			plan,
			registry,
			nodes: nodesWithRole(plan, "branch"),
			kinds: delayFaults,
			fromUs: 20_000,
			healUs: 4_000_000,
		};
	},
};

export const broadcastService: ServiceUnderTest = {
	name: "broadcast",
	excludedFaults:
		"none for causal order; reliable delivery excludes message loss and crashes (docs/reference/os/broadcast.md)",
	cluster(seed) {
		const isLossless = seed % 3 === 0;
		const { plan } = fromLab({
			lab: "causal-broadcast",
			parameters: { members: String(3 + (seed % 4)) },
			untilUs: 12_000_000,
		});
		const kinds: readonly FaultKind[] = isLossless ? delayFaults : faultKinds;
		const waivedInvariants = isLossless ? [] : ["broadcast.everyoneIsTold"];
		return {
			plan,
			registry,
			nodes: nodesWithRole(plan, "member"),
			kinds,
			waivedInvariants,
			fromUs: 20_000,
			healUs: 4_000_000,
			faultDurationUsMax: 1_000_000,
		};
	},
};

export const gossipService: ServiceUnderTest = {
	name: "gossip",
	excludedFaults: "a crash of the member that starts the rumour (docs/reference/os/gossip.md)",
	cluster(seed) {
		const parameters = {
			members: String(5 + (seed % 20)),
			mode: pickBySeed(seed, ["push-pull", "push", "pull"]),
			interest: "0",
		};
		const { plan } = fromLab({ lab: "gossip", parameters, untilUs: 5_000_000 });
		const [, ...nodes] = nodesWithRole(plan, "member");
		return { plan, registry, nodes, linkOnlyTargets: ["hub"], kinds: faultKinds, fromUs: 20_000, healUs: 2_000_000 };
	},
};

export const deadlockService: ServiceUnderTest = {
	name: "deadlock",
	excludedFaults: "crashes, message loss and link cuts (docs/reference/os/deadlock.md)",
	cluster(seed) {
		const parameters = { members: String(3 + (seed % 3)), patience: pickBySeed(seed, ["50ms", "100ms"]) };
		const { plan } = fromLab({ lab: "deadlock", parameters, untilUs: 20_000_000 });
		return {
			plan,
			registry,
			nodes: nodesWithRole(plan, "member"),
			kinds: delayFaults,
			fromUs: 20_000,
			healUs: 3_000_000,
		};
	},
};

export const clocksService: ServiceUnderTest = {
	name: "logical-clocks",
	excludedFaults: "none (docs/reference/os/logical-clocks.md)",
	cluster(seed) {
		const parameters = { stamp: pickBySeed(seed, ["hybrid", "lamport"]), writes: "20" };
		const { plan } = fromLab({ lab: "which-came-first", parameters, untilUs: 10_000_000 });
		return {
			plan,
			registry,
			nodes: nodesWithRole(plan, "member"),
			kinds: faultKinds,
			fromUs: 100_000,
			healUs: 8_000_000,
			faultDurationUsMax: 1_500_000,
		};
	},
};

export const timeService: ServiceUnderTest = {
	name: "time-sync",
	excludedFaults:
		"injected clock steps and drift, because the error bound covers only message delays (docs/reference/os/time-sync.md)",
	cluster(seed) {
		const parameters = { algorithm: pickBySeed(seed, ["cristian", "ntp", "berkeley"]), period: "200ms" };
		const { plan } = fromLab({ lab: "clock-sync", parameters, untilUs: 12_000_000 });
		const kinds = faultKinds.filter((kind) => kind !== "clock" && kind !== "drift");
		const waivedInvariants = ["time.skewLimited"];
		return {
			plan,
			registry,
			nodes: plan.nodes.map(({ name }) => name),
			kinds,
			waivedInvariants,
			fromUs: 100_000,
			healUs: 10_000_000,
			faultDurationUsMax: 1_500_000,
		};
	},
};
