/**
 * The settings with which a service gives up a guarantee. `quorate why` tries their safe values, and a search says that
 * the service does not promise what they give up. Pure.
 */
import { type ConfigMap, isConfigMap } from "../shared/lab/settings.ts";
import type { Plan, ServicePlan } from "../shared/plan/plan.ts";
import type { FaultKind } from "../shared/search/fault-kinds.ts";
import { crashes, diskFaults, losses, stalls } from "./fault-groups.ts";
import { registry } from "./registry.ts";

type Value = string | number;

export interface UnsafeSetting {
	readonly key: string;
	/**
	 * @param config includes the defaults
	 * @param nodeCount of the nodes that run the service
	 * @returns null if the setting is safe as it is
	 */
	safeValue(config: ConfigMap, nodeCount: number): Value | null;
	/** What the safe value stands for, if that is not obvious. */
	readonly meaning?: string;
	/** The invariants that it gives up. Default: all those of the service. */
	readonly givesUp?: readonly string[];
	/** The faults under which it gives them up. Default: all. */
	readonly under?: readonly FaultKind[];
}

function choice(key: string, { unsafe, safe }: { readonly unsafe: string; readonly safe: string }): UnsafeSetting {
	return { key, safeValue: (config) => (config[key] === unsafe ? safe : null) };
}

const switchedOff = (key: string): UnsafeSetting => choice(key, { unsafe: "off", safe: "on" });

const mistake: UnsafeSetting = { key: "mistake", safeValue: (config) => (config.mistake === "none" ? null : "none") };

/** A number of votes, where 0 stands for a majority. */
function minority(key: string): UnsafeSetting {
	return {
		key,
		meaning: "a majority",
		safeValue: (config, nodeCount) => (config[key] !== 0 && 2 * Number(config[key]) <= nodeCount ? 0 : null),
	};
}

/** Reads and writes overlap if R + W > N. */
function overlappingReadQuorum({ read, write, replicas }: ConfigMap): number | null {
	const readMin = Number(replicas) - Number(write) + 1;
	return Number(read) < readMin ? readMin : null;
}

const memoryLosses: readonly FaultKind[] = [...crashes, "wipe"];
const lateMessages: readonly FaultKind[] = [...stalls, "delay"];
const quorumWrites = ["quorum.nothingLost", "quorum.readsSeeWrites"];

/** By the name of the service. */
export const unsafeSettings: { readonly [service: string]: readonly UnsafeSetting[] } = {
	broadcast: [
		{
			key: "order",
			safeValue: ({ order }) => (order === "causal" ? null : "causal"),
			givesUp: ["broadcast.causalOrder"],
		},
	],
	"cart-server": [
		{ ...choice("carts", { unsafe: "memory", safe: "database" }), givesUp: ["carts.nothingLost"], under: memoryLosses },
		{ ...choice("write", { unsafe: "last-writer-wins", safe: "compare-and-set" }), givesUp: ["carts.nothingLost"] },
	],
	commit: [
		mistake,
		{
			...choice("protocol", { unsafe: "three-phase", safe: "two-phase" }),
			givesUp: ["commit.atomic"],
			under: [...losses, ...lateMessages],
		},
	],
	"coupling-box": [{ ...switchedOff("atomics"), givesUp: ["coupling.rightAnswer"] }],
	"coupling-lead": [
		{ ...choice("steps", { unsafe: "counted-each-time", safe: "counted-once" }), givesUp: ["coupling.rightAnswer"] },
		{ ...choice("onSilence", { unsafe: "wait", safe: "give-again" }), givesUp: ["coupling.finishes"] },
		{ ...choice("onSilence", { unsafe: "start-over", safe: "give-again" }), givesUp: ["coupling.littleRedone"] },
	],
	deadlock: [
		{ ...choice("detector", { unsafe: "off", safe: "probes" }), givesUp: ["deadlock.noneLeft"] },
		{ ...choice("detector", { unsafe: "timeout", safe: "probes" }), givesUp: ["deadlock.noneImagined"] },
	],
	"drives-coordinator": [switchedOff("repair")],
	elections: [mistake],
	"files-blocks": [
		{ ...switchedOff("sync"), givesUp: ["files.acknowledgedStands", "files.noneLost"], under: memoryLosses },
		{ ...switchedOff("checksums"), givesUp: ["files.rightBytes"] },
	],
	"files-steward": [
		{ ...switchedOff("checksums"), givesUp: ["files.rightBytes"] },
		{ ...switchedOff("repairs"), givesUp: ["files.noneLost"] },
	],
	jobs: [
		{ ...switchedOff("fencing"), givesUp: ["jobs.effectsOnce"] },
		{ ...switchedOff("atomicEffects"), givesUp: ["jobs.effectsOnce"] },
	],
	"logical-clocks": [
		{
			...choice("stamp", { unsafe: "wall", safe: "hybrid" }),
			givesUp: ["clock.stampsFollowCauses", "clock.noUpdateLost"],
		},
	],
	membership: [mistake],
	"mutual-exclusion": [mistake],
	pair: [minority("votes")],
	// Only the database can refuse a write that a former leader has sent or is about to send.
	"pair-database": [
		{
			...choice("tokens", { unsafe: "ignored", safe: "checked" }),
			givesUp: ["pair.noLostOrder", "pair.oneWriter"],
			under: lateMessages,
		},
	],
	"pair-witness": [
		{ ...mistake, givesUp: ["pair.noLostOrder", "pair.oneLeader", "pair.oneWriter"], under: memoryLosses },
	],
	"power-switch": [
		{
			...choice("noAnswer", { unsafe: "off", safe: "unknown" }),
			givesUp: ["pair.noLostOrder", "pair.oneLeader", "pair.oneWriter"],
		},
	],
	"quorum-store": [
		{ ...switchedOff("sync"), givesUp: quorumWrites, under: memoryLosses },
		{ ...choice("versions", { unsafe: "clock", safe: "vector" }), givesUp: quorumWrites },
		{
			...choice("sloppy", { unsafe: "on", safe: "off" }),
			givesUp: ["quorum.readsSeeWrites"],
			under: [...crashes, ...diskFaults, ...losses, ...lateMessages],
		},
		{ key: "read", safeValue: overlappingReadQuorum, givesUp: ["quorum.readsSeeWrites"] },
	],
	snapshot: [mistake],
	store: [
		{ ...switchedOff("sync"), under: memoryLosses },
		minority("quorum"),
		choice("commitOldTerms", { unsafe: "yes", safe: "no" }),
		{ ...choice("reads", { unsafe: "unchecked", safe: "index" }), givesUp: ["store.linearizable"] },
		{ ...choice("reads", { unsafe: "lease", safe: "index" }), givesUp: ["store.linearizable"], under: ["drift"] },
	],
	"ticket-server": [
		{ ...choice("storage", { unsafe: "memory", safe: "disk" }), givesUp: ["tickets.unique"], under: memoryLosses },
	],
	"time-sync": [mistake],
};

/** The service's settings on one node, with the declared defaults. */
export function configWithDefaults({ service, config }: ServicePlan): ConfigMap {
	const settings = registry.get(service)?.settings ?? [];
	const defaults = settings.flatMap((setting) =>
		setting.default === undefined ? [] : [[setting.key, setting.default]],
	);
	return { ...Object.fromEntries(defaults), ...(isConfigMap(config) && config) };
}

/** An unsafe setting on one node. */
export interface UnsafeUse {
	readonly target: ServicePlan;
	readonly key: string;
	readonly safeValue: Value;
	readonly meaning: string | undefined;
	readonly givesUp: readonly string[];
	readonly under: readonly FaultKind[] | undefined;
}

export function findUnsafeSettings({ nodes }: Plan): readonly UnsafeUse[] {
	const services = nodes.flatMap((node) => node.services);
	return Object.entries(unsafeSettings).flatMap(([name, settings]) => {
		const targets = services.filter(({ service }) => service === name);
		const invariants = registry.get(name)?.invariants?.map((invariant) => invariant.name) ?? [];
		return settings.flatMap(({ key, safeValue: safeValueOf, meaning, givesUp = invariants, under }) =>
			targets.flatMap((target) => {
				const safeValue = safeValueOf(configWithDefaults(target), targets.length);
				return safeValue === null ? [] : [{ target, key, safeValue, meaning, givesUp, under }];
			}),
		);
	});
}
