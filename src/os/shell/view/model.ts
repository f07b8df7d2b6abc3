/** View model and tab completion for the laptops' shells. Pure. */

import { plainWordsOf } from "../../../shared/text/terminal-words.ts";
import { selectFacts } from "../../../shared/view/members.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { commandsKnown, type KnownCommand, lineTyped } from "../fact-names.ts";

export interface HistoryEntry {
	readonly key: string;
	readonly line: string;
	/** Null while the command is running. */
	readonly output: string | null;
	readonly ok: boolean;
	/** Sequence number of the command's root span on the laptop; 0 if the command was invalid and did not run. */
	readonly span: number;
	/** Response time; 0 in older sessions, which do not record it. */
	readonly durationUs: number;
	/** Time of the latest fact about this command. */
	readonly atUs: number;
	readonly eventIndex: number;
}

export interface Laptop {
	readonly node: number;
	readonly name: string;
	/** Oldest first. */
	readonly history: readonly HistoryEntry[];
	readonly commands: readonly ShellCommand[];
	/** Index of the event that published `commands`, or -1. */
	readonly commandsEventIndex: number;
}

const linesMax = 200;

export const shellFacts: readonly string[] = [lineTyped, commandsKnown];

export function readLaptops(props: Pick<ViewProps, "plan" | "facts" | "nameOf">): readonly Laptop[] {
	const typed = selectFacts(props, lineTyped);
	const commandFacts = selectFacts(props, commandsKnown);
	return props.plan.nodes.flatMap(({ name, services }, node): Laptop[] => {
		if (!services.some(({ service }) => service === "shell")) return [];
		const lines = typed
			.filter((entry) => entry.node === node)
			.map(({ key, value, atUs, index: eventIndex }): HistoryEntry => {
				const { line, answer: output, ok, span, tookUs: durationUs = 0 } = value;
				return { key, line, output, ok, span, durationUs, atUs, eventIndex };
			})
			.sort((a, b) => Number(a.key) - Number(b.key));
		const commandsFact = commandFacts.findLast((entry) => entry.node === node);
		return [
			{
				node,
				name,
				history: lines.slice(-linesMax),
				commands: commandsFact?.value.words ?? [],
				commandsEventIndex: commandsFact?.index ?? -1,
			},
		];
	});
}

export interface FileUse {
	readonly word: "save" | "open" | "rm";
	readonly name: string;
}

export function fileUseOf({ line }: HistoryEntry): FileUse | undefined {
	const [word, name] = plainWordsOf(line);
	return name !== undefined && (word === "save" || word === "open" || word === "rm") ? { word, name } : undefined;
}

/** A command name and its options. */
export type ShellCommand = Pick<KnownCommand, "word" | "options">;

/** File names from the history, most recent first. They are recognised by their dot. */
function extractFileNames(history: readonly string[]): readonly string[] {
	const names = history.flatMap((line) => line.split(/\s+/).slice(1)).filter((part) => /^[^-].*\../.test(part));
	return [...new Set(names)].reverse();
}

/** Candidates for a command's last argument. */
function argumentCandidates(
	{ options }: ShellCommand,
	args: readonly string[],
	history: readonly string[],
): readonly string[] {
	const option = options.find(({ name }) => args.at(-2) === `--${name}`);
	if (option !== undefined) return option.values;
	return [
		...extractFileNames(history),
		...options.map(({ name }) => `--${name}`).filter((name) => !args.slice(0, -1).includes(name)),
	];
}

/** Full-line completions of `typed`: command names, then options, option values and file names from the history. */
export function completions(
	{ commands, history }: { readonly commands: readonly ShellCommand[]; readonly history: readonly string[] },
	typed: string,
): readonly string[] {
	if (typed.trim() === "") return [];
	const [first = "", ...args] = typed.trimStart().split(/\s+/);
	if (args.length === 0) return commands.map(({ word }) => word).filter((word) => word.startsWith(first));
	const command = commands.find((candidate) => candidate.word === first);
	if (command === undefined) return [];
	const last = args.at(-1) ?? "";
	const prefix = typed.slice(0, typed.length - last.length);
	return argumentCandidates(command, args, history)
		.filter((part) => part.startsWith(last))
		.map((part) => prefix + part);
}

export function commonPrefix(lines: readonly string[]): string {
	const [first = "", ...others] = lines;
	let length = first.length;
	for (const line of others) while (!line.startsWith(first.slice(0, length))) length--;
	return first.slice(0, length);
}
