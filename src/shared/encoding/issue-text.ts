/** Replaces the validator's default messages, which users see when a file or an input is rejected. Pure. */
import type { z } from "zod";
import { formatThousands } from "../units.ts";

const typeNames: { readonly [type: string]: string } = {
	string: "a text",
	number: "a number",
	int: "a whole number",
	boolean: "true or false",
	array: "a list",
	object: "a map",
	record: "a map",
	tuple: "a list",
};

export const nameOfType = (type: string): string => typeNames[type] ?? type;

const units: { readonly [origin: string]: readonly [one: string, many: string] } = {
	string: ["character", "characters"],
	array: ["entry", "entries"],
};

function amount(limit: number | bigint, origin: string): string {
	const unit = units[origin]?.[limit === 1 ? 0 : 1];
	return unit === undefined ? String(limit) : `${formatThousands(Number(limit))} ${unit}`;
}

/** A phrase that follows the name of the value and a colon. */
export function issueText(issue: z.core.$ZodRawIssue): string {
	switch (issue.code) {
		case "invalid_type":
			return `expected ${nameOfType(issue.expected)}`;
		case "invalid_value":
			return `expected ${issue.values.map(String).join(", ")}`;
		case "too_small":
			return `expected ${issue.inclusive === false ? "more than" : "at least"} ${amount(issue.minimum, issue.origin)}`;
		case "too_big":
			return `expected ${issue.inclusive === false ? "less than" : "at most"} ${amount(issue.maximum, issue.origin)}`;
		case "unrecognized_keys":
			return `Quorate does not know the field ${JSON.stringify(issue.keys[0]?.slice(0, 40))}`;
		case "invalid_format":
			return "it has the wrong form, or a character that is not allowed";
		default:
			return "expected something else here";
	}
}
