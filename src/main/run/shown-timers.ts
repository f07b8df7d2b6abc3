/** Selects the timer that the drawing shows at each node, from those that the services' profiles name. Pure. */
import type { CallReply } from "../../contract/calls.ts";
import type { PendingTimer } from "../../core/executor.ts";
import { namedNodesMax } from "../../drawing/topology/topology-model.ts";
import { serviceProfiles } from "../../os/registry.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { runsJudge } from "../../shared/projection/program-nodes.ts";
import type { TimerName } from "../../shared/service/profile.ts";

export type ShownTimer = CallReply<"log.timers">["timers"][number];

/** By the index in the plan's names, the most telling timer first. */
export type TimerNames = ReadonlyMap<number, TimerName>;

/** The drawing has no room for more dials. */
const timedNodesMax = 10;

/** By node, for the nodes that can show a timer. Empty if there are too many, or if the drawing groups its nodes. */
export function timerNamesOf({ nodes, names }: Plan): ReadonlyMap<number, TimerNames> {
	const timersByService = new Map(serviceProfiles.map(({ name, timers = [] }) => [name, timers]));
	const timed = nodes.flatMap((plan, node): (readonly [number, TimerNames])[] => {
		// A judge belongs to the lab, and its timers would give its next fault away.
		const timers = runsJudge(plan) ? [] : plan.services.flatMap(({ service }) => timersByService.get(service) ?? []);
		return timers.length === 0 ? [] : [[node, new Map(timers.map((timer) => [names.indexOf(timer.name), timer]))]];
	});
	return new Map(timed.length <= timedNodesMax && nodes.length <= namedNodesMax ? timed : []);
}

/** @param pending earliest first */
export function selectTimer(node: number, names: TimerNames, pending: readonly PendingTimer[]): ShownTimer | null {
	for (const [nameIndex, { label, leaderLabel = label }] of names) {
		const timer = pending.find(({ name }) => name === nameIndex);
		if (timer !== undefined) return { node, label, leaderLabel, startUs: timer.startUs, dueUs: timer.dueUs };
	}
	return null;
}
