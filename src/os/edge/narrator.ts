/** Tells what viewers see, which servers the name service offers, and when caches fill. Pure. */

import type { FactValue } from "../../shared/fact.ts";
import type { Narration, Narrator, Telling } from "../../shared/narration/narration.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { quoted } from "../../shared/narration/turning-point-text.ts";
import { pluralise } from "../../shared/plural.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { formatThousands, usPerSecond } from "../../shared/units.ts";
import { PendingWork } from "../common/period-narration.ts";
import { narrateAudiences } from "./audience-narration.ts";
import { cacheStated, playerStated, segmentLoaded, serverChecked } from "./fact-names.ts";

type Playback = FactValue<typeof playerStated>;

function phaseTelling(
	{ phase, film, positionUs, stalls }: Playback,
	before: Playback["phase"] | undefined,
): Omit<Telling, "topic"> | null {
	const position = ` at ${formatAccountDuration(positionUs)} of the film`;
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
				detail: stalls === 0 ? ", without a stall" : `, with ${pluralise(stalls, "stall")}`,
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
	const waits = new PendingWork(run, {
		predicate: "still waited for the film",
		subjectNoun: "players",
		label: "no picture",
	});
	run.onEvent("nodeCrashed", (_event, { node }) => waits.end(node));
	run.onFact(playerStated, (playback, source) => {
		const { node, name } = source;
		const { phase } = playback;
		const before = playbacks.get(node);
		playbacks.set(node, playback);
		const phaseBefore = before?.play === playback.play ? before.phase : undefined;
		if (phaseBefore === phase) return;
		waits.end(node);
		if (phase === "starting" || phase === "stalled") waits.begin(node, name, source);
		const telling = phaseTelling(playback, phaseBefore);
		if (telling !== null) run.tell({ topic: "changes of playback", ...telling });
	});
}

function narrateSegments(run: Narration): void {
	const segments = new Map<number, FactValue<typeof segmentLoaded>>();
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

function narrateNameService(run: Narration): void {
	const withdrawn = new RecentMap<string, boolean>();
	run.onFact(serverChecked, ({ key, state }, { node }) => {
		// A name server that has restarted has found nothing yet.
		if (state === "unknown") return;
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
	start(run) {
		narratePlayers(run);
		narrateSegments(run);
		narrateAudiences(run);
		narrateNameService(run);
		narrateCaches(run);
	},
};
