import { expect, test } from "vitest";
import { findSharedWords } from "./shared-words.ts";

const wordsFor = (texts: readonly string[]): readonly string[] =>
	findSharedWords(texts.map((text) => ({ text, weight: 1 })));

test.each([
	[["1 replica", "4 replicas", "0 replicas"], ["0–4 replicas"]],
	[["1 copy", "3 copies"], ["1–3 copies"]],
	[["believes 1 is up", "believes 5 are up"], ["believes 1–5 are up"]],
	[["900 coins", "1,200 coins"], ["900–1,200 coins"]],
	[["leader, term 2"], ["leader, term 2", "leader"]],
	[["replica", "replica, 2 behind"], ["replica"]],
	[["follows node-1", "follows node-5"], ["follows node-1 / follows node-5"]],
	[["clock −3 ms", "clock +5 ms"], ["clock −3 ms / clock +5 ms"]],
	[["took 3 s", "took 5 ms"], ["took 3 s / took 5 ms"]],
	[["a", "b", "c", "d"], []],
	[["busy", "", ""], []],
])("%j share the words %j", (texts, words) => {
	expect(wordsFor(texts)).toEqual(words);
});

test("a summary stands for captions that share nothing else", () => {
	const parts = ["T1: committed", "T2: aborted"].map((text) => ({ text, summary: "votes", weight: 1 }));
	expect(findSharedWords(parts)).toEqual(["votes"]);
});
