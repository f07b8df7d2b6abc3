/** Stands in for requests: the next synchronisation of each running client, once a period. Pure. */

import type { WorkDeclaration } from "../../shared/health/work.ts";
import type { Source } from "../../shared/narration/narration.ts";
import { closeWhenPaused, configOf, declarePeerDemand, isRunning } from "../common/work.ts";
import { readTimeConfig, timeSyncService } from "./config.ts";
import { clockSet } from "./fact-names.ts";
import { roundTripMeasure } from "./time-sync.ts";

export const synchronisationWorkId = "time-sync.synchronisation";

/** One lost message delays a synchronisation by a period, and does no harm. */
const patiencePeriods = 2;

export const timeSyncWork: WorkDeclaration = (run, openBook) => {
	const [server = -1, ...clients] = run.nodesOf(timeSyncService);
	const { algorithm, periodUs, timeoutUs } = configOf(run, { node: server, service: timeSyncService }, readTimeConfig);
	const book = openBook({
		id: synchronisationWorkId,
		noun: { one: "synchronisation", many: "synchronisations" },
		success: { one: "succeeded", many: "succeeded" },
		askerWord: "of",
		patienceUs: patiencePeriods * periodUs + timeoutUs,
	});
	closeWhenPaused(run, book);
	declarePeerDemand(run, book, timeSyncService);
	const expectNext = ({ node }: Source): void => {
		if (clients.includes(node) && isRunning(run, node)) book.begin(node, { afterUs: periodUs });
	};
	const onSynchronised = (_value: unknown, source: Source): void => {
		book.end(source.node, "served");
		expectNext(source);
	};
	run.onFault(expectNext);
	// With NTP, a client whose earlier sample is better leaves its clock as it is.
	if (algorithm === "berkeley") run.onFact(clockSet, onSynchronised);
	else run.onMeasured(roundTripMeasure, onSynchronised);
};
