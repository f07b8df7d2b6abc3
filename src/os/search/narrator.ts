/** Tells of slow queries, and of their share in the whole run. Pure. */
import type { Narration, Narrator } from "../../shared/narration/narration.ts";
import { listText } from "../../shared/narration/turning-point-text.ts";
import { pluralise } from "../../shared/plural.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { formatThousands } from "../../shared/units.ts";
import { queriesCounted, queryAnswered } from "./fact-names.ts";

/** The counts that a node publishes start again when it restarts, so they are not the total. */
function narrateTotal(run: Narration): void {
	let answeredCount = 0;
	let slowCount = 0;
	let repeatedCount = 0;
	const repeatedByNode = new Map<number, number>();
	run.onFact(queryAnswered, ({ isSlow }) => {
		answeredCount++;
		if (isSlow) slowCount++;
	});
	run.onEvent("nodeCrashed", (_event, { node }) => repeatedByNode.delete(node));
	run.onFact(queriesCounted, ({ repeated }, { node }) => {
		repeatedCount += repeated - (repeatedByNode.get(node) ?? 0);
		repeatedByNode.set(node, repeated);
	});
	run.tellAtEnd(() => {
		if (answeredCount === 0) return [];
		const slow = formatThousands(slowCount);
		return [
			{
				topic: "totals of slow queries",
				tone: "progress",
				text: `by the end of the run, ${slow} of ${pluralise(answeredCount, "answered query", "answered queries")} had been slow`,
				detail:
					repeatedCount === 0
						? ""
						: `, and at least ${pluralise(repeatedCount, "request")} had been sent a second time`,
				label: `${slow} of ${pluralise(answeredCount, "query", "queries")} slow`,
			},
		];
	});
}

export const searchNarrator: Narrator = {
	start(run) {
		run.onFact(queryAnswered, ({ isSlow, durationUs, late }) => {
			if (!isSlow) return;
			run.tell({
				topic: "slow queries",
				tone: "problem",
				text: "a query was slow",
				detail: `: it took ${formatAccountDuration(durationUs)}${late.length === 0 ? "" : `, waiting for the part of ${listText(late, "servers")}`}`,
			});
		});
		narrateTotal(run);
	},
};
