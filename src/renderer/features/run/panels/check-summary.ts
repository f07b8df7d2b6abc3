/** Summarises all checks of a run. An open check never counts as a failure. */
import { type CheckStatus, checkStatusOf } from "../../../../shared/check/result.ts";
import type { CheckResultView } from "../../../state/contract-types.ts";
import { strings } from "../../../strings.ts";
import { badgeStyles, type CheckBadge } from "./check-badge.ts";

/** The first status that occurs determines the summary. */
const statusesByUrgency = ["failed", "undecided", "open", "soFar", "passed"] as const;

/** @returns null if there are no checks */
export function summariseChecks(
	checks: readonly Pick<CheckResultView, "result" | "final">[],
	isAtEnd: boolean,
): CheckBadge | null {
	const countOf = (status: CheckStatus): number =>
		checks.filter((check) => checkStatusOf(check, isAtEnd) === status).length;
	const status = statusesByUrgency.find((candidate) => countOf(candidate) > 0);
	if (status === undefined) return null;
	const okCount = countOf("passed") + countOf("soFar");
	const count = status === "soFar" ? okCount : countOf(status);
	return { status, ...badgeStyles[status], text: strings.checks.summaries[status](count, okCount) };
}
