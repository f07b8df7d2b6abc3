/**
 * Folds the network's control events into the state of each link direction. This is the only place that decides
 * whether a direction is shown as usable. Pure.
 */
import { linkProperties } from "../command/link-properties.ts";
import type { DecodedEvent } from "../events/event-record.ts";
import type { EventKind } from "../events/event-schema.ts";
import { decodeOrNull } from "../events/preview.ts";
import {
	type Detour,
	type LinkFault,
	type LinkOverrides,
	type LinkSide,
	type LinkStatusView,
	type LinkView,
	linkDirections,
	type ProjectionSnapshot,
} from "../events/snapshot.ts";
import type { LinkModel, LinkPlan, Plan } from "../plan/plan.ts";
import { Routes, sideOf } from "./routes.ts";

/** A link without its counters. */
export type LinkCondition = Omit<LinkView, "dropped">;

type Groups = ProjectionSnapshot["partition"];

/** What commands have done to one link. */
interface CommandedLink extends Readonly<Record<LinkSide, LinkFault>> {
	readonly overrides: Readonly<Record<LinkSide, LinkOverrides>>;
}

const noDirections: ReadonlySet<number> = new Set();
const untouched: CommandedLink = { forward: "up", backward: "up", overrides: { forward: {}, backward: {} } };

/** The properties of a direction after the commands so far. */
export function currentLinkModel(
	link: LinkPlan,
	view: Pick<LinkView, "overrides"> | undefined,
	direction: LinkSide,
): LinkModel {
	const planned = link[direction];
	const { jitterUs, ...overrides } = view?.overrides?.[direction] ?? {};
	return {
		...planned,
		// The kernel ignores the lab's reordering on a FIFO link, but obeys a command.
		reorderRatio: planned.fifo ? 0 : planned.reorderRatio,
		fifo: planned.fifo && (overrides.reorderRatio ?? 0) === 0,
		jitter: jitterUs === undefined ? planned.jitter : { kind: "uniform", maxUs: jitterUs },
		...overrides,
	};
}

function statusOf(fault: LinkFault, model: LinkModel, isBlocked: boolean): LinkStatusView {
	if (fault === "cut") return "cut";
	// The partition loses a message before the link could hold it.
	if (isBlocked) return "blocked";
	if (fault === "clogged") return "clogged";
	return model.lossRatio >= 1 || model.corruptRatio >= 1 ? "lossy" : "up";
}

function listChanges({ forward, backward }: CommandedLink["overrides"]): readonly string[] {
	return linkProperties.flatMap((property) => {
		if (forward[property] === backward[property])
			return forward[property] === undefined ? [] : [`${property} ${forward[property]}`];
		return linkDirections.flatMap((direction) => {
			const value = (direction === "forward" ? forward : backward)[property];
			return value === undefined ? [] : [`${property} ${direction} ${value}`];
		});
	});
}

/** The events that `NetworkState.apply` needs. */
export const networkEventKinds = [
	"linkCut",
	"linkClogged",
	"linkHealed",
	"linkChanged",
	"networkPartitioned",
	"partitionHealed",
	"networkHealed",
] as const satisfies readonly EventKind[];

export class NetworkState {
	readonly #plan: Plan;
	#commanded = new Map<number, CommandedLink>();
	#partition: Groups = null;
	/** Replaced on each change. Clones share it, so that routes are searched once for each state. */
	#cache: { routes?: Routes; links?: readonly LinkCondition[] } = {};
	/** The routes of the lab, without faults. */
	#plannedRoutes: Routes | undefined;

	constructor(plan: Plan) {
		this.#plan = plan;
	}

	clone(): NetworkState {
		const copy = new NetworkState(this.#plan);
		copy.#commanded = new Map(this.#commanded);
		copy.#partition = this.#partition;
		copy.#cache = this.#cache;
		copy.#plannedRoutes = this.#plannedRoutes;
		return copy;
	}

	get partition(): Groups {
		return this.#partition;
	}

	/** In plan order. The same array until the network changes. */
	get links(): readonly LinkCondition[] {
		this.#cache.links ??= this.#deriveLinks();
		return this.#cache.links;
	}

	/** The same object until the network changes. */
	get routes(): Routes {
		this.#cache.routes ??= new Routes(this.#plan, { links: this.#states(), partition: this.#partition });
		return this.#cache.routes;
	}

	/** Unlike `links`, it ignores the partition and searches no routes. */
	commandedLink(link: number): CommandedLink {
		return this.#commanded.get(link) ?? untouched;
	}

	/** @param directionIndex link * 2, plus 1 if backward */
	isHolding(directionIndex: number): boolean {
		return this.#faultOf(directionIndex) === "clogged";
	}

	/** The index of the first cut or blocked direction on the usual route between two nodes, or -1. */
	obstacleBetween(from: number, to: number): number {
		this.#plannedRoutes ??= new Routes(this.#plan);
		const blocked = this.#blockedDirections();
		const obstacle = this.#plannedRoutes
			.directionsBetween(from, to)
			.find((directionIndex) => blocked.has(directionIndex) || this.#faultOf(directionIndex) === "cut");
		return obstacle ?? -1;
	}

	/** Ignores events that do not change the network. */
	apply(event: Pick<DecodedEvent, "kind" | "fields" | "body">): void {
		switch (event.kind) {
			case "linkCut":
				this.#setFault(event, "cut");
				break;
			case "linkClogged":
				this.#setFault(event, "clogged");
				break;
			case "linkHealed":
				this.#setFault(event, "up");
				break;
			case "linkChanged":
				this.#setProperty(event);
				break;
			case "networkPartitioned":
				this.#partition = this.#readGroups(decodeOrNull(event.body));
				break;
			case "partitionHealed":
				this.#partition = null;
				break;
			case "networkHealed":
				// Properties that the heal resets have events of their own.
				for (const [link, state] of this.#commanded)
					this.#commanded.set(link, { ...state, forward: "up", backward: "up" });
				this.#partition = null;
				break;
			default:
				return;
		}
		this.#cache = {};
	}

	#update(
		{ fields }: Pick<DecodedEvent, "fields">,
		change: (state: CommandedLink, direction: LinkSide) => CommandedLink,
	): void {
		const link = Number(fields.link);
		if (this.#plan.links[link] === undefined) return;
		for (const direction of linkDirections)
			if (fields.direction === "both" || fields.direction === direction)
				this.#commanded.set(link, change(this.commandedLink(link), direction));
	}

	#setFault(event: Pick<DecodedEvent, "fields">, fault: LinkFault): void {
		this.#update(event, (state, direction) => ({ ...state, [direction]: fault }));
	}

	#setProperty(event: Pick<DecodedEvent, "fields" | "body">): void {
		const change = decodeOrNull(event.body) as { readonly [field: string]: unknown } | null;
		const property = linkProperties.find((name) => name === change?.property);
		if (change === null || property === undefined) return;
		const { value, restored } = change;
		// Routing needs positive latencies, and the event may come from a damaged file.
		const isValid = typeof value === "number" && Number.isFinite(value) && value >= (property === "floorUs" ? 1 : 0);
		if (restored !== true && !isValid) return;
		this.#update(event, (state, direction) => {
			const { [property]: _replaced, ...others } = state.overrides[direction];
			const overrides = restored === true ? others : { ...others, [property]: value };
			return { ...state, overrides: { ...state.overrides, [direction]: overrides } };
		});
	}

	#readGroups(body: unknown): Groups {
		if (!Array.isArray(body)) return null;
		const isNode = (node: unknown): node is number => typeof node === "number" && node in this.#plan.nodes;
		return body.map((group: unknown) => (Array.isArray(group) ? group.filter(isNode) : []));
	}

	#faultOf(directionIndex: number): LinkFault {
		return this.commandedLink(directionIndex >> 1)[sideOf(directionIndex)];
	}

	#blockedDirections(): ReadonlySet<number> {
		return this.#partition === null ? noDirections : this.routes.blockedDirections();
	}

	#states(): readonly CommandedLink[] {
		return this.#plan.links.map((_, link) => this.commandedLink(link));
	}

	#deriveLinks(): readonly LinkCondition[] {
		const states = this.#states();
		const blocked = this.#blockedDirections();
		const detoursByDirection = this.routes.detours();
		return this.#plan.links.map((link, index): LinkCondition => {
			const state = states[index] as CommandedLink;
			const { forward, backward, overrides } = state;
			const directions = [2 * index, 2 * index + 1] as const;
			const changes = listChanges(overrides);
			const detours = directions.flatMap((direction): Detour | [] => detoursByDirection.get(direction) ?? []);
			return {
				name: link.name,
				forward: statusOf(forward, currentLinkModel(link, state, "forward"), blocked.has(directions[0])),
				backward: statusOf(backward, currentLinkModel(link, state, "backward"), blocked.has(directions[1])),
				changes,
				...(changes.length > 0 ? { overrides } : {}),
				...(directions.some((direction) => blocked.has(direction)) ? { underPartition: { forward, backward } } : {}),
				...(detours.length > 0 ? { detours } : {}),
			};
		});
	}
}
