/** Calls that find the causes of a run's failures with `quorate why`, and run it without one of them. Pure. */

import { stepKinds } from "../shared/batch/explanation.ts";
import { commandOwners } from "../shared/command/command-owners.ts";
import { commandText, count, type Infer, list, runId, text, timeUs, z } from "../shared/encoding/schema.ts";
import { attachedSourceCharsMax } from "../shared/program/attached-files.ts";
import { proof } from "../shared/story/story-agreement.ts";
import { runView } from "./views.ts";

const listedMax = 10_000;
const sentence = text(65_536);

/** A command by its time and its canonical line; see `givesCommand`. */
const timedCommand = z.strictObject({ atUs: timeUs, line: commandText });
/** `firings` are the commands that a trigger or a line with a leader gave in this run. */
const faultCommand = timedCommand.extend({ firings: list(timedCommand, listedMax).optional() });
export type FaultCommand = Infer<typeof faultCommand>;
const faults = list(faultCommand.extend({ owner: z.enum(commandOwners) }), listedMax);

/** What is wrong at the displayed time. */
const symptoms = z.strictObject({
	/** The ids of the failed checks. */
	checks: list(text(1_024), listedMax),
	/** When the outage began, as `Outage.fromUs`; null if there is none. */
	outageSinceUs: timeUs.nullable(),
	/** It has ended, so later faults do not change its cause. */
	isOutageOver: z.boolean().optional(),
});
export type Symptoms = Infer<typeof symptoms>;

const step = z.strictObject({
	kind: z.enum(stepKinds),
	atUs: timeUs,
	text: sentence,
	nodes: list(count, listedMax),
	index: count.nullable(),
	isLasting: z.boolean().optional(),
});

/** See `Fix`. */
const fix = z.strictObject({
	variant: text(63),
	parameters: z.record(text(63), text(1_024)),
	labText: text(attachedSourceCharsMax).nullable(),
	before: sentence,
	after: sentence,
	name: sentence,
});

/** The lab's own fix if that cures a failure, or else the cheapest confirmed cure; see `Remedy`. */
const cure = z.strictObject({
	/** In the words of the lab's options. */
	name: sentence,
	/** Empty if it has none; see `Price.text`. */
	price: sentence,
	recoveredUs: timeUs.nullable(),
	/** Null if no run can be started with it. */
	fix: fix.nullable(),
});

/** A failure whose experiments have found at least one answer; see `ExplainedFailure`. */
const failureCauses = z.strictObject({
	/** Null for an outage. */
	check: text(1_024).nullable(),
	/** For an outage, the kind of work that it is about; see `Failure.witness`. */
	work: z.strictObject({ noun: sentence, hasFailed: z.boolean() }).nullable(),
	title: sentence,
	atUs: timeUs,
	/** Each set suffices, and none of its faults can be left out. Empty if no fault is to blame. */
	causes: list(faults, listedMax),
	/** Those of the only cause without which the run is not healthy either. */
	persistsWithout: faults.optional(),
	/** See `ExplainedFailure`. */
	allowance: sentence.optional(),
	notNeeded: faults,
	/** Those of `notNeeded` without which the failure is much smaller. */
	worsening: faults,
	failsWithoutFaults: z.boolean(),
	cure: cure.nullable(),
	steps: list(step, listedMax),
	omittedStepCount: count.optional(),
	/** What its story must agree with. Unset if the experiments have shown nothing that still holds. */
	proof: proof.optional(),
});
export type FailureCauses = Infer<typeof failureCauses>;

export const causesView = z.strictObject({
	failures: list(failureCauses, listedMax),
	runCount: count,
	/** The search has not begun, because another one is under way. */
	isQueued: z.boolean().optional(),
	/** Why the experiments did not finish. `withheld`: the run is a lesson's, or has hidden faults. */
	obstacle: z.enum(["runLimit", "cancelled", "notRepeated", "tooLarge", "processes", "withheld", "damaged"]).nullable(),
});
export type CausesView = Infer<typeof causesView>;

export const causeCalls = {
	/**
	 * Explains the symptoms that a run has at `atUs`, by running it again. `causes` pushes bring the answers so far.
	 * Cancelling the call ends the experiments.
	 */
	"causes.find": { request: z.strictObject({ runId, atUs: timeUs, symptoms }), reply: causesView },
	/**
	 * Starts a paused branch of the same session that lacks one fault and its repairs, and has all other commands. Like
	 * `runs.fork`, it ends the recording of a live run.
	 */
	"causes.branchWithout": {
		request: z.strictObject({ runId, fault: faultCommand }),
		reply: z.strictObject({ run: runView }),
	},
} as const;
