/** Tells faults, repairs and starts apart. One kind of event can be either: `slow web-1 1x` is a repair. Pure. */

import { ClockSteps, labDriftPpm } from "../events/clock-steps.ts";
import type { ControlMark } from "../events/control-mark.ts";
import type { DecodedEvent } from "../events/event-record.ts";
import { faultChangeOf, type NodeFaults, noNodeFaults } from "../events/node-faults.ts";
import { PartitionChanges } from "../events/partition-changes.ts";
import { decodeOrNull } from "../events/preview.ts";
import type { Plan } from "../plan/plan.ts";
import type { Command, CommandTemplate } from "./command.ts";
import { faultEvents } from "./fault-events.ts";
import { isPlannedValue, parseLinkProperty } from "./link-properties.ts";

type ControlEvent = Pick<DecodedEvent, "kind" | "node"> & Partial<Pick<DecodedEvent, "fields" | "body">>;

/** The body of a `linkChanged` event, not validated. */
export type LinkChange = { readonly [key in "property" | "value" | "restored"]?: unknown } | null;

interface Change extends Omit<ControlEvent, "body"> {
	readonly linkChange: LinkChange;
}

/** Marks the events of a log, which must be fed in order. Unlike `controlMarkOf`, it knows the earlier faults. */
export class ControlMarkFold {
	readonly #plan: Plan;
	readonly #clockSteps: ClockSteps;
	readonly #partitions = new PartitionChanges();

	constructor(plan: Plan) {
		this.#plan = plan;
		this.#clockSteps = new ClockSteps(plan);
	}

	take(event: Required<ControlEvent> & Pick<DecodedEvent, "atUs">): ControlMark | null {
		const isUndoing = this.#clockSteps.take(event) || this.#partitions.take(event);
		return isUndoing ? "repair" : controlMarkOf(event, this.#plan);
	}
}

/** Null for commands, requests and all events of programs and messages. */
export function controlMarkOf(event: ControlEvent, plan: Plan): ControlMark | null {
	const { kind, body } = event;
	const linkChange = kind === "linkChanged" && body !== undefined ? (decodeOrNull(body) as LinkChange) : null;
	return markOf({ ...event, linkChange }, plan);
}

/** The mark of an event that `command` has yet to cause. */
export function plannedMarkOf(
	command: Command | CommandTemplate,
	event: Pick<ControlEvent, "kind" | "node">,
	plan: Plan,
): ControlMark | null {
	// A command's settings have the names of its event's fields.
	const settings = Object.entries(command).filter(([, value]) => typeof value !== "object");
	const linkChange = command.kind === "setLink" ? { ...command, restored: command.value === null } : null;
	return markOf({ ...event, fields: Object.fromEntries(settings), linkChange }, plan);
}

/** `slow web-1 0.5x` is a fault that makes a node faster. @param change the fields of an event, or a command */
export function isSpeedUp(change: object): boolean {
	return "factorMilli" in change && Number(change.factorMilli) < 1_000;
}

function markOf(event: Change, plan: Plan): ControlMark | null {
	if (event.kind === "nodeBooted") return "start";
	const role = faultEvents.get(event.kind)?.role;
	if (role === undefined) return null;
	if (role === "start") return "start";
	return role === "repair" || restoresPlannedValue(event, plan) ? "repair" : "fault";
}

function restoresPlannedValue({ kind, node, fields, linkChange }: Change, plan: Plan): boolean {
	if (fields === undefined) return false;
	if (kind === "nodeSlowed") return fields.factorMilli === 1_000;
	if (kind === "clockDriftChanged") return fields.driftPpm === labDriftPpm(node, plan);
	if (kind === "linkChanged") return restoresLink(fields, linkChange, plan);
	const change = faultChangeOf({ kind, fields });
	return (
		change !== null && Object.entries(change).every(([key, value]) => noNodeFaults[key as keyof NodeFaults] === value)
	);
}

function restoresLink(fields: DecodedEvent["fields"], change: LinkChange, plan: Plan): boolean {
	const property = parseLinkProperty(change?.property);
	const link = plan.links[Number(fields.link)];
	if (property === undefined || link === undefined) return false;
	const directions = (["forward", "backward"] as const).filter((side) =>
		[side, "both"].includes(String(fields.direction)),
	);
	return (
		change?.restored === true || directions.every((side) => isPlannedValue(link[side], property, Number(change?.value)))
	);
}
