/**
 * A run is a function of lab, seed and commands: for random labs, faults and seeds, the log must not depend on how the
 * run is advanced. Set `QUORATE_CASES=5000` for a long search.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel, type RecordedCommand } from "../../../src/core/kernel.ts";
import { chatter } from "../../../src/os/chatter/chatter.ts";
import type { RandomLab } from "../../support/kernel/random-lab.ts";
import { randomLabWithRules, randomRule } from "../../support/kernel/random-rules.ts";

const caseCount = Number(process.env.QUORATE_CASES ?? 30);
const registry = new Map([[chatter.name, chatter]]);

function inlineKernel({ plan, seed }: RandomLab, commands: readonly RecordedCommand[] = []): Kernel {
	return new Kernel({ plan, seed, executor: new InlineExecutor(registry), commands });
}

function fingerprint(kernel: Kernel): string {
	return `${kernel.log.eventCount} ${kernel.log.digest()}`;
}

function runAtOnce(lab: RandomLab): string {
	const kernel = inlineKernel(lab);
	kernel.advance({ untilUs: lab.plan.untilUs });
	return fingerprint(kernel);
}

test("the same lab and seed give the same digest when run at once, in slices or step by step", async () => {
	await fc.assert(
		fc.property(randomLabWithRules(6), fc.integer({ min: 1, max: 7_000 }), (lab, sliceUs) => {
			const expected = runAtOnce(lab);
			expect(runAtOnce(lab)).toBe(expected);

			const sliced = inlineKernel(lab);
			for (let us = 0; us < lab.plan.untilUs; us += sliceUs) sliced.advance({ untilUs: us });
			sliced.advance({ untilUs: lab.plan.untilUs });
			expect(fingerprint(sliced)).toBe(expected);

			const stepped = inlineKernel(lab);
			for (let steps = 0; steps < 500; steps++) stepped.step(lab.plan.untilUs);
			stepped.advance({ untilUs: lab.plan.untilUs });
			expect(fingerprint(stepped)).toBe(expected);
		}),
		{ numRuns: caseCount, seed: 20_261 },
	);
});

test("a run with interactive commands replays from its recorded commands", async () => {
	const lines = fc.oneof(
		fc.constantFrom("crash n0", "restart n0", "pause n1", "resume n1", "heal all", "restart n1", 'ask n0 "hm"'),
		randomRule({ hasDisk: false }),
	);
	await fc.assert(
		fc.property(
			randomLabWithRules(5),
			fc.array(fc.tuple(fc.integer({ min: 0, max: 40_000 }), fc.integer({ min: 0, max: 3 }), lines), { maxLength: 6 }),
			(lab, actions) => {
				const live = inlineKernel(lab);
				for (const [waitUs, steps, line] of actions) {
					live.advance({ untilUs: Math.min(lab.plan.untilUs, live.nowUs + waitUs) });
					for (let i = 0; i < steps; i++) live.step(lab.plan.untilUs);
					live.command(line);
					if (steps % 2 === 1 && live.commandUs < lab.plan.untilUs) live.applyDueCommands();
				}
				live.advance({ untilUs: lab.plan.untilUs });
				const replay = inlineKernel(lab, live.commands);
				replay.advance({ untilUs: lab.plan.untilUs });
				expect(fingerprint(replay)).toBe(fingerprint(live));
			},
		),
		{ numRuns: Math.ceil(caseCount / 2), seed: 20_262 },
	);
});
