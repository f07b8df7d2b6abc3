/** The library's copies of the assignments that were opened, so that students need each file only once. */

import { readdir } from "node:fs/promises";
import { basename, join } from "node:path";
import type { AssignmentSummary } from "../../../contract/progress-calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { type Assignment, assignmentId } from "../../../teaching/assignment/assignment.ts";
import { newerAssignment } from "../../../teaching/assignment/lineage.ts";
import { hiddenFaultLabIds } from "../../../teaching/lesson/fault-questions.ts";
import { runLabIds } from "../../../teaching/lesson/lab-ids.ts";
import { readAssignmentFile } from "../../catalog/assignment-file.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { nullIfMissing } from "../../files/file-errors.ts";
import { fileStamp } from "../../files/file-stamp.ts";
import { removeSync } from "../../files/held-file.ts";

const folderName = ".assignments";

export const storedAssignmentPath = (library: string, id: string): string =>
	join(library, folderName, `${assignmentId.parse(id)}.json`);

/** Replaces an earlier copy, unless that was made from this edition. @throws QuorateError */
export function storeAssignment(library: string, assignment: Assignment): void {
	if (newerAssignment(assignment, readStoredAssignment(library, assignment.id)) === assignment)
		replaceFileSync(storedAssignmentPath(library, assignment.id), JSON.stringify(assignment));
}

/** Work on the assignment stays on the start page, but asks for the file. */
export function removeStoredAssignment(library: string, id: string): void {
	removeSync(storedAssignmentPath(library, id));
}

/** Null if the copy is missing, damaged or of a newer format. The student is then asked for the file. */
export function readStoredAssignment(library: string, id: string): Assignment | null {
	try {
		const assignment = readAssignmentFile({ path: storedAssignmentPath(library, id), name: id });
		return assignment.id === id ? assignment : null;
	} catch (error) {
		if (error instanceof QuorateError) return null;
		throw error;
	}
}

function summarise({ id, title, deadline, edition, parts, areSolversOff, isSearchOff }: Assignment): AssignmentSummary {
	const lessons = parts.flatMap(({ cases }) => cases.map(({ lesson }) => lesson));
	const labs = lessons.flatMap((lesson) => Object.keys(lesson.labs ?? {}).flatMap((lab) => runLabIds(lesson, lab)));
	return {
		id,
		title,
		...(deadline !== undefined && { deadline }),
		...(edition !== undefined && { edition }),
		lessonCount: parts.length,
		labsWithoutSolvers: areSolversOff ? [...new Set(labs)] : [],
		labsWithoutSearch: areSolversOff || isSearchOff ? [...new Set(labs)] : [],
		labsWithHiddenFaults: [...new Set(lessons.flatMap(hiddenFaultLabIds))],
	};
}

/** Parses each copy once, and again when its file changes. */
export class AssignmentSummaries {
	readonly #library: string;
	readonly #cache = new Map<string, { readonly stamp: string; readonly summary: AssignmentSummary | null }>();

	constructor(library: string) {
		this.#library = library;
	}

	async list(): Promise<readonly AssignmentSummary[]> {
		const names = (await readdir(join(this.#library, folderName)).catch(nullIfMissing)) ?? [];
		const ids = names.map((name) => basename(name, ".json")).filter((id) => assignmentId.safeParse(id).success);
		for (const id of ids) {
			const stamp = await fileStamp(storedAssignmentPath(this.#library, id));
			if (this.#cache.get(id)?.stamp === stamp) continue;
			const assignment = readStoredAssignment(this.#library, id);
			this.#cache.set(id, { stamp, summary: assignment && summarise(assignment) });
		}
		return ids.flatMap((id) => this.#cache.get(id)?.summary ?? []);
	}
}
