/**
 * The end of an `ask` command that names an attachment. It follows the quoted request, so typed text that looks like it
 * stays text. Pure.
 *
 *     ask laptop "save a.pdf" with sha256:HASH       in a run
 *     ask laptop "save a.pdf" with file "b.pdf"      in a lab, whose compiler replaces it with the hash
 */
import { QuorateError } from "../errors.ts";
import { type Attachments, requireAttachment } from "../plan/attachments.ts";
import type { ScheduledCommand } from "../plan/plan.ts";
import { noPythonMark } from "../shell/no-python-mark.ts";
import type { Cursor } from "../text/scanner.ts";

/** Has at most one of them. */
export interface AttachmentClause {
	readonly attachmentId?: string | undefined;
	readonly attachmentName?: string;
}

const idPattern = /^sha256:([0-9a-f]{64})$/;
const idClausePattern = /" with sha256:([0-9a-f]{64})$/;
const quotedTextPattern = /("(?:[^"\\]|\\.)*")(?: with sha256:[0-9a-f]{64})?/g;
/** In a quoted request, the second quotation mark would follow a backslash. */
const nameClausePattern = /" with file "(?:[^"\\]|\\.)*"$/;

export function formatAttachmentClause({ attachmentId, attachmentName }: AttachmentClause): string {
	if (attachmentName !== undefined) return ` with file ${JSON.stringify(attachmentName)}`;
	return attachmentId === undefined ? "" : ` with sha256:${attachmentId}`;
}

/** The clause, if it follows the next token and ends the line. */
export function peekAttachmentClause(cursor: Cursor): AttachmentClause | undefined {
	const [word, first, second] = [cursor.peek(1), cursor.peek(2), cursor.peek(3)];
	if (word.kind !== "word" || word.text !== "with" || first.kind !== "word") return undefined;
	if (first.text === "file" && second.kind === "text" && cursor.peek(4).kind === "end")
		return { attachmentName: second.text };
	const attachmentId = second.kind === "end" ? idPattern.exec(first.text)?.[1] : undefined;
	return attachmentId === undefined ? undefined : { attachmentId };
}

/** @param line canonical, with or without a time */
export const attachmentIdOf = (line: string): string | undefined => idClausePattern.exec(line)?.[1];

/** The end of a quoted request that has the mark. */
const markedEnd = JSON.stringify(noPythonMark).slice(1);

const withoutMark = (request: string): string =>
	request.endsWith(markedEnd) ? `${request.slice(0, -markedEnd.length)}"` : request;

/**
 * A canonical line as users see it, without the hash and without a host's `noPythonMark`. A time may precede it, and
 * the reason for its refusal may follow.
 */
export function withoutAttachmentId(text: string): string {
	if (!text.includes(" with sha256:") && !text.includes(markedEnd)) return text;
	return text.replace(quotedTextPattern, (_, request: string) => withoutMark(request));
}

/**
 * The attachments that canonical commands name.
 * @throws QuorateError `command-invalid` if one is not known
 */
export function attachmentsNamedBy(
	commands: readonly Pick<ScheduledCommand, "line">[],
	known: Attachments | undefined,
): Attachments {
	if (commands.some(({ line }) => nameClausePattern.test(line)))
		throw new QuorateError("command-invalid", "Only a line of the scenario can name a file of the lab", {
			advice: "Drop the file on the terminal instead.",
		});
	const ids = commands.flatMap(({ line }) => attachmentIdOf(line) ?? []);
	return new Map(ids.map((id) => [id, requireAttachment(known, id)]));
}
