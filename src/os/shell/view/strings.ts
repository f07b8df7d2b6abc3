/** UI strings for the terminal view. */
import { pluralise } from "../../../shared/plural.ts";

export const shellStrings = {
	title: "Terminal",
	description: "Users see one system. Below the terminal, you see the nodes that did the work.",
	terminal: (laptop: string) => `Terminal of ${laptop}`,
	prompt: "$",
	commandCount: (commands: number) => `help lists ${pluralise(commands, "command")}`,
	placeholder: "Type a command or help",
	inputLabel: "Command",
	submit: "Run",
	waiting: "no answer yet",
	emptyHistory: "No commands yet. You need not know which nodes exist.",
	traceTitle: "Nodes that did the work",
	selectHint: "Select a command in the terminal to see which nodes did the work.",
	emptyTrace: "No other node was involved.",
	loading: "Loading…",
	node: "Node",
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
	summary: (nodes: number, messages: number, writes: number) =>
		`${pluralise(nodes, "node")}, ${pluralise(messages, "message")}, ${pluralise(writes, "disk write")}`,
	truncated: "Some events are not included, because there are too many.",
	suggestions: "Suggestions",
	laptops: "Laptops",
} as const;

/** The labels of nodes on the run screen, and the conclusion for the status sentence. */
export const shellCaptionStrings = {
	running: (command: string) => `waits for “${command}”`,
	failed: (command: string) => `“${command}” failed`,
	succeeded: (command: string) => `“${command}” worked`,
	/** Each is followed by the name of a file. */
	verbs: {
		save: { running: "saving", failed: "cannot save", succeeded: "saved" },
		open: { running: "opening", failed: "cannot open", succeeded: "opened" },
		rm: { running: "deleting", failed: "failed: rm", succeeded: "deleted" },
	},
} as const;

export const shellShelfStrings = {
	noun: ["file", "files"],
	versioned: (name: string, version: number) => `${name} v${version}`,
	wasUsed: { save: (name: string) => `${name} was saved`, open: (name: string) => `${name} was opened` },
	failed: { save: "could not be saved", open: "could not be opened" },
	copy: "copy of the file",
	oldCopy: "older version",
	stored: (name: string, version: number) => `version ${version} of ${name}`,
} as const;
