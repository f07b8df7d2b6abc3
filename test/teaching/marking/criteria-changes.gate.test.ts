// Also runs under Wine.
/** Criteria with points in the lesson, and criteria that change after answers were ticked. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { ClassMarking } from "../../../src/main/teaching/marking/class-marking.ts";
import { required } from "../../../src/shared/errors.ts";
import type { AssignmentKey } from "../../../src/teaching/assignment/assignment.ts";
import { originalCriteriaOf, withCriteriaPoints } from "../../../src/teaching/assignment/key-criteria.ts";
import { assignCases } from "../../../src/teaching/assignment/student.ts";
import { stableHash } from "../../../src/teaching/lesson/shuffle.ts";
import { editMark, type Mark } from "../../../src/teaching/marking/attempts.ts";
import { decideCriterionText } from "../../../src/teaching/marking/criteria.ts";
import { withDeadline } from "../../../src/teaching/marking/key-correction.ts";
import {
	lessonWithoutTask,
	makeTestAssignment,
	pingLesson,
	trustingTester,
} from "../../support/teaching/assignment.ts";
import { Pupil, plan } from "../../support/teaching/corrections.ts";
import { Course } from "./course.ts";
import { criteriaHandIns, criteriaKey, withCriteria } from "./criteria-course.ts";

const question = "one-link/why";

const isWritten = ({ name }: Mark): boolean => name === question;

async function markTicks(key: AssignmentKey, ticks: readonly string[]): Promise<Course> {
	const course = new Course(criteriaHandIns);
	course.write("key.json", JSON.stringify(key));
	await course.mark();
	course.editTexts(({ name = "" }) => ({ "criteria ticked": ticks[Number(name.at(-1)) - 1] ?? "" }));
	await course.mark();
	return course;
}

const openMarking = (course: Course, key: AssignmentKey): ClassMarking =>
	new ClassMarking(key, { folder: course.file("marks"), database: course.file(`marking-${key.assignment.id}.db`) });

test("only the key has the points of criteria, so the students' file needs no newer format", async () => {
	const lesson = lessonWithoutTask.replace(
		"takes time.",
		"takes time.\n\n- a (2 points)\n- b [0,5 marks]\n- c (-1 point)",
	);
	const key = withDeadline(await makeTestAssignment({ seeds: 1, lesson }), "2030-01-01T12:00:00+01:00");
	expect(JSON.stringify(key.parts)).toContain('"criteriaPoints":[2,0.5,-1]');
	expect(JSON.stringify(key.assignment)).not.toMatch(/criteriaPoints|2 points/);
});

const stated = ["a (3 points)", "b (1 point)", "c (-2 points)"];

test.each<[name: string, criteria: readonly string[], points: number | undefined, expected: readonly string[]]>([
	["the positive sum is the maximum", stated, undefined, ["4", "1", "0"]],
	["other points for the question scale them", stated, 8, ["8", "2", "0"]],
	["one without points counts 1", ["a (3 points)", "b", "c (-1 point)"], undefined, ["4", "2", "0"]],
	["beside deductions, the others share the maximum", ["a", "b", "c (-1 point)"], 6, ["6", "2", "2"]],
	["deductions alone start at the maximum", ["a (-1 point)", "b (-2 points)", "c (-3 pts)"], 4, ["1", "0", "0"]],
])("of criteria with points, %s", async (_, criteria, points, expected) => {
	const key = withCriteria(criteriaKey, criteria, withCriteriaPoints);
	const course = await markTicks({ ...key, points: points ? { [question]: points } : {} }, ["A B", "A C", "B C"]);
	expect(course.columns([question])).toEqual(expected);
});

test("in an earlier key, points in a criterion stay text", async () => {
	const course = await markTicks(withCriteria(criteriaKey, stated), ["A B", "A C", "C"]);
	expect(course.columns([question])).toEqual(["1.33", "1.33", "0.67"]);
});

test("ticks follow their texts through a correction, for all numbers and for a replaced question", async () => {
	const lessonWith = (criteria: string): string =>
		pingLesson
			.replace("lab: ping", "lab: ping\nnumbers: [{ n: 3 }, { n: 5 }]")
			.replace("takes time.", `takes time.\n\n${criteria}`);
	const first = await makeTestAssignment({
		seeds: 2,
		lesson: lessonWith("- says {n} (3 points)\n- is short (1 point)"),
	});
	const course = new Course();
	const handIn = (name: string, key: AssignmentKey): void => {
		const pupil = new Pupil(name, key);
		pupil.act({ kind: "run", block: "run:1" });
		pupil.answer("why", "Latency.");
		course.write(`in/${name}.quorate`, readFileSync(pupil.handIn(course.path)));
	};
	const markWith = async (key: AssignmentKey): Promise<readonly string[]> => {
		course.write("key.json", JSON.stringify(key));
		await course.mark();
		return course.columns(["a good answer", "criteria ticked"], "marks/texts.csv");
	};
	const names = Array.from({ length: 100 }, (_, number) => `Ada ${number}`);
	const byCase = Map.groupBy(names, (name) => assignCases(first.assignment, { name, number: "" })[0]?.index);
	for (const [name = ""] of byCase.values()) handIn(name, first);
	await markWith(first);
	course.editTexts(() => ({ "criteria ticked": "A" }));
	await course.mark({ criterion: [`${question}:A=2`] });

	const reordered = lessonWith("- is short (1 point)\n- says {n} (3 points)");
	const second = await plan(first, reordered).verify(trustingTester);
	expect(originalCriteriaOf(second)).toEqual(originalCriteriaOf(first));
	expect(new Set(await markWith(second))).toEqual(
		new Set([3, 5].map((n) => `B. is short (1 point)\nA. says ${n} (2 points)|A`)),
	);

	const replaced = lessonWith("- names a link (4 points)").replace("Why does client-1 wait?", "What connects them?");
	const third = await plan(second, replaced).verify(trustingTester);
	handIn("Eva", third);
	expect((await markWith(third)).at(-1)).toBe("C. names a link (4 points)|");
	expect(course.columns([question])).toEqual(["2", "2", "to mark"]);
});

test("two windows add different criteria, and are warned when they reword the same one", async () => {
	const marking = openMarking(await markTicks(criteriaKey, []), criteriaKey);
	const readMark = (): Mark => required(marking.results().contenders[0]?.marks.find(isWritten), "the written answer");
	const stale = readMark();
	const save = (position: number, text: string): readonly string[] =>
		marking.store.write((tables) =>
			decideCriterionText(stale, stale.rubric[position], text).flatMap((change) => tables.apply(change)),
		);
	expect([save(-1, "x"), save(-1, "y"), save(0, "first")].flat()).toEqual([]);
	expect(save(0, "second")).toEqual([expect.stringContaining("“first”")]);
	expect(
		readMark()
			.rubric.map(({ letter, text }) => letter + text.slice(0, 4))
			.join(),
	).toBe("Aseco,Bsays,Cname,Dx,Ey");
	const conflicts = Array.from({ length: 16 }, (_, count) => save(-1, `more ${count}`)).flat();
	expect(conflicts).toEqual([expect.stringContaining("“more 15” was not added")]);
});

test("a criterion that was added without points is reported, and is in no feedback until it has some", async () => {
	const course = await markTicks(criteriaKey, ["A"]);
	const marking = openMarking(course, criteriaKey);
	const mark = required(marking.results().contenders[0]?.marks.find(isWritten), "the written answer");
	const decisions = decideCriterionText(mark, undefined, "gives an example");
	marking.store.write((tables) => decisions.map((change) => tables.apply(change)));
	expect(await course.mark({ keep: ["all"] })).toContain("Criterion D has no points yet");
	expect(course.pages()[0]).not.toContain("gives an example");
	expect(await course.mark({ criterion: [`${question}:D=0`] })).not.toContain("no points yet");
	expect(course.pages()[0]).toMatch(/gives an example.*Not met/s);
});

/** A criterion as the teacher thinks of it. The model knows no letters and no ids. */
interface Modelled {
	readonly keyText: string | null;
	text: string;
	points: number;
	readonly tickedBy: Set<number>;
}

test.each([1, 2, 3])("random corrections, decisions and ticks give the model's points (seed %d)", async (seed) => {
	let draws = 0;
	const draw = (count: number): number => stableHash(`${seed} ${draws++}`) % count;
	const create = (isInKey: boolean): Modelled => {
		const text = `criterion ${draws++}`;
		const points = [0.5, 1, 2, 3, -1, -2.5][draw(6)] as number;
		return { keyText: isInKey ? `${text} (${points} points)` : null, text, points, tickedBy: new Set() };
	};
	let model = [create(true), create(true), create(true)];
	const pointsMax = 4;
	const buildKey = (): AssignmentKey => {
		const key = withCriteria(
			criteriaKey,
			model.flatMap(({ keyText }) => keyText ?? []),
			withCriteriaPoints,
		);
		return { ...key, points: { [question]: pointsMax } };
	};
	const originalCriteria = originalCriteriaOf(buildKey());
	let key = buildKey();
	const course = await markTicks(key, []);
	const [ticked, lost] = [new Set<number>(), new Set<number>()];
	const decided = new Set<Modelled>();
	const pointsOf = (criterion: Modelled): number => {
		const sum = model.reduce(
			(total, { keyText }) => total + Math.max(0, Number(/\((.*) p/.exec(keyText ?? "")?.[1] ?? 0)),
			0,
		);
		const isScaled = criterion.keyText !== null && !decided.has(criterion) && sum > 0;
		return isScaled ? (criterion.points * pointsMax) / sum : criterion.points;
	};
	for (let step = 0; step < 40; step++) {
		const marking = openMarking(course, key);
		const student = draw(3);
		const attempt = required(marking.results().students[student]?.attempts[0], "an attempt");
		const mark = required(attempt.marks.find(isWritten), "the written answer");
		const find = ({ text }: Modelled) =>
			required(
				mark.rubric.find((shown) => shown.text === text),
				text,
			);
		const decide = (target: Modelled | undefined, text: string): unknown =>
			marking.store.write((tables) =>
				decideCriterionText(mark, target && find(target), text).map((change) => tables.apply(change)),
			);
		const chosen = model[draw(model.length)] as Modelled;
		const action = draw(8);
		if (action < 4) {
			for (const { tickedBy } of model) tickedBy[draw(2) === 0 ? "add" : "delete"](student);
			const ticks = model.flatMap((entry) => (entry.tickedBy.has(student) ? find(entry).index : []));
			marking.store.write((tables) => tables.apply(editMark(attempt, mark, { ticks: ticks.sort((a, b) => a - b) })));
			ticked.add(student);
			lost.delete(student);
		} else if (action === 4) {
			const added = create(false);
			decide(undefined, `${added.text} (${added.points} points)`);
			model.push(added);
		} else if (action === 5) {
			const { text, points } = create(false);
			decide(chosen, `${text} (${points} points)`);
			decided.add(Object.assign(chosen, { text, points }));
		} else if (chosen.keyText === null) {
			decide(chosen, "");
			model = model.filter((entry) => entry !== chosen);
		} else {
			if (action === 6) for (const author of chosen.tickedBy) lost.add(author);
			if (action === 6) model = [...model.filter((entry) => entry !== chosen), create(true)];
			model.unshift(...model.splice(draw(model.length)));
			key = { ...buildKey(), originalCriteria };
			course.write("key.json", JSON.stringify(key));
			await course.mark();
		}
		const all = model.map(pointsOf);
		const start = all.every((points) => points < 0) ? pointsMax : 0;
		for (const [index, { attempts }] of openMarking(course, key).results().students.entries()) {
			const sum = model.reduce((total, entry) => total + (entry.tickedBy.has(index) ? pointsOf(entry) : 0), start);
			const expected =
				ticked.has(index) && !lost.has(index) ? expect.closeTo(Math.min(pointsMax, Math.max(0, sum)), 1.9) : null;
			expect(attempts[0]?.marks.find(isWritten)?.points, `seed ${seed}, step ${step}`).toEqual(expected);
		}
	}
});
