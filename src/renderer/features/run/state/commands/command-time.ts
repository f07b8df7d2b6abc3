/** Checks the times of a typed command against the shown time and the end of the run. Pure. */
import { describeLateness, noEffectText, type Rule } from "../../../../../shared/command/command-rule.ts";
import { formatDurationUs } from "../../../../../shared/units.ts";
import { strings } from "../../../../strings.ts";

export interface TimeProblem {
	readonly text: string;
	/** The command would have no effect at all. Otherwise the text is only a warning. */
	readonly isRefused: boolean;
}

export function findTimeProblem(
	rule: Rule,
	{ nowUs, untilUs }: { readonly nowUs: number; readonly untilUs: number },
): TimeProblem | null {
	if (rule.startUs !== null && rule.startUs < nowUs)
		return { text: strings.palette.timePassed(formatDurationUs(rule.startUs)), isRefused: true };
	// A branch from the end of a run gets a later end.
	const lateness = nowUs < untilUs ? describeLateness(rule, { givenUs: nowUs, untilUs }) : null;
	return lateness === null
		? null
		: { text: strings.palette.late(lateness, formatDurationUs(untilUs)), isRefused: lateness === noEffectText };
}
