/** Captions for streaming: the state of players and audiences, and the hit ratio of caches. Pure. */

import { planIndexOf } from "../../shared/plan/plan-index.ts";
import { captionEach, plain, warning } from "../../shared/view/captions.ts";
import type { CaptionSource } from "../../shared/view/view.ts";
import { audienceStated, cacheStated, playerStated } from "./fact-names.ts";
import { readAudiences, readCaches, readPlayers } from "./view/model.ts";
import { outline } from "./view/outline.ts";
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
		const byNode = new Map([
			...captionEach(readCaches(props), ({ hitRatio }) =>
				hitRatio === null ? null : plain(labels.hits(Math.round(hitRatio * 100))),
			),
			...captionEach(audiences, ({ playing, stalled }) =>
				stalled > 0 ? warning(labels.stalled(stalled)) : plain(labels.playing(playing)),
			),
			...captionEach(readPlayers(props), ({ phase }) => ({
				text: labels.film(phase),
				tone: phase === "stalled" || phase === "failed" ? "bad" : "plain",
			})),
		]);
		return { byNode };
	},
};
