/** Captions for clock synchronisation: each clock's error. Pure. */

import type { Caption, CaptionSource } from "../view.ts";
import { clockCaptionStrings as labels } from "./lesson-strings.ts";
import { clockFacts, readSyncedClocks } from "./model.ts";

/** Smaller errors are shown as exact. */
const toleranceUs = 500;

export const clockCaptions: CaptionSource = {
	factNames: clockFacts,
	read(props) {
		const lines = readSyncedClocks(props).flatMap(({ node, isAlive, errorUs }): readonly [number, Caption][] => {
			if (!isAlive || errorUs === null) return [];
			if (Math.abs(errorUs) < toleranceUs) return [[node, { text: labels.exact, tone: "good" }]];
			const ms = Math.round(Math.abs(errorUs) / 1_000);
			return [[node, { text: errorUs > 0 ? labels.ahead(ms) : labels.behind(ms), tone: "bad" }]];
		});
		return { byNode: new Map(lines) };
	},
};
