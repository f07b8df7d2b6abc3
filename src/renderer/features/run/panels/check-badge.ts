/** Maps a check's status to its icon, label and tone. */
import { CircleCheck, CircleDashed, CircleQuestionMark, CircleX, type LucideIcon } from "lucide-react";
import { type CheckStatus, checkStatusLabels, checkStatusOf } from "../../../../shared/check/result.ts";
import type { CheckResultView } from "../../../state/contract-types.ts";

export interface CheckBadge {
	readonly status: CheckStatus;
	readonly tone: "good" | "bad" | "warning" | "quiet";
	readonly Icon: LucideIcon;
	readonly text: string;
}

export const badgeStyles: { readonly [status in CheckStatus]: Pick<CheckBadge, "tone" | "Icon"> } = {
	passed: { tone: "good", Icon: CircleCheck },
	failed: { tone: "bad", Icon: CircleX },
	undecided: { tone: "warning", Icon: CircleQuestionMark },
	soFar: { tone: "good", Icon: CircleCheck },
	open: { tone: "quiet", Icon: CircleDashed },
};

/** @param isAtEnd the run has finished and its final state is displayed */
export function checkBadge(check: CheckResultView, isAtEnd: boolean): CheckBadge {
	const status = checkStatusOf(check, isAtEnd);
	return { status, ...badgeStyles[status], text: checkStatusLabels[status] };
}
