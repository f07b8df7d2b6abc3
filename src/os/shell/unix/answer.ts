/** Turns the output of a line, or its error, into what the terminal shows and the invariant compares. Pure. */
import { formatThousands } from "../../../shared/units.ts";
import { bytesOfText } from "../../common/byte-text.ts";
import { contentSum } from "../../common/content.ts";
import type { ShellError } from "./shell-error.ts";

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

export function answerOf(outcome: string | ShellError): Answer {
	const text = typeof outcome === "string" ? outcome : outcome.message;
	const answer = cut(withoutLineEnd(text)).toWellFormed();
	const shown = { answer, checksum: contentSum(bytesOfText(text)) };
	if (typeof outcome === "string") return { ...shown, ok: true, state: "done" };
	if (outcome.code === "full") return { ...shown, ok: false, state: "refused", isFull: true };
	return { ...shown, ok: false, state: outcome.code === "unsupported" ? "refused" : outcome.code };
}

/** Puts the text that the line's programs have written to the terminal before its answer. */
export function withPrinted(printed: string, { answer, ...rest }: Answer): Answer {
	const lines = printed === "" ? [] : [withoutLineEnd(printed)];
	return { ...rest, answer: [...lines, ...(answer === "" ? [] : [answer])].join("\n") };
}
