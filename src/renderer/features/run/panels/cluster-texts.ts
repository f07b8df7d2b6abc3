/** What the tables and the inspectors say about nodes, groups, links and messages. Pure. */
import { isLost } from "../../../../drawing/flights.ts";
import {
	type LinkSide,
	type LinkView,
	linkDirections,
	linkFaultOf,
	type ProjectionSnapshot,
	ratePeriodAt,
} from "../../../../shared/events/snapshot.ts";
import type { LinkPlan, Plan } from "../../../../shared/plan/plan.ts";
import { currentLinkModel } from "../../../../shared/projection/network-state.ts";
import { Routes, routeText } from "../../../../shared/projection/routes.ts";
import { formatShortDuration } from "../../../../shared/time-text.ts";
import { usPerSecond } from "../../../../shared/units.ts";
import type { FlightView } from "../../../state/contract-types.ts";
import { strings } from "../../../strings.ts";

/** Such as `5 s to 6 s`; null during the first second. */
export function ratePeriodText(virtualUs: number): string | null {
	const period = ratePeriodAt(virtualUs);
	return period === null ? null : strings.workspace.period(period.fromUs / usPerSecond, period.toUs / usPerSecond);
}

/** The current minimum latency; forward and backward on two lines, if they differ. */
export function latencyText(link: LinkPlan, view: LinkView): string {
	const texts = linkDirections.map((direction) => formatShortDuration(currentLinkModel(link, view, direction).floorUs));
	return [...new Set(texts)].join(" /\n");
}

/** Names both causes if a fault of the link and a partition coincide, because each needs its own repair. */
export function directionStateText(view: LinkView, direction: LinkSide): string {
	const labels = strings.linkDirectionStates;
	const status = view[direction];
	const fault = linkFaultOf(view, direction);
	const isDoubleFault = view.underPartition !== undefined && fault !== "up" && status !== "clogged";
	return isDoubleFault ? `${labels[fault]}, ${labels.blocked}` : labels[status];
}

/** Tells what the summary state of a link leaves out: a direction that works, or else a detour. Empty for nothing. */
export function linkRemark(plan: Plan, link: LinkPlan, view: LinkView): string {
	const [detour] = view.detours ?? [];
	if (detour !== undefined) return strings.workspace.detour(routeText(plan, detour.route));
	if ((view.forward === "up") === (view.backward === "up")) return "";
	return strings.workspace.worksOneWay(routeText(plan, view.forward === "up" ? [link.a, link.b] : [link.b, link.a]));
}

export type FlightState = "lost" | "held" | "receiverPaused" | "inTransit";

export function flightStateOf(flight: FlightView): FlightState {
	if (isLost(flight)) return "lost";
	if (flight.waitsFor === undefined) return "inTransit";
	return flight.waitsFor === "heal" ? "held" : "receiverPaused";
}

/** The link that a message is on, and the route that it would take from there now. Null if it is on no link. */
export function flightRouteTexts(
	plan: Plan,
	view: ProjectionSnapshot,
	{ link, backward, to }: FlightView,
): { readonly link: string; readonly onward: string | null } | null {
	const ends = plan.links[link];
	if (ends === undefined) return null;
	const [entry, exit] = backward ? [ends.b, ends.a] : [ends.a, ends.b];
	const linkText = routeText(plan, [entry, exit]);
	if (exit === to) return { link: linkText, onward: null };
	const onward = new Routes(plan, view).between(exit, to);
	return { link: linkText, onward: onward.length === 0 ? strings.inspect.noRoute : routeText(plan, onward) };
}

export interface GroupSummary {
	readonly upCount: number;
	/** Mean over the members that have a load; null if none has. */
	readonly loadRatio: number | null;
	/** `split`: the partition separates members. `blocked`: it separates the group from other nodes. */
	readonly partition: "none" | "split" | "blocked";
}

export function summariseGroup(view: ProjectionSnapshot, members: readonly number[]): GroupSummary {
	const nodes = members.flatMap((node) => view.nodes[node] ?? []);
	const loads = nodes.flatMap(({ hasRates, utilisationRatio }) => (hasRates ? [utilisationRatio] : []));
	const memberSet = new Set(members);
	const sides = (view.partition ?? []).filter((group) => group.length > 0);
	const ownSideCount = sides.filter((group) => group.some((node) => memberSet.has(node))).length;
	return {
		upCount: nodes.filter(({ status }) => status === "up").length,
		loadRatio: loads.length === 0 ? null : loads.reduce((sum, load) => sum + load, 0) / loads.length,
		partition: ownSideCount > 1 ? "split" : ownSideCount === 1 && sides.length > 1 ? "blocked" : "none",
	};
}
