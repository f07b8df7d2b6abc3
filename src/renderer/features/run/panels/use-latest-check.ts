/** The evidence of a failure lies before it, and must stay in view when a click moves the time back to it. */
import { useEffect, useState } from "react";
import { useRun, useRunState } from "../../../parts/context.ts";
import type { CheckResultView } from "../../../state/contract-types.ts";
import type { RunController } from "../state/run-controller.ts";

interface Query {
	readonly key: string;
	readonly checks: Promise<readonly CheckResultView[] | undefined>;
}

/** All checks of a run share one query. */
const queries = new WeakMap<RunController, Query>();

function readLatestChecks(run: RunController, key: string): Query["checks"] {
	const known = queries.get(run);
	if (known?.key === key) return known.checks;
	const checks = run.queryLog("log.view", { atUs: run.state.run.virtualUs }).then((view) => view?.checks);
	queries.set(run, { key, checks });
	return checks;
}

/** The check if it has failed by the displayed time, or else its result at the latest time of a run that stands still. */
export function useLatestCheck(check: CheckResultView): CheckResultView {
	const run = useRun();
	const key = useRunState(({ run: { mode, virtualUs, finished } }) =>
		mode === "running" ? null : `${virtualUs} ${finished}`,
	);
	const [latest, setLatest] = useState<{
		readonly run: RunController;
		readonly checks?: readonly CheckResultView[] | undefined;
	}>();
	useEffect(() => {
		let isCurrent = true;
		if (key !== null) void readLatestChecks(run, key).then((checks) => isCurrent && setLatest({ run, checks }));
		return () => {
			isCurrent = false;
		};
	}, [run, key]);
	if (check.result === "failed" || latest?.run !== run) return check;
	return latest.checks?.find(({ id }) => id === check.id) ?? check;
}
