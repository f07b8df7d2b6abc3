import { expect, test } from "vitest";
import { correctKeyFile } from "../../src/main/marking/key-file.ts";
import { questionsOf, withoutAnswers } from "../../src/shared/assignment/questions.ts";
import { Course, handIn, key } from "./course.ts";

test("an invalid command in an answer sheet is rejected with the name of its task", () => {
	expect(() => handIn("Student 1", { cut: "snip server-1" })).toThrow(/^one-link\/cut: .*snip/);
});

test("a decimal comma, a leading point and a fraction get the points, and a word is rejected", async () => {
	const forms = ["0,125", ".125", "1/8"];
	const course = new Course(Object.fromEntries(forms.map((answers, index) => [index, handIn(`Student ${index}`, { answers })])));
	correctKeyFile(course.file("key.json"), { question: "one-link/answers", answer: "0.125" });
	await course.mark();
	expect(course.columns(["one-link/answers"])).toEqual(["2", "2", "2"]);
	expect(() => handIn("Student 1", { answers: "an eighth" })).toThrow('cannot read "an eighth"');
});

test("no assignment hands out an order question in its right order", () => {
	const lesson = key.parts[0]?.cases[0] ?? expect.unreachable();
	const itemsOf = (edition: typeof lesson) => questionsOf(edition).flatMap((question) => (question.kind === "order" ? question.items : []));
	for (let id = 0; id < 36; id++) expect(itemsOf(withoutAnswers(lesson, String(id)))).not.toEqual(itemsOf(lesson));
});
