/** Stands in for requests: each running node follows a leader that it can reach. Pure. */

import type { WorkDeclaration } from "../../shared/health/work.ts";
import { closeWhenPaused, declarePeerDemand, isRunning } from "../common/work.ts";
import { leaderFollowed } from "./fact-names.ts";

export const searchWorkId = "elections.search";

export const electionsWork: WorkDeclaration = (run, openBook) => {
	const book = openBook({
		id: searchWorkId,
		noun: { one: "search for a leader", many: "searches for a leader" },
		success: { one: "succeeded", many: "succeeded" },
		askerWord: "by",
		isLasting: true,
	});
	const members = run.nodesOf("elections");
	const leaders = new Map<number, number>();
	const review = (asker: number): void => {
		if (!isRunning(run, asker)) return;
		const leader = leaders.get(asker) ?? -1;
		if (leader >= 0 && run.faults.silencing(leader, { observer: asker }) === null) book.end(asker, "served");
		else book.begin(asker, { asker });
	};
	closeWhenPaused(run, book);
	declarePeerDemand(run, book, "elections");
	run.onEvent("nodeCrashed", (_event, { node }) => leaders.delete(node));
	// A node that resumes has a new stream, which needs a unit even if its leader is the same.
	run.onEvent("nodeResumed", (_event, { node }) => members.includes(node) && book.begin(node));
	run.onFact(leaderFollowed, ({ leader }, { node }) => {
		leaders.set(node, run.nodeOf(leader));
		review(node);
	});
	run.onFault(({ node }) => {
		for (const member of members) if (member === node || leaders.has(member)) review(member);
	});
};
