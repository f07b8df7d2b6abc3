/**
 * A check has its history or anomaly only at the end of the run. They are remembered, so that they stay when a click
 * moves the time back.
 */
import { useEffect } from "react";
import { useRun } from "../../../parts/context.ts";
import type { CheckResultView } from "../../../state/contract-types.ts";
import type { RunController } from "../state/run-controller.ts";

const checksAtEnd = new WeakMap<RunController, Map<string, CheckResultView>>();

export function useEndEvidence<Kind extends "history" | "anomaly">(
	check: CheckResultView,
	kind: Kind,
): CheckResultView[Kind] | undefined {
	const run = useRun();
	useEffect(() => {
		if (check[kind] !== undefined)
			checksAtEnd.set(run, (checksAtEnd.get(run) ?? new Map<string, CheckResultView>()).set(check.id, check));
	}, [run, check, kind]);
	return check[kind] ?? checksAtEnd.get(run)?.get(check.id)?.[kind];
}
