/**
 * The guarantees of jobs: each step takes effect once and in order, and users receive only correct answers, despite any
 * crashes. Pure.
 */
import type { Fact, Invariant, InvariantFold } from "../../core/node-api.ts";
import { isFact } from "../../shared/fact.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { formatDurationUs } from "../../shared/units.ts";
import { answerReceived, effectApplied } from "./fact-names.ts";
import { answerOf, programs } from "./programs.ts";

function effectsOnce(): InvariantFold {
	// An effect that is repeated after it was forgotten still has the wrong count.
	const applied = new RecentMap<string, { readonly node: string; readonly atUs: number }>();
	return {
		onFact(fact: Fact): string | null {
			if (!isFact(fact, effectApplied)) return null;
			const { node, atUs } = fact;
			const { job, step, count } = fact.value;
			const place = `${job} ${step}`;
			const before = applied.get(place);
			applied.set(place, { node, atUs });
			if (before !== undefined)
				return `step ${step} of job ${job} took effect at ${before.node} (${formatDurationUs(before.atUs)}) and again at ${node} (${formatDurationUs(atUs)})`;
			// A node can crash before it publishes an effect. The count shows such effects.
			return count === step
				? null
				: `step ${step} of job ${job} took effect at ${node} (${formatDurationUs(atUs)}), but it was effect ${count} of the job`;
		},
	};
}

function rightAnswer(): InvariantFold {
	const known = new Map<string, string>();
	return {
		undecided: () => (known.size > 0 ? null : "no user received the answer of a job"),
		onFact(fact: Fact): string | null {
			if (!isFact(fact, answerReceived)) return null;
			const { program: name, argument, answer } = fact.value;
			const program = programs.get(name);
			if (program === undefined || !Number.isFinite(program.steps(argument))) return null;
			const question = `${name} ${argument}`;
			const right = known.get(question) ?? answerOf(program, argument);
			known.set(question, right);
			return answer === right ? null : `${fact.node} received "${answer}" for ${question}, expected "${right}"`;
		},
	};
}

export const jobInvariants: readonly Invariant[] = [
	{
		name: "jobs.effectsOnce",
		shows: "Each step of a job takes effect once and in order, even if nodes that run the job crash.",
		facts: [effectApplied],
		start: effectsOnce,
	},
	{
		name: "jobs.rightAnswer",
		shows: "Every answer to a user is the one that the program gives without faults.",
		facts: [answerReceived],
		start: rightAnswer,
	},
];
