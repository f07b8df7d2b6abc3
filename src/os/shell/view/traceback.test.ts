import { expect, test } from "vitest";
import { findOrigin, splitAtPlaces } from "./traceback.ts";

test("only the frames of the user's own files are places, and no text is lost", () => {
	const output = [
		'File "/printed.py", line 1',
		'  File "/lib/python314.zip/multiprocessing/pool.py", line 367, in map',
		'  File "<frozen runpy>", line 3, in run',
		'  File "/my work/a.py", line 12, in <module>',
		'    |   File "/lib/b.py", line 7, in f',
	].join("\n");
	const parts = splitAtPlaces(output);
	expect(parts.flatMap(({ place }) => place ?? [])).toEqual([
		{ path: "my work/a.py", line: 12 },
		{ path: "lib/b.py", line: 7 },
	]);
	expect(parts.map(({ text }) => text).join("")).toBe(output);
});

test("the origin of a pool's error is in the worker's traceback", () => {
	const traceback = (...lines: readonly number[]): string =>
		`Traceback (most recent call last):\n${lines.map((line) => `  File "/a.py", line ${line}, in f\n`).join("")}`;
	expect(findOrigin(`${traceback(9, 4)}NameError\n${traceback(14)}NameError`)).toEqual({ path: "a.py", line: 4 });
	expect(findOrigin('  File "/a.py", line 2\nSyntaxError')).toEqual({ path: "a.py", line: 2 });
	expect(findOrigin("no error")).toBeNull();
});
