/** Wherever the cursor is, Insert adds something that is displayed, and leaves the rest of the lesson as it was. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { labsFolder } from "../../../src/main/catalog/lab-catalog.ts";
import { lessonEditorTasks as tasks } from "../../../src/main/teaching/assignment/lesson-editor-tasks.ts";
import { lessonIds } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { insertExample, insertInline } from "../../../src/renderer/features/lesson-editor/state/insertions.ts";
import { LessonEditor } from "../../../src/renderer/features/lesson-editor/state/lesson-editor.ts";
import type { RunHost } from "../../../src/renderer/features/run/state/run-host.ts";
import { textsIn } from "../../../src/teaching/lesson/pictures/pictures.ts";
import { allTokensOf } from "../../../src/teaching/lesson/text/markdown-tokens.ts";
import { exampleKinds } from "../../../src/teaching/lesson-editor/examples.ts";
import type { LessonDocument } from "../../../src/teaching/lesson-editor/lesson-document.ts";
import { sample } from "../../support/depth.ts";

/** Has neither a `labs` nor a `lessons` folder. */
const library = labsFolder();
const dot = { name: "dot.svg", bytes: Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>') };
const snippets = [
	{ before: "$`", sample: "NEW", after: "`$" },
	{ before: "[", sample: "NEW", after: "](https://example.org)" },
	{ before: "![", sample: "NEW", after: "](dot.svg)" },
];
const snippetPattern = /\$`NEW`\$|!?\[NEW\]\([^)]*\)/;
const text = `---
title: All
summary: S
lab: front-door
---
## Zero
:::history{#h model=sequential verdict=linearizable}
Order

- A writes x = 1 from 0 to 2
- B reads x = 1 from 2 to 4

> Easy
:::

## One
Look! ![Two sets](dot.svg), $\`a + b\`$ and [a
link](https://a.org) in **so \`x y\`**.\\
End

\`\`\`math
a

b
\`\`\`

| a | b |
| - | - |
| c d | e |

:::choice{#q}
Why?

- [x] a b
  c
- [ ]  d
:::
:::write{#w}
How?
> So
> 1. far
:::
::run[Go on]{until=1s}

# Two
:::note[An aside]
{errors of visit} failed
:::
:::task{#t condition="crashes >= 1" solution="crash web-1"}
Do
:::

::stuck[No way]{condition="errors > 9"}`;

/** The editor's background checks and drafts get no reply. */
const host = {
	client: {
		call: (name: string, request: Parameters<typeof tasks.writeInsertion>[0]) =>
			name === "lessonEditor.example"
				? Promise.resolve(tasks.writeInsertion({ ...request, library }))
				: new Promise(() => {}),
	},
	notify: () => {},
} as unknown as RunHost;

async function edit(document: LessonDocument, anchor: number, insert: (editor: LessonEditor) => Promise<void>) {
	const editor = new LessonEditor(host, { document, draft: { draft: "draft", version: null } });
	editor.markdown.update({ selection: { anchor } });
	await insert(editor);
	const { from, to } = editor.markdown.state.selection.main;
	return { document: editor.document, selected: editor.markdown.text.slice(from, to) };
}

function blocksOf(document: LessonDocument) {
	const { problems, outline } = tasks.checkDocument({ document, library });
	expect(problems, document.text).toEqual([]);
	return outline!.lesson.steps.flatMap(({ heading, blocks }) => [{ kind: "heading", heading }, ...blocks]);
}

/** The markup of all texts, and everything else without the snippet and without spaces. */
function describeLesson(document: LessonDocument) {
	const blocks = blocksOf(document);
	const tokens = textsIn(blocks)
		.flatMap(allTokensOf)
		.filter(({ type }) => !["text", "paragraph", "space"].includes(type));
	const isNew = ({ raw, type }: (typeof tokens)[number]): boolean =>
		["formula", "image", "link"].includes(type) && snippetPattern.exec(raw)?.[0] === raw;
	const content = blocks.map((block) =>
		"text" in block && block.kind === "text" ? block.text : JSON.stringify(block),
	);
	return {
		// An exercise repeats its hints for its second language.
		isDisplayed: tokens.some(isNew),
		markup: tokens.filter((token) => !isNew(token)).map(({ type }) => type),
		content: content
			.join("")
			.replace(new RegExp(snippetPattern, "g"), "")
			.replace(/\s|\\n/g, ""),
	};
}

async function expectSnippets(original: LessonDocument, cursors: readonly number[]): Promise<void> {
	const expected = { ...describeLesson(original), isDisplayed: true };
	const seen = new Set<string>();
	for (const cursor of cursors)
		for (const snippet of snippets) {
			const { document, selected } = await edit(original, cursor, (editor) => insertInline(editor, snippet));
			expect(selected).toBe("NEW");
			if (!seen.has(document.text)) expect(describeLesson(document), document.text).toEqual(expected);
			seen.add(document.text);
		}
}

const allSyntax: LessonDocument = { text, files: [dot], base: null };

test("a formula, link or picture can be inserted at every position", async () => {
	await expectSnippets(allSyntax, [...Array(text.length + 1).keys()]);
});

test.each(sample(lessonIds(), ["quorum", "exercise-load-balancer"]))(
	"they can be inserted at random positions (seed 1) of %s",
	async (id) => {
		const copy = tasks.readDocument({ kind: "copy", id, library });
		const cursors = await fc.sample(fc.noBias(fc.nat(copy.text.length)), { seed: 1, numRuns: 8 });
		await expectSnippets({ ...copy, files: [...copy.files, dot] }, cursors);
	},
);

test.each([
	["Look! |![Two", "Look! $`NEW`$ ![Two"],
	["![Two se|ts](dot.svg),", "![Two sets](dot.svg), $`NEW`$"],
	["Why?\n|\n", "Why?\n\n$`NEW`$\n\n"],
	["- [|x] a", "- [x] $`NEW`$ a"],
])("with the cursor at %j, a formula stays near it", async (place, expected) => {
	const cursor = text.indexOf(place.replace("|", "")) + place.indexOf("|");
	const { document } = await edit(allSyntax, cursor, (editor) => insertInline(editor, snippets[0]!));
	expect(document.text).toContain(expected);
});

test.each([
	["Look! |![Two", "End\n\n![NEW](dot.svg)\n\n"],
	["} |failed", "} failed\n\n![NEW](dot.svg)\n\n:::"],
	["a |b\n  c", "a b\n  c ![NEW](dot.svg)\n"],
])("with the cursor at %j, a picture splits no sentence", async (place, expected) => {
	const cursor = text.indexOf(place.replace("|", "")) + place.indexOf("|");
	const { document } = await edit(allSyntax, cursor, (editor) => insertInline(editor, snippets[2]!));
	expect(document.text).toContain(expected);
});

test.each(["$$\n\\binom{n}{k} p^{n-k}\n$$", "It is $p^{n}$."])(
	"the braces in %j get no warnings of their own",
	(formula) => {
		const document = { ...allSyntax, text: text.replace("End", () => `End\n\n${formula}\nAnd {typo}.`) };
		const messages = tasks.checkDocument({ document, library }).problems.map(({ message }) => message);
		expect(messages.sort()).toEqual([expect.stringMatching(/^the dollar signs/), expect.stringMatching(/^\{typo\}/)]);
	},
);

test("every example can be inserted at every line, and keeps the other blocks whole", async () => {
	const original = blocksOf(allSyntax);
	const seen = new Set<string>();
	for (const { index } of text.matchAll(/$/gm))
		for (const kind of exampleKinds) {
			const { document } = await edit(allSyntax, index, (editor) => insertExample(editor, kind));
			if (!seen.has(document.text)) expect(blocksOf(document), document.text).toEqual(expect.arrayContaining(original));
			seen.add(document.text);
		}
});
