/** Identifies an open editor in a browser history entry. Pure. */
import { draftId, editorCalls } from "../../contract/editor-calls.ts";
import { type Infer, text, z } from "../../shared/encoding/schema.ts";

const labSource = z.union([
	editorCalls["editor.read"].request.shape.origin,
	z.object({ kind: z.literal("template"), template: text(64) }),
	z.object({ kind: z.literal("task"), lesson: text(64) }),
]);
export type LabSource = Infer<typeof labSource>;

/** The draft exists only while there are unsaved changes. Without it, the source is opened again. */
export const editorRoute = z.object({
	draft: draftId,
	source: labSource.nullable(),
	showsProgram: z.literal(true).optional(),
});
export type EditorRoute = Infer<typeof editorRoute>;
