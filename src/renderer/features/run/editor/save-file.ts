/** Saves the editor's text with one command, and reads that command's answer. No rendering. */

import { outputOf, type TerminalLine } from "../../../../os/shell/view/transcript.ts";
import { replaceLine } from "../../../../os/shell/view/unix-lines.ts";
import { askLine } from "../../../../shared/command/command-grammar.ts";
import { attachContent } from "../../../views/shell/attach-files.ts";
import { terminalStrings } from "../../../views/shell/strings.ts";
import {
	type FileNotice,
	isUnsent,
	type OpenFile,
	type OpenFileState,
	type PendingSave,
} from "../state/editor/open-file.ts";
import type { RunController } from "../state/run-controller.ts";
import { shownUs } from "../state/run-state.ts";
import { encodeFile, isMissing } from "./editor-files.ts";

export const canSave = (state: OpenFileState): boolean => isUnsent(state) || isMissing(state.pending ?? state.base);

const laptopNameOf = ({ plan }: RunController, { laptop }: OpenFile): string => plan.nodes[laptop]?.name ?? "";

/** @param replaced the version that the file must still have; by default, the one from which the user began */
export async function saveFile(run: RunController, file: OpenFile, replaced?: string): Promise<void> {
	if (replaced === undefined && !canSave(file.state)) return;
	const { text, base, pending } = file.state;
	const { content, version } = encodeFile(text);
	const line = replaceLine(file.path, replaced ?? (pending ?? base).version);
	const save: PendingSave = { text, version, line, afterUs: null };
	file.store.set({ pending: save, notice: null });
	// The terminal may say that this file is not saved.
	run.terminal.input.set({ problem: "" });
	const attached = await attachContent(run, { name: file.path, content });
	const afterUs = shownUs(run.state);
	const reason =
		typeof attached === "string"
			? attached
			: await run.commands.enter([askLine(laptopNameOf(run, file), line, attached.id)]);
	if (reason !== null) file.endSave(save, { kind: "failed", reason });
	else if (file.state.pending === save) file.store.set({ pending: { ...save, afterUs } });
}

/** @returns undefined while there is no answer, and null if the file was saved */
export function findSaveOutcome(
	{ line: text, afterUs }: PendingSave,
	{ lines, laptopName }: { readonly lines: readonly TerminalLine[]; readonly laptopName: string },
): FileNotice | null | undefined {
	// An answer takes time, so one at the time of sending belongs to an earlier try.
	const line = lines.findLast(
		(each) => each.line === text && afterUs !== null && each.atUs >= afterUs + Number(each.phase === "answered"),
	);
	if (line?.phase === "lost") return { kind: "failed", reason: terminalStrings.lost(laptopName) };
	if (line?.phase !== "answered") return undefined;
	if (line.editor === undefined) return { kind: "failed", reason: outputOf(line) };
	return line.editor.outcome === "conflict" ? { kind: "conflict", version: line.editor.version } : null;
}
