/** UI strings for the terminal, and for the view of one command's work. */
import { pluralise } from "../../../shared/plural.ts";
import { abbreviateList } from "../../../shared/text/nearest.ts";
import { formatThousands } from "../../../shared/units.ts";

export const terminalStrings = {
	title: "What the user sees",
	label: (laptop: string) => `Terminal of ${laptop}`,
	laptop: "Laptop",
	log: "Commands and answers",
	input: (laptop: string) => `Command, ${laptop}`,
	keys: "Enter runs the command, Tab completes a word, and Esc leaves the terminal.",
	prompt: "$",
	continuationPrompt: ">",
	continuation: (laptop: string) => `Rest of the command, ${laptop}`,
	unfinished: "The command is not finished. Type the rest, or press Ctrl+C to drop it.",
	showAll: (lines: number) => (lines === 1 ? "Show the whole line" : `Show all ${formatThousands(lines)} lines`),
	showLess: "Show less",
	empty: "No commands yet.",
	hint: "Type help to see the commands.",
	copyToPrompt: "Copy to the terminal",
	stillRunning: "The command is still running. Let time pass, or stop it with Ctrl+C.",
	stillRunningAfterTasks: "The command is still running. Type wait, or stop it with Ctrl+C.",
	setAside: "The Up arrow key brings your unfinished line back.",
	smallShell: "This small shell has no pipes or Unix options. Type help to see its commands.",
	waiting: "waiting",
	readsInput: "your turn",
	queued: "queued",
	lost: (laptop: string) => `No answer: ${laptop} crashed.`,
	measure: "Measure",
	measureTip: "Measure this line on fewer and more machines",
	explainTip: "Show who did the work",
	script: (lines: number) => `The lab typed ${pluralise(lines, "command")}`,
	statuses: {
		up: () => "",
		booting: (laptop: string) => `${laptop} is starting…`,
		down: (laptop: string) => `${laptop} is down. Repair it to run commands.`,
		off: (laptop: string) => `${laptop} is off. Switch it on to run commands.`,
		paused: (laptop: string) => `${laptop} is paused. It runs your commands when it resumes.`,
	},
	tooLong: (charsMax: number) => `The text is too long. The limit is ${formatThousands(charsMax)} characters.`,
	tooLongForLesson: "The text is too long for a lesson. Shorten it, or choose “Explore with all tools”.",
	tooManyLines: (linesMax: number) => `You can send at most ${linesMax} lines at once.`,
	exitStatus: (status: number) => `The program ended with status ${status}.`,
	programInput: (prompt: string) => `Input for the program${prompt === "" ? "" : `: ${prompt}`}`,
	inputKeys: "Enter sends the line, Ctrl+D ends the input, and Ctrl+C stops the program.",
	noPython: "This page cannot run Python programs. Use the installed Quorate instead.",
} as const;

const kilobytes = (bytes: number): string => `${formatThousands(Math.ceil(bytes / 1_024))} KB`;

export const fileStrings = {
	add: "Add a file…",
	choose: "Choose the file…",
	download: (name: string) => `Download ${name}`,
	drop: "Drop a file to save it here",
	privacy: "It is stored in this session, so whoever gets the session can read it.",
	tooLarge: ({ name, bytes }: { readonly name: string; readonly bytes: number }, bytesMax: number) =>
		`${name} has ${kilobytes(bytes)}, but a file can have at most ${kilobytes(bytesMax)}.`,
	folder: (name: string) => `${name} is a folder. Open it, and drop the files that are in it.`,
	unreadable: (name: string) => `${name} could not be read.`,
	notAdded: (name: string) => `${name} was not added.`,
	moreNotAdded: (count: number) => `${pluralise(count, "other file")} could not be added either.`,
	tooMany: (filesMax: number) => `You can add at most ${filesMax} files at once.`,
	notInLesson: "You cannot add your own files in a lesson. Choose “Explore with all tools” first.",
	noEditor: "You cannot use the editor in a comparison. Close the comparison first.",
	openPlace: "Show this line in the editor",
	openOrigin: ({ path, line }: { readonly path: string; readonly line: number }) => `Show line ${line} of ${path}`,
	editLater: (path: string) => `To open ${path}, wait until the command has ended, or stop it with Ctrl+C.`,
	unsaved: (paths: readonly string[]) =>
		`Your changes to ${abbreviateList(paths, 3)} are not saved, so the program runs without them.`,
	missingDownload: "This session does not have the contents of that file.",
} as const;

export const xrayStrings = {
	title: "Command",
	heading: "Who did the work",
	description: "Users see one system. Click the duration of a command in the terminal to see who worked on it.",
	noCommand: "No command has run yet.",
	follow: "Follow the command",
	emptyTrace: "The laptop needed no help.",
	loading: "Loading…",
	machine: "Name",
	messages: "Messages",
	messageCounts: (received: number, sent: number) => `${received} in, ${sent} out`,
	cpu: "CPU",
	disk: "Disk",
	diskActivity: ({
		diskWrites,
		diskSyncs,
		diskReads,
	}: {
		readonly diskWrites: number;
		readonly diskSyncs: number;
		readonly diskReads: number;
	}) =>
		[[diskWrites, "write"] as const, [diskSyncs, "sync"] as const, [diskReads, "read"] as const]
			.filter(([count]) => count !== 0)
			.map(([count, noun]) => pluralise(count, noun))
			.join(", ") || "–",
	activeTime: "Time",
	summary: (nodes: string, messages: number, writes: number) =>
		`${nodes}, ${pluralise(messages, "message")}, ${pluralise(writes, "disk write")}`,
	nodes: (count: number) => pluralise(count, "node"),
	machines: (count: number) => pluralise(count, "machine"),
	truncated: "Some events are not included, because there are too many.",
} as const;
