/** The work of a search that pool threads do. They compile each lab once, and execute the engine's runs. */

import { LRUCache } from "lru-cache";
import { compile } from "../../engine/run/lab-text.ts";
import type { SeedSetup } from "../../engine/search/search-setup.ts";
import { labOverridesOf } from "../../engine/search/search-setup.ts";
import type { CheckedRun, Trial, TriedSeed } from "../../engine/search/seed-search.ts";
import { runReportedSeed, trialRun } from "../../engine/search/seed-search.ts";
import { registry, serviceTables } from "../../os/registry.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { toQuorateError } from "../files/unknown-error.ts";
import { isSandboxFull } from "../sandbox/memory-budget.ts";
import { type CancelFlag, untilCancelled } from "./cancel-flag.ts";
import { executeHeadless } from "./headless-executor.ts";

/** Plain data, because every chunk carries it to a thread. */
export type JobSetup = Omit<SeedSetup, "plan">;

const plans = new LRUCache<string, Plan>({ max: 4 });

function withPlan(job: JobSetup): SeedSetup {
	const plan = plans.get(job.id) ?? compile(job.lab, registry, labOverridesOf(job.spec)).plan;
	plans.set(job.id, plan);
	return { ...job, plan };
}

interface PoolJob {
	readonly search: JobSetup;
	readonly cancelFlag: CancelFlag;
}

export function runTrial({
	search,
	trial,
	cancelFlag,
}: PoolJob & { readonly trial: Trial }): Promise<CheckedRun | null> {
	return executeHeadless(untilCancelled(trialRun(serviceTables, withPlan(search), trial), cancelFlag));
}

export async function searchSeed({ search, cancelFlag }: PoolJob, index: number): Promise<TriedSeed> {
	try {
		const runs = runReportedSeed(serviceTables, withPlan(search), search.spec.firstSeed + index);
		return await executeHeadless(untilCancelled(runs, cancelFlag));
	} catch (error) {
		const { code, message } = toQuorateError(error);
		if (code === "cancelled" || isSandboxFull(error)) throw error;
		// One seed that hits a bug must not end the search.
		return { status: "error", reason: message };
	}
}
