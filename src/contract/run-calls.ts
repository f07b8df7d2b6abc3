/** Calls that describe labs, start and control runs, and inspect their nodes. Pure. */

import { commandOwners } from "../shared/command/command-owners.ts";
import {
	branchNumber,
	commandText,
	count,
	emptyObject,
	labId,
	list,
	nodeIndex,
	portableSessionId,
	runId,
	sessionId,
	signedUs,
	text,
	timeUs,
	z,
} from "../shared/encoding/schema.ts";
import { controlMarks } from "../shared/events/control-mark.ts";
import { kind } from "../shared/events/event-kind.ts";
import { plannedFaultsMax } from "../shared/events/planned-fault.ts";
import { attachmentBytesMax } from "../shared/plan/attachments.ts";
import { attachedSourceCharsMax } from "../shared/program/attached-files.ts";
import { threadUsage } from "../shared/thread-usage.ts";
import { sessionLinkId } from "../teaching/lesson/progress/action-log.ts";
import { guideCharsMax } from "./editor-calls.ts";
import { labDescription, labSummary } from "./library-views.ts";
import { ownLabId } from "./own-lab-calls.ts";
import { detail, messageShapes, messageType, plan, runView, speed } from "./views.ts";

/** Long enough to name every node of a large cluster. */
const commandLine = commandText.min(1);
const runRequest = z.strictObject({ runId });
/** A lab that is not built in: the one stored with a run, or a user's lab file. */
const labSource = z.union([runId, ownLabId]);
/** Options that only a search sets. A new run that is like its result keeps them. */
const searchOverrides = { withoutScenario: z.boolean().optional(), invariants: list(text(200), 1_000).optional() };
const runReply = z.strictObject({ run: runView });

/** Stop condition of `runs.runUntil`, evaluated after each of the kernel's time windows. */
const waitFor = z.discriminatedUnion("kind", [
	z.strictObject({ kind: z.literal("checkFails") }),
	/** A node publishes that it is the leader. */
	z.strictObject({ kind: z.literal("leader") }),
	z.strictObject({ kind: z.literal("event"), event: kind, node: text(63).nullable() }),
]);

export const runCalls = {
	// --- labs
	/**
	 * `invalid` lists the lab files that cannot be used, with the reason. Those with `lab` are in the library, and can be
	 * edited.
	 */
	"labs.list": {
		request: emptyObject,
		reply: z.strictObject({
			labs: list(labSummary, 10_000),
			invalid: list(z.strictObject({ file: text(1_024), problem: text(4_096), lab: labId.optional() }), 100),
		}),
	},
	/** A hint that the user is about to start a run, whose threads can load meanwhile. */
	"labs.prepare": { request: emptyObject, reply: emptyObject },
	/**
	 * `guide` is Markdown, or empty; `text` is the lab file. `sourceId` selects the lab of that source instead of the
	 * built-in one. `guideFrom` is `program` if an old session has no guide and the identical built-in lab supplies it.
	 */
	"labs.describe": {
		request: z.strictObject({ lab: labId, sourceId: labSource.optional() }),
		reply: z.strictObject({
			lab: labDescription,
			guide: text(1_048_576),
			guideFrom: z.enum(["lab", "program"]),
			text: text(8_388_608),
		}),
	},
	/** Warnings to show before a run starts, about settings and scenario commands (`story`) that would have no effect. */
	"labs.warnings": {
		request: z.strictObject({
			lab: labId,
			sourceId: labSource.optional(),
			variant: text(63).nullable(),
			parameters: z.record(text(63), text(1_024)),
			untilUs: timeUs.nullable(),
			story: list(commandLine, 1_000),
			freePlay: z.boolean().optional(),
			...searchOverrides,
		}),
		reply: z.strictObject({ warnings: list(text(4_096), 1_000) }),
	},

	// --- runs: lifecycle
	"runs.start": {
		request: z.strictObject({
			lab: labId,
			/** Use the lab from this source instead of the built-in lab with that id. */
			sourceId: labSource.optional(),
			variant: text(63).nullable(),
			/** Null selects the default seed. */
			seed: z.union([z.int().min(0), z.literal("random")]).nullable(),
			/** Unparsed values, such as `servers: "7"`. */
			parameters: z.record(text(63), text(1_024)),
			untilUs: timeUs.nullable(),
			detail,
			/** The scenario: scheduled commands such as `6s crash web-3`. */
			story: list(commandLine, 1_000),
			speed,
			startPaused: z.boolean(),
			exploreRaces: z.boolean(),
			freePlay: z.boolean().optional(),
			...searchOverrides,
			/** Null: named after the lab or the lesson, the variant and the time. */
			session: portableSessionId.nullable(),
			/** The lesson that the run belongs to. */
			lessonTitle: text(200).optional(),
			/**
			 * A temporary run: not listed, not counted against the limit of live runs, and without an end. It is deleted by
			 * `runs.stop`, when its window disconnects, and on shutdown. `session` is ignored.
			 */
			scratch: z.boolean().optional(),
			/** With `scratch`: a run of the workbench. It ends with the lab, and its lab can be tested. */
			workbench: z.boolean().optional(),
			/** A lab file's text, compiled in place of `lab` or `sourceId`. Its modules are references from the editor. */
			labText: text(attachedSourceCharsMax).optional(),
			/** It tries a cure, which the name of the session says. */
			isFix: z.boolean().optional(),
			/** The guide that belongs to `labText`. */
			guide: text(guideCharsMax).optional(),
		}),
		reply: runReply,
	},
	"runs.list": { request: emptyObject, reply: z.strictObject({ runs: list(runView, 256) }) },
	/** Opens a recorded branch for viewing. `salvage` opens the provably intact part of a damaged file. */
	"runs.open": {
		request: z.strictObject({ session: sessionId, branch: branchNumber, salvage: z.boolean() }),
		reply: runReply,
	},
	/** The plan (topology, names, checks) and the shapes of message bodies. Both are constant for a run. */
	"runs.describe": { request: runRequest, reply: z.strictObject({ run: runView, plan, bodies: messageShapes }) },
	/**
	 * A run's overrides of its lab, in the format of the new-run form. `story` is the scenario; `untilUs` is null if the
	 * run ends with the lab.
	 */
	"runs.setup": {
		request: runRequest,
		reply: z.strictObject({
			variant: text(63),
			parameters: z.record(text(63), text(1_024)),
			untilUs: timeUs.nullable(),
			story: list(commandLine, 100_000),
			freePlay: z.boolean().optional(),
			...searchOverrides,
		}),
	},
	/** Runs the lab, seed and commands of a saved branch into a new session, and pauses where that branch stopped. */
	"runs.rerun": { request: z.strictObject({ session: sessionId, branch: branchNumber }), reply: runReply },
	/**
	 * Repeats a run into a new session, with another variant or other parameters but the same seed and the user's commands
	 * (see `carryOver`). Replies when it has paused at the time that the original has reached. `labText` replaces the
	 * original's; see `Fix`.
	 */
	"runs.whatIf": {
		request: z.strictObject({
			runId,
			variant: text(63),
			parameters: z.record(text(63), text(1_024)),
			labText: text(attachedSourceCharsMax).optional(),
			/** It tries a cure, which the name of the session says. */
			isFix: z.boolean().optional(),
			speed,
		}),
		reply: runReply,
	},
	/** Resumes an interrupted recording. With `startPaused`, replies when the run has caught up with it. */
	"runs.continue": {
		request: z.strictObject({ session: sessionId, branch: branchNumber, speed, startPaused: z.boolean() }),
		reply: runReply,
	},
	/**
	 * Starts a new branch at `atUs`, beginning with `commands`; the original is kept. The branch belongs to the same
	 * session, so forking a live run ends its recording. With `separate`, the branch gets its own file and the original
	 * run continues.
	 *
	 * A scratch run can only be forked with `separate`. Its commands at `atUs` are included, and at its present time also
	 * the scheduled ones. Without `untilUs` the fork ends with the lab, or one lab duration after `atUs` if that has
	 * passed.
	 */
	"runs.fork": {
		request: z.strictObject({
			runId,
			atUs: timeUs,
			/** Command lines without a time, applied at `atUs`. */
			commands: list(commandLine, 1_000),
			untilUs: timeUs.nullable(),
			separate: z.boolean(),
			speed,
			startPaused: z.boolean(),
		}),
		/** `refusals`: the reasons for rejected commands, if the branch starts paused. A session with an owner has a `linkId`. */
		reply: z.strictObject({ run: runView, refusals: list(text(4_096), 1_000), linkId: sessionLinkId.optional() }),
	},
	/** The calls that are still repeating this run, such as `runs.fork`, fail with `cancelled`. */
	"runs.cancelReplays": { request: runRequest, reply: emptyObject },
	/** Ends a live run. It remains viewable, unless it is a scratch run. */
	"runs.stop": { request: runRequest, reply: runReply },
	/**
	 * Subscribes this window to the run's `status`, `lines` and `paused` pushes. Reference-counted with `runs.unwatch`.
	 */
	"runs.watch": { request: runRequest, reply: emptyObject },
	"runs.unwatch": { request: runRequest, reply: emptyObject },

	// --- runs: time
	"runs.play": { request: runRequest, reply: emptyObject },
	"runs.pause": { request: runRequest, reply: emptyObject },
	/** Advances by one handler, command or network event. */
	"runs.stepEvent": { request: runRequest, reply: emptyObject },
	/** Advances until a message is delivered. */
	"runs.stepMessage": { request: runRequest, reply: emptyObject },
	"runs.setSpeed": { request: z.strictObject({ runId, speed }), reply: emptyObject },
	/** Plays until `untilUs` or `waitFor`, whichever comes first, and pauses. */
	"runs.runUntil": {
		request: z.strictObject({
			runId,
			untilUs: timeUs.nullable(),
			waitFor: waitFor.nullable(),
			/** Ignores the selected speed until the run pauses. */
			isFullSpeed: z.boolean().optional(),
		}),
		reply: emptyObject,
	},
	/** The faults and repairs that a live run will apply at a known time. None for the run of a lesson. */
	"runs.plannedFaults": {
		request: runRequest,
		reply: z.strictObject({
			faults: list(
				z.strictObject({
					atUs: timeUs,
					kind,
					mark: z.enum(controlMarks),
					isSpeedUp: z.boolean().optional(),
					subject: text(1_024),
					owner: z.enum(commandOwners),
				}),
				plannedFaultsMax,
			),
		}),
	},
	"runs.toEnd": { request: runRequest, reply: emptyObject },
	/**
	 * Receives the bytes of a file, in base64, for a later command of this run or of a branch of it (see `askLine`). The
	 * session keeps them only once a command names them. Fails with `usage` if the session has no room for them.
	 */
	"runs.attach": {
		request: z.strictObject({ runId, data: z.base64().max(4 * Math.ceil(attachmentBytesMax / 3)) }),
		reply: z.strictObject({ id: text(64) }),
	},
	/**
	 * Issues one command line. Replies once it has taken effect, or immediately if it is scheduled for later.
	 * @returns its time, its canonical form, and the reason if it was rejected (otherwise empty)
	 */
	"runs.command": {
		request: z.strictObject({ runId, line: commandLine, atUs: timeUs.nullable() }),
		reply: z.strictObject({ atUs: timeUs, line: commandText, refusal: text(65_536) }),
	},
} as const;

export const nodeCalls = {
	/**
	 * The state of a node. For a recorded run or a past time, the run is re-executed up to `atUs`; null means the present
	 * of a live run.
	 */
	"nodes.inspect": {
		request: z.strictObject({ runId, node: nodeIndex, atUs: timeUs.nullable() }),
		reply: z.strictObject({
			atUs: timeUs,
			/** Memory by service, as plain data; null if the node is down. */
			services: z.record(z.string(), z.unknown()).nullable(),
			/** The drives, distinguishing synced from unsynced data. */
			disks: z.unknown(),
			wallUs: signedUs,
			skewUs: signedUs,
			/** How often the node has read its time of day since it started; null if it is down. */
			wallReads: count.nullable(),
			/**
			 * Pending timers, earliest first. `dueUs` assumes the node's current clock rate. Null if the lab service does not
			 * report them.
			 */
			timers: list(z.strictObject({ name: text(1_024), dueUs: timeUs }), 10_000).nullable(),
			timersOmitted: count,
			/**
			 * Messages queued for the node because it is paused, or the run stopped between simultaneous events. `atUs` is
			 * the arrival time.
			 */
			inbox: list(
				z.strictObject({ from: z.int(), sequence: z.int(), name: z.int(), type: messageType.optional(), atUs: timeUs }),
				10_000,
			).nullable(),
			inboxOmitted: count,
			/** Null for a past time, and if the node has no thread. */
			thread: threadUsage.nullable(),
		}),
	},
} as const;
