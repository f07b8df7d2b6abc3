/** Random texts as people in any country may write them, with and without spaces. */
import * as fc from "fast-check";

const wordOf = (characters: readonly string[], maxLength: number): fc.Arbitrary<string> =>
	fc.string({ unit: fc.constantFrom(...characters), minLength: 1, maxLength, size: "max" });

const anyWord = fc.oneof(
	{ weight: 3, arbitrary: wordOf([..."abcdefghijklmnopqrstuvwxyzAT0123456789-,."], 10) },
	wordOf([..."WM@OGmw"], 90),
	wordOf([..."第三周实验：客户端と、서버"], 70),
	wordOf([..."ШЖЮшщыаеЯ", "é", "e\u0301", "Ö", "o\u0323\u0302"], 30),
	wordOf(["😀", "🔥", "👍🏽", "🇩🇪", "👩‍👩‍👧", "❤️", "1️⃣"], 20),
);

export const anyTitle: fc.Arbitrary<string> = fc
	.array(anyWord, { minLength: 1, maxLength: 12 })
	.map((words) => words.join(" "));
