/**
 * Bounds the shape of a JSON file before it is parsed, because parsing and validating can take far more memory than its
 * text. Pure.
 */
import { formatThousands } from "../units.ts";

export const nestingMax = 32;

/** @returns the exceeded limit, as the rest of a sentence that begins with the file's name; null if there is none */
export function exceededJsonLimit(json: string, valuesMax = Number.POSITIVE_INFINITY): string | null {
	let depth = 0;
	let valueCount = 1;
	let isInString = false;
	for (let index = 0; index < json.length; index++) {
		const character = json[index];
		if (character === "\\") index++;
		else if (character === '"') isInString = !isInString;
		else if (isInString) continue;
		else if (character === "]" || character === "}") depth--;
		else if (character === "[" || character === "{" || character === ",") {
			if (character !== "," && ++depth > nestingMax) return `is nested too deeply: the limit is ${nestingMax} levels`;
			if (++valueCount > valuesMax) return `is too large: the limit is ${formatThousands(valuesMax)} values`;
		}
	}
	return null;
}
