/**
 * Tracks the assignments that were made on this computer and have never left it. No student can have such a draft, so
 * it is edited without editions. In doubt, an assignment counts as handed out.
 */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { z } from "../../../shared/encoding/schema.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { lineageVersion } from "../../../teaching/assignment/assignment.ts";
import { listEntries } from "../../catalog/catalog-folders.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { readCached } from "../marking/cached-json.ts";
import { readKeyIfValid } from "../marking/key-file.ts";
import { MarkingFolder } from "../marking/marking-folder.ts";
import { PlanFolder } from "./plan-folder.ts";

export class Drafts {
	readonly #library: string;
	readonly #plans: PlanFolder;

	constructor(library: string) {
		this.#library = library;
		this.#plans = new PlanFolder(library);
	}

	#pathOf(id: string, name: string): string {
		return join(dirname(MarkingFolder.in(this.#library, id).keyPath), name);
	}

	#record(id: string, isDraft: boolean): void {
		if (MarkingFolder.in(this.#library, id).hasKey) replaceFileSync(this.#pathOf(id, "draft.json"), String(isDraft));
	}

	/** Call for a new assignment, and for a draft whose file was not saved after all. */
	begin(id: string): void {
		this.#record(id, true);
	}

	/** Call before a file with the assignment or its key is made. */
	end(id: string): void {
		this.#record(id, false);
	}

	hasHandIns(id: string): boolean {
		return listEntries(this.#pathOf(id, "hand-ins")).length > 0;
	}

	#isInCourseEdition(id: string): boolean {
		return this.#plans
			.list()
			.plans.some((plan) => this.#plans.lastEdition(plan.id)?.assignments.some((each) => each.id === id));
	}

	/** Earlier releases recorded no drafts. But a copied course has the material of its original. */
	#isInUnpublishedCopy(id: string): boolean {
		const courses = this.#plans.list().plans.filter(({ items }) => items.some((item) => item.id === id));
		const isCopy = (course: string): boolean =>
			this.#plans.inheritedMaterial(course) !== undefined && this.#plans.lastEdition(course) === undefined;
		return courses.length > 0 && courses.every((course) => isCopy(course.id));
	}

	has(id: string): boolean {
		const folder = MarkingFolder.in(this.#library, id);
		const isRecorded = existsSync(this.#pathOf(id, "draft.json"));
		if (isRecorded && readCached(this.#pathOf(id, "draft.json"), z.boolean()) !== true) return false;
		if (existsSync(folder.pathOf("backup.json")) || this.hasHandIns(id)) return false;
		if (this.#plans.lastPublication(id).content !== undefined) return false;
		const key = readKeyIfValid(folder.keyPath);
		if (key === undefined || key.version < lineageVersion || key.assignment.edition !== undefined) return false;
		try {
			return (isRecorded || this.#isInUnpublishedCopy(id)) && !this.#isInCourseEdition(id);
		} catch (error) {
			// A course's file that cannot be read may have the assignment.
			if (error instanceof QuorateError && error.code !== "internal") return false;
			throw error;
		}
	}
}
