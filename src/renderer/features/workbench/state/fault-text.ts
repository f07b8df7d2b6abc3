/** Turns scenario lines and the explanations of failures into sentences. Pure. */
import { parseScheduled } from "../../../../shared/command/command-grammar.ts";
import { commandSentence } from "../../../../shared/command/command-sentence.ts";
import { isUnloggedBug, QuorateError } from "../../../../shared/errors.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";

/** Falls back to the line itself, also if it does not fit the plan any more. */
export function faultText(scenarioLine: string, plan: Plan): string {
	try {
		return commandSentence(parseScheduled(scenarioLine, plan), plan) ?? scenarioLine;
	} catch (error) {
		if (error instanceof QuorateError && !isUnloggedBug(error)) return scenarioLine;
		throw error;
	}
}

/** Capitalises the first word, unless it is the name of a node or a file. */
export function asSentence(text: string, plan: Plan): string {
	const word = /^[a-z]+(?= )/.exec(text)?.[0];
	return word === undefined || plan.nodes.some(({ name }) => name === word)
		? text
		: text.charAt(0).toUpperCase() + text.slice(1);
}
