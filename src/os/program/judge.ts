/** The invariant that judge programs decide. Any judge can fail a run, and every judge must pass it. */
import type { ClusterView, Invariant } from "../../core/node-api.ts";
import { isFact } from "../../shared/fact.ts";
import { judgeInvariantName } from "../../shared/program/judge-report.ts";
import { programService } from "../../shared/program/program.ts";
import { judgeFailedFact, judgePassedFact } from "./fact-names.ts";

function judgesOf(cluster: Pick<ClusterView, "nodesWith">): readonly string[] {
	return cluster
		.nodesWith(programService)
		.flatMap(({ name, config }) => ((config as { readonly isJudge?: unknown } | null)?.isJudge === true ? [name] : []));
}

export const judgeInvariant: Invariant = {
	name: judgeInvariantName,
	shows: "Every judge of the lab passes the run, and none fails it.",
	facts: [judgeFailedFact, judgePassedFact],
	isAboutEnd: true,
	appliesTo: (cluster) => judgesOf(cluster).length > 0,
	start(cluster) {
		const judges = judgesOf(cluster);
		const waiting = new Set(judges);
		return {
			onFact(fact) {
				if (isFact(fact, judgeFailedFact)) return fact.value;
				waiting.delete(fact.node);
				return null;
			},
			end: () =>
				waiting.size === 0
					? null
					: `the run ended before the judge on ${[...waiting].join(" and ")} saw enough progress`,
			undecided: () => (judges.length === 0 ? "no program of this lab has judge: true" : null),
		};
	},
};
