/** Names the courses of an assignment, which tell it from its copies for other terms. Pure. */
import type { TeachingItem } from "../../../../application/contract/teaching-calls.ts";
import { strings } from "../../../strings.ts";

export const coursesWith = (items: readonly TeachingItem[], assignment: string): readonly string[] =>
	items
		.filter(({ kind, assignments }) => kind === "course" && assignments.some(({ id }) => id === assignment))
		.map(({ title }) => title || strings.coursePlan.untitled);
