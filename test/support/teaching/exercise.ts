/** A teacher's small exercise with a judge of its own: a server that hands out rising numbers, also after a crash. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const lesson = `---
title: Rising numbers
summary: A server never repeats a number.
lab: lab.yaml
---

## Write the server

:::program{#counter file=counter.js solution=solution.js}
Answer \`next\` with \`{ value }\`.

- Use the disk.

> Well done.
:::

## Afterwards

That is all.
`;

/** The same lesson with partial credit: `counterCode.forgetful` earns a quarter of the points. */
export const levelsLesson = lesson.replace(
	"## Afterwards",
	`:::level[No faults]{#no-faults faults=none}
The server does not crash.
:::

:::level[Crashes]{#crashes weight=3}
The server crashes.
:::

## Afterwards`,
);

const lab = `format: 1
id: rising-numbers
title: Rising numbers
shows: A server never repeats a number.
duration: 2s
nodes:
  - name: server
    role: server
    services:
      - service: ./counter.js
  - name: judge
    role: client
    services:
      - service: ./judge.js
        judge: true
links:
  - between: [judge, server]
    latency: 5ms
search:
  seeds: 4
  faults: crash
  eventsMax: 5000
`;

const judge = `export default async function (node) {
  let last = 0;
  while (true) {
    const reply = await node.call("server", "next", {}, "100ms");
    if (reply.ok && !(reply.body.value > last)) return node.judge.fail("got " + reply.body.value + " after " + last);
    if (reply.ok && last === 0) node.judge.pass();
    if (reply.ok) last = reply.body.value;
    await node.sleep("150ms");
  }
}
`;

const handling = (handler: string): string =>
	`export default function (node) {\n  let value = 0;\n  node.on("next", ${handler});\n}\n`;

export const counterCode = {
	starter: handling("() => {}"),
	/** Right until the first crash. */
	forgetful: handling("() => ({ value: ++value })"),
	solution: handling("() => ({ value: Math.floor(node.now()) + 1 /* secret */ })"),
	looping: handling("() => { while (true); }"),
	flooding: handling('() => { node.every(1, () => node.log("tick")); return { value: Math.floor(node.now()) + 1 }; }'),
	nested: `export default ${"(".repeat(30_000)}1${")".repeat(30_000)}`,
	broken: "export default function (node) {\n  node.on(\n",
} as const;

export const exerciseFiles = {
	"lesson.md": lesson,
	"lab.yaml": lab,
	"judge.js": judge,
	"counter.js": counterCode.starter,
	"solution.js": counterCode.solution,
} as const;

const handlingInPython = (body: string): string =>
	`def main(node):\n    value = 0\n\n    @node.on("next")\n    def next_value(body):\n        nonlocal value\n        ${body}\n`;

export const pythonCounterCode = {
	starter: handlingInPython("pass"),
	forgetful: handlingInPython('value += 1\n        return {"value": value}'),
	solution: handlingInPython('return {"value": int(node.now_ms()) + 1}  # secret'),
	broken: "def main(node):\nreturn\n",
} as const;

/** Changes for `writeExercise`: the exercise with levels, in JavaScript or Python. */
export const twoLanguageFiles = {
	"lesson.md": levelsLesson
		.replace("solution=solution.js", 'solution=solution.js languages="javascript, python"')
		.replace("- Use the disk.", "- Use the disk.\n- JavaScript: Return an object.\n- Python: Return a dict."),
	"counter.py": pythonCounterCode.starter,
	"solution.py": pythonCounterCode.solution,
} as const;

/** Writes the exercise into the subfolder `rising`. @returns the path of its lesson.md */
export function writeExercise(parent: string, changes: { readonly [name: string]: string | Uint8Array } = {}): string {
	const folder = join(parent, "rising");
	mkdirSync(folder, { recursive: true });
	for (const [name, content] of Object.entries({ ...exerciseFiles, ...changes }))
		writeFileSync(join(folder, name), content);
	return join(folder, "lesson.md");
}
