/** A location in the app, as stored in a browser history entry. Pure. */
import { draftId } from "../../contract/editor-calls.ts";
import { branchNumber, type Infer, sessionId, text, z } from "../../shared/encoding/schema.ts";
import { lessonOrigin } from "../../teaching/lesson-editor/lesson-document.ts";
import { editorRoute } from "./editor-route.ts";

/** An open run takes precedence over the lesson, and the lesson over the page. */
const routeSchema = z.object({
	page: z.enum([
		"start",
		"labs",
		"teacher",
		"course",
		"assignment",
		"marking",
		"term",
		"build",
		"editor",
		"write",
		"lessonEditor",
	]),
	/** Id of the assignment that the page shows or marks. */
	assignment: text(64).nullable(),
	lesson: text(64).nullable(),
	course: text(64).optional(),
	/** The learner whose run or editor this is. */
	owner: text(64).optional(),
	editor: editorRoute.optional(),
	/** Without unsaved changes there is no such draft, and the origin is read again. */
	lessonEditor: z
		.object({ draft: draftId, origin: lessonOrigin.nullable(), returnsToTeacher: z.boolean().optional() })
		.optional(),
	run: z.object({ session: sessionId, branch: branchNumber }).nullable(),
});

export type Route = Infer<typeof routeSchema>;

export const startRoute: Route = { page: "start", assignment: null, lesson: null, run: null };

/**
 * Falls back to the start route: a new tab has no state, and another version of Quorate may have written an
 * incompatible one.
 */
export function parseRoute(state: unknown): Route {
	return routeSchema.safeParse(state).data ?? startRoute;
}

/**
 * Whether two routes share a history entry. Switching the branch, or the assignment on the marking page, adds no entry.
 */
export function isSameScreen(a: Route, b: Route): boolean {
	return (
		a.page === b.page &&
		a.lesson === b.lesson &&
		a.course === b.course &&
		a.run?.session === b.run?.session &&
		(a.page === "marking" || a.assignment === b.assignment)
	);
}

function isSameEditor({ editor: a }: Route, { editor: b }: Route): boolean {
	return (
		a?.draft === b?.draft &&
		a?.showsProgram === b?.showsProgram &&
		JSON.stringify(a?.source) === JSON.stringify(b?.source)
	);
}

export function isSameRoute(a: Route, b: Route): boolean {
	return (
		isSameScreen(a, b) &&
		a.assignment === b.assignment &&
		a.run?.branch === b.run?.branch &&
		isSameEditor(a, b) &&
		JSON.stringify(a.lessonEditor) === JSON.stringify(b.lessonEditor)
	);
}
