/** Schema of the teacher's notes in a lesson's front matter. Students do not see them. Pure. */
import { z } from "zod";
import { fields } from "../../../shared/lab/values.ts";

/** A required text without `{...}` placeholders. @param expected describes the field in error messages */
const noteText = (expected: string) =>
	z
		.string({ error: `expected ${expected}` })
		.trim()
		.min(1, { error: `expected ${expected}` })
		.max(1_000, { error: "expected at most 1000 characters" })
		.regex(/^[^{}]*$/, { error: "values of the run cannot stand here; the page for teachers shows those of the text" });

export const teacherNotes = fields({
	/** What the class should remember. */
	idea: noteText("a sentence with the idea of the lesson"),
	/** The common misconception. */
	wrongIdea: noteText("a sentence with the usual wrong idea"),
	/** Discussion prompts, by question id. */
	discuss: z
		.record(z.string(), noteText("what to discuss"), {
			error: "expected a map of questions and what to discuss, such as { crash: Who chose what? }",
		})
		.optional(),
});
export type TeacherNotes = z.output<typeof teacherNotes>;
