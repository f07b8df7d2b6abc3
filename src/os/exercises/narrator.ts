/** Tells what the judges of the exercises observe. Pure. */

import type { Narration, Narrator } from "../../shared/narration/narration.ts";
import { who } from "../../shared/narration/turning-point.ts";
import {
	eventStamped,
	leadershipClaimed,
	minorityProbed,
	paymentAbandoned,
	paymentAnswered,
	stampMissed,
} from "./fact-names.ts";

function narrateLeaders(run: Narration): void {
	const terms = new Map<number, number>();
	run.onFact(leadershipClaimed, ({ node: name, term }) => {
		const node = run.nodeOf(name);
		if (terms.get(node) === term) return;
		terms.set(node, term);
		run.tell({
			topic: "claims of leadership",
			tone: "progress",
			importance: "major",
			text: `${who} claimed to be the leader`,
			detail: ` of term ${term}`,
			label: `${who} leads term ${term}`,
			subject: name,
			nodes: [node],
			isStatus: true,
		});
	});
}

function narrateTimestamps(run: Narration): void {
	run.onFact(eventStamped, ({ node: name, kind, time }) => {
		const action = { local: "had a local event", send: "sent a message", receive: "received a message" }[kind];
		run.tell({
			topic: "timestamps",
			tone: "progress",
			importance: "minor",
			text: `${name} ${action}`,
			commonText: `a node ${action}`,
			detail: `, with timestamp ${time}`,
			nodes: [run.nodeOf(name)],
		});
	});
}

export const exercisesNarrator: Narrator = {
	start(run) {
		const tellProblem = (subject: string, problem: string): void => {
			if (problem === "") return;
			run.tell({
				topic: "failed requests",
				tone: "problem",
				text: `${subject} ${problem}`,
				commonText: `${subject} failed`,
				label: "request failed",
			});
		};
		narrateLeaders(run);
		narrateTimestamps(run);
		run.onFact(paymentAnswered, ({ customer, receipt, isRepeat }) => {
			if (isRepeat) return;
			const hasReceipt = receipt !== "null";
			const answer = hasReceipt ? "a receipt" : "an answer without a receipt";
			run.tell({
				topic: hasReceipt ? "receipts" : "answers without a receipt",
				tone: hasReceipt ? "progress" : "problem",
				importance: "minor",
				text: `${customer} got ${answer}`,
				commonText: `a customer got ${answer}`,
			});
		});
		run.onFact(paymentAbandoned, ({ problem }) => tellProblem("a payment", problem));
		run.onFact(stampMissed, ({ node, sender }) =>
			// The fact's own text assumes that the node was running, which only the invariant knows.
			tellProblem(
				"a request of the judge",
				`got no timestamp from ${node}${sender === undefined ? "" : ` for a message of ${sender}`}`,
			),
		);
		run.onFact(minorityProbed, ({ problem }) => {
			if (problem !== "") run.tell({ topic: "failed probes", tone: "problem", text: problem, label: "probe failed" });
		});
	},
};
