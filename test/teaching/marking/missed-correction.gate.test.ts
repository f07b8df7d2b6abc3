// Also runs under Wine.
/**
 * Release 0.8.0 (aac4432bb) made and marked this class. Its order was "Send, Wait, Reply", then "Reply, Send, Wait" as a
 * new question, which the teacher later called a wrong key. After "Send" became "Sends", the first order was restored,
 * but that release went on marking edition 1 with the second. Student A gave the first order, B the second, C neither.
 */
import { globSync, readFileSync, rmSync } from "node:fs";
import { unzipSync } from "fflate/browser";
import { expect, test } from "vitest";
import { correctKeyFile } from "../../../src/main/teaching/marking/key-file.ts";
import { Course, pool } from "./course.ts";

function openClass(): Course {
	const course = new Course();
	const files = unzipSync(readFileSync(new URL("../../fixtures/marking/missed-correction.zip", import.meta.url)));
	for (const [path, content] of Object.entries(files)) course.write(path, content);
	return course;
}

test("the key marks edition 1 with the last order", async () => {
	const course = openClass();
	for (const name of globSync("marks/results*.jsonl", { cwd: course.path })) rmSync(course.file(name));
	await course.mark();
	expect(course.columns(["points"])).toEqual(["2", "0.5", "0"]);
	expect(course.read("marks.csv")).not.toContain("earlier Quorate");
});

test("the saved points stay, and the teacher learns whose would change until they give points", async () => {
	const course = openClass();
	const printed = await course.mark();
	expect(course.columns(["points"])).toEqual(["0.5", "2", "0"]);
	expect(printed).toMatch(/LOOK Student A .*Your key gives 2 instead of 0\.5\./);
	expect(printed).toMatch(/LOOK Student B .*Your key gives 0\.5 instead of 2\./);
	expect(printed).not.toMatch(/LOOK Student C|CHANGED/);

	const refusingPool = { ...pool, run: () => expect.unreachable("a hand-in was replayed") };
	await course.mark({ set: ["Student A:rank/steps=2", "Student B:rank/steps=2"] }, refusingPool);
	expect(course.columns(["points", "remarks"]).join()).not.toContain("earlier Quorate");
	expect(course.columns(["points"])).toEqual(["2", "2", "0"]);
});

test("a correction of that question replaces the saved points, and another change of the key does not", async () => {
	const course = openClass();
	correctKeyFile(course.file("key.json"), { deadline: "2030-01-01T12:00+00:00" });
	await course.mark();
	expect(course.columns(["points"])).toEqual(["0.5", "2", "0"]);
	correctKeyFile(course.file("key.json"), { question: "rank/steps", earlier: 2, decision: "wrongKey" });
	expect(await course.mark()).toContain("CHANGED Student A: 0.5 -> 2 points");
	expect(course.columns(["points"])).toEqual(["2", "0.5", "0"]);
});
