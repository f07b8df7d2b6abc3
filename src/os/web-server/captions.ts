/** Captions for application servers: their busy workers, full pools and open breakers. Pure. */

import type { Plan } from "../../shared/plan/plan.ts";
import { bad, captionEach, plain, warning } from "../../shared/view/captions.ts";
import { runsAny } from "../../shared/view/plan-nodes.ts";
import { readDurationUs } from "../../shared/view/values.ts";
import type { Caption, CaptionSource } from "../../shared/view/view.ts";
import { webDefaults } from "./fact-names.ts";
import {
	callFactNames,
	configOf,
	findWorstProblem,
	labsWithCalls,
	readServers,
	type Server,
	webService,
} from "./view/model.ts";
import { outline, readGauges } from "./view/outline.ts";
import { callStrings as labels } from "./view/strings.ts";

export { profiles } from "./profile.ts";

export const captions: CaptionSource = {
	isSubjectOf: labsWithCalls.isSubjectOf,
	isExtraIn: (plan) => runsAny(plan, webService),
	services: [webService],
	factNames: callFactNames,
	outline,
	read(props) {
		const nodes = props.cluster?.nodes ?? [];
		const beliefs = nodes.flatMap(({ beliefs = [] }) => beliefs);
		const believedDown = new Set(beliefs.filter(({ state }) => state === "down").map(({ server }) => server));
		const servers = readServers(props);
		// "believed down" and "draining" explain more than the numbers of a server that gets no requests.
		const inUse = servers.filter(({ node }) => !believedDown.has(node) && nodes[node]?.drain === undefined);
		const worst = findWorstProblem(servers);
		return {
			byNode: captionEach(inUse, (server) => describeProblem(server) ?? describeWork(server)),
			besideGauges: captionEach(inUse, (server) => describeProblem(server) ?? describePatience(props.plan, server)),
			gauges: readGauges(props, servers),
			conclusion: worst === null ? undefined : { text: labels.describeProblem(worst), isProblem: true },
		};
	},
};

function describeProblem(server: Server): Caption | null {
	const problem = findWorstProblem([server]);
	const tone = problem?.kind === "workers" ? bad : warning;
	return problem && tone(labels.captionProblem(problem, server.waiting));
}

function describePatience({ nodes }: Plan, { node, dependencies }: Server): Caption | null {
	if (dependencies.length === 0) return null;
	return plain(labels.patience(readDurationUs(configOf(nodes[node]), "callTimeout", webDefaults.callTimeout)));
}

function describeWork(server: Server): Caption | null {
	if (server.workers > 0) return plain(labels.busyWorkers(server.working));
	return server.waiting > 0 ? plain(labels.waiting(server.waiting)) : null;
}
