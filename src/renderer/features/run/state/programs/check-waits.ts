/** Where the programs wait when a check fails. Each answer takes a rerun, so the editor and the panels share it. */
import { citationsOfDelay } from "../../../../../shared/check/violation.ts";
import type { WaitNote } from "../../../../../shared/check/wait-note.ts";
import type { CheckResultView } from "../../../../state/contract-types.ts";
import type { RunController } from "../run-controller.ts";

const queriesByRun = new WeakMap<RunController, Map<string, Promise<readonly WaitNote[]>>>();

const noNotes: Promise<readonly WaitNote[]> = Promise.resolve([]);

export function readWaits(run: RunController, check: CheckResultView | undefined): Promise<readonly WaitNote[]> {
	if (check?.result !== "failed" || run.programNodes.length === 0) return noNotes;
	const { requests, untilUs } = citationsOfDelay(check);
	const question = { requests: [...requests], untilUs };
	const key = JSON.stringify(question);
	const queries = queriesByRun.get(run) ?? new Map<string, Promise<readonly WaitNote[]>>();
	const query = queries.get(key) ?? run.queryLog("log.waits", question).then((reply) => reply?.notes ?? []);
	queriesByRun.set(run, queries.set(key, query));
	return query;
}
