/** Turns scenario lines and the explanations of failures into sentences. Pure. */
import { parseLiveLine, parseScheduled } from "../../../../shared/command/command-grammar.ts";
import { commandSentence } from "../../../../shared/command/command-sentence.ts";
import { unlessInvalid } from "../../../../shared/errors.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import type { CauseFault } from "../../../../shared/search/search-spec.ts";

/**
 * Falls back to the line itself.
 * @param isRepaired a later line ends the fault
 */
export function faultText(scenarioLine: string, plan: Plan, isRepaired = false): string {
	return unlessInvalid(() => commandSentence(parseScheduled(scenarioLine, plan), plan, isRepaired)) ?? scenarioLine;
}

/** A fault that a failure needs, and its repairs. */
export function causeText({ line, repairs }: CauseFault, plan: Plan): string {
	return [faultText(line, plan, repairs.length > 0), ...repairs.map((repair) => faultText(repair, plan))].join(" ");
}

/** Whether the fault itself is a restart, and not only its repair. */
export function isRestart({ line }: Pick<CauseFault, "line">, plan: Plan): boolean {
	return unlessInvalid(() => parseLiveLine(line, plan))?.template.kind === "restart";
}

/** Capitalises the first word, unless it is the name of a node or a file. */
export function asSentence(text: string, plan: Plan): string {
	const word = /^[a-z]+(?= )/.exec(text)?.[0];
	return word === undefined || plan.nodes.some(({ name }) => name === word)
		? text
		: text.charAt(0).toUpperCase() + text.slice(1);
}
