/** Tells when shoppers find items missing from their carts, and when all have finished. Pure. */

import type { Narration, Narrator } from "../../shared/narration/narration.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { pluralise } from "../../shared/plural.ts";
import { tellProblemAtEnd } from "../common/period-narration.ts";
import { cartAnswered, cartShelf } from "./fact-names.ts";
import { lostMeasure, paidMeasure } from "./shoppers.ts";

/** The latest answer about a cart. */
interface Answer {
	readonly client: number;
	readonly server: number;
	readonly lost: readonly string[];
}

function narrateLostItems(run: Narration): void {
	const answers = new RecentMap<string, Answer>();
	const serversWithMemory = new Set<number>();
	let lossCount = 0;
	let missingCount = 0;
	tellProblemAtEnd(run, () => {
		if (lossCount === 0) return null;
		const returned = missingCount === lossCount ? "" : `; ${pluralise(missingCount, "was", "were")} still missing`;
		return {
			text: "items had gone missing from carts",
			detail: ` ${pluralise(lossCount, "time")}${returned}`,
			label: "items lost",
		};
	});

	// A restart brings new shoppers, who do not miss the items of the earlier ones.
	run.onEvent("nodeCrashed", ({ node }) => {
		for (const [key, { client }] of answers) if (client === node) answers.delete(key);
	});

	run.onFact(cartShelf, ({ where }, { node }) => {
		if (where === "memory") serversWithMemory.add(node);
	});

	run.onFact(cartAnswered, (answer, { node }) => {
		if ("gone" in answer) return;
		const { key, lost, by } = answer;
		const server = run.nodeOf(by);
		const before = answers.get(key);
		answers.set(key, { client: node, server, lost });
		const known = new Set(before?.lost);
		const missing = lost.filter((item) => !known.has(item));
		missingCount += lost.length - (before?.lost.length ?? 0);
		if (before === undefined || missing.length === 0) return;
		lossCount += missing.length;
		const isInMemory = serversWithMemory.has(before.server);
		const move = server === before.server ? "" : `, and this request went to ${by}`;
		run.tell({
			topic: "carts with missing items",
			tone: "problem",
			importance: "major",
			text: `${pluralise(missing.length, "item was", "items were")} missing from ${key}`,
			commonText: "items went missing from a cart",
			detail: isInMemory ? `; ${run.nameOf(before.server)} had kept the cart only in its memory${move}` : "",
			label: "items lost",
			nodes: [node, server],
		});
	});
}

export const shoppersNarrator: Narrator = {
	start(run) {
		narrateLostItems(run);
		const finishedCounts = new Map<number, number>();
		run.onMeasured(paidMeasure, (count, { node }) => finishedCounts.set(node, count));
		run.onMeasured(lostMeasure, (lostCount, { node }) =>
			run.tell({
				topic: "ends of shopping",
				tone: lostCount === 0 ? "progress" : "problem",
				text: `the last of ${pluralise(finishedCounts.get(node) ?? 0, "shopper")} finished`,
				detail:
					lostCount === 0
						? ", and no item was missing"
						: `, and ${pluralise(lostCount, "item was", "items were")} missing`,
				label: "all shoppers finished",
			}),
		);
	},
};
