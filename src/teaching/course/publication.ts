/** How a teacher hands out a course or an assignment. Pure. */
import { type Infer, z } from "../../shared/encoding/schema.ts";

/** Its own file, the one-file page with it inside, or a SCORM package with that page. */
export const publicationForms = ["file", "page", "platform"] as const;

export const publication = z.strictObject({
	form: z.enum(publicationForms),
	/** For a page or a package. */
	areAnswersOff: z.boolean(),
	/** For a package. */
	reportsCompletion: z.boolean(),
});
export type Publication = Infer<typeof publication>;

export const defaultPublication: Publication = { form: "file", areAnswersOff: true, reportsCompletion: false };
