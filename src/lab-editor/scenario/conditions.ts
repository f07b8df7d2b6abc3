/** The conditions that the editor offers for a fault that waits. Pure. */

import { formatCheckForm, readCheckForm } from "../../shared/check/check-form.ts";
import { checkSentence } from "../../shared/check/check-sentence.ts";
import { mergeMeasures } from "../../shared/check/service-measures.ts";
import { parseRule } from "../../shared/command/command-rule.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { GrammarError } from "../../shared/text/scanner.ts";
import type { Catalogue } from "../model.ts";
import { offeredMeasures } from "../offered-measures.ts";
import { capitalise } from "./fault-offers.ts";

export interface OfferedCondition {
	readonly label: string;
	readonly condition: string;
}

function namedEvents(catalogue: Catalogue): readonly { readonly noun: string; readonly condition: string }[] {
	return [
		...mergeMeasures(catalogue)
			.milestones.filter(({ occurrence }) => occurrence === "first")
			.map(({ name, noun }) => ({ noun, condition: `facts ${name} >= 1` })),
		{ noun: "a write to a disk", condition: "count diskWritten >= 1" },
	];
}

/** Continues "when". A condition that has no wording stands for itself. */
export function conditionText(condition: string, catalogue: Catalogue): string {
	const event = namedEvents(catalogue).find((other) => other.condition === condition);
	if (event !== undefined) return `there is ${event.noun}`;
	return checkSentence(condition, catalogue)
		.replace(/^[A-Z]/, (initial) => initial.toLowerCase())
		.replace(/\.$/, "");
}

function canTrigger({ condition }: OfferedCondition, plan: Plan): boolean {
	try {
		return parseRule(`when ${condition} then heal all`, plan).timing !== null;
	} catch (error) {
		if (error instanceof GrammarError) return false;
		throw error;
	}
}

/** Never empty, because every lab can count its messages. */
export function offeredConditions(plan: Plan, catalogue: Catalogue): readonly OfferedCondition[] {
	const named = namedEvents(catalogue).map(({ noun, condition }) => ({ label: capitalise(noun), condition }));
	// A check's limit says what is fine, so a fault waits until the value has reached it.
	const measures = offeredMeasures(plan, catalogue).map(({ label, form }) => {
		const { limit = "0" } = form.comparison ?? {};
		const comparison = { operator: ">=", limit: limit === "0" ? "1" : limit } as const;
		return { label, condition: formatCheckForm({ ...form, comparison }) };
	});
	return [...named, ...measures].filter((offer) => canTrigger(offer, plan));
}

/** Equal for conditions that differ only in what the form's other fields set. */
export function conditionKey(condition: string): string {
	const form = readCheckForm(condition);
	return form === undefined ? condition : formatCheckForm({ ...form, nodes: [], comparison: null });
}
