/** Tells when stripes are lost, found and repaired, as the coordinator sees it. Pure. */
import type { Narrator } from "../../shared/overview/narration.ts";
import { counted } from "../../shared/overview/turning-point-text.ts";
import { formatThousands } from "../../shared/units.ts";
import { stateSampled, stripesFound, stripesLost, stripesPlaced } from "./fact-names.ts";
import { coordinatorService } from "./protocol.ts";

/** A sample is worth telling if this share of the stripes is incomplete; single drives fail all the time. */
const notableMissingRatio = 0.05;

export const drivesNarrator: Narrator = {
	services: [coordinatorService],
	start(run) {
		run.onFact(stripesPlaced, ({ drives, stripes, units, needed }) =>
			run.tell({
				topic: "layouts",
				tone: "progress",
				importance: "minor",
				text: `${counted(stripes, "stripe")} lay on ${counted(drives, "drive")}`,
				detail: `; each has ${counted(units, "unit")} and needs ${needed}`,
				label: "stripes placed",
			}),
		);
		run.onFact(stripesLost, ({ count, total, why }) =>
			run.tell({
				topic: "losses of stripes",
				tone: "problem",
				importance: "major",
				text: `${counted(count, "stripe was", "stripes were")} lost`,
				commonText: "stripes were lost",
				detail: `: ${why}; ${formatThousands(total)} in all`,
				isStatus: true,
			}),
		);
		run.onFact(stripesFound, ({ count, total }) =>
			run.tell({
				topic: "finds of stripes",
				tone: "recovery",
				text: `${counted(count, "lost stripe was", "lost stripes were")} found again`,
				commonText: "lost stripes were found again",
				detail: `; ${formatThousands(total)} remained lost`,
			}),
		);
		let isShort = false;
		run.onFact(stateSampled, ({ stripes, missing, lost }) => {
			const topic = "changes of redundancy";
			if (!isShort && missing > 0 && missing >= notableMissingRatio * stripes) {
				const text = "many stripes were missing units";
				isShort = true;
				run.tell({
					topic,
					tone: "problem",
					text,
					detail: `: ${formatThousands(missing)} of ${formatThousands(stripes)}`,
				});
			} else if (isShort && missing === 0) {
				isShort = false;
				const text = `every stripe ${lost > 0 ? "that was not lost " : ""}had all its units again`;
				run.tell({ topic, tone: "recovery", text, label: "stripes repaired" });
			}
		});
	},
};
