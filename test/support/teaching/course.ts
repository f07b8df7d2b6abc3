/** A teacher's library with lessons and labs, from which tests make course files. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CourseMaterial } from "../../../src/main/teaching/course/make-course.ts";
import { PlanFolder } from "../../../src/main/teaching/course/plan-folder.ts";
import type { Course, CourseItem } from "../../../src/teaching/course/course.ts";

export const courseFixture = join(import.meta.dirname, "../../fixtures/courses/format-1.course.json");

export const quizLesson = `---
title: Quiz
summary: One question.
lab: ping
teacher:
  idea: A secret note.
  wrongIdea: None.
---

## A question

:::choice{#majority}
What is a majority of five?

- [ ] two
- [x] three
:::

## The end

That was all.
`;

export class CourseAuthor {
	readonly library: string;
	readonly course: string;
	readonly plans: PlanFolder;

	constructor(library: string, course = "0123456789abcdef") {
		this.library = library;
		this.course = course;
		this.plans = new PlanFolder(library);
		this.plans.edit(course, { kind: "rename", title: "Networks" });
	}

	write(folder: string, files: { readonly [name: string]: string | Uint8Array }): void {
		mkdirSync(join(this.library, folder), { recursive: true });
		for (const [name, content] of Object.entries(files)) writeFileSync(join(this.library, folder, name), content);
	}

	add(kind: CourseItem["kind"], id: string): void {
		this.plans.edit(this.course, { kind: "add", item: { kind, id, title: id } });
	}

	drop(kind: CourseItem["kind"], id: string): void {
		this.plans.edit(this.course, { kind: "remove", item: { kind, id, title: id } });
	}

	schedule(kind: CourseItem["kind"], id: string, opens: string | undefined): void {
		this.plans.edit(this.course, { kind: "schedule", item: { kind, id, title: id, opens } });
	}

	addLesson(id: string, text: string): void {
		this.write(`lessons/${id}`, { "lesson.md": text });
		this.add("lesson", id);
	}

	addAssignment(assignment: Course["assignments"][number]): void {
		this.plans.edit(this.course, { kind: "add", item: this.plans.offerAssignment(assignment) });
	}

	check(): readonly string[] {
		return new CourseMaterial(this).findings.map(({ severity, message }) => `${severity}: ${message}`);
	}

	/** @param isConfirmed whether the teacher ticks every rewording */
	publish({ isConfirmed = false } = {}): Course {
		const confirmed = isConfirmed ? new CourseMaterial(this).rewordings.map(({ id }) => id) : [];
		return new CourseMaterial({ ...this, confirmed }).publish();
	}
}
