/** The page's work on assignments, which is split between the worker that has the files and the others. */
import { beforeEach, expect, test } from "vitest";
import type { LabClient } from "../../../src/application/contract/client.ts";
import { pingLesson } from "../../support/assignment.ts";
import { connectToPage } from "./page-client.ts";
import { setUpPage } from "./page-fixture.ts";

const fixture = setUpPage();
let client: LabClient;

beforeEach(async () => {
	client = await connectToPage((await fixture.open("")).page, fixture.folder.path);
});

test("a lesson that repeats a question of the library's lessons can be assigned", async () => {
	await client.call("lessonEditor.save", { text: pingLesson, files: [], base: null });
	const text = pingLesson.replace("lab: ping", "lab: ping\nrepeats: one-link who");
	const lessons = [{ lesson: "sequel", text, questions: [] }];
	const { assignment } = await client.call("assignments.make", { title: "Sequel", lessons, seeds: 1, points: {} });
	expect(assignment.name).toBe("Sequel.assignment.json");
});
