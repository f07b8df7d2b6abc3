/** UI strings for the workbench. */

import type { LineProblem } from "../../../contract/line-views.ts";
import { pluralise } from "../../../shared/plural.ts";
import { formatAccountTime } from "../../../shared/time-text.ts";
import { formatThousands } from "../../../shared/units.ts";
import { modifierNames } from "../../strings/key-names.ts";

const lineProblems: { readonly [Problem in LineProblem]: string } = {
	differs: "Your program behaved differently when Quorate traced it. These lines may be wrong, so no values are shown.",
	blocking: "No lines: Quorate cannot trace a Python program that reads stdin.",
	syntax: "No lines: your program uses syntax that Quorate cannot trace.",
	tooLong: "No lines: the run is too long to trace this far. Select an earlier step.",
	wasm: "No lines: Quorate cannot look inside a WebAssembly module.",
	process: "No lines: the programs ran as real processes.",
	mayHang: "No lines: a service of this lab can hang, so the run is not repeated.",
	notRepeatable: "No lines: Quorate cannot repeat this run exactly.",
};
/** For questions about the whole run. */
const runProblems: typeof lineProblems = {
	...lineProblems,
	differs: "Quorate cannot tell, because your program behaved differently when it was traced.",
	tooLong: "Quorate cannot tell, because the run has too many lines to trace.",
};

export const workbenchStrings = {
	workbench: {
		code: "Code",
		files: "Files",
		languages: {
			title: "Language",
			bothKept: "Your code in each language is kept.",
			handedIn: (language: string) => `You will hand in the ${language} program.`,
			otherHandedIn: (language: string) => `Until you change this code, you will hand in your ${language} program.`,
		},
		editor: (path: string) => `Code of ${path}`,
		tabIndents: "Tab indents. To leave the editor, press Escape, then Tab.",
		hasProblem: "has a problem",
		save: "Save and run",
		saveHint: `Save and run again with the same seed and faults (${modifierNames.command}+S)`,
		saveStates: {
			saved: "Saved",
			draft: "Draft, not saved",
			saving: "Saving…",
			failed: "Not saved",
			preview: "Preview, not saved",
		},
		modules: {
			notEditable: (paths: readonly string[]) =>
				`${paths.join(", ")} ${paths.length === 1 ? "is a WebAssembly module, so its" : "are WebAssembly modules, so their"} code cannot be shown here.`,
			refused: "The latest build cannot run, so any run or test here is of an earlier one.",
			rebuild:
				"Change the code in your own editor, and build it into the folder of the saved lab. Quorate runs each new build. For Go:",
		},
		lines: {
			label: "Lines",
			variables: "Variables",
			previous: "Previous line",
			next: "Next line",
			stops: {
				line: (line: number) => `Before line ${line}`,
				await: (line: number) => `Waits at line ${line}`,
				resume: (line: number) => `Continues at line ${line}`,
				return: (line: number) => `Returns at line ${line}`,
			},
			position: (name: string, position: number, count: number, isCut: boolean) =>
				`${formatThousands(position)} of ${formatThousands(count)}${isCut ? "+" : ""}${name && `, in ${name}()`}`,
			follow: "Follow await",
			followHint: "Go to where this function continues after its next await",
			searching: "Looking for the end of the await…",
			neverContinued: "This function ran no further line. Its await threw an exception, or it never ended.",
			waitedSince: (time: string) => `It has waited since ${time}.`,
			backToAwait: "Go back to the await",
			changedMeanwhile: "These variables changed meanwhile:",
			unchangedMeanwhile: "None of these variables changed meanwhile.",
			noVariables: "No variables here.",
			expand: "Show more or less of this value",
			unused: "Never ran",
			unusedHint: "Mark the lines that no node ran in this whole run",
			findingUnused: "Looking for the lines that never ran…",
			allRan: "Every line ran.",
			noneRan: "No line of this file ran.",
			unusedCount: (count: number) => `${pluralise(count, "line")} never ran:`,
			goTo: (line: number) => `Go to line ${line}`,
			list: "List a line’s steps",
			listHint: "List the steps that ran the line at the cursor (F9, or click a line number)",
			listing: (line: number) => `Looking for line ${line}…`,
			ranIn: (line: number, count: number, listedCount: number) =>
				`Line ${line} ran in ${pluralise(count, "step")}.${listedCount < count ? ` These are the nearest ${formatThousands(listedCount)}.` : ""}`,
			mayLackSteps: "The list may be incomplete.",
			neverRan: (line: number) => `Line ${line} never ran.`,
			noStatement: (line: number) => `No statement starts in line ${line}.`,
			stepsOf: (line: number) => `Steps that ran line ${line}`,
			closeList: "Close the list",
			edited: "You have changed the code since this run. Select Save and run to see its lines again.",
			noStep: "Pause the run at a step to see its lines.",
			tracing: "Repeating the step to find its lines…",
			noLines: "No line of your program ran in this step.",
			otherFile: (path: string) => `This step runs ${path}, which you do not edit here.`,
			cut: "This step ran more lines. Only the first ones are shown.",
			problems: lineProblems,
			runProblem: (problem: LineProblem) => runProblems[problem],
		},
		find: "Find and replace",
		findHint: `Find and replace (${modifierNames.command}+F in the editor)`,
		/** Pairs of a phrase of @codemirror/search and its replacement. */
		findPhrases: [
			["next", "Next"],
			["previous", "Previous"],
			["match case", "Match case"],
			["by word", "Whole words"],
			["replace", "Replace"],
			["replace all", "Replace all"],
			["close", "Close find and replace"],
		],
		more: "More for the code",
		editElsewhere: "Use another editor",
		elsewhere: "Open this file in your editor. Each time you save it there, Quorate runs it again.",
		copyPath: "Copy path",
		reset: "Reset to starter code…",
		resetQuestion: "Replace your code with the starter code?",
		resetConfirm: "Replace my code",
		allFaults: "Your changed code runs with all of this seed’s faults, because the judge adapts them to the program.",
		wasReset: `The starter code is back. Undo in the editor (${modifierNames.command}+Z) restores your code.`,
		tooLong: (charsMax: number) =>
			`That does not fit: a file can have at most ${formatThousands(charsMax)} characters.`,
		loadedOther: (paths: string) =>
			`Loaded the other version of ${paths}. Undo in the editor (${modifierNames.command}+Z) restores yours.`,
		conflict: (path: string) => `${path} was also changed in another editor or tab.`,
		conflictAdvice: "Your version is shown. Choose one before you save.",
		keepMine: "Keep my version",
		takeOther: "Load the other version",
		unreadable: (path: string, line: number) =>
			`${path}, line ${line} may have a syntax error. Select “Save and run” to check it.`,
		unchecked: "Select “Save and run” to check this code for errors.",
		noRunErrors: "No errors in this run.",
		noWarnings: "No syntax errors or warnings.",
		untested: "No syntax errors or warnings. Select “Test” to see whether the code works.",
		partlyChecked: (path: string, line: number) =>
			`No syntax errors. Quorate could not look for warnings in ${path}, line ${line}.`,
		warning: (problem: string) => `Warning: ${problem}`,
		hasWarning: "has a warning",
		problem: ({
			path,
			line,
			message,
		}: {
			readonly path: string;
			readonly line: number | null;
			readonly message: string;
		}) => `${path}${line === null ? "" : `, line ${line}`}: ${message}`,
		nodeError: (error: {
			readonly message: string;
			readonly context: string;
			readonly node: string;
			readonly atUs: number;
		}) => `${error.message}\n${error.node} stopped at ${formatAccountTime(error.atUs)} ${error.context}`,
		goToLine: "Go to line",
		nextProblem: "Next problem",
		problemNumber: (number: number, count: number) => `${number} of ${count}`,
		sides: "Beside the code",
		task: "Task",
		run: "Run",
		explore: "Explore with all tools",
		exploreShort: "Explore",
		noRun: "No run. Correct the code, then save it.",
		starting: "Running…",
		unfinished: "Not finished",
		overLimit: (events: number) => `Paused after more than ${formatThousands(events)} events. Play continues the run.`,
		runFailed: "The run stopped",
		earlierCode: "Earlier code",
		earlierRunHint: "This run has earlier code. Save to run your changes.",
		wholeRun: "Whole run:",
		violationHint: "Go to the failure",
		seed: (seed: number) => `Seed ${seed}`,
		nextSeed: "Next seed",
		panelList: "Details of the run",
		panels: { checks: "Checks", test: "Test", states: "State", steps: "Steps", log: "Log", inspect: "Inspect" },
		speed: (speed: string) => `Speed ${speed}`,
		commandHint: "The run is repeated with this command at the displayed time.",
		faultAtEnd: "The run has ended. Move the time slider back, then add the fault.",
		api: "API",
		apiAbout:
			"Your function gets the object node. Type “node.” in the editor to complete these names. A duration is a number of milliseconds, or a text such as “2s”.",
		pythonApiAbout:
			"Your function main gets the object node. Type “node.” in the editor to complete these names. A duration needs a unit: write “500ms”, “2s” or ms(500), with ms imported from quorate. Use await for everything that returns an Awaitable.",
		callResult: "The result of node.call",
		handlerMessage: "The second argument of a handler",
		timerResult: "The result of node.after and node.every",
		faults: {
			count: (count: number) => (count === 0 ? "No faults added by you" : pluralise(count, "added fault")),
			none: "To add a fault, move the time slider back, then select a node or link.",
			remove: (fault: string) => `Remove: ${fault}`,
			removeAll: "Remove all faults",
			level: (title: string) => `Level: ${title}`,
			reduced: "Needed faults only",
			leaveReduced: "Run this seed with all the faults of the exercise",
			leaveLevel: "Leave this level, and run with the exercise’s own faults",
		},
		test: {
			button: "Test",
			hint: `Save, then try many seeds with random faults (${modifierNames.command}+Enter)`,
			cancel: "Cancel test",
			outcome: "Result of the test",
			none: "No result. Select “Test”: it tries many seeds with random faults.",
			starting: "Starting the test",
			cancelled: "Test cancelled",
			refused: "Not tested",
			notStarted: "Correct the problem in the code first.",
			cancelOther: "Cancel it and test",
			headings: {
				passed: "Test passed",
				failed: "Test failed",
				overLimit: "Test failed",
				undecided: "Test not decided",
				incomplete: "Test not completed",
			},
			levels: "Levels",
			levelStatus: {
				passed: "passed",
				failed: "failed",
				overLimit: "failed",
				undecided: "not decided",
				incomplete: "not completed",
			},
			levelPending: "not tested yet",
			testingLevel: (title: string) => `Testing the level “${title}”…`,
			shrinking: "Looking for the faults that the failure needs…",
			restart: "A restart begins with a crash. The node loses its memory, and can lose writes that are not synced.",
			unlisted: "Only the added faults that the failure needs are counted here. The time bar also shows the lab’s own.",
			earlierCode: "This result is for earlier code. Test again.",
			needed: (count: number) => `The failure needs ${count === 1 ? "this fault" : "these faults"}:`,
			untested: (count: number) => `The test added ${count === 1 ? "this fault" : "these faults"}:`,
			shrunk: (added: number, removed: number) =>
				`The test added ${pluralise(added, "fault")}, then removed ${removed} that the failure does not need.`,
			undecided: "Select “Checks” to see why a check is not decided in a run. You can try other seeds there.",
			noChecks: "This lab has no checks, so the test cannot tell whether your program gives the right results.",
			open: "Show the failure",
			showBreakingStep: "Show the step that broke the rule",
			showSteps: "Show the steps",
			retry: "Run with these faults",
			retrySeed: "Run this seed",
			targets: (nodes: readonly string[]) => `Targets of the added faults: ${nodes.join(", ")}.`,
		},
	},
} as const;
