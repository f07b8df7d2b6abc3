/** Tells when a snapshot starts, and what it has counted when it is complete. Pure. */

import type { Narrator } from "../../shared/narration/narration.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { formatThousands } from "../../shared/units.ts";
import { PendingWork } from "../common/period-narration.ts";
import { partFinished, snapshotBegun } from "./fact-names.ts";

interface Tally {
	parts: number;
	balance: number;
	inTransit: number;
}

export const snapshotNarrator: Narrator = {
	start(run) {
		const tallies = new RecentMap<number, Tally>();
		const pending = new PendingWork(run, {
			predicate: "had not finished",
			subjectNoun: "snapshots",
			label: "snapshot unfinished",
		});
		run.onFact(snapshotBegun, ({ snapshot }, source) => {
			pending.begin(snapshot, `snapshot ${snapshot}`, source);
			run.tell({
				topic: "started snapshots",
				tone: "progress",
				importance: "minor",
				text: `${who} started snapshot ${snapshot}`,
				commonText: "a snapshot was started",
				countedText: "snapshots were started",
				label: `snapshot ${snapshot} started`,
			});
			tallies.set(snapshot, { parts: 0, balance: 0, inTransit: 0 });
		});
		run.onFact(partFinished, ({ snapshot, members, balance, underway, total }) => {
			const tally = tallies.get(snapshot);
			if (tally === undefined) return;
			tally.balance += balance;
			tally.inTransit += underway;
			if (++tally.parts !== members) return;
			const sum = tally.balance + tally.inTransit;
			pending.end(snapshot);
			for (const earlier of tallies.keys()) {
				if (earlier >= snapshot || pending.end(earlier) === undefined) continue;
				const text = `snapshot ${earlier} never finished`;
				run.tell({
					topic: "unfinished snapshots",
					tone: "problem",
					text,
					countedText: "snapshots never finished",
					commonText: "a snapshot never finished",
				});
			}
			// After a crash or a lost transfer, a correct snapshot has another total too.
			const verdict = sum === total ? "the right total" : "a total that differs from the opening total";
			const parts = `${formatThousands(tally.balance)} in accounts and ${formatThousands(tally.inTransit)} in transit`;
			run.tell({
				topic: "complete snapshots",
				tone: sum === total ? "progress" : "problem",
				text: `snapshot ${snapshot} ended with ${verdict}`,
				commonText: `a snapshot ended with ${verdict}`,
				countedText: `snapshots ended with ${verdict}`,
				detail: `: ${parts} make ${formatThousands(sum)}${sum === total ? "" : `, not ${formatThousands(total)}`}`,
				label: `snapshot ${snapshot}: ${formatThousands(sum)}`,
			});
		});
	},
};
