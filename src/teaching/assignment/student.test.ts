import { expect, test } from "vitest";
import type { Lesson } from "../lesson/lesson.ts";
import type { Assignment } from "./assignment.ts";
import { handInFileName } from "./hand-in.ts";
import { assignCases, identityOf } from "./student.ts";

const lesson = { id: "one-link", steps: [] } as unknown as Lesson;
const assignment = (id: string): Assignment => ({
	format: "quorate-assignment",
	version: 1,
	id,
	title: "One link",
	quorate: "0",
	parts: [{ cases: [{ lesson, seeds: Array.from({ length: 50 }, (_, index) => index + 1) }] }],
});
const seedOf = (name: string, number = "", id = "a"): number =>
	assignCases(assignment(id), { name, number })[0]?.seed ?? 0;

test("a student gets the same seed on every computer, however the name is typed", () => {
	expect(seedOf("Ada Lovelace")).toBe(seedOf(" ada  LOVELACE "));
	expect(identityOf({ name: "Bob, Ada", number: "" })).toBe(identityOf({ name: "Ada,Bob", number: "" }));
	expect(seedOf("Ada", "17")).toBe(seedOf("A. Lovelace", "17"));
});

test("students and assignments get different seeds", () => {
	const names = Array.from({ length: 200 }, (_, index) => `Student ${index}`);
	expect(new Set(names.map((name) => seedOf(name))).size).toBeGreaterThan(40);
	expect(names.filter((name) => seedOf(name, "", "a") !== seedOf(name, "", "b")).length).toBeGreaterThan(150);
});

test.each([
	["One link", "Ada Lovelace", "One link - Ada Lovelace.quorate"],
	["A/B: what?", '=José "Pepe" Núñez', "A B what - José Pepe Núñez.quorate"],
	["..", "../..", "Assignment - student.quorate"],
	["T", "李小龍", "T - 李小龍.quorate"],
])("the hand-in of %s by %s gets a portable file name", (title, name, file) => {
	expect(handInFileName({ title, student: { name, number: "" } })).toBe(file);
});
