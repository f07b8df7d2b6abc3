// Also runs under Wine.
/** Corrections of an assignment with runs: what they keep, what they refuse, and what they tell the teacher. */
import { appendFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type PlannedCorrection, planCorrection } from "../../../src/main/teaching/assignment/correct-assignment.ts";
import { makeAssignment } from "../../../src/main/teaching/assignment/new-assignment.ts";
import { readLessonText } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { MarkingFolder } from "../../../src/main/teaching/marking/marking-folder.ts";
import { type AssignmentKey, readKey } from "../../../src/teaching/assignment/assignment.ts";
import { describeChanges } from "../../../src/teaching/assignment/correction/change-text.ts";
import { noChoices } from "../../../src/teaching/assignment/correction/correction.ts";
import { questionsOf } from "../../../src/teaching/assignment/questions.ts";
import { latestEditionIn } from "../../../src/teaching/lesson/editions/layout.ts";
import { programBlocksOf } from "../../../src/teaching/lesson/exercise.ts";
import { deriveClassResults } from "../../../src/teaching/marking/class-results.ts";
import { correctKey } from "../../../src/teaching/marking/key-correction.ts";
import {
	createHandIn,
	goodAnswers,
	inlineTester,
	makeTestAssignment,
	pingLesson,
	trustingTester,
} from "../../support/teaching/assignment.ts";
import { mark, Pupil, plan } from "../../support/teaching/corrections.ts";
import { exerciseFiles, twoLanguageFiles } from "../../support/teaching/exercise.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

let key: AssignmentKey;
let handIn: string;
beforeAll(async () => {
	key = await makeTestAssignment({ seeds: 3 });
	handIn = createHandIn({
		folder: folder.path,
		key,
		student: { name: "Ada", number: "" },
		answers: { ...goodAnswers, answers: "1" },
	});
});

const summarise = (path: string, marked: AssignmentKey): readonly string[] =>
	mark(path, marked).questions.map(
		({ question, state, askedIn }) => `${question} ${state}${askedIn === undefined ? "" : ` in ${askedIn}`}`,
	);
const withoutBlock = (lesson: string, name: string): string =>
	lesson.replace(new RegExp(`:::\\w+\\{#${name}\\b.*?\\n:::\\n`, "s"), "");
const newQuestion = ":::number{#nodes answer=2}\nHow many nodes are there?\n:::\n";

test("an unchanged lesson makes no edition", async () => {
	const { review, verify } = plan(key, pingLesson);
	expect(review).toMatchObject({ edition: null, effects: [], rewordings: [], warnings: [] });
	expect(await verify(trustingTester)).toEqual(key);
});

test("a corrected heading keeps the id, the seeds, the labs and all marks", async () => {
	const { review, verify } = plan(key, pingLesson.replace("## Two nodes", "## Both nodes"));
	expect(review).toMatchObject({ edition: 2, affectsWork: false });
	const corrected = await verify(inlineTester);
	const runsOf = ({ assignment }: AssignmentKey): unknown => [
		assignment.id,
		assignment.parts[0]?.cases.map(({ seeds, lesson }) => [seeds, lesson.labs]),
	];
	expect(runsOf(corrected)).toEqual(runsOf(key));
	expect(mark(handIn, corrected)).toEqual(mark(handIn, key));
	expect(corrected.parts[0]?.superseded).toBeUndefined();
	expect(describeChanges(corrected.assignment)).toEqual([
		{ edition: 2, sentences: ["The text of “One link” is corrected."] },
	]);
});

test("a statement that is false for one seed is refused", async () => {
	const lesson = pingLesson.replace("## Answers\n", '## Answers\n\n::claim{condition="count messageDelivered >= 1"}\n');
	const tested: number[] = [];
	const testSeed: typeof inlineTester.testSeed = (parsed, seed) => {
		tested.push(seed);
		const claims = parsed.claims.map((claim) =>
			seed === 3 ? { ...claim, condition: "count messageDelivered == 0" } : claim,
		);
		return inlineTester.testSeed({ ...parsed, claims }, seed);
	};
	await expect(plan(key, lesson).verify({ ...inlineTester, testSeed })).rejects.toThrow(
		/false for the students with seed 3/,
	);
	expect(tested).toEqual([1, 2, 3]);
});

test.each([
	["a longer run", pingLesson.replace("until=2s", "until=3s")],
	["another goal", pingLesson.replace("linkCut >= 1", "linkCut >= 2")],
	["a deleted task", withoutBlock(pingLesson, "cut")],
])("%s is refused, because it would change the students' runs", (_, lesson) => {
	expect(() => plan(key, lesson)).toThrow(/change the students' runs/);
});

test("a withdrawn task stays in the lesson, and gives no points", async () => {
	const corrected = await plan(key, pingLesson, { withdraw: ["one-link/cut"] }).verify(trustingTester);
	expect(JSON.stringify(corrected.assignment.parts)).toContain("Cut the link.");
	expect(summarise(handIn, corrected)).toEqual(summarise(handIn, key).slice(0, -1));
	expect(plan(corrected, pingLesson).review).toMatchObject({ edition: null, effects: [] });
});

test("a question about a later point of the run is marked at the point where it was asked, without a flag", async () => {
	const [question = ""] = /:::number.*?\n:::\n/s.exec(pingLesson) ?? [];
	const pupil = new Pupil("Bo", key);
	pupil.answer("answers", mark(pupil.handIn(folder.path), key).questions[0]?.expected ?? "");
	const path = pupil.handIn(folder.path);
	const corrected = await plan(key, `${withoutBlock(pingLesson, "answers")}\n${question}`).verify(trustingTester);
	expect(summarise(path, corrected).at(-1)).toBe("answers right in 1");
	expect(mark(path, corrected).flags).toEqual([]);
	expect(mark(handIn, corrected).flags).toEqual([]);
});

test("a question of the lesson is added only on request, and then waits for the teacher in earlier hand-ins", async () => {
	const lesson = `${pingLesson}\n${newQuestion}`;
	expect(plan(key, lesson).review).toMatchObject({ edition: null, affectsWork: false });
	const corrected = await plan(key, lesson, { add: ["one-link/nodes"] }).verify(trustingTester);
	expect(mark(handIn, corrected).questions.at(-1)).toMatchObject({ points: null, isUnseen: true });
	const later = new Pupil("Cy", corrected).handIn(folder.path);
	expect(summarise(later, corrected).at(-1)).toBe("nodes none");
	expect(mark(later, key)).toMatchObject({ isMarked: false, flags: [{ kind: "version" }] });
});

test("an excerpt of a lesson stays that excerpt", async () => {
	const lesson = `${pingLesson}\n## More\n\n${newQuestion}`;
	const text = { text: lesson, fileName: "lesson.md", id: "one-link", language: "en" };
	const excerpt = await makeAssignment(
		{ title: "Part", seeds: 1, points: {}, lessons: [{ text, isOpen: false, questions: ["who"] }] },
		trustingTester,
	);
	expect(plan(excerpt, lesson).review.edition).toBeNull();
});

test("a withdrawn question that returns unchanged gets its answers back", async () => {
	const second = await plan(key, withoutBlock(pingLesson, "who")).verify(trustingTester);
	expect(summarise(handIn, second)).not.toContain("who right");
	const third = await plan(second, pingLesson, { add: ["one-link/who"] }).verify(trustingTester);
	expect(summarise(handIn, third)).toEqual(summarise(handIn, key));
});

test("a second right option is accepted, and students still choose one", async () => {
	const { review, verify } = plan(key, pingLesson.replace("[ ] client-1", "[x] client-1"));
	expect(review.edition).toBeNull();
	expect(review.effects).toEqual([expect.stringContaining("is now “client-1” or “server-1”, instead of “server-1”")]);
	expect(summarise(handIn, await verify(trustingTester))).toContain("who right");
});

test("an unchanged lesson does not undo a correction of the key, and a dropped question stays out", async () => {
	const edited = correctKey(correctKey(key, { question: "one-link/who", answer: "1" }), {
		question: "one-link/why",
		drop: true,
	});
	const { review, verify } = plan(edited, pingLesson);
	expect(review.answers).toMatchObject([{ name: "one-link/who", inKey: "“client-1”", isKept: true }]);
	expect(review.effects).toEqual([expect.stringMatching(/why: It is withdrawn/)]);
	const [assigned] = (await verify(trustingTester)).assignment.parts[0]?.cases ?? [];
	expect(questionsOf(assigned?.lesson ?? { steps: [] }).map(({ id }) => id)).not.toContain("why");
});

test("an order with a reworded item carries over only after a confirmation", async () => {
	const pupil = new Pupil("Di", key);
	pupil.answer("order", ["a question is sent", "it is delivered", "the answer is sent"]);
	const path = pupil.handIn(folder.path);
	const lesson = pingLesson.replace("it is delivered", "it arrives");
	const { review, verify } = plan(key, lesson);
	expect(summarise(path, await verify(trustingTester))).toContain("order right in 1");
	const confirmed = review.rewordings.map(({ id }) => id);
	expect(summarise(path, await plan(key, lesson, { confirmed }).verify(trustingTester))).toContain("order right");
});

test("a confirmed rewording of an item or of the right option is no change of the answer", () => {
	const lesson = pingLesson.replace("it is delivered", "it arrives").replace("[x] server-1", "[x] The other node");
	const { review } = plan(key, lesson);
	expect(review.answers.map(({ name }) => name)).toEqual(["one-link/who", "one-link/order"]);
	expect(plan(key, lesson, { confirmed: review.rewordings.map(({ id }) => id) }).review.answers).toEqual([]);
});

test("an order whose item was replaced keeps its own answer, which the teacher can correct", async () => {
	const pupil = new Pupil("Ed", key);
	pupil.answer("order", ["it is delivered", "a question is sent", "the answer is sent"]);
	const path = pupil.handIn(folder.path);
	const lesson = pingLesson.replace("it is delivered", "a timer runs out");
	const next = await plan(key, lesson, { confirmed: ["one-link/order"] }).verify(trustingTester);
	const correction = { question: "one-link/order", earlier: 1 };
	expect(() => correctKey(next, { ...correction, decision: "wrongKey" })).toThrow("Correct its own answer instead");
	expect(summarise(path, correctKey(next, { ...correction, answer: "2, 1, 3" }))).toContainEqual(
		expect.stringMatching(/^order right/),
	);
});

test("the students' file has no answers and no earlier questions", async () => {
	const corrected = await plan(key, pingLesson.replace("Why does client-1 wait?", "What delays client-1?")).verify(
		trustingTester,
	);
	expect(summarise(handIn, corrected)).toContain("why toMark in 1");
	expect(JSON.stringify(corrected.assignment)).not.toMatch(/takes time|"isRight":true|Why does/);
});

test("a picture that is missing is an error, and another picture in a question needs the teacher's decision", async () => {
	const text = pingLesson.replace("Who answers?", "Who answers?\n\n![Two nodes](nodes.svg)");
	expect(() => plan(key, text)).toThrow(/nodes\.svg/);
	const withPicture = (source: AssignmentKey, width: number, confirmed: readonly string[]): PlannedCorrection => {
		const svg = Buffer.from(`<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="9"/>`);
		const lesson = { text, fileName: "lesson.md", id: "one-link", language: "en", pictureFiles: { "nodes.svg": svg } };
		return planCorrection({ key: source, lessons: [lesson], choices: { ...noChoices, confirmed } });
	};
	const second = await withPicture(key, 10, ["one-link/who"]).verify(trustingTester);
	expect(Object.keys(second.assignment.parts[0]?.pictures ?? {})).toEqual([
		expect.stringMatching(/^picture-\w+\.svg$/),
	]);
	expect(summarise(handIn, second)).toContain("who right");
	expect(withPicture(second, 10, []).review.edition).toBeNull();
	expect(summarise(handIn, await withPicture(second, 20, []).verify(trustingTester))).toContain("who right in 2");
});

test("each case of a table keeps its numbers, and the number of cases is fixed", async () => {
	const withRows = (rows: string): string =>
		`${pingLesson.replace("lab: ping", `lab: ping\nnumbers:\n${rows}`)}\n:::number{#twice answer={twice}}\nWhat is twice {n}?\n:::\n`;
	const rows = "  - {n: 1, twice: 2}\n  - {n: 2, twice: 5}";
	const first = await makeTestAssignment({ seeds: 2, lesson: withRows(rows) });
	expect(plan(first, withRows(rows.replace("5", "4"))).review).toMatchObject({
		edition: null,
		effects: [expect.stringContaining("is now 4, instead of 5")],
	});
	expect(() => plan(first, withRows(`${rows}\n  - {n: 3, twice: 6}`))).toThrow(/another number of rows/);
});

test.each([
	["format-1", "kinds"],
	["format-4", "stuck"],
	["format-6", "walk"],
])("the hand-ins of %s keep their marks when a step is put before all others", async (sample, lessonFolder) => {
	const path = `test/fixtures/assignments/${sample}`;
	const filesNamed = (ending: string): readonly string[] =>
		readdirSync(path).flatMap((file) => (file.endsWith(ending) ? `${path}/${file}` : []));
	const released = readKey(readFileSync(filesNamed("key.json")[0] ?? "", "utf8"), sample);
	const lesson = readLessonText(`${path}/${lessonFolder}/lesson.md`);
	const text = lesson.text.replace("\n## ", "\n## Before you begin\n\nRead slowly.\n\n## ");
	const { review, verify } = planCorrection({ key: released, lessons: [{ ...lesson, text }], choices: noChoices });
	expect(review).toMatchObject({ edition: 2, affectsWork: false });
	const corrected = await verify(trustingTester);
	expect(filesNamed(".quorate")).not.toEqual([]);
	for (const file of filesNamed(".quorate")) expect(mark(file, corrected)).toEqual(mark(file, released));
});

test("an answer in an old file does not displace the answer to the question that replaced it", async () => {
	const second = await plan(key, pingLesson.replace("Who answers?", "Who replies?")).verify(trustingTester);
	const pupil = new Pupil("Ed", second);
	pupil.answer("who", ["server-1"]);
	expect(latestEditionIn(pupil.log)).toBe(2);
	pupil.open(key);
	pupil.answer("who", ["client-1"]);
	expect(summarise(pupil.handIn(folder.path), second)).toContain("who right");
});

test("a warning appears when the counted hand-in predates an added question", async () => {
	const second = await plan(key, `${pingLesson}\n${newQuestion}`, { add: ["one-link/nodes"] }).verify(trustingTester);
	const paths = [handIn, new Pupil("Ada", second).handIn(folder.path)];
	const results = paths.map((path, index) => ({
		...mark(path, second),
		work: "1".repeat(16),
		hash: String(index).repeat(64),
	}));
	const files = results.map(({ hash }) => ({
		file: `${hash}.quorate`,
		source: { stored: "", entries: [] },
		uploader: null,
		content: { kind: "handIn" as const, hash },
	}));
	const [student] = deriveClassResults({ files, results, marks: [], decisions: [], roster: null }).students;
	expect(student?.notes).toContainEqual(expect.stringContaining("from before you added one-link/nodes"));
});

test("an exercise keeps its language, its lab and its secret seeds, and an added one gets seeds", async () => {
	mkdirSync(folder.file("rising"));
	for (const [name, content] of Object.entries({ ...exerciseFiles, ...twoLanguageFiles }))
		writeFileSync(folder.file(`rising/${name}`), content);
	const path = folder.file("rising/lesson.md");
	appendFileSync(path, `\n${newQuestion}`);
	const assign = (questions: readonly string[]): Promise<AssignmentKey> => {
		const lessons = [{ text: readLessonText(path), isOpen: false, questions }];
		return makeAssignment({ title: "Rising", seeds: 1, points: {}, languages: ["python"], lessons }, trustingTester);
	};
	const [whole, withoutExercise] = [await assign([]), await assign(["nodes"])];
	appendFileSync(folder.file("rising/judge.js"), "\n// Stricter.\n");
	const lesson = readLessonText(path);
	const lessons = [{ ...lesson, text: lesson.text.replace("\n## ", "\n## Now: ") }];
	const { review, verify } = planCorrection({ key: whole, lessons, choices: noChoices });
	expect(review).toMatchObject({ edition: 2, warnings: [expect.stringContaining("keeps its labs")] });
	const testOf = ({ firstTestSeed, parts }: AssignmentKey): unknown => {
		const solved = parts[0]?.cases[0];
		return [firstTestSeed, solved?.labs, programBlocksOf(solved?.steps ?? [])];
	};
	expect(testOf(await verify(trustingTester))).toEqual(testOf(whole));

	const add = review.questions.map(({ name }) => name);
	const extended = planCorrection({ key: withoutExercise, lessons, choices: { ...noChoices, add } });
	expect(withoutExercise.firstTestSeed).toBeUndefined();
	expect((await extended.verify(trustingTester)).firstTestSeed).toBeGreaterThan(0);
});

test("the marking folder keeps the newest edition, and cannot undo it", async () => {
	const corrected = await plan(key, pingLesson, { title: "Both nodes" }).verify(trustingTester);
	for (const [name, order] of Object.entries({ ascending: [key, corrected, key], descending: [corrected, key] })) {
		const marking = new MarkingFolder(folder.file(name));
		for (const opened of order) marking.open(opened);
		marking.correct(null);
		expect(marking.view()).toMatchObject({ title: "Both nodes", isCorrected: false });
	}
});

test("the sample of format 10 marks a hand-in of each edition", () => {
	const sample = "test/fixtures/assignments/format-10";
	const sampleKey = readKey(readFileSync(`${sample}/one-link.key.json`, "utf8"), "sample");
	expect(summarise(`${sample}/edition-1.quorate`, sampleKey)).toEqual([
		"who right",
		"order none",
		"why toMark in 1",
		"cut none",
		"nodes toMark",
	]);
	expect(summarise(`${sample}/edition-2.quorate`, sampleKey)).toEqual([
		"who right",
		"order none",
		"why toMark",
		"cut none",
		"nodes right",
	]);
});

test("the sample of format 11 marks a hand-in of each edition by the teacher's decisions", () => {
	const sample = "test/fixtures/assignments/format-11";
	const sampleKey = readKey(readFileSync(`${sample}/voters.key.json`, "utf8"), "sample");
	expect([sampleKey.version, sampleKey.assignment.version]).toEqual([11, 11]);
	expect(summarise(`${sample}/edition-1.quorate`, sampleKey)).toEqual(["five right", "more right in 1"]);
	expect(summarise(`${sample}/edition-2.quorate`, sampleKey)).toEqual(["five right", "more wrong"]);
});
