/** Reads from the log who led at one time. */
import { roleResolver } from "../../../../../os/profiles.ts";
import type { RunController } from "../run-controller.ts";

/** @returns undefined if a query was cancelled or has failed */
export async function readLeaders(
	run: RunController,
	atUs: number,
	signal: AbortSignal,
): Promise<readonly number[] | undefined> {
	const { plan } = run;
	const [facts, state] = await Promise.all([
		run.queryLog("log.facts", { atUs, names: roleResolver.factNameIndexes(plan) }, signal),
		run.queryLog("log.view", { atUs }, signal),
	]);
	if (facts === undefined || state === undefined) return undefined;
	return [...roleResolver.resolve(plan, facts.entries, state.view.nodes).leaders].sort((a, b) => a - b);
}
