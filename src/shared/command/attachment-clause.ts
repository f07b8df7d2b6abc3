/**
 * The end of an `ask` command that names an attachment: `ask laptop "save a.pdf" with sha256:HASH`. It follows the
 * quoted request, so typed text that looks like it stays text. Pure.
 */
import { type Attachments, requireAttachment } from "../plan/attachments.ts";
import type { ScheduledCommand } from "../plan/plan.ts";
import type { Cursor } from "../text/scanner.ts";

const idPattern = /^sha256:([0-9a-f]{64})$/;
const clausePattern = /" with sha256:([0-9a-f]{64})$/;

export const attachmentClause = (id: string | undefined): string => (id === undefined ? "" : ` with sha256:${id}`);

/** The id, if the line ends with a clause from the token `ahead` on. */
export function peekAttachmentId(cursor: Cursor, ahead: number): string | undefined {
	const [word, id, end] = [cursor.peek(ahead), cursor.peek(ahead + 1), cursor.peek(ahead + 2)];
	const isClause = word.kind === "word" && word.text === "with" && id.kind === "word" && end.kind === "end";
	return isClause ? idPattern.exec(id.text)?.[1] : undefined;
}

/** @param line canonical, with or without a time */
export const attachmentIdOf = (line: string): string | undefined => clausePattern.exec(line)?.[1];

/** A canonical line as users see it. */
export const withoutAttachmentId = (line: string): string => line.replace(clausePattern, '"');

/**
 * The attachments that canonical commands name.
 * @throws as `requireAttachment`
 */
export function attachmentsNamedBy(
	commands: readonly Pick<ScheduledCommand, "line">[],
	known: Attachments | undefined,
): Attachments {
	const ids = commands.flatMap(({ line }) => attachmentIdOf(line) ?? []);
	return new Map(ids.map((id) => [id, requireAttachment(known, id)]));
}
