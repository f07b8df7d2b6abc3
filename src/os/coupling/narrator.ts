/** Tells when computations start again, miss a part or finish, and whether their result is right. Pure. */

import type { Narrator } from "../../shared/narration/narration.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { formatThousands } from "../../shared/units.ts";
import { PendingWork } from "../common/period-narration.ts";
import { partUnanswered, workBegun, workDone } from "./fact-names.ts";

const workNames = { counter: "the counter", sum: "the sum", matrix: "the matrix product" } as const;

export const couplingNarrator: Narrator = {
	start(run) {
		const isFreePlay = run.plan.freePlay !== undefined;
		const begun = new Set<string>();
		const pending = new PendingWork(run, {
			predicate: "had not finished",
			subjectNoun: "computations",
			label: "work unfinished",
		});
		run.onFact(workDone, ({ work }, { node }) => {
			pending.end(`${node} ${work}`);
			if (isFreePlay && work === "matrix") for (const name of Object.keys(workNames)) begun.delete(`${node} ${name}`);
		});
		run.onFact(workBegun, ({ work }, source) => {
			const { node, name } = source;
			pending.begin(`${node} ${work}`, `${workNames[work]} on ${name}`, source);
			const isRepeat = begun.has(`${node} ${work}`);
			begun.add(`${node} ${work}`);
			if (!isRepeat) return;
			const text = `${who} began ${workNames[work]} again from the start`;
			run.tell({
				topic: "repeated computations",
				tone: "problem",
				text,
				label: `${who}: ${work} begun again`,
			});
		});
		run.onFact(partUnanswered, ({ worker, work }, { node }) =>
			run.tell({
				topic: "unanswered parts",
				tone: "problem",
				text: `${who} got no answer from ${worker} about a part of ${workNames[work]}`,
				label: `no answer from ${worker}`,
				nodes: [node, run.nodeOf(worker)],
			}),
		);
		run.onFact(workDone, ({ work, expected, got, tookUs }) =>
			run.tell({
				topic: "finished computations",
				tone: got === expected ? "progress" : "problem",
				text: `${who} finished ${workNames[work]} with ${got === expected ? "the right" : "a wrong"} result`,
				detail:
					got === expected
						? `, in ${formatAccountDuration(tookUs)}`
						: `: ${formatThousands(got)} instead of ${formatThousands(expected)}`,
				label: `${who}: ${work} ${got === expected ? "done" : "wrong"}`,
			}),
		);
	},
};
