/** Merges the captions of all services of a lab into the labels of the run screen. Pure. */
import type { Plan } from "../../shared/plan/plan.ts";
import { captionsForPlan } from "./registry.ts";
import type { CaptionProps, Captions } from "./view.ts";

export type RunCaptions = Pick<Captions, "byNode" | "conclusion">;

/** Indexes into the plan's names. */
export function captionFactNames(plan: Plan): readonly number[] {
	const factNames = new Set(captionsForPlan(plan).flatMap(({ factNames: names }) => names));
	return plan.names.flatMap((name, index) => (factNames.has(name) ? [index] : []));
}

/** The lab's own subject has the first word, unless another service is unavailable. */
export function readCaptions(props: CaptionProps): RunCaptions {
	const all = captionsForPlan(props.plan).map((source) => source.read(props));
	const conclusions = all.flatMap(({ conclusion }) => conclusion ?? []);
	return {
		byNode: new Map(all.toReversed().flatMap(({ byNode }) => [...byNode])),
		conclusion: conclusions.find(({ isUnavailable }) => isUnavailable) ?? conclusions[0],
	};
}
