import { expect, test } from "vitest";
import { correctKeyFile } from "../../src/main/marking/key-file.ts";
import { questionsOf, withoutAnswers } from "../../src/shared/assignment/questions.ts";
import { Course, handIn, key } from "./course.ts";

test("an answer sheet's invalid command is refused with the name of its task", () => {
	expect(() => handIn("Student 1", { cut: "snip server-1" })).toThrow(/^one-link\/cut: .*snip/);
});
