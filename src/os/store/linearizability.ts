/**
 * Decides whether a history of one key fits a single copy on which each operation takes effect at one time between its
 * call and its answer. If it does not, finds a few calls that conflict. The search is limited; the result says if it
 * was stopped. Pure.
 *
 * @source Herlihy and Wing, Linearizability (1990)
 */
import type { Budget } from "./linearizability-frontier.ts";
import { type Call, type Effect, effectsOf, isAnswered } from "./linearizability-model.ts";
import { search } from "./linearizability-search.ts";
import { findPlainConflict, type PlainConflict } from "./linearizability-stale.ts";

export type Conflict =
	| PlainConflict
	/**
	 * No order gives all of these calls their answers, whichever of the other changes took effect. Positions in the
	 * history.
	 */
	| { readonly kind: "unordered"; readonly calls: readonly number[] };

export type Explanation =
	| { readonly kind: "explained" }
	| { readonly kind: "impossible"; readonly conflict: Conflict }
	| { readonly kind: "undecided" };

/** Maximum number of steps of a search. A history of five clients needs a few hundred per call at most. */
function stepsFor(calls: number): number {
	return 20_000_000 + 1_000 * calls;
}

/**
 * Ignores the answers of all calls except `kept`: their changes become optional and unconditional. This only adds
 * possible orders.
 */
function relax(effects: readonly Effect[], kept: ReadonlySet<Effect>): readonly Effect[] {
	return effects.flatMap((effect) => {
		if (kept.has(effect) || !isAnswered(effect)) return [effect];
		return effect.writes === undefined
			? []
			: [{ ...effect, requires: undefined, excludes: undefined, isOptional: true }];
	});
}

/** Preparing and starting a search costs about as much as this many steps per call. */
const trialStepsPerCall = 20;

/**
 * Shrinks the calls up to `untilUs`, which no order explains, by removing ever smaller chunks, the oldest first. The
 * result is minimal unless the budget ends.
 */
function shrink(history: readonly Effect[], untilUs: number, budget: Budget): readonly number[] {
	let conflict = history
		.filter((effect) => isAnswered(effect) && effect.calledUs <= untilUs)
		.sort((a, b) => a.answeredUs - b.answeredUs);
	const lastAnswerUs = conflict.at(-1)?.answeredUs ?? untilUs;
	const effects = history.filter(({ calledUs }) => calledUs <= lastAnswerUs);
	const trialStepsMax = budget.steps >>> 3;
	const isImpossible = (kept: readonly Effect[]): boolean => {
		const trial = { steps: trialStepsMax };
		const result = search(relax(effects, new Set(kept)), trial);
		budget.steps -= trialStepsMax - trial.steps + trialStepsPerCall * effects.length;
		return result.kind === "impossible";
	};
	for (let size = conflict.length; size > 1;) {
		size = Math.ceil(Math.min(size, conflict.length) / 2);
		for (let start = 0; start < conflict.length && budget.steps > 0;) {
			const rest = [...conflict.slice(0, start), ...conflict.slice(start + size)];
			if (isImpossible(rest)) conflict = rest;
			else start += size;
		}
	}
	return conflict.map(({ index }) => index);
}

/** @param stepsMax the budget of the search, and again of shrinking its conflict */
export function explain(calls: readonly Call[], stepsMax = stepsFor(calls.length)): Explanation {
	const effects = effectsOf(calls);
	const conflict = findPlainConflict(effects);
	if (conflict !== null) return { kind: "impossible", conflict };
	const result = search(effects, { steps: stepsMax });
	if (result.kind !== "impossible") return result;
	return {
		kind: "impossible",
		conflict: { kind: "unordered", calls: shrink(effects, result.untilUs, { steps: stepsMax }) },
	};
}
