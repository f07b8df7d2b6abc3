/**
 * Bands are the time intervals during which a fault is active: a node that is down, paused, slow or otherwise
 * changed; a clock that drifts or has jumped; a partition; a link that is cut, clogged (holding its messages) or changed
 * in one or both directions. They are built from the whole log, so a band is known however early it began. Pure.
 */
import type { LinkDirection } from "../shared/command/addresses.ts";
import { describeFaults } from "../shared/command/fault-events.ts";
import { isPlannedValue, parseLinkProperty } from "../shared/command/link-properties.ts";
import { required } from "../shared/errors.ts";
import { ClockSteps, labDriftPpm } from "../shared/events/clock-steps.ts";
import type { DecodedEvent } from "../shared/events/event-record.ts";
import type { EventKind } from "../shared/events/event-schema.ts";
import { faultChangeOf } from "../shared/events/node-faults.ts";
import { decodeOrNull } from "../shared/events/preview.ts";
import type { Plan } from "../shared/plan/plan.ts";
import { changeText, driftText, factorText, jumpText } from "./band-amounts.ts";

export const bandKinds = ["down", "paused", "slow", "drift", "jump", "partition", "cut", "clogged", "changed"] as const;
export type BandKind = (typeof bandKinds)[number];

export interface Band {
	readonly kind: BandKind;
	/** -1 unless the band belongs to a node. */
	readonly node: number;
	/** -1 unless the band belongs to a link. */
	readonly link: number;
	readonly direction: LinkDirection;
	/** Magnitude for display, such as `20×` or `loss 5%`; may be empty. */
	readonly detail: string;
	/** The groups of a partition. */
	readonly groups: readonly (readonly number[])[];
	readonly fromUs: number;
	/** Null while the fault is active. */
	readonly toUs: number | null;
	/** Index of the event that started the band. */
	readonly index: number;
}

/** Node bands are drawn on the node's lane; the others in the strip above the lanes. */
export function isNodeBand({ node }: Pick<Band, "node">): boolean {
	return node >= 0;
}

type OpenBand = Omit<Band, "toUs">;

const groupsMax = 200;
/** Beyond this limit, the bands that ended first are discarded. */
const closedBandsMax = 20_000;

interface LogPosition {
	readonly atUs: number;
	readonly index: number;
}

function decodeGroups(body: Uint8Array, nodeCount: number): readonly (readonly number[])[] {
	const value = decodeOrNull(body);
	const groups: readonly unknown[] = Array.isArray(value) ? value.slice(0, groupsMax) : [];
	return groups.map((group) =>
		Array.isArray(group)
			? group
					.slice(0, nodeCount)
					.filter((node): node is number => Number.isInteger(node) && node >= 0 && node < nodeCount)
			: [],
	);
}

/** Builds bands from control events, which must be fed in log order. */
export class BandFold {
	readonly #plan: Plan;
	/**
	 * Active bands by key. A key is a slot (one kind of fault on one node or link, such as `down 2` or `lossRatio 0`)
	 * plus, for links, the direction.
	 */
	readonly #open = new Map<string, OpenBand>();
	#closed: Band[] = [];
	/**
	 * Current state of both directions for each link slot; empty means as planned. `connectivity` slots track cuts and
	 * clogs.
	 */
	readonly #linkStates = new Map<string, { forward: string; backward: string }>();
	readonly #switchedOnUs = new Map<number, number>();
	readonly #clockSteps: ClockSteps;
	#sortedCache: readonly Band[] | null = [];

	constructor(plan: Plan) {
		this.#plan = plan;
		this.#clockSteps = new ClockSteps(plan);
	}

	take(
		{ kind, node, atUs, fields, body }: Pick<DecodedEvent, "kind" | "node" | "atUs" | "fields" | "body">,
		index: number,
	): void {
		const position = { atUs, index };
		if (kind.startsWith("link")) this.#applyLinkEvent(kind, fields, body, position);
		else if (kind.startsWith("network") || kind === "partitionHealed") this.#applyNetworkEvent(kind, body, position);
		else this.#applyNodeEvent(kind, node, fields, position);
	}

	#applyNodeEvent(kind: EventKind, node: number, fields: DecodedEvent["fields"], position: LogPosition): void {
		if (this.#plan.nodes[node] === undefined) return;
		this.#clockSteps.take({ kind, node, atUs: position.atUs, fields });
		const change = faultChangeOf({ kind, fields });
		if (change !== null)
			this.#setBand(
				`${Object.keys(change)[0]} ${node}`,
				describeFaults(change)[0] ?? null,
				{ kind: "changed", node },
				position,
			);
		const setBand = (band: BandKind, detail: string | null): void =>
			this.#setBand(`${band} ${node}`, detail, { kind: band, node }, position);
		switch (kind) {
			case "nodeCrashed":
				setBand("paused", null);
				setBand("down", "");
				break;
			case "nodeBooted":
				setBand("down", null);
				setBand("paused", null);
				break;
			case "nodeSwitchedOn":
				this.#switchedOnUs.set(node, position.atUs);
				break;
			case "nodePaused":
				setBand("paused", "");
				break;
			case "nodeResumed":
				setBand("paused", null);
				break;
			case "nodeSlowed":
				setBand("slow", Number(fields.factorMilli) === 1_000 ? null : factorText(Number(fields.factorMilli)));
				break;
			case "clockStepped": {
				const totalUs = this.#clockSteps.totalUs(node);
				setBand("jump", totalUs === 0 ? null : jumpText(totalUs));
				break;
			}
			case "clockDriftChanged": {
				const plannedPpm = labDriftPpm(node, this.#plan);
				setBand("drift", Number(fields.driftPpm) === plannedPpm ? null : driftText(Number(fields.driftPpm)));
			}
		}
	}

	#applyNetworkEvent(kind: EventKind, body: Uint8Array, position: LogPosition): void {
		if (kind === "networkPartitioned") {
			const groups = decodeGroups(body, this.#plan.nodes.length);
			// A new partition replaces the previous one.
			this.#setBand("partition", null, { kind: "partition" }, position);
			this.#setBand("partition", "", { kind: "partition", groups }, position);
			return;
		}
		this.#setBand("partition", null, { kind: "partition" }, position);
		if (kind !== "networkHealed") return;
		for (const [slot, states] of this.#linkStates) {
			if (!slot.startsWith("connectivity ")) continue;
			states.forward = "";
			states.backward = "";
			this.#updateLinkBands(slot, Number(slot.split(" ")[1]), position);
		}
	}

	#applyLinkEvent(kind: EventKind, fields: DecodedEvent["fields"], body: Uint8Array, position: LogPosition): void {
		const link = Number(fields.link);
		const plannedLink = this.#plan.links[link];
		if (plannedLink === undefined) return;
		const change =
			kind === "linkChanged"
				? (decodeOrNull(body) as {
						readonly property?: unknown;
						readonly value?: unknown;
						readonly restored?: unknown;
					} | null)
				: null;
		const property = parseLinkProperty(change?.property);
		if (kind === "linkChanged" && property === undefined) return;
		const slot = property === undefined ? `connectivity ${link}` : `${property} ${link}`;
		const states = this.#linkStates.get(slot) ?? { forward: "", backward: "" };
		this.#linkStates.set(slot, states);
		for (const direction of ["forward", "backward"] as const) {
			if (fields.direction !== "both" && fields.direction !== direction) continue;
			if (property === undefined)
				states[direction] = kind === "linkCut" ? "cut" : kind === "linkClogged" ? "clogged" : "";
			else
				states[direction] =
					change?.restored === true || isPlannedValue(plannedLink[direction], property, Number(change?.value))
						? ""
						: changeText(property, Number(change?.value));
		}
		this.#updateLinkBands(slot, link, position);
	}

	/** Opens one band if both directions are in the same state, otherwise one per direction. */
	#updateLinkBands(slot: string, link: number, position: LogPosition): void {
		const { forward, backward } = required(this.#linkStates.get(slot), "the state of a link");
		const isSymmetric = forward === backward;
		const stateByDirection: { readonly [direction in LinkDirection]: string } = {
			both: isSymmetric ? forward : "",
			forward: isSymmetric ? "" : forward,
			backward: isSymmetric ? "" : backward,
		};
		const isConnectivitySlot = slot.startsWith("connectivity ");
		for (const direction of ["both", "forward", "backward"] as const) {
			const state = stateByDirection[direction];
			const kind: BandKind = isConnectivitySlot ? (state === "clogged" ? "clogged" : "cut") : "changed";
			const key = `${slot} ${direction}`;
			const open = this.#open.get(key);
			if (open !== undefined && (isConnectivitySlot ? open.kind === state : open.detail === state)) continue;
			this.#setBand(key, null, { kind }, position);
			if (state !== "") this.#setBand(key, isConnectivitySlot ? "" : state, { kind, link, direction }, position);
		}
	}

	/** Opens, replaces or closes the band with this key. @param detail null closes it */
	#setBand(
		key: string,
		detail: string | null,
		fields: Partial<Band> & { readonly kind: BandKind },
		{ atUs, index }: LogPosition,
	): void {
		const open = this.#open.get(key);
		if (open?.detail === detail || (open === undefined && detail === null)) return;
		this.#sortedCache = null;
		if (open !== undefined) {
			this.#open.delete(key);
			// Drop zero-length bands.
			if (atUs > open.fromUs) this.#closed.push({ ...open, toUs: atUs });
			if (this.#closed.length >= closedBandsMax * 2) this.#closed = this.#closed.slice(-closedBandsMax);
		}
		if (detail !== null)
			this.#open.set(key, {
				node: -1,
				link: -1,
				direction: "both",
				groups: [],
				...fields,
				detail,
				fromUs: atUs,
				index,
			});
	}

	/** When a spare was switched on; null if it is still off. Being off is no fault, so it has no band. */
	switchedOnUs(node: number): number | null {
		return this.#switchedOnUs.get(node) ?? null;
	}

	/** All bands, sorted by start time. */
	get bands(): readonly Band[] {
		this.#sortedCache ??= sortByStart([
			...this.#closed,
			...[...this.#open.values()].map((open): Band => ({ ...open, toUs: null })),
		]);
		return this.#sortedCache;
	}

	/** The bands that overlap a time range; the longest ones if there are more than `countMax`. */
	within(
		fromUs: number,
		toUs: number,
		countMax: number,
	): { readonly bands: readonly Band[]; readonly omitted: number } {
		const overlapping = this.bands.filter(
			(band) => band.fromUs <= toUs && (band.toUs ?? Number.POSITIVE_INFINITY) >= fromUs,
		);
		if (overlapping.length <= countMax) return { bands: overlapping, omitted: 0 };
		const overlapUs = (band: Band): number => Math.min(band.toUs ?? toUs, toUs) - Math.max(band.fromUs, fromUs);
		const longest = [...overlapping]
			.sort((a, b) => overlapUs(b) - overlapUs(a) || a.index - b.index)
			.slice(0, countMax);
		return { bands: sortByStart(longest), omitted: overlapping.length - countMax };
	}
}

function sortByStart(bands: readonly Band[]): readonly Band[] {
	return [...bands].sort((a, b) => a.fromUs - b.fromUs || a.index - b.index);
}
