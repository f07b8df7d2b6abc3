import { expect, test } from "vitest";
import { lessonPath } from "./lesson-path.ts";

test("a library lesson follows the shipped lessons, whatever its number", () => {
	const own = { number: 1, isOwn: true } as const;
	const second = { number: 2 };
	const first = { number: 1 };
	expect(lessonPath([own, second, first])).toEqual([first, second, own]);
});
