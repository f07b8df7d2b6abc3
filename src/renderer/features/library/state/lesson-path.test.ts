import { expect, test } from "vitest";
import { lessonPath } from "./lesson-path.ts";

test("a library lesson follows the shipped lessons, whatever its number", () => {
	const [own, second, first] = [{ number: 1, isOwn: true } as const, { number: 2 }, { number: 1 }];
	expect(lessonPath([own, second, first])).toEqual([first, second, own]);
});
