/** Finds where a run went wrong. */
import { locateViolation, type ViolationPlace } from "../../../../shared/check/violation.ts";
import type { SearchFailure } from "../../../../shared/search/search-spec.ts";
import type { CheckResultView } from "../../../state/contract-types.ts";
import type { RunController } from "./run-controller.ts";

export interface Violation extends ViolationPlace {
	readonly check: string;
}

/** The failure that the report of a test or a search names. */
export type NamedFailure = Pick<SearchFailure, "check" | "eventIndex">;

/** The named failure if its check fails in this run, or else the earliest one. */
export function findViolation(
	checks: readonly CheckResultView[],
	endUs: number,
	named?: NamedFailure,
): Violation | null {
	const violations = checks
		.filter(({ result }) => result === "failed")
		.map((check): Violation => {
			const event =
				check.id === named?.check ? check.evidence.find(({ index }) => index === named?.eventIndex) : undefined;
			const place = locateViolation(event === undefined ? check : { ...check, evidence: [event] });
			return { check: check.id, ...(place ?? { atUs: endUs, eventIndex: null }) };
		});
	return (
		violations.find(({ check }) => check === named?.check) ?? violations.sort((a, b) => a.atUs - b.atUs)[0] ?? null
	);
}

/** Shows a finished run at the named or the first violation, or else at its end. */
export async function seekFirstViolation(controller: RunController, named?: NamedFailure): Promise<void> {
	const endUs = controller.state.run.virtualUs;
	const end = await controller.queryLog("log.view", { atUs: endUs });
	controller.seek(findViolation(end?.checks ?? [], endUs, named)?.atUs ?? endUs);
}

/** Does so once a live run has finished. */
export function seekViolationAtEnd(controller: RunController, named: NamedFailure): void {
	const seekIfFinished = (): void => {
		if (!controller.state.run.finished) return;
		unsubscribe();
		void seekFirstViolation(controller, named);
	};
	const unsubscribe = controller.store.subscribe(seekIfFinished);
	seekIfFinished();
}
