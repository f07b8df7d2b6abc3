/** Types lines into the model of the Unix shell, and returns what the terminal would show. */
import { bytesOfText } from "../../../src/os/common/byte-text.ts";
import { type Answer, answerOf } from "../../../src/os/shell/unix/answer.ts";
import { type Computer, emptyComputer, runOnModel } from "../../../src/os/shell/unix/model.ts";
import { type Tree, treeOf } from "./recording.ts";

interface TerminalHints {
	/** The outputs that only a cluster knows. */
	readonly reports?: readonly string[];
	readonly attachment?: Uint8Array;
}

export class ModelTerminal {
	computer: Computer = emptyComputer;

	constructor(...lines: readonly string[]) {
		for (const line of lines) this.output(line);
	}

	get tree(): Tree {
		return treeOf(this.computer.files);
	}

	/** @throws Error if the line is refused */
	output(line: string, hints: TerminalHints = {}): string {
		const { answer, ok } = this.type(line, hints);
		if (!ok) throw new Error(`${line} was refused: ${answer}`);
		return answer;
	}

	/** @throws Error if the line is not refused, or has changed a file */
	refusal(line: string): string {
		const { answer, state, changeCount } = this.type(line);
		if (state !== "refused") throw new Error(`${line} was not refused: ${answer}`);
		if (changeCount > 0) throw new Error(`${line} was refused after a change`);
		return answer;
	}

	type(
		line: string,
		{ reports, attachment }: TerminalHints = {},
	): Answer & { readonly changeCount: number; readonly status: number } {
		const observations = reports?.map((text) => ({
			output: [{ stream: "stdout" as const, content: bytesOfText(text) }],
			status: 0,
		}));
		const result = runOnModel(this.computer, line, { attachment, ...(observations && { observations }) });
		this.computer = result.after;
		return { ...answerOf(result), changeCount: result.changeCount, status: result.status };
	}
}
