/** Tells when stripes are lost, found and repaired, as the coordinator sees it. Pure. */

import { decodeOrNull } from "../../shared/events/preview.ts";
import type { Narration, Narrator } from "../../shared/narration/narration.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { pluralise } from "../../shared/plural.ts";
import { formatThousands } from "../../shared/units.ts";
import { Period } from "../common/period-narration.ts";
import { stateSampled, stripesFound, stripesLost, stripesPlaced } from "./fact-names.ts";

/** A sample is worth telling if this share of the stripes is incomplete; single drives fail all the time. */
const notableMissingRatio = 0.05;

function narrateShortages(run: Narration): void {
	const shortage = new Period(run, {
		topic: "changes of redundancy",
		label: "stripes incomplete",
		beginText: `${run.plan.freePlay === undefined ? "many" : "some"} stripes were missing units`,
		lastingText: "stripes were still missing units",
	});
	let isAfterErasure = false;
	run.onEvent("asked", ({ body }, { node }) => {
		if (run.plan.freePlay === undefined || decodeOrNull(body) !== "erase" || !run.nodesOf("drives").includes(node))
			return;
		isAfterErasure = true;
		run.tell({
			topic: "erasures",
			tone: "fault",
			importance: "major",
			text: `drives of ${who} were erased`,
			owner: run.ownerOfAsk(node, "erase"),
		});
	});
	run.onFact(stateSampled, ({ stripes, missing, lost }, source) => {
		// Lost stripes count as missing units too, and are never repaired.
		if (missing > lost) {
			if (shortage.isOpen || isAfterErasure || missing - lost >= notableMissingRatio * stripes)
				shortage.update({ count: missing, text: `${formatThousands(missing)} of ${formatThousands(stripes)}` }, source);
			isAfterErasure = false;
		} else if (lost === stripes) shortage.end({ tone: "problem", text: "no stripe was left to repair" });
		else
			shortage.end({
				tone: lost > 0 ? "progress" : "recovery",
				text: `every stripe ${lost > 0 ? "that was not lost " : ""}had all its units again`,
				label: "stripes repaired",
			});
	});
}

export const drivesNarrator: Narrator = {
	start(run) {
		run.onFact(stripesPlaced, ({ drives, stripes, units, needed }) =>
			run.tell({
				topic: "layouts",
				tone: "progress",
				importance: "minor",
				text: `the data was split into ${pluralise(stripes, "stripe")} and spread over ${pluralise(drives, "drive")}`,
				detail:
					needed === 1
						? `; each stripe has ${pluralise(units, "replica")}`
						: `; each stripe has ${pluralise(units, "unit")}, and any ${needed} of them restore it`,
				label: "stripes placed",
			}),
		);
		run.onFact(stripesLost, ({ count, total, why }) =>
			run.tell({
				topic: "losses of stripes",
				tone: "problem",
				importance: "major",
				text: `${pluralise(count, "stripe was", "stripes were")} lost`,
				commonText: "stripes were lost",
				detail: `: ${why}; ${formatThousands(total)} in all`,
				isStatus: true,
			}),
		);
		run.onFact(stripesFound, ({ count, total }) =>
			run.tell({
				topic: "finds of stripes",
				tone: "recovery",
				text: `${pluralise(count, "lost stripe was", "lost stripes were")} found again`,
				commonText: "lost stripes were found again",
				detail: `; ${formatThousands(total)} remained lost`,
			}),
		);
		narrateShortages(run);
	},
};
