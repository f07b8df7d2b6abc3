/** Resolves a code span in a guide to the run, check or node that it refers to. Pure. */
import { type RunOptions, readRunFlags, readRunLine } from "../../../../../shared/lab/run-flags.ts";
import type { Plan } from "../../../../../shared/plan/plan.ts";

export type Mention =
	/** A new run of the same lab. */
	| { readonly kind: "run"; readonly options: RunOptions }
	| { readonly kind: "check"; readonly check: string }
	| { readonly kind: "node"; readonly node: number };

export interface MentionContext {
	readonly plan: Plan;
	/** IDs of the lab's variants. */
	readonly variants: readonly string[];
}

/** @returns null if the code refers to nothing */
export function resolveMention(code: string, { plan, variants }: MentionContext): Mention | null {
	const text = code.trim();
	const options = text.startsWith("--") ? readRunFlags(text) : readRunLine(text, plan.labId);
	if (options !== null) return { kind: "run", options };
	if (variants.includes(text)) return { kind: "run", options: { variant: text, parameters: {}, story: [] } };
	if (plan.checks.some(({ id }) => id === text)) return { kind: "check", check: text };
	const node = plan.nodes.findIndex(({ name }) => name === text);
	return node < 0 ? null : { kind: "node", node };
}
