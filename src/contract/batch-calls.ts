/**
 * Calls for sweeps, measurements, searches and tests, together called batches. Each works on the lab of an open run, and
 * runs as a job, which `jobs.cancel` stops. Pure.
 */

import { offeredQuestion, question, shellLine } from "../shared/batch/question.ts";
import { sweepLayout, sweepRow } from "../shared/batch/sweep-row.ts";
import { sweepSpec } from "../shared/batch/sweep-spec.ts";
import {
	commandText,
	count,
	type Infer,
	index,
	jobId,
	list,
	runId,
	text,
	ticket,
	timeUs,
	z,
} from "../shared/encoding/schema.ts";
import { attachedSourceCharsMax } from "../shared/program/attached-files.ts";
import { faultKinds } from "../shared/search/fault-kinds.ts";
import { searchFailure, searchProgress, searchResult, searchSpec } from "../shared/search/search-spec.ts";
import { curve } from "../shared/view/curve.ts";
import { jobView } from "./library-views.ts";
import { manualCommandsMax } from "./log-calls.ts";
import { runView, speed } from "./views.ts";

export const sweepPageRowsMax = 1_000;

/** A hash of the lab, the specification and the simulator. Batches with the same id have the same results. */
const batchId = z.string().regex(/^[0-9a-f]{64}$/);
/** The latest job that worked on a batch. It has no id if it ran before Quorate was last closed. */
const batchJobView = jobView.pick({ state: true, error: true }).extend({ jobId: jobId.nullable() });
export type BatchJobView = Infer<typeof batchJobView>;

const batchFields = { batch: batchId, job: batchJobView, warnings: list(text(100_000), 1_000) };

const sweepView = z.strictObject({ ...batchFields, spec: sweepSpec, layout: sweepLayout, rowCount: count });
export type SweepView = Infer<typeof sweepView>;

/** `result` is null until the search has found a failure or tried all seeds. */
const searchView = z.strictObject({
	...batchFields,
	spec: searchSpec,
	progress: searchProgress,
	result: searchResult.nullable(),
});
export type SearchView = Infer<typeof searchView>;

const labText = text(attachedSourceCharsMax);
const startReply = z.strictObject({ batch: batchId });

export const batchCalls = {
	/** The user's commands in a run, as lines for a sweep of its lab. They name attachments as a scenario does. */
	"sweeps.givenCommands": {
		request: z.strictObject({ runId }),
		reply: z.strictObject({ lines: list(commandText, manualCommandsMax) }),
	},
	/** The same sweep again joins the running job, continues after the finished runs, or has its results at once. */
	"sweeps.start": { request: z.strictObject({ runId, spec: sweepSpec }), reply: startReply },
	/**
	 * The latest sweep of the run's lab, with one page of rows. The page follows the `known` rows if they are of this
	 * sweep.
	 */
	"sweeps.read": {
		request: z.strictObject({ runId, known: z.strictObject({ batch: batchId, rowCount: count }).nullable() }),
		reply: z.strictObject({ sweep: sweepView.nullable(), rows: list(sweepRow, sweepPageRowsMax) }),
	},
	/** Repeats one run of a sweep to its end, in a new session. */
	"sweeps.open": { request: z.strictObject({ batch: batchId, index, speed }), reply: z.strictObject({ run: runView }) },
	/** The CSV file of a finished sweep, for `files.save`. */
	"sweeps.export": { request: z.strictObject({ batch: batchId }), reply: z.strictObject({ ticket }) },

	/** The questions that fit the run's lab, and the lines of its shell that have run tasks, the latest first. */
	"measurements.offer": {
		request: z.strictObject({ runId }),
		reply: z.strictObject({ questions: list(offeredQuestion, 3), lines: list(shellLine.shape.line, 100) }),
	},
	/**
	 * Repeated like `sweeps.start`. It takes the lab's settings and a line's files from the run. `sessionArguments` make
	 * the command line take the same files.
	 */
	"measurements.start": {
		request: z.strictObject({ runId, question, seeds: z.int().min(1).max(100) }),
		reply: startReply.extend({ sessionArguments: list(text(100), 4) }),
	},
	/** `curve` is null until a run has finished. */
	"measurements.read": {
		request: z.strictObject({ batch: batchId }),
		reply: z.strictObject({ job: batchJobView, done: count, total: count, curve: curve.nullable() }),
	},
	/** Like `sweeps.open`, for a run of the point with this count. */
	"measurements.open": {
		request: z.strictObject({ batch: batchId, count, speed }),
		reply: z.strictObject({ run: runView }),
	},
	"measurements.export": { request: z.strictObject({ batch: batchId }), reply: z.strictObject({ ticket }) },

	/** The checks and kinds of faults that this search would use, with its defaults resolved. */
	"searches.preview": {
		request: z.strictObject({ runId, spec: searchSpec }),
		reply: z.strictObject({
			checks: list(z.strictObject({ id: text(1_024), shows: text(100_000) }), 10_000),
			kinds: list(z.enum(faultKinds), faultKinds.length),
		}),
	},
	/** Repeated like `sweeps.start`. */
	"searches.start": { request: z.strictObject({ runId, spec: searchSpec }), reply: startReply },
	/** The latest search of the run's lab. */
	"searches.read": {
		request: z.strictObject({ runId }),
		reply: z.strictObject({ search: searchView.nullable() }),
	},
	/** Repeats the failure in a new session, and pauses just after the violation. */
	"searches.open": { request: z.strictObject({ batch: batchId, speed }), reply: z.strictObject({ run: runView }) },

	/**
	 * The workbench's search. Its results are not saved, so the same test again joins the running job or starts from the
	 * first seed.
	 */
	"tests.start": {
		request: z.strictObject({ runId, spec: searchSpec }),
		reply: z.strictObject({ test: searchView }),
	},
	/** Tests the lab of an earlier test, such as at a level of an exercise. Works after the run has been replaced. */
	"tests.startAnother": {
		request: z.strictObject({ batch: batchId, spec: searchSpec }),
		reply: z.strictObject({ test: searchView }),
	},
	/** Tests a design against its task. Both are texts. @throws QuorateError `lab-invalid` if the design is refused */
	"tests.startDesign": {
		request: z.strictObject({ task: labText, design: labText }),
		reply: z.strictObject({ test: searchView }),
	},
	/** Sentences on the open settings with which a failed run of a design's test passes. */
	"tests.findRemedies": {
		request: z.strictObject({ task: labText, design: labText, seed: count, commands: searchFailure.shape.commands }),
		reply: z.strictObject({ remedies: z.array(z.string()) }),
	},
	/** Like `searches.open`, but for a report that has outlived its test. The lab's scenario has the faults. */
	"tests.open": {
		request: z.strictObject({ labText, seed: count, atUs: timeUs, speed }),
		reply: z.strictObject({ run: runView }),
	},
	/** Works after the run has been replaced. */
	"tests.read": { request: z.strictObject({ batch: batchId }), reply: z.strictObject({ test: searchView }) },
} as const;
