/** The parts of a violation's text that tell whether two runs have the same failure. Pure. */
import type { Plan } from "../../shared/plan/plan.ts";
import { type CheckedRun, failedVerdicts } from "./search-job.ts";

const violationText = (run: CheckedRun | null): string => failedVerdicts(run)[0]?.observed ?? "";

function violationWords(run: CheckedRun | null): readonly string[] {
	const text = violationText(run);
	return text.replaceAll(/"[^"]*"/g, "").split(/[\s,.:;()]+/);
}

/** The nodes that a violation names, in its order. */
export function violationNodes(run: CheckedRun | null, { nodes }: Plan): string {
	const names = new Set(nodes.map(({ name }) => name));
	return violationWords(run)
		.filter((word) => names.has(word))
		.join(" ");
}

/** The numbers that a violation names, without its times and those in the names of nodes. */
export function violationValues(run: CheckedRun | null): string {
	const withoutTimes = violationText(run).replaceAll(/[\d.]+ ?(us|µs|ms|s)\b/g, "");
	return withoutTimes.match(/(?<![\w-])\d+\b/g)?.join(" ") ?? "";
}

/** The words of a violation, without its numbers, names and values. */
export function violationPattern(run: CheckedRun | null, { nodes }: Plan): string {
	const variable = new Set([...nodes.map(({ name }) => name), "and", "us", "ms", "s"]);
	return violationWords(run)
		.filter((word) => /^[a-z]+$/i.test(word) && !variable.has(word))
		.join(" ");
}
