import { expect, test } from "vitest";
import { classifyNotes } from "./report-answers.ts";

const classify = (...texts: string[]) =>
	classifyNotes(
		texts.map((text) => ({ text })),
		0,
	);

test.each(["Question 2: it is", "question\u00a02 – it is", "Q2) it is", "\u200bAnswer #2：it is", "  Q 2. it is\r\n"])(
	"%j is an answer",
	(text) => {
		expect(classify(text)).toMatchObject({ answers: [{ question: 2, text: "it is" }], remarks: [] });
	},
);

test.each(["Name: Ada", "Name：Ada", "Student - Ada"])("%j names the author", (text) => {
	expect(classify(text)).toMatchObject({ by: "Ada", answers: [], remarks: [] });
});

test.each(["Q2-3 were hard", "Question 2 was hard", "A 100 ms delay"])("%j is an ordinary note", (text) => {
	expect(classify(text)).toMatchObject({ by: "", answers: [], remarks: [{ text }] });
});
