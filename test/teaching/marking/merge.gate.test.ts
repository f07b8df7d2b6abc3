// Also runs under Wine.
/** A lecturer and an assistant exchange backups. Each hand-in has 4 automatic points, and a text with three criteria. */
import { afterAll, expect, test } from "vitest";
import type { AssignmentKey } from "../../../src/teaching/assignment/assignment.ts";
import { contentIdOf } from "../../../src/teaching/lesson/editions/layout.ts";
import { readClassList } from "../../../src/teaching/marking/class-list.ts";
import { decideCriterionText } from "../../../src/teaching/marking/criteria.ts";
import { correctKey } from "../../../src/teaching/marking/key-correction.ts";
import { listConflicts, Marker } from "../../support/teaching/marker.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { criteriaHandIns, criteriaKey } from "./criteria-course.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

const why = "one-link/why";
let markerCount = 0;

function createMarker(handIns = criteriaHandIns, key = criteriaKey): Marker {
	const marker = new Marker(folder.file(`marker-${markerCount++}`), key);
	marker.receive(handIns);
	return marker;
}

async function exchange(one: Marker, other: Marker): Promise<void> {
	expect(listConflicts(await one.merge(other.save()))).toEqual([]);
	expect(listConflicts(await other.merge(one.save()))).toEqual([]);
}

async function setCriterion(marker: Marker, text: string, position?: number): Promise<void> {
	const { mark } = await marker.findAnswer("Student 1", why);
	marker.apply(...decideCriterionText(mark, position === undefined ? undefined : mark.rubric[position], text));
}

async function extend(marker: Marker, days: number | null): Promise<void> {
	const [first] = (await marker.results()).students;
	marker.apply({ kind: "extension", student: first!.student, days });
}

test("different answers, different fields and equal changes merge without a question", async () => {
	const [lecturer, assistant] = [createMarker(), createMarker()];
	await lecturer.give("Student 1", why, { points: 2 });
	await assistant.give("Student 1", why, { comment: "Clear" });
	await assistant.give("Student 2", why, { points: 1 });
	await lecturer.give("Student 3", why, { points: 2 });
	for (const marker of [lecturer, assistant]) await marker.give("Student 3", why, { points: 0.5 });
	const { review } = await lecturer.plan(assistant.save());
	expect(review.totals).toEqual([{ student: "Student 2", before: 4, after: 5 }]);
	expect(await lecturer.totals()).toEqual([6, 4, 4.5]);
	await exchange(lecturer, assistant);
	for (const marker of [lecturer, assistant]) {
		expect(await marker.totals()).toEqual([6, 5, 4.5]);
		expect((await marker.findAnswer("Student 1", why)).mark.given?.value.comment).toBe("Clear");
	}
});

test("a conflict is asked once, and again only after contrary choices", async () => {
	const [lecturer, assistant] = [createMarker(), createMarker()];
	await lecturer.give("Student 1", why, { points: 2 });
	await assistant.give("Student 1", why, { points: 1 });
	const [fromLecturer, fromAssistant] = [lecturer.save(), assistant.save()];
	expect(listConflicts(await lecturer.merge(fromAssistant, "mine"))).toMatchObject([
		{ subject: `Student 1, question 4 (${why}): points`, mine: "2 points", theirs: "1 point" },
	]);
	expect((await lecturer.plan(fromAssistant)).hasChanges).toBe(false);
	await assistant.merge(fromLecturer, "mine");
	expect(listConflicts(await assistant.merge(lecturer.save(), "theirs"))).toHaveLength(1);
	await exchange(lecturer, assistant);
	expect([await lecturer.totals(), await assistant.totals()]).toEqual([
		[6, 4, 4],
		[6, 4, 4],
	]);
});

test("three files give the same marks in every order", async () => {
	const markers = [createMarker(), createMarker(), createMarker()] as const;
	await markers[0].give("Student 1", why, { points: 1 });
	await markers[1].merge(markers[0].save());
	await markers[1].give("Student 1", why, { points: 2 });
	markers[1].folder.correct({ question: "one-link/who", points: "5" });
	await markers[2].give("Student 2", why, { points: 0.5 });
	markers[2].folder.correct({ question: "one-link/order", fullPoints: true });
	const files = markers.map((marker) => marker.save());
	for (const order of ["012", "021", "102", "120", "201", "210"]) {
		const marker = createMarker();
		for (const index of order) expect(listConflicts(await marker.merge(files[Number(index)]!))).toEqual([]);
		expect(await marker.totals(), order).toEqual([11, 9.5, 9]);
	}
});

test("a mark, an extension and a criterion that were taken back stay so, even after an old file", async () => {
	const [lecturer, assistant] = [createMarker(), createMarker()];
	await setCriterion(lecturer, "is short (1 point)");
	await lecturer.give("Student 1", why, { points: 2 });
	await lecturer.give("Student 2", why, { ticks: [3] });
	await extend(lecturer, 3);
	const old = lecturer.save();
	await assistant.merge(old);
	expect(await assistant.totals()).toEqual([6, 5, 4]);
	await assistant.give("Student 1", why, { points: null });
	await extend(assistant, null);
	await setCriterion(assistant, "", 3);
	await exchange(lecturer, assistant);
	for (const marker of [lecturer, assistant]) {
		expect((await marker.plan(old)).hasChanges).toBe(false);
		expect(await marker.totals()).toEqual([4, 4, 4]);
		expect((await marker.results()).students[0]?.extension).toBeNull();
		expect((await marker.findAnswer("Student 1", why)).mark.rubric).toHaveLength(3);
	}
});

test("ticks keep their criteria when both sides have added a criterion D", async () => {
	const [lecturer, assistant] = [createMarker(), createMarker()];
	await setCriterion(lecturer, "is short (1 point)");
	await setCriterion(assistant, "is neat (0.25 points)");
	await lecturer.give("Student 1", why, { ticks: [3] });
	await assistant.give("Student 2", why, { ticks: [3] });
	await exchange(lecturer, assistant);
	for (const marker of [lecturer, assistant]) expect(await marker.totals()).toEqual([5, 4.25, 4]);
});

test("marks wait for their hand-ins, and find them outside the platform's folders", async () => {
	const [lecturer, assistant] = [createMarker(), createMarker({})];
	await lecturer.give("Student 1", why, { points: 2 });
	await extend(lecturer, 3);
	const { notes } = await assistant.merge(lecturer.save());
	expect(notes).toEqual(["The marks for 1 hand-in will wait until you open the hand-ins here."]);
	assistant.receive(
		Object.fromEntries(Object.values(criteriaHandIns).map((file, index) => [`${index}.quorate`, file])),
	);
	expect(await assistant.totals()).toEqual([6, 4, 4]);
	await assistant.give("Student 1", why, { points: 1 });
	await extend(assistant, 5);
	await exchange(lecturer, assistant);
	expect(await lecturer.totals()).toEqual([5, 4, 4]);
	expect((await lecturer.results()).students[0]?.extension).toBe(5);
	await lecturer.give("Student 1", why, { points: 0.5 });
	await assistant.give("Student 1", why, { points: 1.5 });
	expect(listConflicts(await assistant.merge(lecturer.save(), "theirs"))).toHaveLength(1);
	expect(await assistant.totals()).toEqual([4.5, 4, 4]);
});

test("the class list, the rules and a course's late rule travel, and undo removes them", async () => {
	const [lecturer, assistant] = [createMarker(), createMarker()];
	const rows = [1, 2, 3, 4].map((id) => [`Student ${id}`, `4100${id}`]);
	await lecturer.results();
	lecturer.folder.load().setRoster(readClassList([["Name", "Student number"], ...rows]).roster);
	const rule = { latePenalty: { amount: 1, unit: "points", per: "day" }, graceMinutes: 0 } as const;
	lecturer.folder.keepInherited({
		list: null,
		lateRule: { course: { id: "c", title: "Course" }, rule, overruled: [] },
	});
	const [late] = (await lecturer.results()).students;
	lecturer.apply(
		{ kind: "missingWork", getsZero: true },
		{ kind: "daysLate", student: late!.student, days: 2, basis: "" },
	);
	await assistant.results();
	await assistant.merge(lecturer.save());
	expect(await assistant.totals()).toEqual([2, 4, 4, 0]);
	assistant.folder.exchange.undo();
	expect(await assistant.totals()).toEqual([4, 4, 4]);
	expect((await assistant.results()).rules.latePenalty).toBeNull();
});

test("undo keeps the marks given since, and the same file can be merged again", async () => {
	const [lecturer, assistant] = [createMarker(), createMarker()];
	for (const id of [1, 2]) await assistant.give(`Student ${id}`, why, { points: 1 });
	assistant.folder.correct({ question: "one-link/who", points: "3" });
	const file = assistant.save();
	await lecturer.merge(file);
	await lecturer.give("Student 1", why, { comment: "Mine" });
	await lecturer.give("Student 3", why, { points: 2 });
	lecturer.save();
	lecturer.folder.exchange.undo();
	expect([lecturer.key, await lecturer.totals()]).toEqual([criteriaKey, [4, 4, 6]]);
	expect((await lecturer.findAnswer("Student 1", why)).mark.given?.value.comment).toBe("Mine");
	expect(() => lecturer.folder.exchange.undo()).toThrow("no merge to undo");
	expect(listConflicts(await lecturer.merge(file))).toEqual([]);
	expect(await lecturer.totals()).toEqual([6, 6, 7]);
	lecturer.folder.correct({ question: "one-link/who", points: "1" });
	expect(() => lecturer.folder.exchange.undo()).toThrow("you have corrected the key since");
});

test("a plan is refused if another window has marked meanwhile", async () => {
	const [lecturer, assistant] = [createMarker(), createMarker()];
	await assistant.give("Student 1", why, { points: 1 });
	const { store } = await lecturer.plan(assistant.save());
	await lecturer.give("Student 1", why, { points: 2 });
	expect(() => store()).toThrow("changed in another window");
});

test.each(["lecturer", "assistant"])("the review has no name if the %s marks anonymously", async (who) => {
	const [lecturer, assistant] = [createMarker(), createMarker()];
	await lecturer.give("Student 1", why, { points: 2 });
	await assistant.give("Student 1", why, { points: 1 });
	await extend(assistant, 2);
	(who === "lecturer" ? lecturer : assistant).apply({ kind: "anonymity", isOn: true });
	const { review } = await lecturer.plan(assistant.save(), "theirs");
	expect(review.totals).toEqual([{ student: "Participant 1", before: 6, after: 5 }]);
	expect(JSON.stringify(review)).not.toMatch(/Student \d|4100/);
});

test("a dropped question merges, and so does bringing it back", async () => {
	const [lecturer, assistant] = [createMarker(), createMarker()];
	assistant.folder.correct({ question: "one-link/who", drop: true });
	lecturer.folder.correct({ question: "one-link/order", fullPoints: true });
	await exchange(lecturer, assistant);
	expect(await lecturer.totals()).toEqual([4, 4, 4]);
	lecturer.folder.correct({ question: "one-link/who", drop: false });
	assistant.folder.correct({ question: "one-link/order", points: "3" });
	await exchange(assistant, lecturer);
	for (const marker of [lecturer, assistant]) expect(await marker.totals()).toEqual([7, 7, 7]);
});

/** Release 0.7.0 recorded only the ids of whole keys. */
const asReleased = (key: AssignmentKey, ...ancestors: readonly AssignmentKey[]): AssignmentKey => ({
	...key,
	revisions: ancestors.map(contentIdOf),
});

test("keys of release 0.7.0 merge by their common ancestor, and one that discarded a correction is asked about", async () => {
	const mine = asReleased(correctKey(criteriaKey, { question: "one-link/who", answer: "1" }), criteriaKey);
	const theirs = asReleased(correctKey(criteriaKey, { question: "one-link/answers", points: "5" }), criteriaKey);
	const returned = asReleased(theirs, criteriaKey, theirs, mine);
	for (const [file, conflictCount] of [
		[theirs, 0],
		[returned, 1],
	] as const) {
		const lecturer = createMarker();
		lecturer.folder.open(mine);
		expect(await lecturer.totals()).toEqual([2, 2, 2]);
		expect(listConflicts(await lecturer.merge(JSON.stringify(file)))).toHaveLength(conflictCount);
		expect([
			lecturer.key.points["one-link/answers"],
			(await lecturer.findAnswer("Student 1", "one-link/who")).mark.points,
		]).toEqual([5, 0]);
		expect((await lecturer.plan(JSON.stringify(file))).hasChanges).toBe(false);
	}
});
