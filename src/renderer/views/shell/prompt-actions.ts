/** What Enter, the control keys and added files do in a terminal. Text that was not sent stays at the prompt. */
import { endOfInputLine, interruptLine } from "../../../os/shell/fact-names.ts";
import type { SourcePlace } from "../../../os/shell/view/traceback.ts";
import { basicLineCharsMax } from "../../../os/shell/view/transcript.ts";
import {
	editLine,
	isDownloadLine,
	isEditLine,
	planSubmission,
	type Submission,
	saveLine,
} from "../../../os/shell/view/unix-lines.ts";
import { askLine } from "../../../shared/command/command-grammar.ts";
import { noPythonMark } from "../../../shared/shell/no-python-mark.ts";
import { shellTextLengthMax } from "../../../shared/shell/parse.ts";
import { pythonUseOf } from "../../../shared/shell/python-use.ts";
import type { RunController } from "../../features/run/state/run-controller.ts";
import { shownUs } from "../../features/run/state/run-state.ts";
import { type TerminalInput, withLinesReturned } from "../../features/run/state/terminal-controller.ts";
import type { Store } from "../../state/store.ts";
import { type AttachingRun, attachFile, type OfferedFile } from "./attach-files.ts";
import { fileStrings, terminalStrings as labels } from "./strings.ts";
import type { LaptopTerminal } from "./use-transcript.ts";

/**
 * Sends commands as one action of the user. There are none if Enter was pressed at an empty prompt.
 * @returns null if they took effect; otherwise why not
 */
export type SendCommands = (commands: readonly string[]) => Promise<string | null>;

export interface PromptTarget extends LaptopTerminal {
	readonly run: AttachingRun & Pick<RunController, "state" | "editor">;
	readonly input: Store<TerminalInput>;
	readonly send: SendCommands;
	readonly hasPython: boolean;
	readonly hasEditor: boolean;
	/** Why this terminal never takes the user's files. */
	readonly fileRefusal: string | undefined;
	/** Opens the dialog for one file. If the user cancels, nothing is called. */
	chooseFile(onChosen: (file: OfferedFile) => Promise<void>): void;
}

const linesAtOnceMax = 50;
const problemsShownMax = 3;

const lacksPython = ({ laptop, hasPython }: PromptTarget): boolean => laptop.isUnix && !hasPython;

/** Only the shell can tell whether a script starts Python. */
function requestOf(target: PromptTarget, line: string): string {
	return lacksPython(target) && pythonUseOf(line) === "possible" ? line + noPythonMark : line;
}

function findProblem(target: PromptTarget, { lines, saveIndex }: Submission): string {
	if (lines.length > linesAtOnceMax) return labels.tooManyLines(linesAtOnceMax);
	const charsMax = target.laptop.isUnix ? shellTextLengthMax : basicLineCharsMax;
	if (lines.some((line) => requestOf(target, line).length > charsMax)) return labels.tooLong(charsMax);
	if (lacksPython(target) && lines.some((line) => pythonUseOf(line) === "certain")) return labels.noPython;
	const isForShell = target.laptop.isUnix && target.transcript.inputPrompt === null;
	if (isForShell && !target.hasEditor && lines.some(isEditLine)) return target.fileRefusal ?? fileStrings.noEditor;
	return saveIndex === null ? "" : findFileProblem(target);
}

/** With the earlier lines of an unfinished command. */
const typedText = ({ unfinished, draft }: TerminalInput): string => unfinished + draft;

const isStopped = (status: LaptopTerminal["status"]): boolean => status === "down" || status === "off";

const joinLines = (lines: readonly string[]): string => lines.filter((line) => line !== "").join("\n");

/** Only a Unix shell queues lines. Any other would run them all at once, so it gets one for each Enter. */
function submissionOf({ laptop, transcript }: PromptTarget, draft: string): Submission | null {
	if (laptop.isUnix) return planSubmission(draft, { isInput: transcript.inputPrompt !== null });
	const lines = draft.split("\n").filter((line) => line.trim() !== "");
	return { lines: lines.slice(0, 1), saveIndex: null, rest: lines.slice(1) };
}

/** Enter. A `save` line sends nothing, and stays at the prompt, until the user has chosen its file. */
export async function submitDraft(target: PromptTarget): Promise<void> {
	const { status, input } = target;
	const draft = typedText(input.get());
	const submission = submissionOf(target, draft);
	if (submission === null)
		return input.set({ unfinished: `${draft}\n`, draft: "", problem: "", note: "", recall: null });
	// The terminal already says why.
	if (isStopped(status) && submission.lines.length > 0) return;
	const problem = findProblem(target, submission);
	// If the text stays, all of it can be edited.
	input.set({ draft, unfinished: "", problem, note: "" });
	if (problem !== "") return;
	if (submission.saveIndex === null) await sendDraft(target, { draft, submission });
	else chooseAttachment(target, (attachmentId) => sendDraft(target, { draft, submission, attachmentId }));
}

interface SentDraft {
	readonly draft: string;
	readonly submission: Submission;
	readonly attachmentId?: string;
}

async function sendDraft(target: PromptTarget, { draft, submission, attachmentId }: SentDraft): Promise<void> {
	const { run, laptop, transcript, input, send } = target;
	const { lines, saveIndex, rest } = submission;
	// The user may have typed on while a file was read.
	const current = input.get().draft;
	const typedSince = current.startsWith(draft) ? current.slice(draft.length) : current;
	input.set({ draft: joinLines([...rest, typedSince]), recall: null, sending: [...input.get().sending, lines] });
	const afterUs = shownUs(run.state);
	const rejection = await send(
		lines.map((line, index) =>
			askLine(laptop.name, requestOf(target, line), index === saveIndex ? attachmentId : undefined),
		),
	);
	const sending = input.get().sending.filter((other) => other !== lines);
	if (rejection !== null) return input.set({ sending, ...withLinesReturned(input.get(), lines), problem: rejection });
	input.set({ sending });
	if (!laptop.isUnix || transcript.inputPrompt !== null) return;
	// Only now, because a line that starts a branch ends the waiting for those of the run that it replaces.
	const awaited = lines
		.filter((line) => isDownloadLine(line) || isEditLine(line))
		.map((line) => ({ laptop: laptop.node, line, afterUs }));
	if (awaited.length > 0) input.set({ awaitedLines: [...input.get().awaitedLines, ...awaited] });
	// A program can import or read any of them.
	const { unsavedPaths } = run.editor;
	if (unsavedPaths.length > 0 && lines.some((line) => pythonUseOf(line) !== "none"))
		input.set({ problem: fileStrings.unsaved(unsavedPaths) });
}

/** A click on a traceback's line. It needs a command only if the editor does not have the file. */
export async function openPlace(target: PromptTarget, { path, line: cursorLine }: SourcePlace): Promise<void> {
	const { run, laptop, transcript, input, send } = target;
	if (typeof run.editor.find(path)?.state.shown === "object")
		return run.editor.open({ laptop: laptop.node, path, cursorLine });
	// A program would take the command for its input.
	const problem = transcript.isBusy ? fileStrings.editLater(path) : findFileProblem(target);
	input.set({ problem });
	if (problem !== "") return;
	const awaited = { laptop: laptop.node, line: editLine(path), afterUs: shownUs(run.state), cursorLine };
	const rejection = await send([askLine(laptop.name, awaited.line)]);
	input.set(rejection === null ? { awaitedLines: [...input.get().awaitedLines, awaited] } : { problem: rejection });
}

/** Opens the file dialog, so it must be called synchronously in a click or a key press. */
function chooseAttachment(target: PromptTarget, onAttached: (attachmentId: string) => Promise<void>): void {
	target.chooseFile(async (offered) => {
		const attached = await attachFile(target.run, offered);
		if (typeof attached === "string") target.input.set({ problem: attached });
		else await onAttached(attached.id);
	});
}

/** @returns why the terminal takes no file now; otherwise empty */
function findFileProblem({ laptop, status, fileRefusal }: PromptTarget): string {
	if (fileRefusal !== undefined) return fileRefusal;
	return isStopped(status) ? labels.statuses[status](laptop.name) : "";
}

/** The button of a `save` line that came without a file. */
export function repeatSave(target: PromptTarget, line: string): void {
	const { laptop, input, send } = target;
	const problem = findFileProblem(target);
	input.set({ problem });
	if (problem !== "") return;
	chooseAttachment(target, async (id) => input.set({ problem: (await send([askLine(laptop.name, line, id)])) ?? "" }));
}

/** Saves each file under its own name, as one action. A file that cannot be added does not hold up the others. */
export async function addFiles(target: PromptTarget, files: readonly OfferedFile[]): Promise<void> {
	const { run, laptop, input, send } = target;
	const problem = files.length > linesAtOnceMax ? fileStrings.tooMany(linesAtOnceMax) : findFileProblem(target);
	input.set({ problem, note: "" });
	if (problem !== "") return;
	const commands: string[] = [];
	const problems: string[] = [];
	for (const file of files) {
		const attached = await attachFile(run, file);
		if (typeof attached === "string") problems.push(attached);
		else commands.push(askLine(laptop.name, saveLine(attached.name), attached.id));
	}
	const omitted = problems.splice(problemsShownMax);
	if (omitted.length > 0) problems.push(fileStrings.moreNotAdded(omitted.length));
	const rejection = commands.length === 0 ? null : await send(commands);
	input.set({ problem: [rejection ?? "", ...problems].join(" ").trim() });
}

/** Ctrl+D. A program that waits for input first gets what is at the prompt. */
export async function endInput(target: PromptTarget): Promise<void> {
	const { laptop, transcript, input, send } = target;
	if (transcript.inputPrompt !== null && typedText(input.get()) !== "") await submitDraft(target);
	if (typedText(input.get()) === "") input.set({ problem: (await send([askLine(laptop.name, endOfInputLine)])) ?? "" });
}

/** The text at the prompt stays. */
export async function clearScreen({ laptop, status, input, send }: PromptTarget): Promise<void> {
	if (!isStopped(status)) input.set({ problem: (await send([askLine(laptop.name, "clear")])) ?? "" });
}

type Draft = Pick<PromptTarget, "transcript" | "input">;

/** The sent and the unsent lines, oldest first. */
export function historyOf({ transcript: { recallable }, input }: Draft): readonly string[] {
	const { unsent } = input.get();
	const unsentAt = Map.groupBy(unsent, ({ position }) => Math.min(position, recallable.length));
	const unsentBefore = (index: number): readonly string[] => (unsentAt.get(index) ?? []).map(({ text }) => text);
	return [...recallable.flatMap((line, index) => [...unsentBefore(index), line]), ...unsentBefore(recallable.length)];
}

/** Puts a text at the prompt. What it replaces goes into the history. @returns whether there was any such text */
export function replaceDraft({ transcript, input }: Draft, text: string): boolean {
	const { unsent } = input.get();
	const draft = typedText(input.get()).replace(/\n$/, "");
	const replaced = text.startsWith(draft) ? [] : [{ text: draft, position: transcript.recallable.length }];
	input.set({ draft: text, unfinished: "", unsent: [...unsent, ...replaced], problem: "", note: "", recall: null });
	return replaced.length > 0;
}

/** As in Unix, it also gives a fresh prompt. */
export async function interrupt(target: PromptTarget): Promise<void> {
	const { run, laptop, status, transcript, input, send } = target;
	replaceDraft(target, "");
	// In the past, it would start a branch for nothing.
	if (isStopped(status) || (!transcript.isBusy && run.state.cursorUs !== null)) return;
	input.set({ problem: (await send([askLine(laptop.name, interruptLine)])) ?? "" });
}
