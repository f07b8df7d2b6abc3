/** Texts of the lab editor and of the page that leads to it. */
import type { ProblemContent } from "../../../shared/lab/problem-cause.ts";
import { pluralise } from "../../../shared/plural.ts";
import { modifierNames } from "../../strings/key-names.ts";

const withTypo = (text: string, typo: string | undefined): string => (typo === undefined ? text : `${text} (${typo})`);

/** The plan and the forms already show which service a problem belongs to. */
const withoutService = ({ message, cause, typo }: ProblemContent): string =>
	cause !== undefined && "reason" in cause ? withTypo(cause.reason, typo) : message;

export const editorStrings = {
	building: {
		title: "Build a lab",
		about: "Draw a cluster and run it",
		templates: "Start from a template",
		aboutEmpty: "Add the nodes and links yourself.",
		others: "Start from something else",
		shippedLab: "Copy of a lab",
		session: "Lab of a session",
		openLab: "Edit a copy",
		openSession: "Edit its lab",
		task: "Your design task",
		openTask: "Edit the task",
		openFile: "Open a lab file…",
		ownLabs: "Your labs",
		ownLessons: "Your lessons",
		inLibrary: "Your library",
		noOwnLabs: "No labs yet. The labs that you save appear here.",
		drafts: "Unsaved drafts",
		edit: "Edit",
		editLab: (title: string) => `Edit ${title}`,
		runLab: (title: string) => `Run ${title}`,
		continueDraft: (title: string) => `Continue ${title}`,
		discardDraft: (title: string) => `Discard the draft of ${title}`,
		hasErrors: "Has errors",
	},
	editor: {
		newTitle: "My lab",
		untitled: "Lab without a title",
		back: "Labs",
		undo: "Undo",
		redo: "Redo",
		save: "Save",
		more: "More ways to save",
		saveCopy: "Save a copy",
		exportFile: "Export lab file…",
		run: "Run the lab",
		correctFirst: (errors: number) => `Correct ${pluralise(errors, "error")} first`,
		notReady: "Not ready yet",
		withKey: (text: string, key: string) => `${text} (${modifierNames.command} ${key})`,
		saved: "Lab saved.",
		savedInLibrary: (name: string) => `Saved in your library as ${name}.`,
		status: { unsaved: "Unsaved changes", saved: "Saved", fresh: "Not in your library yet" },
		draftRestored: "Your unsaved changes are back.",
		draftDiscarded: (title: string) => `Draft of “${title}” discarded.`,
		tooLong: (charsMax: number) => `A lab file has at most ${pluralise(charsMax, "character")}. Remove some text.`,

		changedOutside: "Another program or window has changed this lab’s file.",
		deletedOutside: "This lab’s file was deleted or moved.",
		programChangedOutside: (paths: readonly string[]) => `Another program or window has changed ${paths.join(", ")}.`,
		conflictAdvice: "Nothing was overwritten. Choose how to continue.",
		loadTheirs: "Load their version",
		keepMine: "Save my version",

		editProgram: "Edit the program",
		toLab: "Lab",
		onlyInDraft: "Your changes are only in the draft.",
		saveFirst: "Save the lab first.",

		toEditor: "Editor",
		keepScenario: "Save as scenario",
		noCommands: "No commands yet. Crash a node or cut a link first.",
		addedToScenario: (lines: number) => `${pluralise(lines, "command")} added to the scenario.`,
		replacedScenario: (lines: number) =>
			`The scenario now has only your ${pluralise(lines, "command")}. Undo brings back the old one.`,
		skipsNotKept: "The faults that you skipped are still in the scenario. Delete them here.",

		selectNodeFirst: "Select a node first, or drag the service onto a node.",

		plan: "Plan",
		tools: { select: "Select", connect: "Connect" },
		deleteSelection: "Delete",
		selectToDelete: "Select a node, link, fault or check first.",
		toolHints: {
			select: "",
			connect: "Select one node, then the other, to link them.",
		},
		linkFrom: (name: string) => `Link from ${name}: now select the other node. Esc cancels.`,
		selectGroup: "Select group",
		regionOfSelection: "Region of the selection",
		inRegion: (name: string) => `In ${name}`,
		noRegion: "In no region",
		severalRegions: "In several regions",
		enteredRegion: (region: string) => `Messages now travel through ${region}, with its latencies.`,
		keptLinks: (region: string) => `Moved to ${region}. Direct links remain, with their own latencies.`,
		leftRegion: "Moved out of the region.",
		unreadable: "The text has an error. The plan shows its last readable version.",
		shortcuts: [
			{
				title: "Lab editor",
				rows: [
					{ keys: ["Ctrl Z"], text: "Undo" },
					{ keys: ["Ctrl Y"], text: "Redo" },
					{ keys: ["Ctrl S"], text: "Save" },
					{ keys: ["Ctrl Enter"], text: "Run the lab" },
					{ keys: ["Delete"], text: "Delete the selection" },
					{ keys: ["Enter"], text: "Add the part or service from the palette" },
					{ keys: ["?"], text: "Show these shortcuts" },
				],
			},
			{
				title: "Plan",
				rows: [
					{ keys: ["Arrows"], text: "Select a node or link" },
					{ keys: ["Home", "End"], text: "Select the first or the last" },
					{ keys: ["Shift"], text: "With an arrow: move the node, switch or region" },
					{ keys: ["c"], text: "Start a link at the node" },
					{ keys: ["Enter"], text: "End the link at the node" },
					{ keys: ["Esc"], text: "Return to Select" },
				],
			},
			{
				title: "Time track",
				rows: [
					{ keys: ["↑", "↓"], text: "Select a command" },
					{ keys: ["←", "→"], text: "Move the command" },
					{ keys: ["Shift"], text: "With ← or →: change its duration" },
				],
			},
			{
				title: "Text",
				rows: [
					{ keys: ["Ctrl Space"], text: "Show suggestions" },
					{ keys: ["Enter"], text: "Accept the suggestion" },
					{ keys: ["Ctrl ]"], text: "Indent more" },
					{ keys: ["Ctrl ["], text: "Indent less" },
					{ keys: ["F8"], text: "Go to the next problem" },
					{ keys: ["Tab"], text: "Leave the text" },
				],
			},
		],
		planKeys: "Arrows: select. Shift and arrows: move. C: connect. Delete: remove.",
		pickingKeys: "Arrows: go to the next part. Enter: select it. Esc: cancel.",
		inGroup: (numbers: readonly number[]) => `In group ${numbers.join(" and ")}`,
		noRequests: "no requests",
		errors: (count: number) => pluralise(count, "error"),
		link: (from: string, to: string) => `Link from ${from} to ${to}`,
		region: (name: string) => `Region ${name}`,

		settings: "Settings",
		settingsOf: (name: string) => `Settings of ${name}`,
		labSettings: "Lab settings",
		showAll: (count: number) => `Show all ${count} settings`,
		showFewer: "Show fewer settings",
		sections: { lab: "Lab", scenario: "Scenario", check: "Checks", parameter: "Parameters", variant: "Variants" },
		emptySections: {
			scenario: "No commands. Add one, or run the lab and save your faults as its scenario.",
			check: "No checks. Add one to test a rule in every run.",
			parameter: "No parameters. Select “Parameter” beside a setting, so that each run can change it.",
			variant: "No variants. Write one in the lab file.",
		},
		sweepHint: "To compare several values, select “Measure”.",
		addTo: { scenario: "Add command", check: "Add check", parameter: "Add parameter" },
		remove: (name: string) => `Remove ${name}`,
		hasErrors: "has errors",
		booleans: { true: "Yes", false: "No" },
		choice: (choice: string, meaning: string | undefined) => (meaning === undefined ? choice : `${choice}: ${meaning}`),
		defaultChoice: (choice: string) => (choice === "" ? "Not set" : `Default: ${choice}`),

		fileName: "lab.yaml",
		showText: "Show the lab file",
		hideText: "Hide the lab file",
		labFile: "Lab file",
		noProblems: "No errors.",
		nextStep: (step: string) => `Next: ${step}`,
		steps: {
			addFirstNode: { text: "drag a part from the left to the plan.", button: "Add a server" },
			addBalancer: { text: "add a balancer that shares requests among the servers.", button: "Add a balancer" },
			addClient: { text: "add a client. Without one, the lab runs with no requests.", button: "Add a client" },
			addServer: (node: string) => ({ text: `add a server that answers ${node}.`, button: "Add a server" }),
			addProvider: (node: string, title: string) => ({
				text: `add “${title}”, because ${node} cannot work without it.`,
				button: "Add the part",
			}),
			fillRegion: (region: string) => `drag nodes into ${region}, which is empty.`,
			link: { text: (node: string, others: string) => `link ${node} to ${others}.`, button: "Add links" },
		},
		orphans: {
			check: {
				text: (sentence: string) => `A check needs a missing part: “${sentence}”`,
				note: "This check needs a part that is not in the lab. Add the part, or change or delete the check.",
				button: "Delete check",
			},
			scenario: {
				text: (line: string) => `“${line}” needs a missing node or link.`,
				button: "Delete command",
			},
		},
		noPath: (node: string, others: string) => `${node} cannot reach ${others}, so its messages there will be lost.`,
		/** @param part replaces the line number while the text is folded away */
		problem: (
			{ line, variant, ...content }: ProblemContent & { readonly line: number; readonly variant: string },
			part?: string,
		) => `${part || `Line ${line}`}${variant === "" ? "" : `, variant ${variant}`}: ${withoutService(content)}`,
		/** Beside the field of `key`, the message need not name it. */
		fieldProblem: (problem: ProblemContent, key: string) => {
			const { cause, typo } = problem;
			const example = cause !== undefined && "unitExample" in cause ? cause.unitExample : undefined;
			if (example !== undefined && typo === undefined) return `Add a unit, for example ${example}.`;
			const requirement = cause !== undefined && "reason" in cause && cause.key === key ? cause.requirement : undefined;
			return requirement === undefined ? withoutService(problem) : withTypo(`Must be ${requirement}`, typo);
		},
		goToProblem: "Go to it",
		nextProblem: "Next problem",
		problemNumber: (number: number, count: number) => `${number} of ${count}`,
	},
} as const;
