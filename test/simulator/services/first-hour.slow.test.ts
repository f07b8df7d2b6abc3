/** Follows the manual's page "Your first hour on the one computer". */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { type Example, examples, poolExample, wordCountExample } from "../../../src/os/shell/view/examples.ts";
import { findOrigin } from "../../../src/os/shell/view/traceback.ts";
import { decodeFile } from "../../../src/renderer/features/run/editor/editor-files.ts";
import { fileEditorStrings } from "../../../src/renderer/features/run/strings/file-editor.ts";
import { OneComputer } from "../../support/services/one-computer.ts";
import { downloadBytes } from "../../support/services/own-programs.ts";

const page = readFileSync(new URL("../../../docs/students/first-hour.md", import.meta.url), "utf8");
const pool = poolExample.files[0]?.text ?? "";

const titleOf = ({ id }: Example): string => fileEditorStrings.examples[id];

function pressButton(computer: OneComputer, { files, preparation }: Example): void {
	for (const { path, text } of files) computer.run(`edit ${path}`, text);
	for (const line of preparation) computer.run(line);
}

test("every command works, and prints what the page shows", () => {
	const computer = new OneComputer();
	const steps = [...page.matchAll(/\*\*(Example: .+?)\*\*|^\$ (.+)\n((?:[^$`].*\n)*)/gm)];
	expect(steps.flatMap(([, title]) => title ?? [])).toEqual(examples.map(titleOf));
	for (const [, title, line = "", output = ""] of steps) {
		const example = examples.find((each) => titleOf(each) === title);
		if (example !== undefined) {
			pressButton(computer, example);
			continue;
		}
		const { state, status, answer } = computer.run(line);
		expect({ state, status }, line).toEqual({ state: "done" });
		if (output !== "") expect(answer, line).toBe(output.trimEnd());
	}
	expect(computer.problems).toEqual([]);
}, 240_000);

test("the pool gives a sieve's answer while a rack crashes, and its mistake leads to line 8", () => {
	const limit = Number(/limit = (\S+)/.exec(pool)?.[1]?.replace("_", ""));
	const isComposite = new Uint8Array(limit).fill(1, 0, 2);
	for (let factor = 2; factor < limit; factor++)
		for (let n = factor * factor; n < limit; n += factor) isComposite[n] = 1;
	const computer = new OneComputer();
	pressButton(computer, poolExample);
	computer.send(poolExample.runLine);
	computer.wait(5);
	expect(computer.isBusy).toBe(true);
	computer.command("crash @rack-b");
	computer.run("save primes.py", pool.replace("is_prime(n) for", "is_prim(n) for"));
	const { answer } = computer.answers.find(({ line }) => line === poolExample.runLine) ?? {};
	expect(answer).toBe(`${isComposite.filter((flag) => flag === 0).length} primes below ${limit}`);
	expect(findOrigin(computer.type(poolExample.runLine))).toEqual({ path: "primes.py", line: 8 });
	expect(computer.problems).toEqual([]);
}, 240_000);

test("the word count counts each word of its text", () => {
	const computer = new OneComputer();
	pressButton(computer, wordCountExample);
	const words = decodeFile(downloadBytes(computer, "lorem.txt") ?? new Uint8Array())
		.trim()
		.split(/\s+/);
	const expected = [...Map.groupBy(words, (word) => word)].map(([word, { length }]) => `${word}\t${length}`);
	expect(computer.type(wordCountExample.runLine).split("\n").sort()).toEqual(expected.sort());
}, 240_000);
