// Also runs under Wine.
/** What students read: feedback pages and their names, Moodle's comments and Gradescope's results. */
import { mkdirSync, readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { assignmentStrings } from "../../../src/renderer/features/assignments/strings.ts";
import { QuorateError } from "../../../src/shared/errors.ts";
import { explainUnmarked } from "../../../src/teaching/marking/feedback-text.ts";
import { answerDigest } from "../../../src/teaching/marking/uploads.ts";
import { createHandIn, makeTestAssignment } from "../../support/teaching/assignment.ts";
import { gradescopeSchema } from "../../support/teaching/gradebook-readers.ts";
import { buildHandIn, Course, moodlePath, pool, worksheetHeader } from "./course.ts";

const lesson = `---
title: Short outage
summary: A server is away for a while.
lab: ping
---

## Look

::run[Start]{until=1500ms}

## Work

:::number{#zq7-count answer="2"}
How many **nodes** (computers) does the picture show?
:::

:::select{#zq7-pick condition="event messageDelivered of client-1"}
Select an answer that arrives.
:::

:::write{#zq7-text}
Why does client-1 wait?

> The answer takes time.
:::

:::task{#zq7-outage condition="errors of ping >= 1" solution="pause server-1; 4s resume server-1"}
Stop the server until a ping times out.
:::
`;
const key = await makeTestAssignment({ title: "Outage", seeds: 1, lesson });

/** Mira's outage is long enough, and Tom's is not. */
function createCourse(paths = [moodlePath("Mira Holt", 1), moodlePath("Tom Vance", 2)]): Course {
	const course = new Course();
	course.write("key.json", JSON.stringify(key));
	for (const [index, path] of paths.entries()) {
		const [name, delay] = index === 0 ? ["Mira Holt", "4s"] : ["Tom Vance", "10ms"];
		const answers = {
			"zq7-count": "2",
			"zq7-pick": "node server-1",
			"zq7-text": "It waits.",
			"zq7-outage": `pause server-1; ${delay} resume server-1`,
		};
		const file = createHandIn({ folder: course.file("work"), key, student: { name, number: "" }, answers });
		course.write(`in/${path}`, readFileSync(file));
	}
	return course;
}

const gradescope = { for: "gradescope", out: "results.json" };
const readResults = (course: Course): ReturnType<typeof gradescopeSchema.parse> =>
	gradescopeSchema.parse(JSON.parse(course.read("results.json")));

test("feedback shows a task's commands with their delays, and an event that answers a selection", async () => {
	const course = createCourse();
	await course.mark();
	expect(course.columns(["one-link/zq7-outage"])).toEqual(["2", "0"]);
	const [right, wrong] = course.pages();
	expect(right).toContain(">pause server-1; 4 s later, resume server-1<");
	expect(wrong).toMatch(/>pause server-1; 10 ms later, resume server-1\nThe attempt ended after [\d.]+ s\.</);
	expect(wrong).toMatch(/>node server-1<.*>event \d+, or any other event messageDelivered of client-1</s);
});

test("the teacher's points identify a task's answer without its delays, as in earlier releases", async () => {
	const course = createCourse();
	await course.mark({ set: ["Tom Vance:one-link/zq7-outage=1"] });
	expect(course.columns(["id", "text"], "marks/texts.csv")).toContain(
		`zq7-outage|${answerDigest("pause server-1; resume server-1")}`,
	);
});

test.each([
	["Moodle", [moodlePath("Mira Holt", 1), moodlePath("Tom Vance", 2)]],
	["anonymous Moodle", [moodlePath("Participant", 1), moodlePath("Participant", 2)]],
	["Canvas", ["holtmira_1_91_a.quorate", "vancetom_2_92_a.quorate"]],
	["anonymous Canvas", ["anon_Ab3dE_91_a.quorate", "anon_Zy9xW_92_a.quorate"]],
	["a folder", ["a.quorate", "a"]],
])("nothing that students read has an id or a remark for the teacher, with files from %s", async (source, paths) => {
	const course = createCourse(paths);
	course.write(`in/${moodlePath(source.startsWith("anon") ? "Participant" : "Ben Okoro", 3)}`, "cut off");
	const read: string[] = [];
	for (const withoutAnswers of [false, true]) {
		await course.mark({ for: "moodle", withoutAnswers });
		read.push(...course.columns(["Feedback comments"]), ...course.pages());
		read.push(...readdirSync(course.file("marks/feedback"), { recursive: true, encoding: "utf8" }));
		await course.mark({ ...gradescope, input: `in/${paths[1]}`, withoutAnswers });
		read.push(course.read("results.json"));
	}
	const text = read.join("\n");
	expect(text).toMatch(/Question 4.*Your file is damaged.*Stop the server/s);
	expect(text).not.toMatch(/zq7|one-link|(name|moodle|canvas|file)-[\da-f]+\b|[\da-f]{16}|Ask for/);
});

test("Moodle's comment names each question, and replaces the summary of an earlier release", async () => {
	const course = createCourse([moodlePath("Mira Holt", 1)]);
	const earlier = "Well done<br>4 of 8 points<br>zq7-count: 2 of 2<br>zq7-text: not marked yet<br>See me";
	let fill = `${worksheetHeader}\nParticipant 1,Mira Holt,,,8,-,${earlier}`;
	for (let round = 0; round < 2; round++) {
		await course.mark({ for: "moodle", fill: course.write("fill.csv", fill) });
		expect(course.columns(["Feedback comments"])[0]?.split("<br>")).toEqual([
			"Well done",
			"4 of 8 points (1 answer not marked yet)",
			"Question 1 (How many nodes computers does the picture show?): 2 of 2",
			"Question 2 (Select an answer that arrives.): 0 of 2",
			"Question 3 (Why does client-1 wait?): not marked yet",
			"Question 4 (Stop the server until a ping times out.): 2 of 2",
			"See me",
		]);
		fill = course.read("marks.csv");
	}
});

describe("Gradescope gets a valid result that tells the student what to do", () => {
	const own = buildHandIn("Student 1", {}, "501");

	test.each([
		["an empty folder", {}, /has no hand-in.*upload/],
		["no hand-in", { "notes.txt": "my notes" }, /has no hand-in.*upload/],
		["a damaged hand-in", { "a.txt": "notes", "b.quorate": own.slice(0, 5_000) }, /is damaged.*upload/],
		["a damaged archive", { "a.zip": "broken" }, /could not be opened.*upload/],
		["two students' hand-ins", { a: own, b: buildHandIn("Student 2") }, /Upload only the one/],
	])("for %s", async (_, files, advice) => {
		const course = new Course(files);
		mkdirSync(course.file("in"), { recursive: true });
		await course.mark(gradescope);
		expect(readResults(course)).toMatchObject({ score: 0, output: expect.stringMatching(advice) });
	});

	test("for another assignment's hand-in, which does not hide the right one", async () => {
		const course = new Course({ "a.quorate": readFileSync(createCourse(["a"]).file("in/a")) });
		await course.mark(gradescope);
		expect(readResults(course)).toMatchObject({
			score: 0,
			output: expect.stringMatching(/another assignment.*upload/),
		});
		course.write("in/b.quorate", own);
		course.write("in/c.quorate", buildHandIn("Student 1", { who: "1" }, "501"));
		await course.mark(gradescope);
		expect(readResults(course)).toMatchObject({ score: 4, output: expect.stringContaining("best attempt counts") });
	});

	test("if marking fails, and the teacher gets the cause", async () => {
		const course = new Course({ "a.zip": "broken", "b.quorate": own });
		await expect(course.mark({ ...gradescope, input: "in/a.zip" })).rejects.toThrow("cannot be opened");
		const expected = { score: 0, output: "Your upload could not be marked. Please tell your teacher." };
		expect(readResults(course)).toMatchObject(expected);
		const busyPool = { ...pool, run: () => Promise.reject(new QuorateError("too-busy", "Raise --time-limit")) };
		expect(await course.mark({ ...gradescope, input: "in/b.quorate" }, busyPool)).toMatch(/--time-limit.*placeholder/s);
		expect(readResults(course)).toMatchObject({ output: expect.stringMatching(/not marked yet.*not your final mark/) });
	});
});

test("the advice for an upload without a hand-in names the button that saves one", () => {
	expect(explainUnmarked([])).toContain(`“${assignmentStrings.assignment.handIn}”`);
});
