/** The screen of a lab's first player. The player reports twice a second, so the film plays on from its report. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { type BufferedPiece, bufferedUsOf, type FilmScreen } from "../../../shared/view/film-screen.ts";
import { selectMemoryFacts } from "../../../shared/view/members.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { filmStalled, playerStated, segmentLoaded, segmentPlayed } from "../fact-names.ts";

export const screenFacts = [playerStated, segmentLoaded, segmentPlayed, filmStalled];

const regionOf = ({ nodes }: Plan, server: string): number => nodes.find(({ name }) => name === server)?.region ?? -1;

/** The server's region in title case, or its name if it has no region. */
export function cityName(plan: Plan, server: string): string {
	const region = plan.regions[regionOf(plan, server)];
	return region?.replace(/(^|-)[a-z]/g, (start) => start.replace("-", " ").toUpperCase()) ?? server;
}

interface Playhead {
	readonly node: number;
	readonly positionUs: number;
	readonly pieceUs: number;
}

/** @param servers by the number of the piece that they have sent */
function readBuffer(
	plan: Plan,
	servers: ReadonlyMap<number, string>,
	{ node, positionUs, pieceUs }: Playhead,
): readonly BufferedPiece[] {
	const buffer: BufferedPiece[] = [];
	for (let piece = Math.floor(positionUs / pieceUs); ; piece++) {
		const server = servers.get(piece);
		if (server === undefined) return buffer;
		buffer.push({
			durationUs: Math.min(pieceUs, (piece + 1) * pieceUs - positionUs),
			source: cityName(plan, server),
			isNearby: regionOf(plan, server) === plan.nodes[node]?.region,
		});
	}
}

const blank = { positionUs: 0, lengthUs: 0, buffer: [], pieceUs: 0, bufferUsMax: 0, stallCount: 0, waitedUs: 0 };

/** Undefined if the lab has no player. */
export function readScreen(props: CaptionProps): FilmScreen | undefined {
	const { plan, atUs } = props;
	const [node] = nodesWith(plan, "player");
	if (node === undefined) return undefined;
	const own = { ...props, facts: props.facts.filter((entry) => entry.node === node) };
	const player = plan.nodes[node]?.name ?? "";
	const status = props.statusOf(node);
	const [report] = selectMemoryFacts(own, playerStated);
	if (status === "down" || report === undefined)
		return { ...blank, player, phase: status === "down" ? "down" : "idle" };
	const { play, lengthUs, bufferMaxUs, stalls, stalledUs } = report.value;
	const isOfPlay = ({ value }: { readonly value: { readonly play: string } }): boolean => value.play === play;
	const phase = status === "paused" ? "paused" : report.value.phase;
	const sinceUs = Math.max(0, atUs - report.atUs);
	const shown = selectMemoryFacts(own, segmentPlayed).find(isOfPlay)?.value;
	const pieceUs = shown === undefined ? 0 : lengthUs / shown.segments;
	const loaded = selectMemoryFacts(own, segmentLoaded).filter(isOfPlay);
	const servers = new Map(loaded.map(({ value }) => [value.segment, value.from]));
	const hasBuffer = pieceUs > 0 && ["playing", "stalled", "paused"].includes(phase);
	const bufferAt = (positionUs: number): readonly BufferedPiece[] =>
		hasBuffer ? readBuffer(plan, servers, { node, positionUs, pieceUs }) : [];
	const playableUs = bufferedUsOf({ buffer: bufferAt(report.value.positionUs) });
	const positionUs = report.value.positionUs + (phase === "playing" ? Math.min(sinceUs, playableUs) : 0);
	const endedStalls = selectMemoryFacts(own, filmStalled).filter(isOfPlay);
	const earlierStallsUs = endedStalls.reduce((sum, { value }) => sum + value.us, 0);
	return {
		player,
		phase,
		positionUs,
		lengthUs,
		buffer: bufferAt(positionUs),
		pieceUs,
		bufferUsMax: bufferMaxUs,
		stallCount: stalls,
		waitedUs: phase === "stalled" ? stalledUs - earlierStallsUs + sinceUs : 0,
	};
}
