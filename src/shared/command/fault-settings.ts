/**
 * Detects faults and repairs that change nothing, such as the heal of a healthy link. The kernel logs them like any
 * other, so only the earlier events tell. Pure.
 */
import type { DecodedEvent } from "../events/event-record.ts";
import { faultChangeOf, type NodeFaults, noNodeFaults } from "../events/node-faults.ts";
import { decodeOrNull } from "../events/preview.ts";
import { type LinkSide, linkDirections } from "../events/snapshot.ts";
import type { LinkModel, Plan } from "../plan/plan.ts";
import type { LinkChange } from "./control-marks.ts";
import { changesLinkModel, linkProperties, parseLinkProperty } from "./link-properties.ts";

const normalFactorMilli = 1_000;

/** The same for the same groups in any order. */
function partitionKey({ body }: DecodedEvent): string {
	const groups = decodeOrNull(body);
	if (!Array.isArray(groups)) return "";
	const keys = groups.map((group) => (Array.isArray(group) ? group.filter(Number.isInteger).sort().join() : ""));
	return keys.sort().join(" ");
}

/** The settings that differ from the lab's. */
class Deviations extends Map<string, unknown> {
	/** @returns whether the value is new */
	change(key: string, value: unknown, labValue: unknown = null): boolean {
		const before = this.get(key) ?? labValue;
		if (value === labValue) this.delete(key);
		else this.set(key, value);
		return value !== before;
	}
}

export class FaultSettings {
	readonly #plan: Plan;
	readonly #nodes = new Deviations();
	readonly #network = new Deviations();

	constructor(plan: Plan) {
		this.#plan = plan;
	}

	/**
	 * Accepts any event, in log order from the start of the run.
	 * @returns false only for a fault or a repair that leaves everything as it was
	 */
	apply(event: DecodedEvent): boolean {
		switch (event.kind) {
			case "linkCut":
			case "linkClogged":
			case "linkHealed":
			case "linkChanged":
				return this.#applyToLink(event);
			case "networkPartitioned":
				return this.#network.change("partition", partitionKey(event));
			case "partitionHealed":
				return this.#network.delete("partition");
			case "networkHealed":
				return this.#heal([...this.#network.keys()]);
			default:
				return this.#applyToNode(event);
		}
	}

	#applyToNode({ kind, node, fields }: DecodedEvent): boolean {
		if (kind === "clockStepped") return fields.deltaUs !== 0;
		if (kind === "nodeSlowed") return this.#nodes.change(`${node} speed`, fields.factorMilli, normalFactorMilli);
		if (kind === "clockDriftChanged")
			return this.#nodes.change(`${node} drift`, fields.driftPpm, this.#labDriftPpm(node));
		const [change] = Object.entries(faultChangeOf({ kind, fields }) ?? {});
		if (change === undefined) return true;
		const [name, value] = change;
		return this.#nodes.change(`${node} ${name}`, value, noNodeFaults[name as keyof NodeFaults]);
	}

	/** Null if it varies. */
	#labDriftPpm(node: number): number | null {
		const clock = this.#plan.nodes[node]?.clock;
		if (clock?.kind === "periodic" || clock?.kind === "randomWalk") return null;
		return clock?.kind === "linear" ? clock.driftPpm : 0;
	}

	#applyToLink(event: DecodedEvent): boolean {
		const { fields } = event;
		const link = this.#plan.links[Number(fields.link)];
		if (link === undefined) return true;
		const sides = linkDirections.filter((side) => fields.direction === "both" || fields.direction === side);
		return sides.map((side) => this.#applyToDirection(event, side, link[side])).includes(true);
	}

	#applyToDirection({ kind, fields, body }: DecodedEvent, side: LinkSide, model: LinkModel): boolean {
		const keyOf = (setting: string): string => `${fields.link} ${side} ${setting}`;
		if (kind === "linkHealed") return this.#heal(["status", ...linkProperties].map(keyOf));
		if (kind !== "linkChanged") return this.#network.change(keyOf("status"), kind);
		const change = decodeOrNull(body) as LinkChange;
		const property = parseLinkProperty(change?.property);
		if (property === undefined || typeof change?.value !== "number") return true;
		const isDeviation = change.restored !== true && changesLinkModel(model, property, change.value);
		return this.#network.change(keyOf(property), isDeviation ? change.value : null);
	}

	/** Keeps the link properties, which are numbers, because each is reset by an event of its own. */
	#heal(keys: readonly string[]): boolean {
		const deviating = keys.filter((key) => this.#network.has(key));
		for (const key of deviating) if (typeof this.#network.get(key) !== "number") this.#network.delete(key);
		return deviating.length > 0;
	}
}
