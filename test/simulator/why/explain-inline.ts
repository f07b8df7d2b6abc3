/** Explains a run on the test's own thread, without a session file. */

import { readFileSync } from "node:fs";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { executeInline } from "../../../src/engine/run/headless-run.ts";
import { Explainer } from "../../../src/engine/why/explainer.ts";
import { explanationBlocks } from "../../../src/engine/why/explanation-text.ts";
import { questionOf, withStory } from "../../../src/engine/why/failure-story.ts";
import { type ObservedRun, observedRun, type RunInput } from "../../../src/engine/why/observed-run.ts";
import type { SavedRun } from "../../../src/engine/why/saved-run.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { registry, serviceTables } from "../../../src/os/registry.ts";
import type { ExplainedFailure, ExplainedFault, Explanation } from "../../../src/shared/batch/explanation.ts";
import { parseScheduled } from "../../../src/shared/command/command-grammar.ts";
import type { LabOverrides } from "../../../src/shared/lab/compile.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { ToldRun } from "../../support/runs/told-run.ts";

export const incident = (name: string): string =>
	readFileSync(new URL(`../../fixtures/incidents/${name}.yaml`, import.meta.url), "utf8");

interface RunOptions extends LabOverrides {
	readonly seed?: number;
	/** For a lab with programs, whose text alone gives no plan. */
	readonly plan?: Plan;
	/** Commands with their times, as if typed during the run. */
	readonly typed?: readonly string[];
	/** Off by default, because it takes up to 12 more runs. */
	readonly triesOtherValues?: boolean;
}

export function saveRun(labText: string, options: RunOptions = {}): SavedRun {
	const { seed = 1, typed = [], triesOtherValues = false, plan: given, ...overrides } = options;
	const plan = given ?? labPlan("lab", overrides, labText);
	const commands = typed.map((line) => ({ ...parseScheduled(line, plan), origin: "user" as const }));
	const kernel = new Kernel({ plan, seed, commands, executor: new InlineExecutor(registry) });
	kernel.advance({ untilUs: plan.untilUs });
	kernel.close();
	return {
		plan,
		labText,
		seed,
		commands,
		untilUs: plan.untilUs,
		eventCount: kernel.log.eventCount,
		digest: kernel.log.digest(),
		omitsOtherValues: !triesOtherValues,
	};
}

export function explainSaved(
	saved: SavedRun,
	onRun?: (run: ObservedRun, input: RunInput) => void,
	{ seeksCures = true } = {},
): Explanation {
	const explainer = new Explainer(serviceTables, saved);
	const experiments = explainer.experiments();
	let step = experiments.next();
	while (step.done !== true) {
		const job = step.value.trials[0]!;
		const input = explainer.inputOf(job);
		const isSkipped = !seeksCures && job.trial.kind === "change";
		const run = isSkipped ? null : executeInline(engineContext, observedRun(serviceTables, input));
		if (run !== null) onRun?.(run, input);
		step = experiments.next([run]);
	}
	return explainer.result(step.value);
}

export const explain = (labText: string, options?: RunOptions): Explanation => explainSaved(saveRun(labText, options));

/** The same run, for its stories. */
export const toldRunOf = ({ plan, seed, commands, untilUs }: SavedRun): ToldRun =>
	new ToldRun(plan, { seed, untilUs, commands: commands.map(({ atUs, line }) => `${atUs}us ${line}`) });

/** The failures with their stories, as the command line has them. */
export function withStories({ failures, ...rest }: Explanation, run: ToldRun): Explanation {
	return { ...rest, failures: failures.map((failure) => withStory(failure, run.tell(questionOf(failure)), run.plan)) };
}

const linesOf = (faults: readonly ExplainedFault[]): readonly string[] => faults.map(({ line }) => line);

export function briefly({ check, causes, notNeeded, remedies }: ExplainedFailure) {
	return {
		check,
		causes: causes.map(linesOf),
		notNeeded: linesOf(notNeeded),
		settings: remedies.map(({ setting }) => setting),
	};
}

export function wordsOf(explanation: Explanation): string {
	const paragraphs = explanationBlocks(explanation).flatMap((block) => [
		...block.paragraphs,
		...block.decisions,
		...block.measurements,
	]);
	return paragraphs.flatMap(({ text, items = [] }) => [text, ...items]).join("\n");
}
