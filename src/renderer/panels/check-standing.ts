/** Maps a check's status to its icon, label and tone. */
import { CircleCheck, CircleDashed, CircleQuestionMark, CircleX, type LucideIcon } from "lucide-react";
import { type Standing, standingOf, standingWords } from "../../shared/check/result.ts";
import type { VerdictView } from "../state/contract-types.ts";

export interface CheckStanding {
	readonly standing: Standing;
	readonly tone: "good" | "bad" | "warning" | "quiet";
	readonly Icon: LucideIcon;
	readonly text: string;
}

const badgeStyles: { readonly [status in Standing]: Pick<CheckStanding, "tone" | "Icon"> } = {
	passed: { tone: "good", Icon: CircleCheck },
	failed: { tone: "bad", Icon: CircleX },
	undecided: { tone: "warning", Icon: CircleQuestionMark },
	soFar: { tone: "good", Icon: CircleCheck },
	open: { tone: "quiet", Icon: CircleDashed },
};

/** @param isAtEnd the run has finished and its final state is displayed */
export function checkStanding(check: VerdictView, isAtEnd: boolean): CheckStanding {
	const status = standingOf(check, isAtEnd);
	return { standing: status, ...badgeStyles[status], text: standingWords[status] };
}
