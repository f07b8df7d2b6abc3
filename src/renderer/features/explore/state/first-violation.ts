/** Finds where a run first went wrong. */
import type { CheckResultView } from "../../../state/contract-types.ts";
import type { RunController } from "./run-controller.ts";

export interface Violation {
	readonly atUs: number;
	/** A check that fails at the end may have no event. */
	readonly eventIndex: number | null;
}

function locateViolation({ evidence: [first], history, anomaly }: CheckResultView, endUs: number): Violation {
	// A history is checked when the run ends, but it went wrong with the last of the conflicting calls.
	const calls = anomaly?.transactions ?? history?.calls.filter(({ isConflicting }) => isConflicting) ?? [];
	const conflictTimesUs = calls.map(({ calledUs, answeredUs }) => answeredUs ?? calledUs);
	if (conflictTimesUs.length > 0) return { atUs: Math.max(...conflictTimesUs), eventIndex: null };
	return { atUs: first?.atUs ?? endUs, eventIndex: first?.index ?? null };
}

export function firstViolation(checks: readonly CheckResultView[], endUs: number): Violation | null {
	const violations = checks.filter(({ result }) => result === "failed").map((check) => locateViolation(check, endUs));
	return violations.sort((a, b) => a.atUs - b.atUs)[0] ?? null;
}

/** Shows a finished run at its first violation, or else at its end. */
export async function seekFirstViolation(controller: RunController): Promise<void> {
	const endUs = controller.state.run.virtualUs;
	const end = await controller.queryLog("log.view", { atUs: endUs });
	controller.seek(firstViolation(end?.checks ?? [], endUs)?.atUs ?? endUs);
}
