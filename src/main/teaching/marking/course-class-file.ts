/**
 * Stores the class list and the late rule of each course. They are not in the course's plan, from which everything is
 * made that is published or copied.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { z } from "../../../shared/encoding/schema.ts";
import { type ClassSettings, type CourseClass, classSettings } from "../../../teaching/marking/course-class.ts";
import { noLateRule } from "../../../teaching/marking/rules.ts";
import { listEntries } from "../../catalog/catalog-folders.ts";
import { plansFolderOf, readPlanFile } from "../../catalog/plan-file.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { readStoredJson } from "../../files/stored-json.ts";

const classFile = classSettings.extend({ version: z.literal(1) });

const pathOf = (library: string, kind: "classes" | "plans", course: string): string =>
	join(plansFolderOf(library), kind, `${course}.json`);

/** @throws QuorateError */
export function readClassSettings(library: string, course: string): ClassSettings {
	const advice = "Delete it, and set the course's class list and late rule again.";
	const file = readStoredJson(pathOf(library, "classes", course), classFile, advice);
	return { students: file?.students ?? null, lateRule: file?.lateRule ?? noLateRule };
}

export function writeClassSettings(library: string, course: string, settings: ClassSettings): void {
	replaceFileSync(pathOf(library, "classes", course), JSON.stringify(classFile.parse({ version: 1, ...settings })));
}

/**
 * The courses with this assignment that have ever had a list or a rule, in the order of their ids. A damaged file is an
 * error, because skipping it would change marks.
 * @throws QuorateError
 */
export function readClassesWith(library: string, assignment: string): readonly CourseClass[] {
	const courses = listEntries(join(plansFolderOf(library), "classes")).flatMap(
		({ name }) => /^([0-9a-f]{16})\.json$/.exec(name)?.[1] ?? [],
	);
	return courses.toSorted().flatMap((id) => {
		const planPath = pathOf(library, "plans", id);
		if (!existsSync(planPath)) return [];
		const { title, items } = readPlanFile(planPath);
		const hasAssignment = items.some((item) => item.kind === "assignment" && item.id === assignment);
		return hasAssignment ? { course: { id, title }, ...readClassSettings(library, id) } : [];
	});
}
