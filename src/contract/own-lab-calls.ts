/** Calls for user-supplied lab files, which are opened like sessions and may change while open. Pure. */
import { bytes, count, durationUs, type Infer, labId, text, z } from "../shared/encoding/schema.ts";
import { taskEdits, taskLimits } from "../teaching/design-task/task-edits.ts";

/** Assigned by the lab service and valid until it exits. */
export const ownLabId = z.string().regex(/^o[1-9]\d{0,9}$/);
export const ownLabBytesMax = 4_000_000;
export const ownLabsMax = 16;

export const ownLabView = z.strictObject({
	own: ownLabId,
	/** File name. */
	file: text(255),
	/** The last valid version, which can be run; null if there is none yet. */
	lab: z.strictObject({ id: labId, title: text(4_096), durationUs }).nullable(),
	/** Incremented on each change of the file. */
	version: count,
	/** Errors in the current file, one per line, with line and column. Empty if it is valid. */
	problem: text(4_096),
});

export type OwnLabView = Infer<typeof ownLabView>;

const taskSource = z.strictObject({ labText: text(ownLabBytesMax), edits: taskEdits });
const neighbourOutcome = z.enum(["passed", "failed", "invalid", "untested"]);
const neighbour = z.strictObject({ id: z.string(), label: z.string(), outcome: neighbourOutcome });

export const ownLabCalls = {
	/** Opens a file that was dropped on the window or selected in a browser. With `own`, it replaces that lab. */
	"ownLabs.open": {
		request: z.strictObject({ own: ownLabId.nullable(), name: text(255), bytes: bytes(ownLabBytesMax) }),
		reply: z.strictObject({ lab: ownLabView }),
	},
	/**
	 * Tests the neighbours of a lab that passes its task. The reply's edits fill empty starting values, and clear the
	 * lab's own faults that were selected by default and that it does not survive.
	 */
	"editor.tryTask": {
		request: taskSource,
		reply: z.strictObject({ edits: taskEdits, neighbours: z.array(neighbour), startPasses: z.boolean() }),
	},
	/** Looks for one more fault that breaks a neighbour, but not the lab. `fault` is its id in the form. */
	"editor.findTaskFault": {
		request: taskSource.extend({ neighbour: text(200) }),
		reply: z.strictObject({
			triedCount: count,
			found: z.strictObject({ fault: z.string(), evidence: z.string() }).nullable(),
		}),
	},
	/** The lab and the form of a task in the library. The error `usage` says why the form cannot show it. */
	"editor.readTask": { request: z.strictObject({ lesson: labId }), reply: taskSource },
	/**
	 * Makes a design task from a lab, and adds it to the library if the lab passes it and the starting design fails.
	 * Otherwise the error `usage` says what to change. Edits from `editor.readTask` update their lesson instead.
	 */
	"editor.makeTask": {
		request: taskSource.extend({
			/** Gives the lesson's id. */
			name: text(taskLimits.titleChars),
			/** What to do if the library has a lesson with that id. `ask` replies `taken`, before any test. */
			ifTaken: z.enum(["ask", "replace", "keepBoth"]),
		}),
		reply: z.discriminatedUnion("kind", [
			z.strictObject({ kind: z.literal("taken"), lesson: labId }),
			/** The levels that the starting design passes have the weight 0. The edits are those for the next save. */
			z.strictObject({ kind: z.literal("saved"), lesson: labId, startLevelCount: count, edits: taskEdits }),
		]),
	},
} as const;
