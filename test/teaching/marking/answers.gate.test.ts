// Also runs under Wine.
import { expect, test } from "vitest";
import { correctKeyFile } from "../../../src/main/teaching/marking/key-file.ts";
import { questionsOf, withoutAnswers } from "../../../src/teaching/assignment/questions.ts";
import { buildHandIn, Course, key } from "./course.ts";

test("an invalid command in an answer sheet is rejected, and the error names the task", () => {
	expect(() => buildHandIn("Student 1", { cut: "snip server-1" })).toThrow(/^one-link\/cut: .*snip/);
});

test("a number earns its points when written with a decimal comma, without a leading zero or as a fraction, but is rejected in words", async () => {
	const numberFormats = ["0,125", ".125", "1/8"];
	const course = new Course(
		Object.fromEntries(numberFormats.map((answers, index) => [index, buildHandIn(`Student ${index}`, { answers })])),
	);
	correctKeyFile(course.file("key.json"), { question: "one-link/answers", answer: "0.125" });
	await course.mark();
	expect(course.columns(["one-link/answers"])).toEqual(["2", "2", "2"]);
	expect(() => buildHandIn("Student 1", { answers: "an eighth" })).toThrow('cannot read "an eighth"');
});

test("an assignment never shows the items of an ordering question in the correct order", () => {
	const lesson = key.parts[0]?.cases[0] ?? expect.unreachable();
	const listOrderItems = (lessonCopy: typeof lesson) =>
		questionsOf(lessonCopy).flatMap((question) => (question.kind === "order" ? question.items : []));
	for (let id = 0; id < 36; id++)
		expect(listOrderItems(withoutAnswers(lesson, String(id)))).not.toEqual(listOrderItems(lesson));
});
