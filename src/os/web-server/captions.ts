/** Captions for application servers: their busy workers, full pools and open breakers. Pure. */

import type { Plan } from "../../shared/plan/plan.ts";
import { bad, captionEach, plain, warning } from "../../shared/view/captions.ts";
import { nodesWith, runsAny, selectNodes } from "../../shared/view/plan-nodes.ts";
import type { Arrow, Detail } from "../../shared/view/shelves.ts";
import { readDurationUs } from "../../shared/view/values.ts";
import type { Caption, CaptionSource } from "../../shared/view/view.ts";
import { databaseDependency, webDefaults } from "../common/fact-names.ts";
import { configOf, isAboutCalls, webService } from "../common/view/web-settings.ts";
import { callFactNames, type Dependency, findWorstProblem, readServers, type Server } from "./view/model.ts";
import { outline, readGauges } from "./view/outline.ts";
import { callStrings as labels } from "./view/strings.ts";

export { profiles } from "./profile.ts";

export const captions: CaptionSource = {
	isSubjectOf: isAboutCalls,
	isExtraIn: (plan) => runsAny(plan, webService),
	services: [webService],
	factNames: callFactNames,
	outline,
	// A row for the conclusion would only repeat the lanes.
	readForTimeline: (props) => ({ byNode: captions.read(props).byNode }),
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
			arrows: servers.flatMap((server) => listOpenBreakers(props.plan, server)),
			detailsOf: (node) => servers.filter((server) => server.node === node).flatMap(listDetails),
			conclusion: worst === null ? undefined : { text: labels.describeProblem(worst), isProblem: true },
		};
	},
};

function listOpenBreakers(plan: Plan, { node, name, dependencies }: Server): readonly Arrow[] {
	const open = dependencies.filter(({ breaker }) => breaker === "open");
	return open.flatMap(({ key }) => {
		const called = key === databaseDependency ? nodesWith(plan, "db-server") : selectNodes(plan, [key]);
		return called.map((to) => ({ kind: "open", from: { node }, to: { node: to }, ...labels.openBreaker(name, key) }));
	});
}

function describeProblem(server: Server): Caption | null {
	const problem = findWorstProblem([server]);
	const tone = problem?.kind === "workers" ? bad : warning;
	return problem && tone(labels.captionProblem(problem, server.waiting));
}

function describePatience({ nodes }: Plan, { node, dependencies }: Server): Caption | null {
	if (dependencies.length === 0) return null;
	// Once it has stopped calls, it is news that the breaker lets them through again.
	if (dependencies.some(({ breaker, refused }) => breaker === "closed" && refused > 0))
		return plain(labels.breaker("closed"));
	return plain(labels.patience(readDurationUs(configOf(nodes[node]), "callTimeout", webDefaults.callTimeout)));
}

function describeWork(server: Server): Caption | null {
	if (server.workers > 0) return plain(labels.busyWorkers(server.working));
	return server.waiting > 0 ? plain(labels.waiting(server.waiting)) : null;
}

function describeCalls(dependency: Dependency): Detail {
	const { key, pool, busy, waiting, breaker, calls, attempts, failed, refused, event } = dependency;
	const texts = [
		labels.connections(busy, pool),
		waiting > 0 && labels.waiting(waiting),
		breaker !== null && labels.breaker(breaker),
		labels.attempts(attempts, calls),
		failed > 0 && labels.failed(failed),
		refused > 0 && labels.refused(refused),
	];
	return { label: labels.details.calls(key), text: texts.filter(Boolean).join(", "), event };
}

function listDetails({ workers, working, waiting, dependencies, event }: Server): readonly Detail[] {
	if (workers === 0) return [];
	const text = `${labels.workers(working, workers)}, ${labels.waiting(waiting)}`;
	return [{ label: labels.details.workers, text, event }, ...dependencies.map(describeCalls)];
}
