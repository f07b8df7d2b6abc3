/** Shows the values of any command as one field, by its descriptor's grammar. Pure. */

import { type CommandTemplate, descriptors } from "../../shared/command/command.ts";
import { splitValues } from "../../shared/command/command-values.ts";
import { joinWords } from "../../shared/command/command-verbs.ts";
import { labFileWordOf } from "../../shared/command/link-properties.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { tryParseNumber } from "../../shared/text/typed-text.ts";

export interface ValueField {
	/** The words before the value, such as `loss`; often empty. */
	readonly name: string;
	/** Free text, as opposed to a quantity. */
	readonly isText: boolean;
	readonly input: string;
	readonly suggestions: readonly string[];
	/** The command's values for this input. */
	toValues(input: string): string;
}

/** Empty if the text ends with no quantity. */
export const unitIn = (text: string): string => /\d\s*([^\d\s.]+)$/.exec(text)?.[1] ?? "";

/** A number without a unit keeps the unit that the field has shown. */
export function withUnitOf(input: string, shown: string): string {
	return tryParseNumber(input) === undefined ? input.trim() : `${input.trim()}${unitIn(shown)}`;
}

/** A ratio as the menus word it. The rounding only removes the error of the multiplication. */
function asPercentage(text: string): string {
	const ratio = Number(text);
	return Number.isNaN(ratio) ? text : `${Number((ratio * 100).toPrecision(12))}%`;
}

/** @returns undefined if the command has no values */
export function valueFieldOf(template: CommandTemplate, plan: Plan): ValueField | undefined {
	const { grammar } = descriptors[template.kind];
	const values = grammar.format(template, plan);
	if (values === "") return undefined;
	const split = splitValues(values);
	if (split.kind === "text")
		return {
			name: "",
			isText: true,
			input: split.text,
			suggestions: [],
			toValues: (text) => JSON.stringify(text) + split.rest,
		};
	const { leadingWords: words, value } = split;
	const display = words.at(-1)?.endsWith("Ratio") ? asPercentage : (text: string): string => text;
	const input = display(value);
	const name = words.map(labFileWordOf).join(" ");
	return {
		name,
		isText: false,
		input,
		suggestions: grammar.complete(words).map(display),
		toValues: (typed) => joinWords(name, withUnitOf(typed, input)),
	};
}
