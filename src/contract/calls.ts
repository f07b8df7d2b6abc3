/**
 * The calls from the window to the lab service. Each has a request and a reply schema, validated at both ends.
 * Increment `contractVersion` for a change that an older peer would misread. Pure.
 */

import { branchNumber, type Infer, jobId, sessionId, text, z } from "../shared/encoding/schema.ts";
import { assignmentCalls } from "./assignment-calls.ts";
import { batchCalls } from "./batch-calls.ts";
import { causeCalls } from "./cause-calls.ts";
import { courseCalls } from "./course-calls.ts";
import { desktopCalls } from "./desktop-calls.ts";
import { editorCalls } from "./editor-calls.ts";
import { exportCalls } from "./export-calls.ts";
import { fileCalls } from "./file-calls.ts";
import { lessonCalls } from "./lesson-calls.ts";
import { jobView } from "./library-views.ts";
import { logCalls } from "./log-calls.ts";
import { ownLabCalls } from "./own-lab-calls.ts";
import { learnerCalls, progressCalls } from "./progress-calls.ts";
import { nodeCalls, runCalls } from "./run-calls.ts";
import { selfTestCalls } from "./self-test.ts";
import { sessionCalls } from "./session-calls.ts";
import { teachingCalls } from "./teaching-calls.ts";
import { termCalls } from "./term-calls.ts";

export const contractVersion = 7;

export const errorStackCharsMax = 16_384;

export const calls = {
	...runCalls,
	...logCalls,
	...lessonCalls,
	...courseCalls,
	...teachingCalls,
	...termCalls,
	...progressCalls,
	...learnerCalls,
	...assignmentCalls,
	...ownLabCalls,
	...editorCalls,
	...batchCalls,
	...causeCalls,
	...selfTestCalls,
	...desktopCalls,
	...nodeCalls,
	...sessionCalls,

	// --- long-running jobs; `job` pushes report their progress
	/** A session that is being recorded is verified up to its current position. */
	"jobs.verify": {
		request: z.strictObject({ session: sessionId, branch: branchNumber.nullable() }),
		reply: z.strictObject({ job: jobView }),
	},
	...exportCalls,
	/** Benchmarks shared memory against message passing on this computer. Joins a measurement in progress. */
	"jobs.coupling": { request: z.strictObject({}), reply: z.strictObject({ job: jobView }) },
	"jobs.cancel": { request: z.strictObject({ jobId }), reply: z.strictObject({ job: jobView }) },

	/** Writes an unexpected window error to the log; `advice` names the log file. */
	"errors.report": {
		request: z.strictObject({ stack: text(errorStackCharsMax) }),
		reply: z.strictObject({ advice: text(4_096) }),
	},

	...fileCalls,
} as const satisfies { readonly [call: string]: { readonly request: z.ZodType; readonly reply: z.ZodType } };

export type CallName = keyof typeof calls;
export type CallRequest<Name extends CallName> = Infer<(typeof calls)[Name]["request"]>;
export type CallReply<Name extends CallName> = Infer<(typeof calls)[Name]["reply"]>;
export const callNames = Object.keys(calls) as readonly CallName[];
