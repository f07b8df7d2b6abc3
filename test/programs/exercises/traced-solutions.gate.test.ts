/**
 * The lines that Quorate shows for the model solutions, against the recorded events and the source text. The deep tier
 * takes every exercise and more seeds.
 */
import { describe, expect, test } from "vitest";
import { compile } from "../../../src/engine/run/lab-text.ts";
import { readStep } from "../../../src/main/log-queries/steps/step-details.ts";
import { registry } from "../../../src/os/registry.ts";
import { firstSeeds, isDeep, sample } from "../../support/depth.ts";
import { placeOf, TracedRun } from "../../support/programs/traced-run.ts";
import { exerciseLab, exerciseNames, solutionOf } from "./exercise-cases.ts";

/** Reading values makes a copy of its own, so only some steps are asked for them. */
const valueStepsMax = isDeep ? 100 : 10;

describe.each(["javascript", "python"] as const)("%s", (language) => {
	describe.each(sample(exerciseNames, ["raft", "at-most-once"] as const))("%s", (name) => {
		test.each(firstSeeds(1, 5))("seed %i: every step is traced with its real effects", async (seed) => {
			const source = solutionOf(name, language);
			const sourceLines = source.split("\n");
			const { plan } = compile(exerciseLab(name, source, language), registry, {});
			const run = new TracedRun(plan, { seed });
			const { context, lines } = run;
			const steps = run.index.stepsOf(null).filter(({ node }) => plan.nodes[node]?.name !== "judge");
			const valueInterval = Math.ceil(steps.length / valueStepsMax);
			let sendCount = 0;
			try {
				for (const [ordinal, span] of steps.entries()) {
					const step = placeOf(span);
					const where = JSON.stringify(step);
					const { stops, sends, problem } = await lines.ofStep(context, step);
					// A model solution has no reason to differ, and a tracer that always said so would show nothing.
					expect(problem, where).toBeNull();
					const { sent } = await readStep(context, span);
					expect(
						sends.map(({ to }) => to),
						where,
					).toEqual(sent.map(({ to }) => to));
					for (const [index, { position }] of sends.entries()) {
						const stop = stops[position ?? -1];
						if (stop === undefined || !stop.path.startsWith(name) || "in_reply_to" in JSON.parse(sent[index]!.body))
							continue;
						expect(sourceLines[stop.line - 1], where).toMatch(/node\.(send|call)\b/);
						sendCount++;
					}
					if (ordinal % valueInterval !== 0 || stops.length === 0) continue;
					const values = await lines.valuesAt(context, { step, position: stops.length - 1 });
					expect(values, where).toMatchObject({ problem: null, values: expect.stringMatching(/^\{/) });
				}
				expect(sendCount).toBeGreaterThan(0);
			} finally {
				run.close();
			}
		});
	});
});
