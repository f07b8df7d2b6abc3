/**
 * Reads and edits a scenario's line as it is written, where the grammar cannot: the line may have parameters,
 * placeholders or errors, or its lab may not compile. Pure.
 */
import { nullOnError } from "../errors.ts";
import { Cursor } from "../text/scanner.ts";
import { tryParseDurationUs } from "../units.ts";
import { peekAttachmentClause } from "./attachment-clause.ts";
import { stripListBullet } from "./command-grammar.ts";
import { savedFileName } from "./saved-file.ts";

/** Whether the verb is a word of the line, either in its command or in the condition of its trigger. */
export const mentionsVerb = (line: string, verb: string): boolean => line.split(/\s+/).includes(verb);

/** Without the braces of a partition's groups. */
export const writtenWords = (line: string): readonly string[] => line.split(/[\s{}]+/);

/** Undefined if the line does not begin with a time. */
export function writtenTimeUs(line: string): number | undefined {
	return tryParseDurationUs(/^\s*([\d.,]+\s*[a-zµ]+)/i.exec(stripListBullet(line))?.[1] ?? "");
}

/** Undefined if the line does not end with `for` and a duration. */
export const writtenDurationUs = (line: string): number | undefined =>
	tryParseDurationUs(/ for (\S+)$/.exec(line)?.[1] ?? "");

/** `leader` or `followers`, if the target that begins at this offset has a standing. */
export function standingBefore(line: string, offset: number): string | undefined {
	return /\b(leader|followers) of $/.exec(line.slice(0, offset))?.[1];
}

/**
 * Takes the target at these offsets out of a group of a partition.
 * @returns null if it is in no group, has a standing, or is the group's last
 */
export function withoutGroupMember(
	line: string,
	{ from, to }: { readonly from: number; readonly to: number },
): string | null {
	const before = line.slice(0, from).replace(/[\s,]+$/, "");
	const after = before.endsWith("{") ? line.slice(to).replace(/^[\s,]+/, "") : line.slice(to);
	const isInGroup = /\{[^}]*$/.test(before) && !/\bof$/.test(before);
	return isInGroup && !(before.endsWith("{") && after.startsWith("}")) ? before + after : null;
}

/** The verb and keyword of a line, without the `one of` of a hidden fault. */
export const plainHead = (head: string): string => head.replace(/\s+one\s+of$/i, "");

/** The file that an `ask` line names, or else the one that its `save` would take. */
export function findAskedFile(line: string): string | undefined {
	const cursor = nullOnError(() => new Cursor(stripListBullet(line), "command-invalid"));
	if (cursor === null) return undefined;
	while (cursor.peek().kind !== "end" && cursor.next().text.toLowerCase() !== "ask");
	// The target has one word, or three with `leader of`.
	for (let count = cursor.peek(1).text === "of" ? 3 : 1; count > 0; count--) cursor.next();
	const request = cursor.peek();
	const name = request.kind === "text" ? peekAttachmentClause(cursor)?.attachmentName : undefined;
	return name ?? savedFileName(request.kind === "text" ? request.text : cursor.line.slice(request.at));
}
