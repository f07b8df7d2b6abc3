/** The buffers of players. Name servers and other viewers are folded beside a player. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { formatCoarseTime } from "../../../shared/time-text.ts";
import { placeGauge, placeId } from "../../../shared/view/gauges.ts";
import type { Gauge, ServiceOutline } from "../../../shared/view/outline.ts";
import { foldServices, nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { PlayerState } from "./model.ts";
import { filmPlace } from "./shelves.ts";
import { edgeOutlineStrings as labels } from "./strings.ts";

export function outline(plan: Plan): ServiceOutline {
	const players = nodesWith(plan, "player");
	if (players.length === 0) return {};
	return {
		groups: [
			...foldServices(plan, ["name-service"], labels.names),
			...foldServices(plan, ["audience"], labels.viewers),
		],
		places: players.map((node) => placeGauge("buffer", node, { legend: labels.legend })),
		shelves: players.map(filmPlace),
	};
}

/** A buffer below this share is not being refilled in time. */
const lowBufferRatio = 2 / 3;

export function readGauges(players: readonly PlayerState[]): readonly Gauge[] {
	return players.map(({ node, phase, bufferedUs, bufferMaxUs, positionUs, lengthUs }) => {
		const isLow = phase === "playing" && bufferedUs < lowBufferRatio * Math.min(bufferMaxUs, lengthUs - positionUs);
		return {
			place: placeId("buffer", node),
			value: bufferedUs,
			max: bufferMaxUs,
			texts: labels.buffered(formatCoarseTime(bufferedUs)),
			tone: phase === "stalled" ? "bad" : isLow ? "warning" : "plain",
		};
	});
}
