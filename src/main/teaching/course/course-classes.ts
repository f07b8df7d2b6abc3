/**
 * Changes what a course's assignments inherit. The teacher's decisions follow their students to another list, and an
 * assignment that leaves its course keeps its marks.
 */
import type { ClassEdit, ClassEffect } from "../../../contract/term-calls.ts";
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import type { CoursePlan } from "../../../teaching/course/course-plan.ts";
import { changeInherited } from "../../../teaching/marking/class-change.ts";
import {
	type ClassSettings,
	inheritClass,
	inheritsNothing,
	keepAcross,
} from "../../../teaching/marking/course-class.ts";
import { isLateRuleSet } from "../../../teaching/marking/rules.ts";
import { readClassesWith, readClassSettings, writeClassSettings } from "../marking/course-class-file.ts";
import { MarkingFolder } from "../marking/marking-folder.ts";

/** What one assignment inherits from a course after a change: its settings, or null if it is not in the course. */
interface Membership {
	readonly assignment: string;
	readonly settings: ClassSettings | null;
}

interface PendingChange {
	readonly effect: ClassEffect;
	store(): void;
}

const assignmentsOf = ({ items }: Pick<CoursePlan, "items">): readonly string[] =>
	items.flatMap(({ kind, id }) => (kind === "assignment" ? id : []));

function prepare(library: string, { id, title }: CoursePlan, { assignment, settings }: Membership): PendingChange | [] {
	const folder = MarkingFolder.in(library, assignment);
	if (!folder.hasKey) return [];
	const before = readClassesWith(library, assignment);
	const others = before.filter(({ course }) => course.id !== id);
	const changed = settings === null ? others : [...others, { course: { id, title }, ...settings }];
	const after = changed.toSorted((a, b) => a.course.id.localeCompare(b.course.id));
	const kept = keepAcross({ before, after }, folder.keptInherited());
	const marking = folder.load();
	const records = marking.records();
	const { successors, totals, isAnonymous } = changeInherited(records, inheritClass(after, kept));
	const isUnused = records.files.length === 0 && records.decisions.length === 0 && records.marks.length === 0;
	const effect = { assignment, title: marking.key.assignment.title, count: totals.length };
	return {
		effect: { ...effect, changes: isAnonymous ? [] : totals },
		store: () => {
			if (successors.length > 0) folder.store.write((tables) => successors.map((each) => tables.apply(each)));
			// Without marks to protect, no copy of the students' names stays behind.
			folder.keepInherited(isUnused && settings === null ? inheritsNothing : kept);
		},
	};
}

function prepareEdit(library: string, plan: CoursePlan, edit: ClassEdit) {
	const stored = readClassSettings(library, plan.id);
	const settings: ClassSettings = {
		students: edit.students === undefined ? stored.students : edit.students,
		lateRule: edit.lateRule ?? stored.lateRule,
	};
	const changes = assignmentsOf(plan).flatMap((assignment) => prepare(library, plan, { assignment, settings }));
	return { settings, changes };
}

const effectsOf = (changes: readonly PendingChange[]): readonly ClassEffect[] =>
	changes.flatMap(({ effect }) => (effect.count === 0 ? [] : effect));

/** @throws QuorateError */
export function previewClassEdit(library: string, plan: CoursePlan, edit: ClassEdit): readonly ClassEffect[] {
	return effectsOf(prepareEdit(library, plan, edit).changes);
}

/** The list is stored last. Until then the successors have no effect, so an interrupted change can be repeated. */
export function editClass(library: string, plan: CoursePlan, edit: ClassEdit): void {
	const { settings, changes } = prepareEdit(library, plan, edit);
	for (const change of changes) change.store();
	writeClassSettings(library, plan.id, settings);
}

function prepareItems(library: string, plan: CoursePlan, next: Pick<CoursePlan, "items">): readonly PendingChange[] {
	const [before, after] = [assignmentsOf(plan), assignmentsOf(next)];
	const [leaving, joining] = [before.filter((id) => !after.includes(id)), after.filter((id) => !before.includes(id))];
	if (leaving.length + joining.length === 0) return [];
	const settings = readClassSettings(library, plan.id);
	if (settings.students === null && !isLateRuleSet(settings.lateRule)) return [];
	return [
		...leaving.flatMap((assignment) => prepare(library, plan, { assignment, settings: null })),
		...joining.flatMap((assignment) => prepare(library, plan, { assignment, settings })),
	];
}

/**
 * Call before the course's plan is stored with other items. Totals can change, usually because an assignment joins the
 * course. Nothing is stored unless the teacher has confirmed exactly those changes.
 * @returns the changes that need confirmation, in which case the plan must stay as it is
 * @throws QuorateError
 */
export function followItems(
	library: string,
	plan: CoursePlan,
	{ next, confirmed }: { readonly next: CoursePlan; readonly confirmed: readonly ClassEffect[] },
): readonly ClassEffect[] {
	const changes = prepareItems(library, plan, next);
	const effects = effectsOf(changes);
	if (effects.length > 0 && canonicalJson(effects) !== canonicalJson(confirmed)) return effects;
	for (const change of changes) change.store();
	return [];
}

/** Call before the course's plan is deleted. @throws QuorateError */
export function releaseItems(library: string, plan: CoursePlan): void {
	for (const change of prepareItems(library, plan, { items: [] })) change.store();
}
