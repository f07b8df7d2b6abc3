/** Tells who writes the note, and when a later write loses against an earlier one. Pure. */
import type { Narrator } from "../../shared/narration/narration.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { quoted } from "../../shared/narration/turning-point-text.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { noteKept, noteWritten } from "./fact-names.ts";
import { fromFutureMeasure } from "./logical-clocks.ts";

interface Write {
	readonly text: string;
	readonly atUs: number;
	isToldLost: boolean;
}

export const logicalClocksNarrator: Narrator = {
	start(run) {
		const writes = new RecentMap<string, Write>();
		run.onFact(noteWritten, ({ id, text: content, lamport }, { atUs }) => {
			const text = quoted(content, 40);
			run.tell({
				topic: "writes",
				tone: "progress",
				text: `${who} wrote ${text}`,
				commonText: "a node wrote the note",
				countedText: "versions of the note were written",
				detail: ` at Lamport time ${lamport}`,
			});
			writes.set(id.join(), { text, atUs, isToldLost: false });
		});
		run.onFact(noteKept, ({ winner: winnerId, loser: loserId }) => {
			const winner = writes.get(winnerId.join());
			const loser = writes.get(loserId.join());
			if (winner === undefined || loser === undefined || loser.isToldLost || loser.atUs <= winner.atUs) return;
			loser.isToldLost = true;
			run.tell({
				topic: "discarded writes",
				tone: "problem",
				text: `${who} discarded ${loser.text} and kept the earlier ${winner.text}, which had the higher timestamp`,
				commonText: "a write lost against an earlier one with a higher timestamp",
				countedText: "writes lost against earlier ones with higher timestamps",
				label: "later write discarded",
			});
		});
		run.onMeasured(fromFutureMeasure, (aheadUs) => {
			if (aheadUs <= 0) return;
			run.tell({
				topic: "writes from the future",
				tone: "progress",
				text: `${who} received a write from the future of its own clock`,
				pluralText: `${who} received a write from the future of their own clocks`,
				commonText: "a node received a write from the future of its own clock",
				detail: `, ${formatAccountDuration(aheadUs)} ahead`,
				label: "write from the future",
			});
		});
	},
};
