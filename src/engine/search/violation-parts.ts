/** The parts of a violation's text that tell whether two runs have the same failure. Pure. */
import type { Plan } from "../../shared/plan/plan.ts";

const violationWords = (text: string): readonly string[] => text.replaceAll(/"[^"]*"/g, "").split(/[\s,.:;()]+/);

/** The nodes that a violation names, in its order. */
export function violationNodes(text: string, { nodes }: Plan): string {
	const names = new Set(nodes.map(({ name }) => name));
	return violationWords(text)
		.filter((word) => names.has(word))
		.join(" ");
}

/** The numbers that a violation names, without its times and those in the names of nodes. */
export function violationValues(text: string): string {
	const withoutTimes = text.replaceAll(/[\d.]+ ?(us|µs|ms|s)\b/g, "");
	return withoutTimes.match(/(?<![\w-])\d+\b/g)?.join(" ") ?? "";
}

/** The words of a violation, without its numbers, names and values. */
export function violationPattern(text: string, { nodes }: Plan): string {
	const variable = new Set([...nodes.map(({ name }) => name), "and", "us", "ms", "s"]);
	return violationWords(text)
		.filter((word) => /^[a-z]+$/i.test(word) && !variable.has(word))
		.join(" ");
}
