/** Captions for application servers: their busy workers, full pools and open breakers. Pure. */
import { bad, captionEach, plain, warning } from "../../shared/view/captions.ts";
import type { Caption, CaptionSource } from "../../shared/view/view.ts";
import { callFactNames, findWorstProblem, labsWithCalls, readServers, type Server, webService } from "./view/model.ts";
import { outline } from "./view/outline.ts";
import { callStrings as labels } from "./view/strings.ts";

export { profiles } from "./profile.ts";

export const captions: CaptionSource = {
	...labsWithCalls,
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
			byNode: captionEach(inUse, describeServer),
			conclusion: worst === null ? undefined : { text: labels.describeProblem(worst), isProblem: true },
		};
	},
};

function describeServer(server: Server): Caption | null {
	const problem = findWorstProblem([server]);
	const tone = problem?.kind === "workers" ? bad : warning;
	if (problem !== null) return tone(labels.captionProblem(problem, server.waiting));
	if (server.workers > 0) return plain(labels.busyWorkers(server.working));
	return server.waiting > 0 ? plain(labels.waiting(server.waiting)) : null;
}
