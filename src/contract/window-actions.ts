/**
 * The table of window actions. It drives key bindings, the shortcut list, the command palette and the desktop menus.
 * The handlers are in src/renderer/features/run/actions/window-actions.ts. Pure.
 */

export const actionGroups = ["time", "selection", "views", "lists", "sessions"] as const;
export type ActionGroup = (typeof actionGroups)[number];

/** What the user does with a run. Watching only moves through the record, and comparing has no side column. */
export const runModes = ["working", "watching", "comparing"] as const;
export type RunMode = (typeof runModes)[number];
/** The modes that have a side column. */
export const singleRunModes: readonly RunMode[] = ["working", "watching"];

/** An item in the menus of the desktop application. */
export interface MenuEntry {
	readonly title: string;
	/** In Electron's accelerator syntax. */
	readonly accelerator?: string;
	/** Overrides `accelerator` on Windows. */
	readonly windowsAccelerator?: string;
}

export interface WindowActionEntry {
	readonly id: string;
	readonly text: string;
	readonly group: ActionGroup;
	/** As displayed in the shortcut list: `.`, `Space`, `Ctrl K`. */
	readonly keys?: readonly string[];
	/**
	 * Actions with the same value share one row in the shortcut list: `stage` for the main views, `side` for the side
	 * panels.
	 */
	readonly line?: "stage" | "side" | "message";
	/** Set if the action applies to the displayed run. In other modes, it has no key and is in no menu. */
	readonly modes?: readonly RunMode[];
	readonly menu?: MenuEntry;
}

export const windowActions = [
	{ id: "togglePlay", text: "Play or pause", group: "time", keys: ["Space"], modes: runModes },
	{ id: "stepEvent", text: "Next event", group: "time", keys: ["."], modes: runModes },
	{ id: "stepBack", text: "Step back", group: "time", keys: [","], modes: runModes },
	{ id: "stepMessage", text: "Next delivery", group: "time", keys: ["m"], modes: runModes },
	{ id: "nextTurningPoint", text: "Next turning point", group: "time", keys: ["PgDn"], modes: runModes },
	{ id: "previousTurningPoint", text: "Previous turning point", group: "time", keys: ["PgUp"], modes: runModes },
	{ id: "watch", text: "Watch from the start", group: "time", modes: runModes },
	{ id: "stopWatching", text: "Stop watching", group: "time", modes: ["watching"] },
	{ id: "toStart", text: "Go to start", group: "time", keys: ["Home"], modes: runModes },
	{ id: "toEnd", text: "Go to live, or to the end", group: "time", keys: ["End"], modes: runModes },
	{ id: "faster", text: "Faster", group: "time", keys: [">"], modes: runModes },
	{ id: "slower", text: "Slower", group: "time", keys: ["<"], modes: runModes },
	{ id: "newBranch", text: "New branch here", group: "time", keys: ["f"], modes: runModes },
	{
		id: "undo",
		text: "Undo in a new branch",
		group: "time",
		keys: ["u", "Ctrl Z"],
		modes: runModes,
		menu: { title: "Undo", accelerator: "CmdOrCtrl+Z" },
	},
	{
		id: "redo",
		text: "Redo",
		group: "time",
		keys: ["U", "Ctrl ⇧Z", "Ctrl Y"],
		modes: runModes,
		menu: { title: "Redo", accelerator: "CmdOrCtrl+Shift+Z", windowsAccelerator: "Ctrl+Y" },
	},
	{ id: "endRun", text: "End run (the session is kept)", group: "time", keys: ["Q"], modes: runModes },

	{
		id: "firstAction",
		text: "Node: crash or restart; link: cut or heal; message: drop",
		group: "selection",
		keys: ["x"],
		modes: runModes,
	},
	{
		id: "secondAction",
		text: "Node: pause or resume; link: hold messages; message: delay",
		group: "selection",
		keys: ["z"],
		modes: runModes,
	},
	{ id: "thirdAction", text: "Node: slow down, or normal speed", group: "selection", keys: ["s"], modes: runModes },
	{ id: "selectForPartition", text: "Select for partition", group: "selection", keys: ["p"], modes: runModes },
	{ id: "partition", text: "Partition the selected nodes", group: "selection", keys: ["P"], modes: runModes },
	{ id: "clockTool", text: "Clock tool: clock skew and drift", group: "selection", modes: runModes },
	{
		id: "palette",
		text: "Command",
		group: "selection",
		keys: ["/", "Ctrl K"],
		modes: runModes,
		menu: { title: "Command Palette…", accelerator: "CmdOrCtrl+K" },
	},
	{
		id: "previousMessage",
		text: "Previous message in transit",
		group: "lists",
		keys: ["["],
		line: "message",
		modes: runModes,
	},
	{ id: "nextMessage", text: "Next message in transit", group: "lists", keys: ["]"], line: "message", modes: runModes },
	{ id: "clearSelection", text: "Clear the selection, or close", group: "lists", keys: ["Esc"], modes: runModes },
	{ id: "searchEvents", text: "Search events", group: "lists", keys: ["Ctrl F"], modes: runModes },

	{ id: "showCluster", text: "Show the cluster", group: "views", keys: ["1"], line: "stage", modes: runModes },
	{ id: "showTimeline", text: "Show the timeline", group: "views", keys: ["2"], line: "stage", modes: runModes },
	{ id: "showCharts", text: "Show charts", group: "views", keys: ["3"], line: "stage", modes: runModes },
	{ id: "showEventsTab", text: "Show events", group: "views", keys: ["4"], line: "stage", modes: runModes },
	{ id: "showServices", text: "Show services", group: "views", keys: ["5"], line: "stage", modes: runModes },
	{ id: "showBranches", text: "Show branches", group: "views", keys: ["6"], line: "stage", modes: runModes },
	{ id: "showRequests", text: "Show requests", group: "views", modes: runModes },
	{ id: "showSteps", text: "Show the steps of programs", group: "views", modes: runModes },
	{ id: "showTurningPoints", text: "Show turning points", group: "views", keys: ["v"], line: "side", modes: runModes },
	{ id: "showNodes", text: "Show as table", group: "views", keys: ["n"], line: "side", modes: singleRunModes },
	{ id: "showEvents", text: "Show all events", group: "views", keys: ["e"], line: "side", modes: runModes },
	{ id: "showInspector", text: "Inspect", group: "views", keys: ["i"], line: "side", modes: singleRunModes },
	{ id: "showChecks", text: "Show checks", group: "views", keys: ["c"], line: "side", modes: runModes },
	{ id: "showNotes", text: "Write a note", group: "views", keys: ["o"], line: "side", modes: singleRunModes },
	{ id: "showGuide", text: "Show guide", group: "views", keys: ["g"], line: "side", modes: singleRunModes },
	{ id: "showWhatIf", text: "What if?", group: "views", keys: ["w"], line: "side", modes: singleRunModes },
	{
		id: "changeTimeBase",
		text: "Timeline: simulation time, node clocks, Lamport time, vector clocks",
		group: "views",
		keys: ["b"],
		modes: runModes,
	},
	{
		id: "export",
		text: "Export, save a copy",
		group: "views",
		keys: ["E"],
		modes: runModes,
		menu: { title: "Export…", accelerator: "CmdOrCtrl+E" },
	},
	{ id: "toggleTheme", text: "Light or dark", group: "views", keys: ["t"], menu: { title: "Light or Dark" } },
	{ id: "help", text: "Help", group: "sessions", keys: ["F1"], menu: { title: "Quorate Help", accelerator: "F1" } },
	{ id: "shortcuts", text: "Keyboard shortcuts", group: "views", keys: ["?"], menu: { title: "Keyboard Shortcuts" } },

	{ id: "newRun", text: "New run", group: "sessions", menu: { title: "New Run…", accelerator: "CmdOrCtrl+N" } },
	{ id: "switchMode", text: "Switch between free play and the scenario", group: "sessions", modes: runModes },
	{ id: "open", text: "Open a file", group: "sessions", menu: { title: "Open…", accelerator: "CmdOrCtrl+O" } },
	{
		id: "save",
		text: "Save this session",
		group: "sessions",
		modes: runModes,
		menu: { title: "Save", accelerator: "CmdOrCtrl+S" },
	},
	{
		id: "saveAs",
		text: "Save this session as another file",
		group: "sessions",
		modes: runModes,
		menu: { title: "Save As…", accelerator: "CmdOrCtrl+Shift+S" },
	},
	{ id: "verify", text: "Verify this session", group: "sessions", modes: runModes, menu: { title: "Verify" } },
	{ id: "measure", text: "Measure, or sweep seeds and settings", group: "sessions", modes: runModes },
	{ id: "findFailure", text: "Find a failure", group: "sessions", modes: runModes },
	{ id: "about", text: "About Quorate", group: "sessions", menu: { title: "About Quorate" } },
] as const satisfies readonly WindowActionEntry[];

export type WindowActionId = (typeof windowActions)[number]["id"];
export type MenuActionId = Extract<(typeof windowActions)[number], { readonly menu: MenuEntry }>["id"];

/** Keys that lists, drawings and fields handle themselves; listed here only for the shortcut list. */
export const listKeys: readonly Omit<WindowActionEntry, "id">[] = [
	{ text: "Show all actions", group: "selection", keys: ["⇧F10"] },
	{ text: "Move in lists and drawings", group: "lists", keys: ["↑", "↓", "←", "→"] },
	{ text: "With an arrow key: move a lane", group: "lists", keys: ["Alt"] },
	{ text: "With a tool: all targets, also links and groups", group: "selection", keys: ["PgDn", "PgUp"] },
	{ text: "Inspect, apply tool, or unfold group", group: "selection", keys: ["Enter"] },
	{ text: "Zoom the topology or the timeline", group: "lists", keys: ["+", "−"] },
	{ text: "Go to the next button", group: "lists", keys: ["Tab"] },
	{ text: "Rename", group: "sessions", keys: ["F2"] },
	{ text: "Duplicate", group: "sessions", keys: ["Ctrl D"] },
	{ text: "Move to the trash", group: "sessions", keys: ["Delete"] },
];

export const menuEntries = windowActions.filter((action) => "menu" in action);
export const menuActions = menuEntries.map(({ id }) => id);
