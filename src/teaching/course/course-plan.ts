/**
 * A teacher's selection for a course. Windows send edits instead of whole plans, so that one cannot overwrite the
 * changes of another. Pure.
 */
import { type Infer, z } from "../../shared/encoding/schema.ts";
import { QuorateError } from "../../shared/errors.ts";
import { courseId, courseItem, courseItems, courseLimits, courseTitle, hasItem, itemKey } from "./course.ts";

export const coursePlan = z.strictObject({ id: courseId, title: courseTitle, items: courseItems });
export type CoursePlan = Infer<typeof coursePlan>;

export const planEdit = z.discriminatedUnion("kind", [
	z.strictObject({ kind: z.literal("rename"), title: courseTitle }),
	/** `schedule` takes the item's opening date. */
	z.strictObject({ kind: z.enum(["add", "remove", "up", "down", "schedule"]), item: courseItem }),
]);
export type PlanEdit = Infer<typeof planEdit>;

export const emptyPlan = (id: string): CoursePlan => ({ id, title: "", items: [] });

/** An edit that no longer applies changes nothing. @throws QuorateError `usage` if the course is full */
export function applyPlanEdit(plan: CoursePlan, edit: PlanEdit): CoursePlan {
	if (edit.kind === "rename") return { ...plan, title: edit.title };
	const { items } = plan;
	if (edit.kind === "add") {
		if (hasItem(items, edit.item)) return plan;
		if (items.length === courseLimits.items)
			throw new QuorateError("usage", `A course has at most ${courseLimits.items} lessons, labs and assignments`);
		return { ...plan, items: [...items, edit.item] };
	}
	const index = items.findIndex((other) => itemKey(other) === itemKey(edit.item));
	const item = items[index];
	if (item === undefined) return plan;
	if (edit.kind === "schedule") return { ...plan, items: items.with(index, { ...item, opens: edit.item.opens }) };
	const others = items.toSpliced(index, 1);
	if (edit.kind === "remove") return { ...plan, items: others };
	const target = edit.kind === "up" ? Math.max(0, index - 1) : index + 1;
	return { ...plan, items: others.toSpliced(target, 0, item) };
}
