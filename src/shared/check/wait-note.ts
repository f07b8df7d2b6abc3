/** A report's sentence about the line of a program at which a task waits, or has failed unnoticed. Pure. */
import { count, type Infer, text, z } from "../encoding/schema.ts";

export const waitNote = z.strictObject({
	/** `handler`: that of the unanswered request. `other`: tasks that may hold it up. `unread`: a task's exception. */
	kind: z.enum(["handler", "other", "unread"]),
	path: text(10_000),
	line: count.nullable(),
	message: text(100_000),
});
export type WaitNote = Infer<typeof waitNote>;
export const waitNotesMax = 12;

export const waitNoteText = ({ path, line, message }: WaitNote): string =>
	`${path}${line === null ? "" : `:${line}`}: ${message}`;
