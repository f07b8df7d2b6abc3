/** The lecture note and the experiment in a lesson's head, and on the teacher's page. */
import { expect, test } from "vitest";
import { createPlanCache, parseWithLabs } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { fillLesson } from "../../../src/main/teaching/lesson-export/filled-lesson.ts";
import { teacherDocument } from "../../../src/main/teaching/lesson-export/teacher-page.ts";
import type { ParsedLesson } from "../../../src/teaching/lesson/parsing/parse-lesson.ts";

function parseWithHead(head: string): ParsedLesson {
	const text = `---\ntitle: T\nsummary: S\nlab: front-door\nvariant: no-faults\n${head}\n---\n\n## One\n\nText.\n`;
	return parseWithLabs({ text, fileName: "lesson.md", id: "notes", language: "en" });
}

test("an experiment takes the lesson's lab, but not its variant or parameters", () => {
	const { lesson } = parseWithHead("parameters: { servers: 7 }\nexperiment: { text: Try it. }");
	expect(lesson.experiment).toEqual({ text: "Try it.", lab: "front-door", variant: null, parameters: {} });
});

test.each([
	["experiment: { text: A, lab: front-dor }", /lesson\.md:6:\d+.*front-dor/],
	["experiment: { text: A, variant: nonsense }", /lesson\.md:6:\d+.*nonsense/],
	["experiment: { text: A, parameters: { servers: 999 } }", /lesson\.md:6:\d+.*servers/],
	["lecture: { names: A, assumes: B, rule: C }", /reference/],
])("%s is refused", (head, message) => {
	expect(() => parseWithHead(head)).toThrow(message);
});

test("the teacher's page has both, and shows the rule as typed", () => {
	const head = [
		'lecture: { names: Round robin, assumes: Crashes, rule: "if a<b>c:\\n  *send*", reference: A book }',
		"experiment: { text: Crash a server. }",
	];
	const page = teacherDocument([fillLesson(parseWithHead(head.join("\n")), createPlanCache())]);
	for (const text of ["Round robin", "Crashes", "A book", "Crash a server.", "<pre>if a&lt;b&gt;c:\n  *send*</pre>"])
		expect(page).toContain(text);
});

test("the teacher's page says which steps belong to the extra part", () => {
	const question = (id: string): string => `:::choice{#${id}}\nWhich?\n\n- [x] This\n- [ ] That\n:::\n`;
	const text = `---\ntitle: T\nsummary: S\nlab: ping\n---\n\n## One\n\n${question("a")}\n# Two\n\n${question("b")}`;
	const parsed = parseWithLabs({ text, fileName: "lesson.md", id: "extra", language: "en" });
	expect(teacherDocument([fillLesson(parsed, createPlanCache())])).toMatch(/One<\/h2>.*Two \(extra part\)<\/h2>/s);
});
