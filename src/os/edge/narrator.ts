/** Tells what viewers see, which servers the name service offers, and when caches fill. Pure. */

import type { FactValue } from "../../shared/fact.ts";
import type { Narration, Narrator, Telling } from "../../shared/overview/narration.ts";
import { RecentMap } from "../../shared/overview/recent-map.ts";
import { who } from "../../shared/overview/turning-point.ts";
import { counted, quoted, spanText } from "../../shared/overview/turning-point-text.ts";
import { formatThousands, usPerSecond } from "../../shared/units.ts";
import { nameServiceName } from "./contract.ts";
import { audienceStated, cacheStated, playerStated, segmentLoaded, serverChecked } from "./fact-names.ts";
import { playerServiceName } from "./player-client.ts";

type Playback = FactValue<typeof playerStated>;
type Audience = FactValue<typeof audienceStated>;

function phaseTelling(
	{ phase, film, positionUs, stalls }: Playback,
	before: Playback["phase"] | undefined,
): Omit<Telling, "topic"> | null {
	const position = ` at ${spanText(positionUs)} of the film`;
	switch (phase) {
		case "playing":
			return before === "stalled"
				? { tone: "recovery", text: `the film on ${who} continued` }
				: { tone: "progress", text: `${who} began to play ${quoted(film, 40)}` };
		case "stalled":
			return {
				tone: "problem",
				importance: "major",
				text: `the film on ${who} stalled`,
				detail: ": the buffer was empty",
			};
		case "finished":
			return {
				tone: "progress",
				text: `${who} played the film to its end`,
				detail: stalls === 0 ? ", without a stall" : `, with ${counted(stalls, "stall")}`,
			};
		case "failed":
			return {
				tone: "problem",
				importance: "major",
				text: `${who} gave up the film`,
				detail: positionUs > 0 ? position : "",
			};
		default:
			return null;
	}
}

function narratePlayers(run: Narration): void {
	const playbacks = new Map<number, Playback>();
	const segments = new Map<number, FactValue<typeof segmentLoaded>>();
	run.onFact(playerStated, (playback, { node }) => {
		const before = playbacks.get(node);
		playbacks.set(node, playback);
		const phaseBefore = before?.play === playback.play ? before.phase : undefined;
		const telling = phaseBefore === playback.phase ? null : phaseTelling(playback, phaseBefore);
		if (telling !== null) run.tell({ topic: "changes of playback", ...telling });
	});
	run.onFact(segmentLoaded, (segment, { node }) => {
		const before = segments.get(node);
		segments.set(node, segment);
		if (before?.play !== segment.play) return;
		if (before.from !== segment.from)
			run.tell({
				topic: "changes of server",
				tone: "recovery",
				text: `${who} switched from ${before.from} to ${segment.from}`,
				label: `${who} → ${segment.from}`,
			});
		if (before.kilobitsPerSecond === segment.kilobitsPerSecond) return;
		const direction = segment.kilobitsPerSecond > before.kilobitsPerSecond ? "raised" : "lowered";
		run.tell({
			topic: "changes of quality",
			tone: "progress",
			importance: "minor",
			text: `${who} ${direction} the picture quality`,
			detail: ` to ${formatThousands(segment.kilobitsPerSecond)} kbit/s`,
			label: `quality ${direction}`,
		});
	});
}

function narrateAudiences(run: Narration): void {
	const audiences = new Map<number, Audience>();
	run.onFact(audienceStated, (audience, { node, name }) => {
		const { stalled = 0, failed = 0, finished = 0 } = audiences.get(node) ?? {};
		audiences.set(node, audience);
		const topic = "changes in an audience";
		const share = (count: number): string => `: ${formatThousands(count)} of ${formatThousands(audience.viewers)}`;
		if (stalled === 0 && audience.stalled > 0)
			run.tell({
				topic,
				tone: "problem",
				text: `viewers at ${name} were stalled`,
				detail: share(audience.stalled),
				label: "viewers stalled",
			});
		if (stalled > 0 && audience.stalled === 0)
			run.tell({ topic, tone: "progress", text: `no viewer at ${name} was stalled any more`, label: "stalls over" });
		if (failed === 0 && audience.failed > 0)
			run.tell({
				topic,
				tone: "problem",
				text: `viewers at ${name} had given up`,
				detail: share(audience.failed),
				label: "viewers gave up",
			});
		if (finished < audience.viewers && audience.finished === audience.viewers)
			run.tell({
				topic,
				tone: "progress",
				text: `all viewers at ${name} had seen the whole film`,
				label: "all viewers finished",
			});
	});
}

function narrateNameService(run: Narration): void {
	const withdrawn = new RecentMap<string, boolean>();
	run.onFact(serverChecked, ({ key, state }, { node }) => {
		const wasDown = withdrawn.get(`${node} ${key}`) === true;
		const isDown = state === "down";
		withdrawn.set(`${node} ${key}`, isDown);
		if (isDown === wasDown) return;
		run.tell({
			topic: "decisions of the name service",
			tone: isDown ? "progress" : "recovery",
			text: `${who} found ${key} ${isDown ? "unavailable" : "available again"}`,

			togetherUs: usPerSecond,
			label: `${key} ${isDown ? "unavailable" : "available"}`,
			nodes: [node, run.nodeOf(key)],
		});
	});
}

function narrateCaches(run: Narration): void {
	const caches = new Map<number, FactValue<typeof cacheStated>>();
	const common = { tone: "progress", importance: "minor", togetherUs: 10 * usPerSecond } as const;
	run.onEvent("nodeCrashed", (_event, { node }) => caches.delete(node));
	run.onFact(cacheStated, (cache, { node }) => {
		const { hits = 0, evicted = 0 } = caches.get(node) ?? {};
		caches.set(node, cache);
		if (hits === 0 && cache.hits > 0)
			run.tell({
				...common,
				topic: "warm caches",
				text: `${who} had begun to answer from the cache`,
				label: "first cache hits",
			});
		if (evicted === 0 && cache.evicted > 0)
			run.tell({
				...common,
				topic: "full caches",
				text: `${who} had begun to evict segments from a full cache`,
				label: "cache full",
			});
	});
}

export const edgeNarrator: Narrator = {
	services: [playerServiceName, "audience", nameServiceName, "edge"],
	start(run) {
		narratePlayers(run);
		narrateAudiences(run);
		narrateNameService(run);
		narrateCaches(run);
	},
};
