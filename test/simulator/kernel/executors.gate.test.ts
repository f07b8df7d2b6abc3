/**
 * The threads executor produces the same log as the inline one, byte for byte. Uses random labs, faults, seeds and
 * ring sizes, including large messages, crashes and restarts. Set `QUORATE_CASES=2000` for a long search.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Executor } from "../../../src/core/executor.ts";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { ThreadsExecutor } from "../../../src/main/threads/nodes/threads-executor.ts";
import { registry } from "../../../src/os/registry.ts";
import type { RandomLab } from "../../support/kernel/random-lab.ts";
import { randomLabWithRules } from "../../support/kernel/random-rules.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { builtThreads } from "../../support/threads/built-threads.ts";

const caseCount = Number(process.env.QUORATE_CASES ?? 15);
const timeoutMs = 300_000 + caseCount * 3_000;

function runToFingerprint({ plan, seed }: RandomLab, executor: Executor, sliceUs = plan.untilUs): string {
	const kernel = new Kernel({ plan, seed, executor });
	for (let us = sliceUs; us < plan.untilUs; us += sliceUs) kernel.advance({ untilUs: us });
	kernel.advance({ untilUs: plan.untilUs });
	const fingerprint = `${kernel.log.eventCount} ${kernel.log.digest()}`;
	kernel.close();
	return fingerprint;
}

const ringBytes = fc.constantFrom(256, 1_024, 16_384, 262_144);

test(
	"threads and inline give the same digest for any ring size and slice length",
	async () => {
		await fc.assert(
			fc.property(
				randomLabWithRules(4),
				ringBytes,
				ringBytes,
				fc.integer({ min: 5_000, max: 250_000 }),
				async (lab, inboxBytes, outboxBytes, sliceUs) => {
					const threads = new ThreadsExecutor({ files: builtThreads, inboxBytes, outboxBytes });
					const threaded = runToFingerprint(lab, threads, sliceUs);
					await threads.closed;
					expect(threaded).toBe(runToFingerprint(lab, new InlineExecutor(registry)));
				},
			),
			{ numRuns: caseCount, seed: 20_263 },
		);
	},
	timeoutMs,
);

test("a trigger hits the same leader at the same time with threads as inline", async () => {
	const story = [
		"when facts raft.leader >= 1 wait 1us crash leader of server-* for 300ms",
		"when facts raft.leader >= 2 slow leader of server-* 1000x for 200ms",
	];
	const lab = { plan: { ...labPlan("leader-election", { story }), untilUs: 1_500_000 }, seed: 1 };
	const threads = new ThreadsExecutor({ files: builtThreads });
	const threaded = runToFingerprint(lab, threads, 33_333);
	await threads.closed;
	expect(threaded).toBe(runToFingerprint(lab, new InlineExecutor(registry)));
});
