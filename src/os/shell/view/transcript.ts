/** What a laptop's terminal shows: its lines in the order of their typing, with the lab's script folded. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { withoutVersion } from "../../../shared/shell/file-version.ts";
import { screenText } from "../../../shared/text/screen-text.ts";
import { instancesOf } from "../../../shared/view/plan-nodes.ts";
import { readNames } from "../../../shared/view/values.ts";
import { endOfInputLine, interruptLine } from "../fact-names.ts";
import type { HistoryEntry, Laptop } from "./model.ts";

export interface TerminalLine extends HistoryEntry {
	/** `lost`: the laptop crashed before it had the answer. */
	readonly phase: "queued" | "running" | "answered" | "lost";
	/** The working directory in which it was typed. */
	readonly typedIn: string;
	/** The shell has typed it by itself. */
	readonly isScripted: boolean;
	/** A shell without `unix` could not parse it, perhaps because the user has a habit from Unix. */
	readonly isBeyondShell: boolean;
}

export type TranscriptRow =
	| { readonly kind: "line"; readonly line: TerminalLine }
	/** Consecutive lines of the script, which would otherwise push the user's answer out of view. */
	| { readonly kind: "script"; readonly lines: readonly TerminalLine[] };

export interface Transcript {
	/** Also those that are cleared or too old to be shown. */
	readonly lines: readonly TerminalLine[];
	readonly rows: readonly TranscriptRow[];
	/** The working directory of the next line. */
	readonly directory: string;
	/** A line runs or is queued, so a Unix shell shows no prompt. */
	readonly isBusy: boolean;
	/** The unfinished last line of a program's output, while that program waits for the user's input; otherwise null. */
	readonly inputPrompt: string | null;
	/** For the arrow keys, oldest first. */
	readonly recallable: readonly string[];
}

export interface TranscriptContext {
	readonly plan: Plan;
	/** When the laptop's memory began; infinite while it is down. */
	readonly runningSinceUs: number;
	/** The times at which the user or the scenario has asked the laptop, ascending. */
	readonly askTimesUs: readonly number[];
}

export const rootDirectory = "/";
/** The longest line that a shell without `unix` accepts. */
export const basicLineCharsMax = 4_096;
export const rowsMax = 200;
/** A line's start is computed from a duration on the laptop's clock, which can drift. */
const startToleranceUs = 5_000;
const controlLines = [interruptLine, endOfInputLine];

export function readTranscript(laptop: Laptop, context: TranscriptContext): Transcript {
	const isInMemory = ({ atUs }: HistoryEntry): boolean => atUs >= context.runningSinceUs;
	// A shell without `unix` numbers its lines from 1 again after a restart.
	const entries = laptop.history.toSorted((a, b) => Number(isInMemory(a)) - Number(isInMemory(b)));
	const scripted = findScripted(laptop.node, entries, context);
	let directory = rootDirectory;
	let wasInMemory = false;
	// A program has read the others, and its output shows them.
	const commands = entries.filter(({ state }) => state !== "input");
	const lines = commands.map((entry): TerminalLine => {
		if (isInMemory(entry) && !wasInMemory) directory = rootDirectory;
		wasInMemory = isInMemory(entry);
		const typedIn = directory;
		if (entry.state !== "queued" && entry.isResult !== true) directory = entry.directory ?? directory;
		const isBeyondShell = !laptop.isUnix && !entry.ok && entry.span === 0;
		return { ...entry, phase: phaseOf(entry, wasInMemory), typedIn, isScripted: scripted.has(entry), isBeyondShell };
	});
	const shown = inScreenOrder(lines.slice(lines.findLastIndex(({ clearsScreen }) => clearsScreen === true) + 1));
	const foreground = lines.filter(({ isResult }) => isResult !== true);
	const typed = foreground.filter(
		(each) => !each.isScripted && !controlLines.includes(each.line) && !isEditorSave(each),
	);
	const reader = foreground.find(isReadingInput);
	return {
		lines,
		rows: foldScript(shown).slice(-rowsMax),
		directory: wasInMemory ? directory : rootDirectory,
		isBusy: foreground.some(({ phase }) => phase === "running" || phase === "queued"),
		inputPrompt: reader === undefined ? null : splitAtPrompt(reader).prompt,
		recallable: typed.map(({ line }) => line).filter((line, index, all) => line !== all[index - 1]),
	};
}

const isEditorSave = ({ line }: TerminalLine): boolean => withoutVersion(line) !== line;

export const isReadingInput = ({ phase, readsInput }: TerminalLine): boolean =>
	phase === "running" && readsInput === true;

export const hasFailed = ({ ok, state, status = 0 }: TerminalLine): boolean =>
	state !== "interrupted" && (!ok || status !== 0);

/** The answer, or else what the line's programs have printed so far. */
export function outputOf({ output, printed = "" }: TerminalLine): string {
	return screenText(output ?? printed.replace(/\n$/, ""));
}

/** Separates the finished lines of a program's output from the one on which the user types. */
export function splitAtPrompt({ printed = "" }: TerminalLine): { readonly output: string; readonly prompt: string } {
	const text = screenText(printed);
	const lineEnd = text.lastIndexOf("\n");
	return { output: text.slice(0, Math.max(0, lineEnd)), prompt: text.slice(lineEnd + 1) };
}

/** What the background prints must not push a running program's prompt and output out of view. */
function inScreenOrder(lines: readonly TerminalLine[]): readonly TerminalLine[] {
	const keys = new Set(lines.flatMap(({ key, above }) => (above === undefined ? key : [])));
	const groups = Map.groupBy(lines, ({ above }) => (above !== undefined && keys.has(above) ? above : null));
	return (groups.get(null) ?? []).flatMap((line) => [...(groups.get(line.key) ?? []), line]);
}

function phaseOf({ output, state }: HistoryEntry, isInMemory: boolean): TerminalLine["phase"] {
	if (output !== null) return "answered";
	if (!isInMemory) return "lost";
	return state === "queued" ? "queued" : "running";
}

/** The facts do not say who typed a line. It is the script's if the script has it and no `ask` began it. */
function findScripted(
	laptop: number,
	entries: readonly HistoryEntry[],
	{ plan, runningSinceUs, askTimesUs }: TranscriptContext,
): ReadonlySet<HistoryEntry> {
	const config = instancesOf(plan, "shell").find(({ node }) => node === laptop)?.config;
	const script = new Set([...readNames(config, "lines"), ...readNames(config, "routine")]);
	const scripted = new Set<HistoryEntry>();
	let nextAsk = 0;
	for (const entry of entries.filter(({ isResult }) => isResult !== true)) {
		const startUs = entry.atUs - entry.durationUs + startToleranceUs;
		// The lines of earlier asks may have been overwritten since the restart.
		while (entry.atUs >= runningSinceUs && (askTimesUs[nextAsk] ?? runningSinceUs) < runningSinceUs) nextAsk++;
		const isAsked = (askTimesUs[nextAsk] ?? Number.POSITIVE_INFINITY) <= startUs;
		if (isAsked) nextAsk++;
		else if (script.has(entry.line)) scripted.add(entry);
	}
	return scripted;
}

/** Until the user types, the script is all there is to see. */
function foldScript(lines: readonly TerminalLine[]): readonly TranscriptRow[] {
	const rows: TranscriptRow[] = [];
	let folded: TerminalLine[] | null = null;
	let hasUserTyped = false;
	for (const line of lines) {
		hasUserTyped ||= !line.isScripted;
		if (!line.isScripted || !hasUserTyped) {
			rows.push({ kind: "line", line });
			folded = null;
		} else if (folded === null) {
			folded = [line];
			rows.push({ kind: "script", lines: folded });
		} else folded.push(line);
	}
	return rows;
}
