/** Prints an error to stderr: its message, which data is safe, and advice. */
import { join } from "node:path";
import { errorSentences, type QuorateError } from "../../shared/errors.ts";
import { programFolder } from "../files/program-folder.ts";
import type { Terminal } from "./terminal.ts";

/** Names the page's file, which every package contains. */
export function citeManual(manualPage: string): string {
	const [page = "", anchor] = manualPage.split("#");
	const path = join(programFolder(), "out", "renderer", page);
	return anchor === undefined ? `See ${path}` : `See "${anchor.replaceAll("-", " ")}" in ${path}`;
}

export function printError({ code, message, kept, advice, manualPage }: QuorateError, terminal: Terminal): void {
	const fullAdvice = manualPage === undefined ? advice : `${advice} ${citeManual(manualPage)}`.trim();
	const prefix = code === "internal" ? "quorate: internal error: " : "quorate: ";
	terminal.note(prefix + errorSentences({ message, kept, advice: fullAdvice }).join("\n  "));
}
