/**
 * The two sets of rules of the judges for payments, Lamport clocks and load balancing. The basic rules demand progress
 * after a fixed time, which a program can wait for. The strict rules demand it whenever no fault prevents it. Pure.
 */
import type { ClusterView, FaultState, NodeContext } from "../../core/node-api.ts";
import { isConfigMap, type Setting } from "../../shared/lab/settings.ts";
import { readSettings } from "../common/config/read-settings.ts";
import { drawToken, settledSetting } from "./judging.ts";

export const ruleSettings = [
	// Labs that were handed out with assignments do not set it, so `basic` must never change an event.
	{
		key: "rules",
		label: "Rules",
		help: "Basic rules demand progress only after the faults. Strict rules demand it whenever no fault prevents it, on a random schedule.",
		type: { kind: "choice", choices: ["basic", "strict"] },
		default: "basic",
		isBasic: true,
	},
	{ ...settledSetting, onlyWith: { key: "rules", choices: ["basic"] } },
	{
		key: "until",
		label: "Requests until",
		help: "The judge sends requests until about this time.",
		type: { kind: "duration", from: "1s" },
		default: "3s",
		isBasic: true,
		onlyWith: { key: "rules", choices: ["strict"] },
	},
] as const satisfies readonly Setting[];

export function hasStrictRules(cluster: ClusterView, service: string): boolean {
	return cluster.nodesWith(service).some(({ config }) => isConfigMap(config) && config.rules === "strict");
}

/** The time from which the basic rules of a judge expect no faults. Null under the strict rules. */
export function settledUsOf(cluster: ClusterView, service: string): number | null {
	const config = cluster.nodesWith(service)[0]?.config;
	if (config === undefined || !isConfigMap(config) || hasStrictRules(cluster, service)) return null;
	return readSettings(service, [settledSetting], { settled: config.settled ?? settledSetting.default }).config
		.settledUs;
}

/** Draws a token that is not in `used`, and adds it. Unlike a counter, it tells a program nothing about the order. */
export function drawUnusedToken(ctx: NodeContext, used: Set<number>): number {
	let token = drawToken(ctx);
	while (used.has(token)) token++;
	used.add(token);
	return token;
}

/**
 * Since when no fault has begun, ended or hit a message.
 * @param faults null before the first fault
 * @param nodes a lasting crash, pause or partition counts only if it affects them
 * @returns Infinity while a fault is in force
 */
export function calmSinceUs(faults: FaultState | null, nodes: readonly string[]): number {
	if (faults === null) return 0;
	const { stopped, hasOtherFaults, changedUs, messageFaultUs } = faults;
	const isHit = nodes.some((node) => stopped.has(node) || nodes.some((other) => faults.separates(node, other)));
	return isHit || hasOtherFaults ? Number.POSITIVE_INFINITY : Math.max(changedUs, messageFaultUs);
}
