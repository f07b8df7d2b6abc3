/** Where each player gets its film from. Pure. */
import { planIndexOf } from "../../../shared/plan/plan-index.ts";
import { findSeparations } from "../../../shared/view/reachability.ts";
import type { Arrow } from "../../../shared/view/shelves.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import type { PlayerState } from "./model.ts";
import { streamingCaptionStrings as labels } from "./strings.ts";

/** Undefined while the player's server cannot answer. */
export function findSource(props: CaptionProps, player: PlayerState): number | undefined {
	const server = planIndexOf(props.plan).vertexOf(player.server);
	if (server === undefined) return undefined;
	const isFailing = props.traffic?.flows.find(({ from, to }) => from === player.node && to === server)?.isFailing;
	return !isFailing && props.statusOf(server) === "up" && !findSeparations(props)(player.node, server)
		? server
		: undefined;
}

export function drawSources(props: CaptionProps, players: readonly PlayerState[]): readonly Arrow[] {
	return players.flatMap((player): readonly Arrow[] => {
		const node = player.phase === "playing" ? findSource(props, player) : undefined;
		if (node === undefined) return [];
		return [
			{
				from: { node },
				to: { node: player.node },
				kind: "transfer",
				legend: labels.sends,
				description: labels.source(player),
			},
		];
	});
}
