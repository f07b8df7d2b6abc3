import { expect, test } from "vitest";
import { matchAnswers } from "./awaited-lines.ts";

const line = "download a";
const typed = { laptop: 0, line, afterUs: 10 };
const answerAt = (atUs: number) => ({ line, phase: "answered" as const, atUs, isScripted: false });

test("an earlier, running, scripted or different line is not the answer", () => {
	const lines = [
		answerAt(10),
		{ ...answerAt(11), phase: "running" as const },
		{ ...answerAt(12), isScripted: true },
		{ ...answerAt(13), line: "download b" },
	];
	expect(matchAnswers([typed], { laptop: 0, lines })).toEqual({ answered: new Map(), remaining: [typed] });
	expect(matchAnswers([typed], { laptop: 1, lines: [answerAt(11)] }).answered.size).toBe(0);
});

test("a line that was typed twice gets two answers, one after the other", () => {
	const first = matchAnswers([typed, typed], { laptop: 0, lines: [answerAt(20)] });
	expect([...first.answered.keys()]).toEqual([answerAt(20)]);
	expect(matchAnswers(first.remaining, { laptop: 0, lines: [answerAt(20)] }).answered.size).toBe(0);
	expect(matchAnswers(first.remaining, { laptop: 0, lines: [answerAt(20), answerAt(30)] })).toEqual({
		answered: new Map([[answerAt(30), first.remaining[0]]]),
		remaining: [],
	});
});
