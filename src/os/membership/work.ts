/** Stands in for requests: the opinion of each running member about each other one becomes right. Pure. */

import type { WorkDeclaration } from "../../shared/health/work.ts";
import { closeWhenPaused, configOf, declarePeerDemand, isRunning } from "../common/work.ts";
import type { MembershipConfig } from "./config.ts";
import { readMembershipConfig } from "./config.ts";
import type { Opinion } from "./fact-names.ts";
import { opinionChanged } from "./fact-names.ts";
import { serviceName } from "./membership.ts";

export const opinionWorkId = "membership.opinion";

/** Generous, because phi depends on the intervals that a member has seen. */
const heartbeatPatiencePeriods = 10;

/** In SWIM, a member pings each other one once in a round, in an order that changes. */
function patienceUsOf({ detector, periodUs, timeoutUs }: MembershipConfig, memberCount: number): number {
	if (detector === "swim") return 2 * memberCount * periodUs;
	return heartbeatPatiencePeriods * periodUs + (detector === "fixed" ? timeoutUs : 0);
}

export const membershipWork: WorkDeclaration = (run, openBook) => {
	const members = run.nodesOf(serviceName);
	const config = configOf(run, { node: members[0] ?? -1, service: serviceName }, readMembershipConfig);
	const book = openBook({
		id: opinionWorkId,
		noun: { one: "opinion", many: "opinions" },
		success: { one: "became right", many: "became right" },
		overdue: { one: "is still wrong", many: "are still wrong" },
		late: "stayed wrong for too long",
		keyWord: "about",
		askerWord: "of",
		patienceUs: patienceUsOf(config, members.length),
		isLasting: true,
	});
	/** By observer and subject. A member assumes that the others are alive. */
	const opinions = new Map<number, Map<number, Opinion["state"]>>();
	const review = (asker: number, subject: number, isNew = false): void => {
		if (asker === subject || !isRunning(run, asker)) return;
		const id = asker * run.plan.nodes.length + subject;
		const state = opinions.get(asker)?.get(subject) ?? "alive";
		const isRight = (state === "alive") === isRunning(run, subject);
		if (!isRight || isNew) book.begin(id, { asker, key: run.nameOf(subject) });
		if (isRight) book.end(id, "served");
	};
	closeWhenPaused(run, book);
	declarePeerDemand(run, book, serviceName);
	run.onEvent("nodeCrashed", (_event, { node }) => opinions.delete(node));
	run.onFact(opinionChanged, ({ key, state }, { node }) => {
		const subject = run.nodeOf(key);
		if (!members.includes(subject)) return;
		opinions.set(node, (opinions.get(node) ?? new Map<number, Opinion["state"]>()).set(subject, state));
		review(node, subject);
	});
	for (const kind of ["nodeBooted", "nodeResumed", "nodeCrashed", "nodePaused"] as const)
		run.onEvent(kind, (_event, { node }) => {
			if (!members.includes(node)) return;
			for (const other of members) {
				review(node, other, true);
				review(other, node);
			}
		});
};
