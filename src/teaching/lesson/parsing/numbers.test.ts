import { expect, test } from "vitest";
import { readNumberRows, substituteNumbers } from "./numbers.ts";
import { parseLesson } from "./parse-lesson.ts";

const text = `---
title: Spare servers
summary: s
lab: front-door
parameters: { ratePerSecond: {visitors} }
numbers:
  - { visitors: 400, spare: 2 }
  - { visitors: 600, spare: 1 }
---

## The run

::run[Start]{until=1s}

## How many?

:::number{#spare answer={spare}}
{visitors} visitors come each second, and {errors of visit} got an error. How many servers may crash?
:::
`;

test("numbers are substituted in texts, answers and parameters; the first row is the default", () => {
	const rows = readNumberRows(text);
	expect(rows).toEqual([
		{ visitors: 400, spare: 2 },
		{ visitors: 600, spare: 1 },
	]);
	const parseQuestion = (source: string) =>
		parseLesson({ text: source, fileName: "a.md", id: "a", language: "en" }).lesson.steps[1]?.blocks[0];
	expect(parseQuestion(text)).toMatchObject({
		answer: "2",
		text: expect.stringMatching(/^400 visitors .* \{errors of visit\} got/),
	});
	expect(parseQuestion(substituteNumbers(text, rows[1]))).toMatchObject({
		answer: "1",
		text: expect.stringMatching(/^600 visitors/),
	});
});

test("all rows of numbers must have the same names", () => {
	expect(() =>
		parseLesson({ text: text.replace("spare: 1", "spear: 1"), fileName: "a.md", id: "a", language: "en" }),
	).toThrow("the same names");
});
