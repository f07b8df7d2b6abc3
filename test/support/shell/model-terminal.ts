/** Types lines into the model of the Unix shell, and returns what the terminal would show. */

import { type Answer, answerOf } from "../../../src/os/shell/unix/answer.ts";
import { type Computer, emptyComputer, type Hints, runOnModel } from "../../../src/os/shell/unix/model.ts";
import { required } from "../../../src/shared/errors.ts";
import { type Tree, treeOf } from "./recording.ts";

export class ModelTerminal {
	computer: Computer = emptyComputer;

	constructor(...lines: readonly string[]) {
		for (const line of lines) this.output(line);
	}

	get tree(): Tree {
		return treeOf(this.computer.files);
	}

	/** @throws Error if the line is refused */
	output(line: string, hints: Hints = {}): string {
		const { answer, ok } = this.#type(line, hints);
		if (!ok) throw new Error(`${line} was refused: ${answer}`);
		return answer;
	}

	/** @throws Error if the line is not refused, or has changed a file */
	refusal(line: string): string {
		const { answer, state, changes } = this.#type(line, {});
		if (state !== "refused") throw new Error(`${line} was not refused: ${answer}`);
		if (changes > 0) throw new Error(`${line} was refused after a change`);
		return answer;
	}

	#type(line: string, hints: Hints): Answer & { readonly changes: number } {
		const { outcome, versions, after } = runOnModel(this.computer, line, hints);
		this.computer = after;
		return { ...answerOf(required(outcome, "an answer without a report")), changes: versions.length - 1 };
	}
}
