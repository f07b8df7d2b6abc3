import { expect, test } from "vitest";
import type { TeachingItem } from "../../../../contract/teaching-calls.ts";
import { groupByCourse } from "./teaching-groups.ts";

const itemOf = (kind: TeachingItem["kind"], id: string, assignments: readonly string[]): TeachingItem =>
	({ kind, id, assignments: assignments.map((each) => ({ id: each, title: "" })) }) as unknown as TeachingItem;

test("assignments are listed under each of their courses, in its order, and only the others on their own", () => {
	const groups = groupByCourse([
		itemOf("course", "autumn", ["b", "a"]),
		itemOf("course", "empty", []),
		itemOf("course", "spring", ["b", "unreadable"]),
		...["a", "b", "c"].map((id) => itemOf("assignment", id, [id])),
	]);
	expect(groups.map(({ item, assignments }) => [item.id, ...assignments.map(({ id }) => id)])).toEqual([
		["autumn", "b", "a"],
		["empty"],
		["spring", "b"],
		["c"],
	]);
});
