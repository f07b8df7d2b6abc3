/** The work that the judges of the exercises ask of a program. Their invariants judge the answers. Pure. */

import type { WorkDeclaration } from "../../shared/health/work.ts";
import type { Source } from "../../shared/narration/narration.ts";
import { requestKind } from "../common/work.ts";
import type { Payment } from "./fact-names.ts";
import {
	eventStamped,
	leadersPolled,
	minorityProbed,
	paymentAbandoned,
	paymentAnswered,
	paymentOrdered,
	pollAnswered,
	stampMissed,
	visitEnded,
} from "./fact-names.ts";

export const visitWork: WorkDeclaration = (run, openBook) => {
	const book = openBook(requestKind);
	run.onFact(visitEnded, ({ problem, ageUs }) =>
		book.record(problem === "" ? "served" : "failed", { tookUs: ageUs, reason: `a request ${problem}` }),
	);
};

/** Each probe writes a value and reads it back. */
export const probeWork: WorkDeclaration = (run, openBook) => {
	const book = openBook({ noun: { one: "probe", many: "probes" }, success: { one: "succeeded", many: "succeeded" } });
	run.onFact(minorityProbed, ({ problem }) => book.record(problem === "" ? "served" : "failed"));
};

export const paymentWork: WorkDeclaration = (run, openBook) => {
	const book = openBook({ noun: { one: "payment", many: "payments" } });
	const idOf = ({ customer, number }: Payment): string => `${customer} ${number}`;
	run.onFact(paymentOrdered, (payment) => book.begin(idOf(payment)));
	run.onFact(paymentAnswered, (payment) => book.end(idOf(payment), payment.receipt === "null" ? "failed" : "served"));
	run.onFact(paymentAbandoned, (payment) => book.end(idOf(payment), "failed"));
};

export const timestampWork: WorkDeclaration = (run, openBook) => {
	const book = openBook({ noun: requestKind.noun, keyWord: "to" });
	run.onFact(eventStamped, ({ node, ageUs }) => book.record("served", { key: node, tookUs: ageUs }));
	run.onFact(stampMissed, ({ node, ageUs }) => book.record("failed", { key: node, tookUs: ageUs }));
};

/** The judge asks again until some node claims to be the leader. */
export const leaderWork: WorkDeclaration = (run, openBook) => {
	const book = openBook({
		noun: { one: "search for a leader", many: "searches for a leader" },
		success: { one: "succeeded", many: "succeeded" },
	});
	const onPoll = (hasLeader: boolean, { node }: Source): void => {
		book.begin(node);
		if (hasLeader) book.end(node, "served");
	};
	run.onFact(leadersPolled, ({ leaders }, source) => onPoll(leaders.length > 0, source));
	run.onFact(pollAnswered, ({ answers }, source) =>
		onPoll(
			answers.some(({ term }) => term !== null),
			source,
		),
	);
};
