/** Repeats the failure that a search found, and saves it as a session. Thread: main. */

import { compile } from "../../engine/run/lab-text.ts";
import { labOverridesOf, type SearchSetup } from "../../engine/search/search-setup.ts";
import { registry } from "../../os/registry.ts";
import { deserialiseError } from "../../shared/errors.ts";
import type { LabOverrides } from "../../shared/lab/compile.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { SearchFailure, SearchSpec } from "../../shared/search/search-spec.ts";
import { LabRun } from "../run/lab-run.ts";
import { defaultTask, newSession } from "../run/options.ts";

type RunToSave = Pick<SearchFailure, "seed" | "commands" | "check" | "isAddedInvariant" | "reducedScenario">;

/** With the failure's seed, these give the failing run. */
export function failureOverrides(spec: SearchSpec, failure: RunToSave): LabOverrides {
	const { commands, check, isAddedInvariant, reducedScenario } = failure;
	return {
		...labOverridesOf(spec),
		...(reducedScenario !== undefined && { withoutScenario: true }),
		story: [...(reducedScenario ?? spec.story), ...commands],
		invariants: isAddedInvariant ? [check] : [],
	};
}

export interface SaveTarget {
	readonly path: string;
	readonly replaces: boolean;
	/** Saves an unfinished run that stops at this time. */
	readonly stopUs?: number | undefined;
}

/**
 * @param recordedPlan the plan of the failing run, if it holds the output of real processes and so cannot be compiled
 * @throws QuorateError `session-exists`, `disk-full`
 */
export async function saveFailure(
	{ lab, spec, limits }: SearchSetup,
	failure: RunToSave,
	{ path, replaces, stopUs }: SaveTarget,
	recordedPlan?: Plan,
): Promise<void> {
	const plan = recordedPlan ?? compile(lab, registry, failureOverrides(spec, failure)).plan;
	const { seed } = failure;
	const task = defaultTask({
		plan,
		seed,
		executor: limits.watchdogMs === undefined ? {} : { watchdogMs: limits.watchdogMs },
	});
	const session = newSession({
		plan,
		seed,
		labText: lab.text,
		guide: lab.guide,
		detail: "full",
		executor: task.executor.name,
		createdMs: Date.now(),
	});
	const run: LabRun = new LabRun(
		{
			...task,
			startPaused: stopUs !== undefined,
			recording: { kind: "at-once", target: { kind: "create", path, session, replaces } },
		},
		{ onMessage: (message) => message.kind === "paused" && message.reason === "until" && run.send({ kind: "stop" }) },
	);
	if (stopUs !== undefined) run.send({ kind: "runUntil", untilUs: stopUs });
	const { recordingFailure } = await run.outcome;
	if (recordingFailure !== null) throw deserialiseError(recordingFailure);
}
