/** What Enter, Ctrl+C and Ctrl+L do in a terminal. Text that was not sent stays at the prompt. */
import { interruptLine } from "../../../os/shell/fact-names.ts";
import { lineCharsMax } from "../../../os/shell/view/transcript.ts";
import { askLine } from "../../../shared/command/command-grammar.ts";
import type { TerminalInput } from "../../features/run/state/terminal-controller.ts";
import type { Store } from "../../state/store.ts";
import { terminalStrings as labels } from "./strings.ts";
import type { LaptopTerminal } from "./use-transcript.ts";

/**
 * Sends commands as one action of the user. There are none if Enter was pressed at an empty prompt.
 * @returns null if they took effect; otherwise why not
 */
export type SendCommands = (commands: readonly string[]) => Promise<string | null>;

export interface PromptTarget extends LaptopTerminal {
	readonly input: Store<TerminalInput>;
	readonly send: SendCommands;
}

const linesAtOnceMax = 50;

function findProblem(lines: readonly string[]): string {
	if (lines.length > linesAtOnceMax) return labels.tooManyLines(linesAtOnceMax);
	return lines.some((line) => line.length > lineCharsMax) ? labels.tooLong(lineCharsMax) : "";
}

const isStopped = (status: LaptopTerminal["status"]): boolean => status === "down" || status === "off";

const joinLines = (lines: readonly string[]): string => lines.filter((line) => line !== "").join("\n");

/** Only a Unix shell queues lines. Any other would run them all at once, so it gets one for each Enter. */
export async function submitDraft(target: PromptTarget): Promise<void> {
	const { laptop, status, input, send } = target;
	const lines = input
		.get()
		.draft.split("\n")
		.filter((line) => line.trim() !== "");
	const sent = laptop.isUnix ? lines : lines.slice(0, 1);
	// The terminal already says why.
	if (isStopped(status) && sent.length > 0) return;
	const problem = findProblem(sent);
	input.set({ problem });
	if (problem !== "") return;
	input.set({ draft: joinLines(lines.slice(sent.length)), recall: null });
	const rejection = await send(sent.map((line) => askLine(laptop.name, line)));
	if (rejection !== null) input.set({ draft: joinLines([...sent, input.get().draft]), problem: rejection });
}

/** The text at the prompt stays. */
export async function clearScreen({ laptop, status, input, send }: PromptTarget): Promise<void> {
	if (!isStopped(status)) input.set({ problem: (await send([askLine(laptop.name, "clear")])) ?? "" });
}

/** As in Unix, it also gives a fresh prompt. Arrow Up brings the abandoned text back. */
export async function interrupt({ laptop, status, transcript, input, send }: PromptTarget): Promise<void> {
	const { draft } = input.get();
	const lines = [...transcript.recallable, draft, ""];
	if (draft !== "") input.set({ draft: "", recall: { lines, index: lines.length - 1 } });
	if (isStopped(status)) return;
	input.set({ problem: (await send([askLine(laptop.name, interruptLine)])) ?? "" });
}
