/** A file that the host has opened by its path, for the window to show. Pure. */
import { type Infer, sessionId, text, ticket, z } from "../shared/encoding/schema.ts";
import { assignmentLimits } from "../teaching/assignment/assignment.ts";
import { lessonDocument } from "../teaching/lesson-editor/lesson-document.ts";
import { ownLabView } from "./own-lab-calls.ts";

/** At most one field is set. */
export const openedFile = z.strictObject({
	session: sessionId.optional(),
	/** For `progress.importArchive`. */
	archive: ticket.optional(),
	lab: ownLabView.optional(),
	lesson: lessonDocument.optional(),
	/** One of the JSON formats, which the window opens like a dropped file. */
	text: z.strictObject({ name: text(255), content: text(assignmentLimits.fileBytes) }).optional(),
});
export type OpenedFile = Infer<typeof openedFile>;
