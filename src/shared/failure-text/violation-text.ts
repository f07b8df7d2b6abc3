/**
 * Rewords the violation that an exercise's judge or a workload has found, so that it agrees with the logged messages
 * and with the program's language. A judge knows only what reached it in time, and its facts are frozen. Pure.
 */
import type { Citations } from "../check/violation.ts";
import { oneLine } from "../events/preview.ts";
import { type JudgeClaim, replaceConstants, replaceJudgeClaims } from "../events/recorded-texts.ts";
import type { Plan } from "../plan/plan.ts";
import { programNodesOf, runsJudge, spellingOf } from "../projection/program-nodes.ts";
import { answerOf, type Message, type ProgramTraffic } from "../projection/program-traffic.ts";
import { timeText } from "./followed-lines.ts";
import { citedChains } from "./followed-request.ts";

/** A reply's type comes first, whereas a wrong field can be anywhere. */
const charsMax = { wrongType: 120, wrongField: 2_000 } as const;

/** Writes `None`, `True` and `False` if all programs are in Python. A teacher's judge chooses its own words. */
export function inProgramLanguage(text: string, plan: Plan): string {
	const [spell = String, ...others] = new Set(programNodesOf(plan).map((node) => spellingOf(plan.nodes[node])));
	return others.length > 0 || plan.nodes.some(runsJudge) ? text : replaceConstants(text, spell);
}

/** Undefined unless the reply came when the client had stopped waiting. */
function describeLateReply(request: Message, { isLastTry }: JudgeClaim): string | undefined {
	const { atUs, deadlineUs } = request;
	const answer = answerOf(request);
	if (answer === undefined || deadlineUs === null) return undefined;
	// The judge itself names the limit for all tries together.
	const limit = isLastTry ? "" : ` (the limit is ${timeText(deadlineUs - atUs)})`;
	return `got its reply ${timeText(answer.atUs - deadlineUs)} too late${limit}`;
}

/** @param observed that of the failed check, which must not be the error of a program */
export function explainViolation(observed: string, traffic: ProgramTraffic, citations: Citations): string {
	const { plan } = traffic;
	if (plan.nodes.some(runsJudge)) return observed;
	const { chains, context } = citedChains(traffic, citations);
	const isRequest = ({ from, expectsReply }: Message): boolean => expectsReply && !context.isProgram(from);
	// The judges of early labs cite nothing, and speak of their latest request.
	const earlier = (): readonly Message[] => traffic.finish().filter(({ atUs }) => atUs <= (citations.untilUs ?? -1));
	const tries = (citations.requests.length === 0 ? earlier() : chains.flat()).filter(isRequest);

	/** Of several requests, a sentence means the one to the node that it has named last. */
	function requestBefore(lead: string, { isLastTry }: JudgeClaim): Message | undefined {
		const requests =
			isLastTry || chains.length === 0 ? tries : chains.flatMap(([first]) => first ?? []).filter(isRequest);
		const receivers = requests.map(({ to }) => context.nameOf(to));
		const named = lead.split(/[\s,;]+/).findLast((word) => receivers.includes(word));
		return requests.at(named === undefined ? -1 : receivers.lastIndexOf(named));
	}

	function reword(claim: JudgeClaim, lead: string): string | undefined {
		const request = requestBefore(lead, claim);
		const reply = request && answerOf(request)?.reply;
		switch (claim.code) {
			case "noReply":
				return request && describeLateReply(request, claim);
			case "noAnswer": {
				const isIgnored = (attempt: Message): boolean =>
					attempt.deadlineUs !== null &&
					(answerOf(attempt)?.atUs ?? Number.POSITIVE_INFINITY) < (tries.at(-1)?.atUs ?? 0);
				return tries.some(isIgnored) ? "had no answer in time" : undefined;
			}
			case "neverGot": {
				const isReceipt = ({ from, to, deliveries }: Message): boolean =>
					context.isProgram(from) && context.nameOf(to) === lead.trim() && deliveries.length > 0;
				return chains.flat().some(isReceipt) ? "did not return" : undefined;
			}
			case "wrongType":
			case "wrongField":
				return reply && oneLine(JSON.stringify({ type: reply.type, ...reply.fields }), charsMax[claim.code]);
			case "expectedSteps":
				return request && oneLine(JSON.stringify(request.fields.txn ?? []), charsMax.wrongField);
		}
	}

	return inProgramLanguage(replaceJudgeClaims(observed, reword), plan);
}
