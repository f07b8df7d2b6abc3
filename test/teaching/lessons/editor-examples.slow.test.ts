/** The lesson editor's examples must pass the check of `quorate lessons` in every built-in lab and lesson. */
import { expect, test } from "vitest";
import { labIds, labsFolder } from "../../../src/main/catalog/lab-catalog.ts";
import { lessonEditorTasks as tasks } from "../../../src/main/teaching/assignment/lesson-editor-tasks.ts";
import { lessonIds } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { type ExampleKind, exampleKinds } from "../../../src/teaching/lesson-editor/examples.ts";
import { type LessonDocument, mergeFiles } from "../../../src/teaching/lesson-editor/lesson-document.ts";
import { sample } from "../../support/depth.ts";

/** Has neither a `labs` nor a `lessons` folder. */
const library = labsFolder();
const blockKinds = exampleKinds.filter((kind) => kind !== "program" && kind !== "design");

/** Spreads the cursor over the whole text, including the head. */
function withExamples(original: LessonDocument, kinds: readonly ExampleKind[]): LessonDocument {
	return kinds.reduce((document, kind, index) => {
		const lines = document.text.split("\n");
		const line = 1 + ((index * 37) % lines.length);
		const { beforeLine, text, files } = tasks.writeInsertion({ document, library, kind, line });
		lines.splice(beforeLine === null ? lines.length : beforeLine - 1, 0, "", text, "");
		return { base: null, text: lines.join("\n"), files: mergeFiles(document.files, files) };
	}, original);
}

function expectToPass(document: LessonDocument): void {
	expect(tasks.checkDocument({ document, library }).problems).toEqual([]);
	const problems = tasks.testLesson(tasks.parseDocument({ document, library }));
	expect(problems.filter(({ severity }) => severity !== "info")).toEqual([]);
}

test.each(sample(labIds(), ["ping", "leader-election", "ten-thousand-drives"]))(
	"all examples work in the lab %s",
	(id) => {
		const lacksNumericParameter = ["github-2018", "launchnotes-2024", "three-copies"].includes(id);
		const kinds = blockKinds.filter((kind) => kind !== "try" || !lacksNumericParameter);
		expectToPass(withExamples(tasks.readDocument({ kind: "lab", id, library }), kinds));
	},
);

test.each(sample(lessonIds(), ["remote-calls", "split-brain"]))("examples leave a copy of %s true", (id) => {
	// Not every lesson's lab has a parameter.
	const kinds = blockKinds.filter((kind) => kind !== "try");
	const copy = tasks.readDocument({ kind: "copy", id, library });
	// All examples together would take a long lesson past the limit on steps.
	const isLong = copy.text.split("\n## ").length > 18;
	const groups = Map.groupBy(kinds, (_, index) => (isLong ? index % 3 : 0));
	for (const group of groups.values()) expectToPass(withExamples(copy, group));
});

test("the examples of exercises bring their labs and starter code", () => {
	expectToPass(withExamples(tasks.readDocument({ kind: "lab", id: "ping", library }), ["program", "design"]));
});

test("a question goes below the drawing that follows the cursor", () => {
	const document = tasks.readDocument({ kind: "copy", id: "quorum", library });
	const showLine = document.text.split("\n").findIndex((line) => line.startsWith("::show")) + 1;
	expect(tasks.writeInsertion({ document, library, kind: "write", line: showLine - 2 }).beforeLine).toBe(showLine + 2);
});
