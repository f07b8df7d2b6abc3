import { expect, test } from "vitest";
import { positionOnPath, readingOrder } from "./lesson-order.ts";

/** Lessons a to d, a library lesson o, and exercises x and y. */
const listWith = (follows: { readonly [id: string]: string }) =>
	[
		{ id: "y", number: 2, isExercise: true } as const,
		{ id: "x", number: 1, isExercise: true } as const,
		{ id: "o", number: 1, isOwn: true } as const,
		...[..."abcd"].map((id, index) => ({ id, number: index * 2 + 1 })),
	].map((lesson) => ({ ...lesson, follows: follows[lesson.id] }));

test.each([
	["library lessons, then exercises, come last", {}, "abcdoxy"],
	["a sequel comes directly after the lesson that it follows", { o: "a" }, "aobcdxy"],
	["a sequel may follow a later lesson", { a: "c" }, "bcadoxy"],
	["exercises come before a sequel of the same lesson", { o: "a", x: "a", y: "a" }, "axyobcd"],
	["an exercise moves with the sequel that it follows", { o: "a", y: "o" }, "aoybcdx"],
	["an entry stays in place if its lesson is missing", { c: "z", x: "z" }, "abcdoxy"],
	["the lessons of a cycle stay in place", { a: "d", d: "a", b: "b", x: "a" }, "axbcdoy"],
])("%s", (_, follows: { readonly [id: string]: string }, expected) => {
	expect(readingOrder(listWith(follows)).map(({ id }) => id)).toEqual([...expected]);
});

test("numbers have no gaps, skip exercises, and do not change with `follows`", () => {
	const lessons = readingOrder(listWith({ o: "a", x: "a" }));
	expect([..."abcdox"].map((id) => positionOnPath(lessons, id))).toEqual([1, 2, 3, 4, 5, 0]);
});
