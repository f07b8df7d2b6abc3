/** Runs a plan, and keeps both what the account of the run claims and the independent count of its work. */

import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { RunAccount } from "../../../src/main/run/run-account.ts";
import { registry } from "../../../src/os/registry.ts";
import { kindId, readUs, recordAtWord, recordKindWord } from "../../../src/shared/events/event-record.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { commandOf, type MatrixCase } from "./matrix-cases.ts";
import type { Unit } from "./work-ledger.ts";
import { observeWork } from "./work-truth.ts";

/** What the account says of one time. */
export interface Claim {
	readonly atUs: number;
	/** How much of the run it knew: `atUs` in a live run, and all of it in a replay. */
	readonly reachedUs: number;
	readonly health: ReturnType<RunAccount["healthAt"]>;
}

export interface ObservedCase {
	/** As of the end of the run. */
	readonly units: readonly Readonly<Unit>[];
	readonly claims: readonly Claim[];
	readonly finalClaim: Claim;
}

/** A prime, so that the times of the claims fall into different phases of the services' periods. */
const claimCount = 41;

export function observeCase(plan: Plan, one: Omit<MatrixCase, "lab">): ObservedCase {
	const kernel = new Kernel({ plan, seed: one.seed, executor: new InlineExecutor(registry) });
	if (one.fault !== null) kernel.command(commandOf(one.fault), one.fault.atUs);
	for (const { atUs, line } of one.typed ?? []) kernel.command(line, atUs);
	const observed = observeKernel(kernel, one);
	kernel.close();
	return observed;
}

/**
 * @param kernel has the case's fault among its commands, and has not advanced yet
 * @throws Error if the fault is refused, because the case would then test nothing
 */
export function observeKernel(kernel: Kernel, { fault, untilUs }: Omit<MatrixCase, "lab">): ObservedCase {
	const units = observeWork(kernel);
	const account = new RunAccount(kernel.plan, registry);
	kernel.log.observe(account);
	if (fault !== null) {
		kernel.log.observe({
			onEvent(words, start) {
				const isRefusal = words[start + recordKindWord] === kindId("commandRefused");
				if (isRefusal && readUs(words, start + recordAtWord) === fault.atUs)
					throw new Error(`“${fault.line}” was refused`);
			},
		});
	}
	const claim = (atUs: number, reachedUs: number): Claim => ({
		atUs,
		reachedUs,
		health: account.healthAt({ atUs, reachedUs }),
	});
	const timesUs = Array.from({ length: claimCount }, (_, step) => Math.floor((untilUs * (step + 1)) / claimCount));
	const live = timesUs.map((atUs) => {
		kernel.advance({ untilUs: atUs + 1 });
		return claim(atUs, atUs);
	});
	const replayed = timesUs.slice(0, -1).map((atUs) => claim(atUs, untilUs));
	return { units, claims: [...live, ...replayed], finalClaim: claim(untilUs, untilUs) };
}
