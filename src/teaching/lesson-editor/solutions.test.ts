import { expect, test } from "vitest";
import { readLessonSource, toDirective } from "../lesson/parsing/lesson-source.ts";
import { withSolution } from "./solutions.ts";

const pieces = ["crash a", '"', "'", "{a b}", "&amp;", "$&", " solution=x", "]{", "; 2s heal"];

test.each(["", " solution=old", ` solution='ask a "b"'`, ' solution = "a b"', " solution=“a b”"])(
	"a recorded solution replaces [%s], and the parser reads it back",
	(old) => {
		for (const solution of pieces.flatMap((first) => pieces.map((second) => first + second))) {
			const line = withSolution(`:::task{#a condition="facts f with solution=1 >= 1"${old} turn=2s}`, solution);
			const { body, text } = readLessonSource(`---\ntitle: A\n---\n${withSolution(line, solution)}\n:::`, "lesson.md");
			expect(
				body.map((node) => toDirective(node, text)?.attributes),
				line,
			).toEqual([{ id: "a", condition: "facts f with solution=1 >= 1", solution, turn: "2s" }]);
		}
	},
);
