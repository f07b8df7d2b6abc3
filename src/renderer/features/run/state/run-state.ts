/** The window's state for one run (time cursor, snapshots, selection and layout) with pure selectors. */

import type { PagedEvent } from "../../../../contract/event-page.ts";
import type { BranchSummary } from "../../../../contract/log-calls.ts";
import type { RunMode } from "../../../../contract/window-actions.ts";
import { initialOrder, type LaneOrder } from "../../../../drawing/event-timeline/lanes.ts";
import type { Point } from "../../../../drawing/geometry/points.ts";
import type { CommandOwner } from "../../../../shared/command/command-owners.ts";
import type { ControlMark } from "../../../../shared/events/control-mark.ts";
import type { PlannedFault } from "../../../../shared/events/planned-fault.ts";
import { isEndless, timeScaleUs } from "../../../../shared/plan/free-play.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import type { CausalCone, ConeMessageSide, ConeSide } from "../../../../shared/projection/causal-cone.ts";
import type { ConeRings } from "../../../../shared/projection/cone-rings.ts";
import { type NodeRoles, noNodeRoles } from "../../../../shared/projection/node-roles.ts";
import type { BranchOrigin, NumberedNote } from "../../../../shared/session/note-pins.ts";
import type { SelectedToken } from "../../../../shared/view/shelves.ts";
import type { Speed } from "../../../maths/speed-scale.ts";
import type {
	BranchView,
	EventNeighbour,
	FlightView,
	LineView,
	NoteView,
	RunView,
	StateSnapshot,
} from "../../../state/contract-types.ts";

/** An item that commands can target. */
export type Target =
	/** `group` is the name of the clicked group, if that stands for its first node. */
	| { readonly kind: "node"; readonly node: number; readonly group?: string }
	| { readonly kind: "link"; readonly link: number }
	/** A message in flight, as it was when selected. */
	| { readonly kind: "message"; readonly flight: FlightView };

/** A flow or line that stands for several links, or runs through hidden switches. */
export interface LinksTarget {
	readonly kind: "links";
	readonly links: readonly number[];
	readonly name: string;
	readonly points?: readonly Point[];
}

export type Selection =
	| Target
	| LinksTarget
	| { readonly kind: "event"; readonly index: number }
	| { readonly kind: "check"; readonly id: string }
	/** A turning point, or a step from a fault to its failure. Its nodes are marked while its time is displayed. */
	| { readonly kind: "step"; readonly atUs: number; readonly text: string; readonly nodes: readonly number[] }
	| null;

/** Only a comparison has `terminal` and `differences`. */
const fixedTabs = ["cluster", "timeline", "charts", "events", "services", "terminal", "differences"] as const;

const filePrefix = "file:";

/** The editor of a file on the one computer. The path is encoded, because a tab's name becomes part of an element's id. */
export type FileTab = `${typeof filePrefix}${string}`;

export const tabOfFile = (path: string): FileTab => `${filePrefix}${encodeURIComponent(path)}`;
export const isFileTab = (tab: RunTab): tab is FileTab => tab.startsWith(filePrefix);
export const pathOfTab = (tab: FileTab): string => decodeURIComponent(tab.slice(filePrefix.length));

/** Joins the tab row when it is shown, and stays until the user closes it. */
export type ClosableTab = "branches" | FileTab;

/** The view that fills the main area. */
export type RunTab = (typeof fixedTabs)[number] | ClosableTab;

export const isClosable = (tab: RunTab): tab is ClosableTab => !fixedTabs.some((fixed) => fixed === tab);

/** The list in the Events tab. */
export type EventsView = "turningPoints" | "requests" | "steps" | "checks" | "all";

/** What the side column holds. `home` is the terminal if it is open, and otherwise the summary. */
export type SideView = "home" | "selection" | "why" | "whatIf" | "notes" | "guide";

export const timeBases = ["true", "local", "causal", "vector"] as const;
/** The clock on the timeline's horizontal axis. */
export type TimeBase = (typeof timeBases)[number];

export function nextTimeBase(timeBase: TimeBase): TimeBase {
	return timeBases[timeBases.indexOf(timeBase) + 1] ?? timeBases[0];
}

/** The timeline's span follows the length of the run, suits the messages at the time cursor, or is the user's own. */
export type ZoomMode = "wholeRun" | "closeUp" | "manual";

/** The selected event with its direct causal neighbours. */
export interface EventDetail {
	readonly event: PagedEvent;
	readonly neighbours: readonly EventNeighbour[];
}

/** The causal cone of the selected event: its causes (past) and effects (future), which all views highlight. */
export interface Causality {
	/** Index of the selected event. */
	readonly index: number;
	/** Event indexes; may be incomplete, see `truncated`. */
	readonly past: ReadonlySet<number>;
	readonly future: ReadonlySet<number>;
	/** The nodes, links and messages that these events touch. */
	readonly cone: CausalCone;
	/** The part of the cone that drawings highlight. */
	readonly rings: ConeRings;
	/** The event is a fault or a repair, so `past` has only its command. */
	readonly isInjected?: boolean;
	readonly truncated: boolean;
}

/** Starts another run, which first replays this one. */
export type RunOperation = "forking" | "undoing" | "redoing" | "repeating";

/** What the window showed before an Undo. */
export interface UndoneStep extends Pick<RunState, "cursorUs"> {
	readonly branch: number;
	readonly wasLive: boolean;
	/** The commands that were undone. */
	readonly lines: readonly string[];
}

export interface RunState {
	readonly run: RunView;
	readonly plan: Plan;
	/** The latest snapshot pushed by a live run. */
	readonly present: StateSnapshot | null;
	/** The snapshot to draw: the present, or the state at `cursorUs`. */
	readonly shown: StateSnapshot | null;
	/** `shown`, throttled for lists and panels (`snapshot-feed.ts`). */
	readonly listed: StateSnapshot | null;
	/** The past time being viewed; null for the present of a live run. */
	readonly cursorUs: number | null;
	/** Grows whenever the displayed time jumps instead of playing on, and when `runAhead` ends. */
	readonly seekCount: number;
	/** `seekCount` when `shown` was requested. */
	readonly shownSeekCount: number;
	/** After a seek, a view still shows the earlier time. */
	readonly isOutdated: boolean;
	/** The run is advancing at full speed to a time that the user has selected. */
	readonly runAhead: { readonly fromUs: number; readonly toUs: number } | null;
	readonly isReplaying: boolean;
	/** The user came to the displayed time by a step from event to event. */
	readonly isStepping: boolean;
	/** A timeline is in view, and shows its close-up. */
	readonly isCloseUp: boolean;
	/** The time at which the run last paused because the user had left it alone. */
	readonly unattendedUs: number | null;
	readonly speed: Speed;
	/** Measured simulation seconds per wall-clock second. */
	readonly paceRatio: number;
	/** `performance.now()` when `shown` arrived. */
	readonly shownMs: number;
	/** Recent lines of output from the run. */
	readonly lines: readonly LineView[];
	readonly selection: Selection;
	/** The thing in the drawing through which the user has selected an event. Several can share one event. */
	readonly selectedToken?: SelectedToken | undefined;
	/** Nodes selected for a partition. */
	readonly picked: ReadonlySet<number>;
	readonly detail: EventDetail | null;
	readonly causality: Causality | null;
	readonly positions: ReadonlyMap<number, Point>;
	readonly lanes: LaneOrder;
	readonly tab: RunTab;
	/** In the order of their opening. */
	readonly openTabs: readonly ClosableTab[];
	/** Cluster shows tables in place of the drawing. */
	readonly isTableShown: boolean;
	readonly eventsView: EventsView;
	/** Title of the selected service view; empty for the first. */
	readonly serviceView: string;
	/** Markdown. A lesson's experiment, which replaces the lab's own in free play. */
	readonly lessonExperiment: string | null;
	readonly isExperimentDismissed: boolean;
	readonly side: SideView;
	readonly timeBase: TimeBase;
	/** The user prefers single events to the nodes' states in the timeline. */
	readonly isEveryEventChosen: boolean;
	readonly search: string;
	/** Author name for reports. Never persisted, because students share laptops. */
	readonly handedInBy: string;
	/** Faults over the whole run, for the scrubber. */
	readonly marks: readonly FaultMark[];
	/** Number of older faults missing from `marks`. */
	readonly marksOmitted: number;
	/** Faults and repairs that are due later. Updated together with `marks`, so that each is in one of the two. */
	readonly plannedFaults: readonly PlannedFault[];
	readonly branches: readonly BranchView[];
	readonly branchSummaries: readonly BranchSummary[];
	/** Of the whole session. */
	readonly notes: readonly NoteView[];
	/** They tell which notes this branch inherits. */
	readonly branchOrigins: readonly BranchOrigin[];
	/** The notes that have a time in this branch, ascending. */
	readonly pinnedNotes: readonly NumberedNote<NoteView>[];
	/** Set only by `RunController.enter`. While watching, the cursor stays in the record, even at a live run's present. */
	readonly mode: RunMode;
	/** Leaders and suspected nodes, as published by the services. */
	readonly nodeRoles: NodeRoles;
	/** The slow operation in progress. Set only by `BusyIndicator`. */
	readonly busy: RunOperation | "reading" | null;
	/** Progress (0 to 1) of the operation's replay, once that has taken a while. */
	readonly replayRatio: number | null;
	/** Where Redo leads, latest last. A new command empties it. */
	readonly undone: readonly UndoneStep[];
	/** Progress (0 to 1) of the first read of the log. */
	readonly readRatio: number | null;
	/** A query has met a damaged part of the session file. */
	readonly isDamaged: boolean;
	/** The first event that differs from the compared run. */
	readonly divergence: { readonly index: number; readonly atUs: number } | null;
}

export interface FaultMark {
	readonly index: number;
	readonly atUs: number;
	readonly kind: string;
	/** Null for commands and other requests. */
	readonly mark: ControlMark | null;
	readonly isSpeedUp?: boolean | undefined;
	/** Set for a change of a link's settings. */
	readonly link?: number | undefined;
	/** Set for the request that gives a crowd another rate. */
	readonly load?: { readonly perSecond: number; readonly owner: CommandOwner | null } | undefined;
	readonly node: number;
	readonly text: string;
}

export function initialRunState(run: RunView, plan: Plan): RunState {
	return {
		run,
		plan,
		present: null,
		shown: null,
		listed: null,
		cursorUs: run.kind === "live" ? null : 0,
		seekCount: 0,
		shownSeekCount: 0,
		isOutdated: false,
		runAhead: null,
		isReplaying: false,
		isStepping: false,
		isCloseUp: false,
		unattendedUs: null,
		speed: plan.freePlay?.speed ?? 1,
		paceRatio: 0,
		shownMs: 0,
		lines: [],
		selection: null,
		picked: new Set(),
		detail: null,
		causality: null,
		positions: new Map(),
		lanes: initialOrder(plan.nodes.length),
		tab: "cluster",
		openTabs: [],
		isTableShown: false,
		eventsView: "turningPoints",
		serviceView: "",
		lessonExperiment: null,
		isExperimentDismissed: false,
		side: "home",
		timeBase: "true",
		isEveryEventChosen: false,
		search: "",
		handedInBy: "",
		marks: [],
		marksOmitted: 0,
		plannedFaults: [],
		branches: [],
		notes: [],
		branchOrigins: [],
		pinnedNotes: [],
		mode: "working",
		nodeRoles: noNodeRoles,
		busy: null,
		replayRatio: null,
		undone: [],
		branchSummaries: [],
		readRatio: null,
		isDamaged: false,
		divergence: null,
	};
}

export function isPlaying({ run, cursorUs, isReplaying }: RunState): boolean {
	return cursorUs === null ? run.mode === "running" : isReplaying;
}

/** Whether the run is paused, or plays slowly enough to read the drawing's details. */
export function isSlowMotion(state: RunState): boolean {
	return !isPlaying(state) || (state.runAhead === null && state.speed !== "max" && state.speed < 1);
}

export function isRunningAhead({ run, runAhead }: RunState): boolean {
	return runAhead !== null && run.mode === "running";
}

/** Whether a new run is still loading its threads, so that no node has booted. */
export function isStarting({ run }: Pick<RunState, "run">): boolean {
	const isActive = run.kind === "live" && (run.mode === "running" || run.mode === "paused");
	return isActive && run.virtualUs === 0 && run.events === 0;
}

/** Whether the run has finished and its final state is displayed. */
export function isAtEnd(state: RunState): boolean {
	const { run, shown } = state;
	return run.finished && (shown?.view.virtualUs ?? 0) >= run.virtualUs - 1;
}

/** A run without an end gets a longer time axis once it has covered this share. */
const horizonFillRatio = 0.9;
/** In real time. On the axis of a much longer scenario, a run would not be seen to move. */
const firstHorizonUsMax = 120_000_000;

/** Where time axes end: with the run or, if it has no end, somewhat after its present. It doubles, and so seldom moves. */
export function horizonUs({ run, plan }: Pick<RunState, "run" | "plan">): number {
	if (!isEndless(run)) return run.untilUs;
	const speed = plan.freePlay?.speed ?? "max";
	const watchedUs = speed === "max" ? Number.POSITIVE_INFINITY : Math.max(1, speed) * firstHorizonUsMax;
	let endUs = Math.max(1, Math.min(timeScaleUs(plan), watchedUs));
	while (run.virtualUs > endUs * horizonFillRatio) endUs *= 2;
	return endUs;
}

/** Compares message identity, ignoring the position on the route. */
export function isSameFlight(a: FlightView, b: FlightView): boolean {
	return a.from === b.from && a.sequence === b.sequence && a.copy === b.copy && a.to === b.to;
}

/** The displayed time. */
export function shownUs({ cursorUs, run, shown }: RunState): number {
	return cursorUs ?? shown?.view.virtualUs ?? run.virtualUs;
}

/** The displayed time, throttled for lists and panels. */
export function listedUs({ cursorUs, run, listed }: RunState): number {
	return cursorUs ?? listed?.view.virtualUs ?? run.virtualUs;
}

/** Causal relation of an event to the selected one; undefined if concurrent or if no event is selected. */
export function coneSideOfEvent(causality: Causality | null, index: number): ConeMessageSide | "self" | undefined {
	if (causality === null) return undefined;
	if (index === causality.index) return "self";
	return causality.past.has(index) ? "past" : causality.future.has(index) ? "future" : undefined;
}

/** Causal relation of a work span to the selected event; "both" if it starts in its past and ends in its future. */
export function coneSideOfWork(
	causality: Causality | null,
	work: { readonly startIndex: number; readonly finishIndex: number },
): ConeSide | undefined {
	const startSide = coneSideOfEvent(causality, work.startIndex);
	const endSide = coneSideOfEvent(causality, work.finishIndex);
	const isPast = startSide === "past" || endSide === "past" || endSide === "self";
	const isFuture = startSide === "future" || startSide === "self" || endSide === "future";
	if (isPast && isFuture) return "both";
	return isPast ? "past" : isFuture ? "future" : undefined;
}

/** A live run counts every event, but the past is read from a session, which may be saved with less detail. */
function detailShown({ run, cursorUs }: Pick<RunState, "run" | "cursorUs">): RunState["run"]["detail"] {
	return run.kind === "live" && cursorUs === null ? "full" : run.detail;
}

export const isLoadKnown = (state: Pick<RunState, "run" | "cursorUs">): boolean => detailShown(state) === "full";
export const areMessagesKnown = (state: Pick<RunState, "run" | "cursorUs">): boolean =>
	detailShown(state) !== "summary";
