/** Turns the output of a line, or its error, into what the terminal shows and the invariant compares. Pure. */
import { formatThousands } from "../../../shared/units.ts";
import { bytesOfText } from "../../common/byte-text.ts";
import { contentSum } from "../../common/content.ts";
import type { ShellError } from "./shell-error.ts";
import type { Chunk } from "./streams.ts";

export const answerLengthMax = 4_096;
export const cutAdvice = "To see all of it, add > out.txt to the line, then type download out.txt.";

export type Answer = {
	readonly answer: string;
	readonly ok: boolean;
	readonly state: "done" | "refused" | "ioError" | "interrupted";
	/** Of the whole text. */
	readonly checksum: number;
	readonly isFull?: true;
};

export function withoutLineEnd(text: string): string {
	return text.endsWith("\n") ? text.slice(0, -1) : text;
}

function cut(text: string): string {
	// A character has at most two units, so this is enough to tell whether there are too many.
	const characters = [...text.slice(0, 2 * answerLengthMax + 1)];
	if (characters.length <= answerLengthMax) return text;
	const remark = `[The output is cut after ${formatThousands(answerLengthMax)} characters. ${cutAdvice}]`;
	return `${characters.slice(0, answerLengthMax).join("")}\n${remark}`;
}

/** How a line has ended. */
export interface Outcome {
	/** All that the shell's own commands have written to the terminal. */
	readonly output: readonly Chunk[];
	/** Null unless the line was cut short. */
	readonly error: ShellError | null;
	/** Its last command has failed with a message. */
	readonly hasFailed: boolean;
}

function withMessage(text: string, message = ""): string {
	return message === "" || text === "" ? text + message : `${withoutLineEnd(text)}\n${message}`;
}

/** The terminal keeps the end of what programs and earlier commands have printed, and the start of the last output. */
export interface ShownText {
	readonly earlier: string;
	readonly last: string;
}

/** @param shown by default, the whole output */
export function answerOf({ output, error, hasFailed }: Outcome, shown?: ShownText): Answer {
	const text = output.map((chunk) => chunk.text).join("");
	const { earlier, last } = shown ?? { earlier: "", last: text };
	const printed = last === "" ? withoutLineEnd(earlier) : earlier + cut(withoutLineEnd(last));
	const answer = withMessage(printed, error?.message).toWellFormed();
	const basics = { answer, checksum: contentSum(bytesOfText(withMessage(text, error?.message))) };
	if (error === null) return { ...basics, ok: !hasFailed, state: hasFailed ? "refused" : "done" };
	if (error.code === "full") return { ...basics, ok: false, state: "refused", isFull: true };
	return { ...basics, ok: false, state: error.code === "unsupported" ? "refused" : error.code };
}

/** For the result of a process in the background. */
export function outcomeOf(result: string | ShellError): Outcome {
	const isText = typeof result === "string";
	return {
		output: isText ? [{ stream: "stdout", text: result }] : [],
		error: isText ? null : result,
		hasFailed: false,
	};
}
