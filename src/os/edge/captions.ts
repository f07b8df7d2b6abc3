/** Captions for streaming: the state of players and audiences, and the hit ratio of caches. Pure. */

import { planIndexOf } from "../../shared/plan/plan-index.ts";
import { captionEach, plain, warning } from "../../shared/view/captions.ts";
import { findSeparations } from "../../shared/view/reachability.ts";
import type { CaptionProps, CaptionSource, ServiceConclusion } from "../../shared/view/view.ts";
import { audienceStated, cacheStated, playerStated } from "./fact-names.ts";
import { type PlayerState, readAudiences, readCaches, readPlayers } from "./view/model.ts";
import { outline, readGauges } from "./view/outline.ts";
import { streamingCaptionStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const labels = streamingCaptionStrings;

export const captions: CaptionSource = {
	services: ["player", "audience", "edge"],
	factNames: [playerStated, cacheStated, audienceStated],
	outline,
	read(props) {
		const { vertexNames } = planIndexOf(props.plan);
		const audiences = readAudiences(props).map((audience) => ({
			...audience,
			node: vertexNames.indexOf(audience.name),
		}));
		const players = readPlayers(props);
		const byNode = new Map([
			...captionEach(readCaches(props), ({ hitRatio }) =>
				hitRatio === null ? null : plain(labels.hits(Math.round(hitRatio * 100))),
			),
			...captionEach(audiences, ({ playing, stalled }) =>
				stalled > 0 ? warning(labels.stalled(stalled)) : plain(labels.playing(playing)),
			),
			...captionEach(players, ({ phase }) => ({
				text: labels.film(phase),
				tone: phase === "stalled" || phase === "failed" ? "bad" : "plain",
			})),
		]);
		return { byNode, gauges: readGauges(players), conclusion: conclude(players, props) };
	},
};

function conclude(players: readonly PlayerState[], props: CaptionProps): ServiceConclusion | undefined {
	const stalled = players.find(({ phase }) => phase === "stalled");
	if (stalled !== undefined) return { text: labels.hasStalled(stalled.name), isProblem: true };
	const player = players.find(({ phase }) => phase === "playing");
	const server = player && planIndexOf(props.plan).vertexOf(player.server);
	if (player === undefined || server === undefined) return undefined;
	const isFailing = props.traffic?.flows.find(({ from, to }) => from === player.node && to === server)?.isFailing;
	const isServed = !isFailing && props.statusOf(server) === "up" && !findSeparations(props)(player.node, server);
	return { text: isServed ? labels.source(player) : labels.fromBuffer(player.name) };
}
