/** Captions for streaming: the state of players and audiences, and the hit ratio of caches. Pure. */

import { planIndexOf } from "../../shared/plan/plan-index.ts";
import { captionEach, plain, warning } from "../../shared/view/captions.ts";
import { selectMemoryFacts } from "../../shared/view/members.ts";
import { instancesOf, runsAny } from "../../shared/view/plan-nodes.ts";
import { readNames } from "../../shared/view/values.ts";
import type { Caption, CaptionProps, CaptionSource, ServiceConclusion } from "../../shared/view/view.ts";
import { cacheStated, segmentPlayed } from "./fact-names.ts";
import { readDetails } from "./view/details.ts";
import { findSource } from "./view/film-source.ts";
import { outlineSites } from "./view/lesson.ts";
import { type PlayerState, readAudiences, readCaches, readPlayers, streamingFacts } from "./view/model.ts";
import { outline } from "./view/outline.ts";
import { readScreen } from "./view/screen.ts";
import { streamingCaptionStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const labels = streamingCaptionStrings;

export const captions: CaptionSource = {
	services: ["player", "audience", "edge"],
	factNames: [...streamingFacts, segmentPlayed],
	outline,
	outlineForLesson: outlineSites,
	readForTimeline(props) {
		const players = readPlayers(props);
		const sources = players.flatMap((player) => {
			const node = player.phase === "playing" ? findSource(props, player) : undefined;
			return node === undefined ? [] : [{ node, player }];
		});
		const sending = captionEach(sources, ({ player }) => plain(labels.streamingTo(player.name)));
		return {
			byNode: new Map([...describeServers(props), ...sending]),
			fill: { nodes: [...sending.keys()], legend: [] },
			conclusion: conclude(players, props),
		};
	},
	read(props) {
		const { vertexNames } = planIndexOf(props.plan);
		const audiences = readAudiences(props).map((audience) => ({
			...audience,
			node: vertexNames.indexOf(audience.name),
		}));
		const players = readPlayers(props);
		const byNode = new Map([
			...describeServers(props),
			...captionEach(audiences, ({ playing, stalled }) =>
				stalled > 0 ? warning(labels.stalled(stalled)) : plain(labels.playing(playing)),
			),
			...captionEach(players, ({ phase }) => ({
				text: labels.film(phase),
				tone: phase === "stalled" || phase === "failed" ? "bad" : "plain",
			})),
		]);
		return {
			byNode,
			screen: readScreen(props),
			detailsOf: (node) => readDetails(props, node),
			conclusion: conclude(players, props),
		};
	},
};

/** Beside a player they tell where the film is. Otherwise the caches themselves are the subject. */
function describeServers(props: CaptionProps): ReadonlyMap<number, Caption> {
	if (!runsAny(props.plan, "player"))
		return captionEach(readCaches(props), (cache) => {
			if (cache.policy === "off") return plain(labels.noCache);
			return cache.requestCount === 0 ? null : plain(labels.hits(cache));
		});
	return new Map([
		...captionEach(selectMemoryFacts(props, cacheStated), ({ value }) => plain(labels.cached(value.things))),
		...captionEach(instancesOf(props.plan, "origin"), ({ config }) => {
			const { length } = readNames(config, "films");
			return length === 0 ? null : plain(labels.films(length));
		}),
	]);
}

function conclude(players: readonly PlayerState[], props: CaptionProps): ServiceConclusion | undefined {
	const stalled = players.find(({ phase }) => phase === "stalled");
	if (stalled !== undefined) return { text: labels.hasStalled(stalled.name), isProblem: true };
	const player = players.find(({ phase }) => phase === "playing");
	if (player === undefined || player.server === "") return undefined;
	const isServed = findSource(props, player) !== undefined;
	return { text: isServed ? labels.source(player) : labels.fromBuffer(player.name) };
}
