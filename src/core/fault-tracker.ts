/**
 * Follows the faults in the event log, for invariants that demand progress only while a correct program can make it.
 * It reads what happened, so it covers the scenario, a search and a user's commands alike.
 */
import { faultEvents } from "../shared/command/fault-events.ts";
import { loggedCommandOf, parseLoggedCommand } from "../shared/command/logged-command.ts";
import { type DecodedEvent, decodeRecord, kindId } from "../shared/events/event-record.ts";
import { type EventKind, eventKinds } from "../shared/events/event-schema.ts";
import { faultChangeOf, type NodeFaults, noNodeFaults } from "../shared/events/node-faults.ts";
import type { Plan } from "../shared/plan/plan.ts";
import { type LinkCondition, NetworkState } from "../shared/projection/network-state.ts";
import type { FaultState } from "./node-api.ts";

export const faultEventKindIds: readonly number[] = eventKinds
	.filter((kind) => faultEvents.has(kind) || kind === "commandApplied")
	.map(kindId);

const linkEventKinds: readonly EventKind[] = ["linkCut", "linkClogged", "linkHealed", "linkChanged", "networkHealed"];
const normalFactorMilli = 1_000;

function hasFault(link: LinkCondition): boolean {
	const { forward, backward } = link.underPartition ?? link;
	return link.changes.length > 0 || forward !== "up" || backward !== "up";
}

/** The kind of degradation that an event begins or ends on its node, if any. */
function degradationOf({ kind, fields }: DecodedEvent): readonly [name: string, isActive: boolean] | null {
	if (kind === "nodeSlowed") return ["cpu", Number(fields.factorMilli) > normalFactorMilli];
	if (kind === "clockDriftChanged") return ["drift", fields.driftPpm !== 0];
	if (kind === "driveFailed") return ["drive", true];
	const [change] = Object.entries(faultChangeOf({ kind, fields }) ?? {});
	if (change === undefined) return null;
	const [name, value] = change;
	return [name, value !== noNodeFaults[name as keyof NodeFaults]];
}

export class FaultTracker {
	readonly #plan: Plan;
	readonly #network: NetworkState;
	readonly #stopped = new Map<string, "down" | "paused">();
	readonly #off: Set<string>;
	readonly #degradations = new Set<string>();
	/** By message, the end of its delays, which add up. */
	readonly #delayedUntilUs = new Map<string, number>();
	#hasLinkFault = false;
	#filters: ReadonlyMap<string, number> = new Map();
	#changedUs = 0;
	#messageFaultUs = 0;

	constructor(plan: Plan) {
		this.#plan = plan;
		this.#network = new NetworkState(plan);
		this.#off = new Set(plan.nodes.filter(({ startsOff }) => startsOff).map(({ name }) => name));
	}

	/** @returns the new state, or null if the event changes no fault */
	apply(words: Int32Array, start: number): FaultState | null {
		const event = decodeRecord(words, start);
		if (typeof event === "string") return null;
		const isChange = event.kind === "commandApplied" ? this.#applyMessageFault(event) : this.#applyFault(event);
		return isChange ? this.#snapshot() : null;
	}

	/** `drop` and `delay` have no event of their own. */
	#applyMessageFault(event: DecodedEvent): boolean {
		const command = parseLoggedCommand(loggedCommandOf(event).line, this.#plan, ["drop", "delay"]);
		if (command === null) return false;
		const message = `${command.from} ${command.sequence}`;
		const delayUs = command.kind === "delay" ? command.byUs : 0;
		const untilUs = Math.max(event.atUs, this.#delayedUntilUs.get(message) ?? 0) + delayUs;
		this.#delayedUntilUs.set(message, untilUs);
		this.#messageFaultUs = Math.max(this.#messageFaultUs, untilUs);
		return true;
	}

	#applyFault(event: DecodedEvent): boolean {
		const { kind, fields, atUs } = event;
		// A program must not earn an excuse by stopping its own node.
		if (kind === "nodeCrashed" && fields.reason !== "command") return false;
		if (faultEvents.get(kind)?.role !== "fault" && faultEvents.get(kind)?.role !== "repair") return false;
		const node = this.#plan.nodes[event.node]?.name ?? "";
		if (kind === "nodeCrashed" || kind === "nodeRestarting") this.#stopped.set(node, "down");
		else if (kind === "nodePaused") this.#stopped.set(node, "paused");
		else if (kind === "nodeBooted" || kind === "nodeResumed") this.#stopped.delete(node);
		if (kind === "nodeBooted") this.#off.delete(node);

		const [degradation, isActive] = degradationOf(event) ?? [];
		if (isActive === true) this.#degradations.add(`${node} ${degradation}`);
		else if (isActive === false) this.#degradations.delete(`${node} ${degradation}`);

		this.#network.apply(event);
		if (linkEventKinds.includes(kind)) {
			this.#hasLinkFault = this.#network.links.some(hasFault);
			this.#filters = this.#listFilters();
		}
		this.#changedUs = atUs;
		return true;
	}

	/** By the names of sender and receiver. */
	#listFilters(): ReadonlyMap<string, number> {
		const { nodes, links } = this.#plan;
		const filters = new Map<string, number>();
		for (const [index, { a, b }] of links.entries()) {
			const { forward, backward } = this.#network.links[index]?.overrides ?? {};
			if (forward?.filter !== undefined) filters.set(`${nodes[a]?.name} ${nodes[b]?.name}`, forward.filter);
			if (backward?.filter !== undefined) filters.set(`${nodes[b]?.name} ${nodes[a]?.name}`, backward.filter);
		}
		return filters;
	}

	#snapshot(): FaultState {
		const filters = this.#filters;
		const groupByNode = new Map<string | undefined, number>();
		for (const [group, nodes] of (this.#network.partition ?? []).entries())
			for (const node of nodes) groupByNode.set(this.#plan.nodes[node]?.name, group);
		return {
			changedUs: this.#changedUs,
			messageFaultUs: this.#messageFaultUs,
			stopped: new Map(this.#stopped),
			off: new Set(this.#off),
			separates: (a, b) => groupByNode.has(a) && groupByNode.has(b) && groupByNode.get(a) !== groupByNode.get(b),
			filterBetween: (from, to) => filters.get(`${from} ${to}`) ?? 0,
			hasOtherFaults: this.#hasLinkFault || this.#degradations.size > 0,
		};
	}
}
