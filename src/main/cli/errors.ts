/** Prints an error to stderr: its message, which data is safe, and advice. */
import { errorSentences, type QuorateError } from "../../shared/errors.ts";
import { printable } from "./format.ts";
import type { Terminal } from "./terminal.ts";

export function printError(
	error: Pick<QuorateError, "code" | "message" | "kept" | "advice">,
	terminal: Terminal,
): void {
	const prefix = error.code === "internal" ? "quorate: internal error: " : "quorate: ";
	// Messages quote labs and programs. Their line breaks and tabs are part of the layout.
	terminal.note(
		prefix +
			errorSentences(error)
				.join("\n  ")
				.replaceAll(/[^\n\t]+/g, printable),
	);
}
