/** Captions for clock synchronisation: each clock's error. Pure. */
import { lessonClockStrings as labels } from "../../../strings/views/lesson-drawings.ts";
import { clockFacts, setClocks } from "../../../views/clocks/model.ts";
import type { SaidLine, SaidSource } from "../said-types.ts";

/** Smaller errors are shown as exact. */
const toleranceUs = 500;

export const clocksSaid: SaidSource = {
	facts: clockFacts,
	read(props) {
		const lines = setClocks(props).flatMap(({ node, isThere, errorUs }): readonly [number, SaidLine][] => {
			if (!isThere || errorUs === null) return [];
			if (Math.abs(errorUs) < toleranceUs) return [[node, { text: labels.exact, tone: "good" }]];
			const ms = Math.round(Math.abs(errorUs) / 1_000);
			return [[node, { text: errorUs > 0 ? labels.ahead(ms) : labels.behind(ms), tone: "bad" }]];
		});
		return { lines: new Map(lines) };
	},
};
