/** Texts of the lab editor and of the page that leads to it. */
import { plural } from "../../strings/words.ts";

/** The plan and the forms already show which service a problem belongs to. */
const withoutService = (message: string): string => message.replace(/^invalid options for the service \S+: /, "");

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
		openFile: "Open a lab file…",
		notALab: (file: string) => `“${file}” is not a lab file. Choose a file that ends with .yaml.`,
		ownLabs: "Your labs",
		ownLessons: "Your lessons",
		inLibrary: "Your library",
		noOwnLabs: "No labs yet. The labs that you save appear here.",
		drafts: "Unsaved drafts",
		edit: "Edit",
		editLab: (title: string) => `Edit ${title}`,
		runLab: (title: string) => `Run ${title}`,
		deleteLab: (title: string) => `Delete ${title}`,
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
		correctFirst: (errors: number) => `Correct ${plural(errors, "error")} first`,
		withKey: (text: string, key: string) => `${text} (Ctrl ${key})`,
		saved: "Lab saved.",
		savedInLibrary: (name: string) => `Saved in your library as ${name}.`,
		status: { unsaved: "Unsaved changes", saved: "Saved", fresh: "Not in your library yet" },
		draftRestored: "Your unsaved changes are back.",
		draftDiscarded: (title: string) => `Draft of “${title}” discarded.`,
		labDeleted: (title: string) => `“${title}” is in the trash.`,
		tooLong: (charsMax: number) => `A lab file has at most ${plural(charsMax, "character")}. Remove some text.`,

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
		keepScenarioHint: "Add your commands to the lab’s scenario",
		noCommands: "No commands yet. Crash a node or cut a link first.",
		addedToScenario: (lines: number) => `${plural(lines, "command")} added to the scenario.`,

		parts: "Parts",
		nodes: "Nodes",
		services: "Services",
		allServices: "More services",
		partsHint: "Drag a part to the plan, or press Enter.",
		selectNodeFirst: "Select a node first, or drag the service onto a node.",

		plan: "Plan",
		tools: { select: "Select", connect: "Connect", delete: "Delete" },
		toolHints: {
			select: "",
			connect: "Select one node, then the other, to link them.",
			delete: "Select the node or link to delete.",
		},
		linkFrom: (name: string) => `Link from ${name}: now select the other node. Esc cancels.`,
		emptyPlan: "No nodes yet. Add one from the left.",
		unreadable: "The text has an error. The plan shows its last readable version.",
		shortcuts: [
			{
				title: "Lab editor",
				rows: [
					{ keys: ["Ctrl Z"], text: "Undo" },
					{ keys: ["Ctrl Y"], text: "Redo" },
					{ keys: ["Ctrl S"], text: "Save" },
					{ keys: ["Ctrl Enter"], text: "Run the lab" },
					{ keys: ["Enter"], text: "Add the part or service from the palette" },
					{ keys: ["?"], text: "Show these shortcuts" },
				],
			},
			{
				title: "Plan",
				rows: [
					{ keys: ["Arrows"], text: "Select a node or link" },
					{ keys: ["Home", "End"], text: "Select the first or the last" },
					{ keys: ["Shift"], text: "With an arrow: move the node" },
					{ keys: ["c"], text: "Start a link at the node" },
					{ keys: ["Enter"], text: "End the link at the node" },
					{ keys: ["Delete"], text: "Delete the node or link" },
					{ keys: ["Esc"], text: "Return to Select" },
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
		errors: (count: number) => plural(count, "error"),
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
			parameter: "No parameters. Add one to let users change a value before a run.",
			variant: "No variants. Write one in the lab file.",
		},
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
		problem: ({
			line,
			message,
			variant,
		}: {
			readonly line: number;
			readonly message: string;
			readonly variant: string;
		}) => `Line ${line}${variant === "" ? "" : `, variant ${variant}`}: ${withoutService(message)}`,
		/** Beside the field of `key`, the message need not name it. */
		fieldProblem: (message: string, key: string) => {
			const text = withoutService(message);
			const example = /; add a unit, for example (\S+)$/.exec(text)?.[1];
			if (example !== undefined) return `Add a unit, for example ${example}.`;
			return text.startsWith(`${key} must `) ? `Must ${text.slice(`${key} must `.length)}` : text;
		},
		goToProblem: "Go to it",
		nextProblem: "Next problem",
		problemNumber: (number: number, count: number) => `${number} of ${count}`,
	},
} as const;
