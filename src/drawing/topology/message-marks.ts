/** Where a topology draws its messages, in the window and in exports. Plain data. Pure. */

import type { NodeView } from "../../shared/events/snapshot.ts";
import type { FlightInfo, InFlightPositions, MessageStyle } from "../flights.ts";
import { isCopy } from "../flights.ts";
import type { Point } from "../geometry/points.ts";
import { isHousekeeping } from "./flow-painter/flow-scene.ts";
import type { Lane } from "./flow-view.ts";
import { type Clearance, clearOfNumbers, type StillMessage } from "./message-clearance.ts";
import { noGroup } from "./partition/partition-groups.ts";
import type { TopologyLayout } from "./topology-layout.ts";
import { isSpareTile } from "./topology-model.ts";

export interface MessageMark<Flight> {
	readonly flight: Flight;
	readonly style: MessageStyle;
	/** In the layout's coordinates. */
	readonly at: Point;
}

export interface MessagePlacement<Flight> {
	readonly layout: TopologyLayout;
	readonly nodes: readonly Pick<NodeView, "status">[];
	readonly positions: InFlightPositions;
	/** See `linkPaths`. */
	pathOf(link: number): readonly Point[];
	/** The time at which to draw a message. */
	timeOf(flight: Flight): number;
	/** The lanes whose flows stand for their ordinary messages. */
	readonly busyLanes?: ReadonlySet<Lane>;
	/** Whether the user has asked for a message, which is then drawn in any case. */
	isWanted?(flight: Flight): boolean;
	/** For a still picture. A moving message would jump around the numbers. */
	readonly clearance?: Clearance;
}

/** The cross of a node is at the corner opposite its badge, this share of its radius from the centre. */
const nodeCornerRatio = 0.95;

/**
 * Where a message that was lost on no link gets its cross: at a receiver that is down, or on the wall that stopped
 * it. Undefined if the drawing does not show that fault, as when it has ended or is hidden.
 */
export function lossSpot(
	{ vertices, boundary }: TopologyLayout,
	nodes: readonly Pick<NodeView, "status">[],
	{ from, to, reason }: Pick<FlightInfo, "from" | "to" | "reason">,
): Point | undefined {
	if (reason === "partition") {
		const [ofSender = noGroup, ofReceiver = noGroup] = [from, to].map((node) => boundary?.groupOf[node]);
		if (ofSender === noGroup || ofReceiver === noGroup || ofSender === ofReceiver) return undefined;
		const enclosed = ofSender === boundary?.outsideGroup ? to : from;
		return boundary?.enclosures.find((enclosure) => enclosure.vertices.includes(enclosed))?.lossAt;
	}
	const receiver = vertices[to];
	const isDown = ["down", "booting", "off"].includes(nodes[to]?.status ?? "");
	if (reason !== "nodeDown" || !isDown || receiver === undefined) return undefined;
	const offsetPx = receiver.radius * nodeCornerRatio;
	return { x: receiver.x - offsetPx, y: receiver.y + offsetPx };
}

/** The cross on a node that is down explains its lost heartbeats and health checks, so they get none of their own. */
export const isRoutineLoss = ({ outline }: TopologyLayout, name: string, reason: FlightInfo["reason"]): boolean =>
	reason === "nodeDown" && outline?.routineNames.includes(name) === true;

/** Undefined for a message that the flow view leaves out. */
function styleOf<Flight extends FlightInfo>(
	flight: Flight,
	placement: MessagePlacement<Flight>,
): MessageStyle | undefined {
	const { layout, positions, busyLanes, isWanted } = placement;
	const { kind, outline, laneOf, vertices } = layout;
	// Such as health checks. A cross on the tile would look like a fault.
	if (isSpareTile(vertices[flight.to]?.item)) return undefined;
	const style = positions.styleOf(flight);
	if (outline?.markedNames.includes(positions.nameOf(flight))) return { ...style, isMarked: true };
	if (kind === "wiring" || style.form === "held" || isCopy(flight) || isWanted?.(flight)) return style;
	// Between racks, the arrows of the latest command stand for the messages. A wall still shows its losses.
	if (kind === "racks") return style.form === "lost" && flight.reason === "partition" ? style : undefined;
	const isRoutine = outline.routineNames.includes(positions.nameOf(flight));
	const [from, to] = [vertices[flight.from]?.item, vertices[flight.to]?.item];
	if ((from?.kind === "folded" || to?.kind === "folded") && (isRoutine || from === to)) return undefined;
	if (style.form === "lost") return isRoutineLoss(layout, positions.nameOf(flight), flight.reason) ? undefined : style;
	const lane = laneOf(flight.from, flight.to);
	if (lane !== undefined && (busyLanes?.has(lane) || isHousekeeping(layout, lane))) return undefined;
	return isRoutine ? { ...style, isRoutine } : style;
}

/** All messages that are lost at one spot share a cross, which stands for the latest. */
export function placeMessages<Flight extends FlightInfo>(
	flights: readonly Flight[],
	placement: MessagePlacement<Flight>,
): readonly MessageMark<Flight>[] {
	const { layout, nodes, positions, pathOf, timeOf, clearance } = placement;
	const onLinks: (MessageMark<Flight> & StillMessage)[] = [];
	const atSpots = new Map<string, MessageMark<Flight> & StillMessage>();
	for (const flight of flights) {
		const style = styleOf(flight, placement);
		if (style === undefined) continue;
		const spot = style.form === "lost" ? lossSpot(layout, nodes, flight) : undefined;
		if (spot !== undefined) {
			atSpots.set(`${spot.x} ${spot.y}`, { flight, style: { ...style, isCopy: false }, at: spot, path: [] });
			continue;
		}
		// The partition that stopped it has ended, and its link is usable again.
		if (style.form === "lost" && flight.reason === "partition") continue;
		const path = pathOf(flight.link);
		const lane = path.length === 0 ? layout.laneOf(flight.from, flight.to) : undefined;
		const atUs = timeOf(flight);
		const at = lane === undefined ? positions.at(flight, pathOf, atUs) : positions.onLane(flight, lane.points, atUs);
		if (at !== undefined) onLinks.push({ flight, style, at, path: lane?.points ?? path });
	}
	const marks = [...onLinks, ...atSpots.values()];
	return clearance === undefined ? marks : clearOfNumbers(marks, layout, clearance);
}
