/** The inspector's rows for a player, an edge server, a name server or an audience. Pure. */

import { selectMemoryFacts } from "../../../shared/view/members.ts";
import type { Detail } from "../../../shared/view/shelves.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { audienceStated, cacheStated, serverChecked } from "../fact-names.ts";
import { buildRoute, type PlayerState, readPlayers } from "./model.ts";
import { edgeDetailStrings as labels } from "./strings.ts";

const serversMax = 12;

function describePlayer(player: PlayerState): readonly Detail[] {
	const { name, segments, eventIndex: event } = player;
	return [
		{ label: labels.film, text: labels.position(player), event },
		{ label: labels.stalls, text: labels.stalled(player), event: player.stallHistory.at(-1)?.eventIndex },
		...segments.slice(-1).map((loaded) => ({
			label: labels.route(loaded.segment + 1),
			text: labels.hops(buildRoute(loaded, name)),
			event: loaded.eventIndex,
		})),
	];
}

export function readDetails(props: CaptionProps, node: number): readonly Detail[] {
	const own = { ...props, facts: props.facts.filter((entry) => entry.node === node) };
	return [
		...readPlayers(own).flatMap(describePlayer),
		...selectMemoryFacts(own, cacheStated).flatMap(({ value, index: event }) => [
			{ label: labels.cache, text: labels.usage(value), event },
			{ label: labels.requests, text: labels.results(value), event },
		]),
		...selectMemoryFacts(own, serverChecked)
			.toSorted((a, b) => (a.key < b.key ? -1 : 1))
			.slice(0, serversMax)
			.map(({ key, value, index: event }) => ({ label: key, text: labels.health[value.state], event })),
		...selectMemoryFacts(own, audienceStated).map(({ value, index: event }) => ({
			label: labels.viewers,
			text: labels.audience(value),
			event,
		})),
	];
}
