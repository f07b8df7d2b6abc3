/**
 * Finds the library's lessons in which a teacher edits the lessons of an assignment. The key is the master: a working
 * copy is only where its next correction is written, and one that the key has left behind is ignored.
 */

import { z } from "../../../shared/encoding/schema.ts";
import { required, unlessInvalid } from "../../../shared/errors.ts";
import type { AssignmentKey } from "../../../teaching/assignment/assignment.ts";
import { questionsOf } from "../../../teaching/assignment/questions.ts";
import { contentIdOf } from "../../../teaching/lesson/editions/layout.ts";
import type { Lesson } from "../../../teaching/lesson/lesson.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { firstCases } from "../assignment/correct-assignment.ts";
import { expandCases } from "../assignment/new-assignment.ts";
import {
	allLessonIds,
	type LessonText,
	lessonIds,
	parseWithLabs,
	readListedLessonText,
} from "../lesson-catalog/lesson-catalog.ts";
import { readCached } from "./cached-json.ts";
import { readKeyIfValid } from "./key-file.ts";
import { lessonTextOf } from "./lesson-source.ts";
import { MarkingFolder } from "./marking-folder.ts";

/** By part: the library's lesson, and the content id of the key's source when the two were last in step. */
const linksSchema = z.record(z.string(), z.strictObject({ lesson: z.string(), source: z.string() }));

/** Links to no lesson, so that not even one of the same name counts. */
const noLesson = "";

function isRelated(text: LessonText, assigned: Lesson): boolean {
	const lesson = unlessInvalid(() => parseWithLabs(expandCases({ text })[0] ?? text).lesson);
	const ids = questionsOf(assigned).map(({ id }) => id);
	return lesson !== null && (lesson.title === assigned.title || questionsOf(lesson).some(({ id }) => ids.includes(id)));
}

export class WorkingCopies {
	readonly #library: string;
	readonly #key: AssignmentKey;
	readonly #path: string;

	constructor(library: string, key: AssignmentKey) {
		this.#library = library;
		this.#key = key;
		this.#path = MarkingFolder.in(library, key.assignment.id).pathOf("lessons.json");
	}

	#sourceId(part: number): string {
		return contentIdOf(this.#key.parts[part]?.source?.text ?? "");
	}

	/** The lesson from which the key was made: its own source, or else the built-in lesson of that name. */
	original(part: number): LessonText | undefined {
		const { id } = required(firstCases(this.#key)[part], "a part");
		const source = this.#key.parts[part]?.source;
		if (source === undefined) return lessonIds().includes(id) ? readListedLessonText(id) : undefined;
		return { ...lessonTextOf(this.#key, part, source), library: this.#library };
	}

	/** Without a link, a lesson of the same name counts if it has the same title or a question in common. */
	find(part: number): LessonText | undefined {
		const library = this.#library;
		const assigned = required(firstCases(this.#key)[part], "a part");
		const link = readCached(this.#path, linksSchema)?.[part];
		const id = link?.lesson ?? assigned.id;
		if (lessonIds().includes(id) || !allLessonIds({ library }).includes(id)) return undefined;
		const copy = readListedLessonText(id, "en", { library });
		const { source, formerSources = [] } = required(this.#key.parts[part], "a part");
		if (link?.source === this.#sourceId(part) || copy.text === source?.text) return copy;
		if (formerSources.includes(contentIdOf(copy.text))) return undefined;
		return link !== undefined || isRelated(copy, assigned) ? copy : undefined;
	}

	/** The ids of the other assignments that have this working copy too, such as those of another term. */
	listSharers(lesson: string): readonly string[] {
		return MarkingFolder.listIn(this.#library).flatMap((folder) => {
			if (folder.pathOf("lessons.json") === this.#path) return [];
			const key = readKeyIfValid(folder.keyPath);
			if (key === undefined) return [];
			const links = readCached(folder.pathOf("lessons.json"), linksSchema);
			const copies = new WorkingCopies(this.#library, key);
			const shares = ({ id }: Lesson, part: number): boolean =>
				(links?.[part]?.lesson ?? id) === lesson && copies.find(part) !== undefined;
			return firstCases(key).some(shares) ? key.assignment.id : [];
		});
	}

	/** Takes over the links of the same assignment in another library, whose lessons have these names here. */
	adoptLinks(other: WorkingCopies, nameOf: (lesson: string) => string): void {
		const theirs = Object.entries(readCached(other.#path, linksSchema) ?? {});
		const ours = readCached(this.#path, linksSchema) ?? {};
		const adopted = theirs.flatMap(([part, link]) => {
			const isBehind = ours[part]?.source === this.#sourceId(Number(part)) && link.source !== ours[part].source;
			return isBehind ? [] : [[part, { ...link, lesson: nameOf(link.lesson) }]];
		});
		if (adopted.length > 0) replaceFileSync(this.#path, JSON.stringify({ ...ours, ...Object.fromEntries(adopted) }));
	}

	/** The next edit makes a new working copy from the key. */
	unlink(part: number): void {
		this.link(part, noLesson);
	}

	link(part: number, lesson: string): void {
		const links = { ...readCached(this.#path, linksSchema), [part]: { lesson, source: this.#sourceId(part) } };
		replaceFileSync(this.#path, JSON.stringify(links));
	}
}
