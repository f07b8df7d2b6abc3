/**
 * Handlers of the window actions. Their labels, shortcuts and menus are in src/contract/window-actions.ts.
 */

import { type WindowActionEntry, type WindowActionId, windowActions } from "../../../../contract/window-actions.ts";
import { isLost } from "../../../../drawing/flights.ts";
import type { Point } from "../../../../drawing/geometry/points.ts";
import { required } from "../../../../shared/errors.ts";
import type { AppController } from "../../../app/app-controller.ts";
import { openFileDialog } from "../../../app/import-files.ts";
import { nextSpeed } from "../../../maths/speed-scale.ts";
import { focusPanel } from "../../../parts/focus.ts";
import { sentence } from "../../../strings/words.ts";
import { strings } from "../../../strings.ts";
import { viewsForPlan } from "../../../views/registry.ts";
import { clockTool, selectTool } from "../state/commands/tool.ts";
import type { RunController } from "../state/run-controller.ts";
import { type EventsView, nextTimeBase, type RunTab, type SideView } from "../state/run-state.ts";
import { clusterStateOf, cutOffCommand, flattenActions } from "./actions.ts";
import { commandOrOffer } from "./free-play-actions.ts";
import { availableActions } from "./perform-action.ts";
import { writeNote } from "./write-note.ts";

type RunHandler = (run: RunController, app: AppController) => void;

/** Position below the focused row or button, for showing a rejection. */
function focusedPosition(): Point | undefined {
	const focused = document.activeElement;
	if (!(focused instanceof HTMLElement) || focused.closest("tr, button") === null) return undefined;
	const { x, bottom } = focused.getBoundingClientRect();
	return { x, y: bottom };
}

/**
 * Creates a handler that runs the selected item's action with this shortcut, or explains why the action is unavailable.
 */
const selectionShortcut =
	(key: string): RunHandler =>
	(run, app) => {
		const { selection } = run.state;
		if (selection?.kind !== "node" && selection?.kind !== "link" && selection?.kind !== "message") {
			app.notify("note", strings.keys.nothingSelected);
			return;
		}
		const action = flattenActions(availableActions(run, selection)).find((candidate) => candidate.key === key);
		if (action?.disabledReason !== undefined) app.showRejection(sentence(action.disabledReason), focusedPosition());
		else if (action?.line !== undefined) void commandOrOffer(app, run, action.line, focusedPosition());
		else
			app.notify(
				"note",
				selection.kind === "message" && isLost(selection.flight)
					? strings.keys.messageAlreadyLost
					: strings.keys.noAction,
			);
	};

const showTab =
	(tab: RunTab): RunHandler =>
	(run, app) => {
		if (tab === "branches") app.beside.close();
		if (tab === "services" && viewsForPlan(run.plan).length === 0) app.notify("note", strings.services.none);
		else run.panels.showTab(tab);
	};

const showEvents =
	(view: EventsView): RunHandler =>
	(run, app) => {
		if (view === "steps" && run.programNodes.length === 0) app.notify("note", strings.programSteps.noPrograms);
		else run.panels.showEvents(view);
		requestAnimationFrame(() => focusPanel(".tab-view"));
	};

const toggleTable: RunHandler = ({ panels, state }) => {
	panels.showCluster({ isTableShown: state.tab !== "cluster" || !state.isTableShown });
	requestAnimationFrame(() => focusPanel(".tab-view"));
};

const showSide =
	(side: SideView): RunHandler =>
	(run) => {
		run.panels.setSide(side);
		requestAnimationFrame(() => focusPanel());
	};

/** Also focuses the topology, so that the menu and inspect keys apply to the message rather than to a list row. */
const selectMessage =
	(step: 1 | -1): RunHandler =>
	(run) => {
		run.selection.selectNextMessage(step);
		if (run.state.selection?.kind === "message")
			document.querySelector<HTMLElement>(".topology-graph")?.focus({ preventScroll: true });
	};

function partitionSelectedNodes(run: RunController, app: AppController): void {
	if (run.state.picked.size === 0) return;
	const command = cutOffCommand([...run.state.picked], clusterStateOf(run.state));
	if ("line" in command) {
		void run.command(command.line);
		run.selection.pick([]);
	} else app.showRejection(sentence(command.disabledReason));
}

type RunActionId = Extract<(typeof windowActions)[number], { readonly modes: unknown }>["id"];

const runHandlers: { readonly [id in RunActionId]: RunHandler } = {
	togglePlay: (run) => void run.togglePlay(),
	stepEvent: (run) => void run.stepEvent(),
	stepBack: (run) => void run.stepBack(),
	stepMessage: (run) => void run.stepMessage(),
	nextTurningPoint: (run) => void (run.state.mode === "watching" ? run.watch.forward() : run.turningPoints.next()),
	previousTurningPoint: (run) => void (run.state.mode === "watching" ? run.watch.back() : run.turningPoints.previous()),
	watch: (run, app) => {
		app.beside.close();
		void run.watch.start();
	},
	stopWatching: (run) => run.watch.stop(),
	toStart: (run) => run.toStart(),
	toEnd: (run) => void run.toEnd(),
	faster: (run) => void run.setSpeed(nextSpeed(run.state.speed, 1)),
	slower: (run) => void run.setSpeed(nextSpeed(run.state.speed, -1)),
	newBranch: (run) => void run.fork(),
	undo: (run) => void run.commands.undo(),
	redo: (run) => void run.commands.redo(),
	endRun: (run) => void run.commands.end(),
	firstAction: selectionShortcut("x"),
	secondAction: selectionShortcut("z"),
	thirdAction: selectionShortcut("s"),
	selectForPartition: (run) => {
		if (run.state.selection?.kind === "node") run.selection.togglePicked(run.state.selection.node);
	},
	partition: partitionSelectedNodes,
	clockTool: ({ selection, state }) => {
		if (state.selection?.kind === "node") selection.showClock(state.selection.node);
		else selection.arm(clockTool);
	},
	palette: (_, app) => app.openDialog({ kind: "palette", line: "" }),
	previousMessage: selectMessage(-1),
	nextMessage: selectMessage(1),
	clearSelection: (run) => {
		// One press ends one thing, so the panel stays while there is a selection or a tool to drop.
		if (run.state.selection === null && run.selection.tool === selectTool) {
			const hasPanel = run.state.side !== "home";
			if (run.state.mode === "watching" && !hasPanel && run.story.store.get().open === null) run.watch.stop();
			else if (run.state.side !== "why") run.panels.setSide("home");
		}
		run.story.close();
		run.causes.release();
		run.selection.pick([]);
		void run.selection.select(null);
	},
	searchEvents: (run) => {
		run.panels.showEvents("all");
		requestAnimationFrame(() => document.getElementById("event-search")?.focus());
	},
	showCluster: showTab("cluster"),
	showTimeline: showTab("timeline"),
	showCharts: showTab("charts"),
	showEventsTab: showTab("events"),
	showServices: showTab("services"),
	showBranches: showTab("branches"),
	showRequests: showEvents("requests"),
	showSteps: showEvents("steps"),
	showTurningPoints: showEvents("turningPoints"),
	showNodes: toggleTable,
	showEvents: showEvents("all"),
	showInspector: showSide("selection"),
	showChecks: showEvents("checks"),
	showNotes: writeNote,
	showGuide: showSide("guide"),
	showWhatIf: showSide("whatIf"),
	changeTimeBase: (run) => run.panels.setTimeBase(nextTimeBase(run.state.timeBase)),
	export: (_, app) => app.openDialog({ kind: "export" }),
	measure: (run, app) => void app.batches.measurements.show(run.state.run),
	findFailure: (_, app) => app.openDialog({ kind: "search" }),
	switchMode: (run, app) => void app.freePlay.switchTo(run.plan.freePlay === undefined ? "freePlay" : "scenario", run),
	save: (run, app) => void app.sessionFile.save(run.state.run.session, { isSaveAs: false }),
	saveAs: (run, app) => void app.sessionFile.save(run.state.run.session, { isSaveAs: true }),
	verify: (run, app) => void app.jobs.verify(run.state.run.session),
};

const appHandlers: { readonly [id in Exclude<WindowActionId, RunActionId>]: (app: AppController) => void } = {
	toggleTheme: (app) => app.cycleTheme(),
	help: (app) => app.openHelp(),
	shortcuts: (app) => app.openDialog({ kind: "keys" }),
	newRun: (app) => app.goHome("labs"),
	open: (app) => void openFileDialog(app),
	about: (app) => void app.showAbout(),
};

/** The workbench has one drawing, and its run has neither branches nor a session. */
const workbenchActions: ReadonlySet<WindowActionId> = new Set([
	"togglePlay",
	"stepEvent",
	"stepBack",
	"stepMessage",
	"toStart",
	"toEnd",
	"faster",
	"slower",
	"firstAction",
	"secondAction",
	"thirdAction",
	"selectForPartition",
	"partition",
	"clockTool",
	"palette",
	"previousMessage",
	"nextMessage",
	"clearSelection",
]);

export function windowActionOf(id: WindowActionId): WindowActionEntry {
	return required(
		windowActions.find((action) => action.id === id),
		`the window action ${id}`,
	);
}

/** The run that an action applies to; null if there is none, or if its mode does not allow the action. */
function runFor({ state }: AppController, id: WindowActionId): RunController | null {
	// A browser can only download a copy.
	if ((id === "save" || id === "saveAs") && !state.hasOpenDialog) return null;
	const run = state.current ?? (workbenchActions.has(id) ? state.workbenchRun : null);
	return run === null || windowActionOf(id).modes?.includes(run.state.mode) === false ? null : run;
}

export const isWindowActionAvailable = (app: AppController, id: WindowActionId): boolean =>
	Object.hasOwn(appHandlers, id) || runFor(app, id) !== null;

/** @returns false if the action is not available */
export function runWindowAction(app: AppController, id: WindowActionId): boolean {
	if (Object.hasOwn(appHandlers, id)) {
		appHandlers[id as keyof typeof appHandlers](app);
		return true;
	}
	const run = runFor(app, id);
	if (run === null) return false;
	runHandlers[id as RunActionId](run, app);
	return true;
}

/** Window actions whose label contains every word of `query`, for the palette. */
export function findWindowActions(query: string): readonly (typeof windowActions)[number][] {
	const words = query.toLowerCase().split(/\s+/).filter(Boolean);
	const isMatch = ({ id, text }: Pick<WindowActionEntry, "id" | "text">): boolean =>
		id !== "palette" && words.every((word) => text.toLowerCase().includes(word));
	return words.length === 0 ? [] : windowActions.filter(isMatch);
}
