/** Captions for coupling: the progress of the one big node and of the coordinator of the many. Pure. */

import { bad, captionEach, plain } from "../../shared/view/captions.ts";
import { listMembers } from "../../shared/view/members.ts";
import type { Caption, CaptionSource, Captions } from "../../shared/view/view.ts";
import { partDone, partUnanswered } from "./fact-names.ts";
import { couplingFacts, readWorkloadRuns, type WorkloadRun } from "./view/model.ts";
import { outline } from "./view/outline.ts";
import { readDetails, readShelves } from "./view/shelves.ts";
import { couplingCaptionStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const labels = couplingCaptionStrings;

export const captions: CaptionSource = {
	services: ["coupling-box", "coupling-lead"],
	factNames: [...couplingFacts, partDone, partUnanswered],
	outline,
	read(props) {
		const captionWorld = (service: string, world: string): Captions["byNode"] =>
			captionEach(listMembers(props, service), () => describeRuns(readWorkloadRuns(props, world)));
		return {
			byNode: new Map([...captionWorld("coupling-box", "box"), ...captionWorld("coupling-lead", "many")]),
			shelves: readShelves(props),
			detailsOf: (node) => readDetails(props, node),
		};
	},
};

function describeRuns(runs: readonly WorkloadRun[]): Caption {
	const inState = (wanted: WorkloadRun["state"]): readonly WorkloadRun[] =>
		runs.filter(({ state }) => state === wanted);
	const [working] = inState("working");
	if (working !== undefined) return plain(labels.working(working.workload));
	if (inState("wrong").length > 0) return bad(labels.wrong(inState("wrong").length));
	return plain(labels.finished(inState("right").length, runs.length));
}
