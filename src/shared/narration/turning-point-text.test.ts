import { expect, test } from "vitest";
import { noPythonMark } from "../shell/no-python-mark.ts";
import { quoted, quotedAnswer } from "./turning-point-text.ts";

test("an answer is quoted with all its lines, as the terminal shows them", () => {
	expect(quotedAnswer("Counting\n\n10%\r100%\nresult:\n  42\n", 100)).toBe("“Counting / 100% / result: 42”");
});

test("a long answer keeps its last line, and says how many lines it has", () => {
	const answer = [...Array.from({ length: 99 }, (_, step) => `step ${step}`), "total 4950"].join("\n");
	expect(quotedAnswer(answer, 40)).toBe("“step 0 / step 1 / step 2 /… / total 4950” (100 lines)");
});

test("the mark of a host without Python is not quoted as a further line", () => {
	expect([quoted(`sh a${noPythonMark}`), quoted(`sh a\nls${noPythonMark}`)]).toEqual(["“sh a”", "“sh a …”"]);
});
