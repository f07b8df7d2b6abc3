/** UI strings for the workbench. */
import { formatDurationText, formatThousands } from "../../../shared/units.ts";
import { plural } from "../../strings/words.ts";

const list = (names: readonly string[]): string =>
	names.length < 2 ? names.join("") : `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;
const percent = (ratio: number): string => `${Number((ratio * 100).toFixed(2))}%`;
const verb =
	(singular: string, pluralForm: string) =>
	(nodes: string, areSeveral: boolean): string =>
		`${nodes} ${areSeveral ? pluralForm : singular}`;
/** Three decimals tell a fault from the messages around it. */
const time = (us: number): string =>
	us < 1_000_000
		? `${Number((us / 1_000).toFixed(1))} ms`
		: us < 180_000_000
			? `${Number((us / 1_000_000).toFixed(3))} s`
			: formatDurationText(us);

export const workbenchStrings = {
	workbench: {
		code: "Code",
		files: "Files",
		editor: (path: string) => `Code of ${path}`,
		hasProblem: "has a problem",
		save: "Save and run",
		saveHint: "Save and run again with the same seed and faults (Ctrl+S)",
		saveStates: { saved: "Saved", draft: "Draft, not saved", saving: "Saving…", failed: "Not saved" },
		more: "More for the code",
		editElsewhere: "Use another editor",
		elsewhere: "Open this file in your editor. Each time you save it there, Quorate runs it again.",
		copyPath: "Copy path",
		reset: "Reset to starter code…",
		resetQuestion: "Replace your code with the starter code?",
		resetConfirm: "Replace my code",
		wasReset: "The starter code is back. Undo in the editor (Ctrl+Z) restores your code.",
		tooLong: (charsMax: number) =>
			`That does not fit: a file can have at most ${formatThousands(charsMax)} characters.`,
		loadedOther: (paths: string) => `Loaded the other version of ${paths}. Undo in the editor (Ctrl+Z) restores yours.`,
		conflict: (path: string) => `${path} was also changed in another editor or tab.`,
		conflictAdvice: "Your version is shown. Choose one before you save.",
		keepMine: "Keep my version",
		takeOther: "Load the other version",
		noProblems: "No problems found.",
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
		}) => `${error.message}\n${error.node} stopped at ${time(error.atUs)} ${error.context}`,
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
		violationHint: "Go to the first failure",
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
		callResult: "The result of node.call",
		handlerMessage: "The second argument of a handler",
		timerResult: "The result of node.after and node.every",
		faults: {
			count: (count: number) => (count === 0 ? "No added faults" : plural(count, "added fault")),
			none: "To add a fault, move the time slider back, then select a node or link.",
			remove: (fault: string) => `Remove: ${fault}`,
			removeAll: "Remove all faults",
			sentence: (atUs: number, text: string, durationUs: number | null) =>
				`At ${time(atUs)}, ${text}${durationUs === null ? "" : ` for ${time(durationUs)}`}.`,
			list,
			link: (from: string, to: string, isOneWay: boolean) =>
				isOneWay ? `the link from ${from} to ${to}` : `the link between ${from} and ${to}`,
			crash: verb("crashes and stays down", "crash and stay down"),
			// The node is up only after its boot time.
			crashWithRestart: (atUs: number, nodes: string, areSeveral: boolean, durationUs: number) =>
				`At ${time(atUs)}, ${nodes} ${areSeveral ? "crash, and begin" : "crashes, and begins"} to restart ${time(durationUs)} later.`,
			restart: verb("restarts", "restart"),
			pause: verb("pauses", "pause"),
			resume: verb("resumes", "resume"),
			wipe: verb("loses its disk", "lose their disks"),
			fillDisk: verb("has a full disk", "have full disks"),
			partition: (groups: readonly string[]) => `a partition separates ${groups.join(" from ")}`,
			cut: (link: string) => `${link} is cut`,
			clog: (link: string) => `${link} holds its messages`,
			heal: (link: string) => `${link} is healed`,
			lossRatio: (link: string, ratio: number) => `${link} loses ${percent(ratio)} of its messages`,
			duplicateRatio: (link: string, ratio: number) => `${link} duplicates ${percent(ratio)} of its messages`,
			clockStep: (nodes: string, deltaUs: number) =>
				`the clock of ${nodes} jumps ${time(Math.abs(deltaUs))} ${deltaUs < 0 ? "back" : "ahead"}`,
			clockDrift: (nodes: string, ppm: number) =>
				`the clock of ${nodes} runs ${percent(Math.abs(ppm) / 1_000_000)} too ${ppm < 0 ? "slow" : "fast"}`,
			slow: (nodes: string, factor: number) => `work on ${nodes} takes ${factor} times as long`,
			slowDisk: (nodes: string, factor: number) => `the disk of ${nodes} takes ${factor} times as long`,
			drop: (sender: string, number: number) => `message #${number} from ${sender} is lost`,
			delay: (sender: string, number: number, byUs: number) =>
				`message #${number} from ${sender} is delayed by ${time(byUs)}`,
		},
		test: {
			button: "Test",
			hint: "Save, then try many seeds with random faults (Ctrl+Enter)",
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
			earlierCode: "This result is for earlier code. Test again.",
			shrunk: (drawn: number) =>
				`The test began with ${plural(drawn, "fault")} and removed all that the failure does not need.`,
			noChecks: "This lab has no checks, so the test cannot tell whether your program gives the right results.",
			open: "Show the failure",
			retry: "Run with these faults",
			tried: (kinds: string, nodes: readonly string[]) => `Faults: ${kinds || "none"}. Nodes: ${nodes.join(", ")}.`,
		},
	},
} as const;
