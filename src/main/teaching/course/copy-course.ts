/** Copies a course for the next term. Its assignments become new ones, so the two classes' hand-ins stay apart. */
import { randomBytes } from "node:crypto";
import type { CallRequest } from "../../../contract/calls.ts";
import { QuorateError, required } from "../../../shared/errors.ts";
import type { AssignmentKey } from "../../../teaching/assignment/assignment.ts";
import { copyKey } from "../../../teaching/assignment/copy-key.ts";
import type { CourseItem } from "../../../teaching/course/course.ts";
import { withDeadline } from "../../../teaching/marking/key-correction.ts";
import { firstCases, parseCases } from "../assignment/correct-assignment.ts";
import { shiftDate } from "../assignment/local-dates.ts";
import { checkKey, drawTestSeed, type SeedTester } from "../assignment/new-assignment.ts";
import { MarkingFolder } from "../marking/marking-folder.ts";
import { WorkingCopies } from "../marking/working-copies.ts";
import { Drafts } from "./drafts.ts";
import { type LessonAdder, passOnLessons } from "./pass-on-lessons.ts";
import { PlanFolder } from "./plan-folder.ts";

const daysPerWeek = 7;
const newId = (): string => randomBytes(8).toString("hex");

/** The last class's feedback has revealed a secret seed. Without their lessons' sources, the seeds cannot be retested. */
async function withNewTestSeed(key: AssignmentKey, copies: WorkingCopies, tester: SeedTester): Promise<AssignmentKey> {
	if (key.firstTestSeed === undefined) return key;
	const cases = firstCases(key).flatMap((assigned, part) => {
		const text = copies.original(part) ?? copies.find(part);
		return text === undefined ? [] : parseCases(text, assigned);
	});
	return { ...key, firstTestSeed: (await drawTestSeed(cases, { tester })) ?? key.firstTestSeed };
}

/** @returns the id of the copy @throws QuorateError */
export async function copyCourse(
	{ library, id, title, weeks }: CallRequest<"teaching.copyCourse"> & { readonly library: string },
	{ tester, addLesson }: { readonly tester: SeedTester; readonly addLesson: LessonAdder },
): Promise<string> {
	const plans = new PlanFolder(library);
	const shift = (date: string): string => shiftDate(date, weeks * daysPerWeek);
	const copiedKeys: { readonly key: AssignmentKey; readonly original: AssignmentKey }[] = [];
	const copyAssignment = async (item: CourseItem): Promise<string> => {
		const folder = MarkingFolder.in(library, item.id);
		if (!folder.hasKey)
			throw new QuorateError("usage", `The key of “${item.title}” is not on this computer`, {
				kept: "The course was not copied.",
				advice: "Open that key first, or take the assignment out of the course.",
			});
		const original = folder.readKey();
		const copies = new WorkingCopies(library, original);
		const { deadline } = original.assignment;
		const copied = withDeadline(copyKey(original, newId()), deadline === undefined ? null : shift(deadline));
		copiedKeys.push({ key: checkKey(await withNewTestSeed(copied, copies, tester)), original });
		return copied.assignment.id;
	};
	const items: CourseItem[] = [];
	for (const item of plans.plan(id).items) {
		const itemId = item.kind === "assignment" ? await copyAssignment(item) : item.id;
		items.push({ ...item, id: itemId, ...(item.opens && { opens: shift(item.opens) }) });
	}
	const drafts = new Drafts(library);
	const originals = copiedKeys.map(({ original }) => original);
	const passedOn = await passOnLessons(originals, { library, drafts, addLesson });
	for (const [index, { key }] of copiedKeys.entries()) {
		MarkingFolder.in(library, key.assignment.id).open(key);
		drafts.begin(key.assignment.id);
		const copies = new WorkingCopies(library, key);
		for (const [part, lesson] of required(passedOn[index], "lessons").entries()) {
			if (lesson === null) copies.unlink(part);
			else copies.link(part, lesson);
		}
	}
	const copy = newId();
	plans.create({ id: copy, title, items });
	plans.recordPublication(copy, plans.lastPublication(id).publication);
	plans.keepMaterial(copy, { of: id });
	return copy;
}
