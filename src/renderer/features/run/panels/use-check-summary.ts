/** The summary of the checks at the displayed time. */
import { useRun, useRunState } from "../../../parts/context.ts";
import { useDerived } from "../../../state/store.ts";
import { isAtEnd } from "../state/run-state.ts";
import { summariseChecks } from "./check-summary.ts";

export function useCheckSummary(): ReturnType<typeof summariseChecks> {
	const hasEnded = useRunState(isAtEnd);
	return useDerived(
		useRun().store,
		(state) => state.listed?.checks,
		(checks) => summariseChecks(checks ?? [], hasEnded),
	);
}
