/** Random corrections on two computers, compared with a model that knows what the teacher meant. */
import { mkdtempSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { type AnswerDecision, type AssignmentKey, readKey } from "../../../src/application/assignment/assignment.ts";
import { joinKeys } from "../../../src/application/assignment/correction/parallel-key.ts";
import { compareAssignments, compareKeys } from "../../../src/application/assignment/lineage.ts";
import { listCorrectableQuestions } from "../../../src/application/marking/correctable-questions.ts";
import { correctKey, type KeyCorrection } from "../../../src/application/marking/key-correction.ts";
import { Dice } from "../../simulator/audits/random-faults.ts";
import { firstSeeds } from "../../support/depth.ts";
import { makeTestAssignment, trustingTester } from "../../support/teaching/assignment.ts";
import { mark, Pupil, plan } from "../../support/teaching/corrections.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

const ids = ["count", "pick", "rank"] as const;
type Id = (typeof ids)[number];
const words = ["leader", "quorum", "timeout"];
const values = [0, 1, 2];

/** A question as the lesson file has it. Its premise identifies its version. */
interface Written {
	readonly premise: number;
	readonly answer: number;
	readonly typos: number;
	readonly optionTypos: number;
}

/** What the teacher means. */
interface Intent {
	readonly lesson: Record<Id, Written>;
	/** By premise. */
	readonly answers: Map<number, number>;
	readonly points: Record<Id, number>;
	readonly hasFullPoints: Record<Id, boolean>;
}

const optionsOf = ({ optionTypos }: Written): string[] => words.map((word) => `the ${word}${"!".repeat(optionTypos)}`);
const orders = [
	[0, 1, 2],
	[2, 1, 0],
	[1, 0, 2],
];
const orderOf = (written: Written, value: number): string[] => orders[value]!.map((item) => optionsOf(written)[item]!);

function writeLesson({ count, pick, rank }: Intent["lesson"]): string {
	const ask = (id: Id, { premise, typos }: Written, attributes = ""): string =>
		`## ${id}\n\nPremise ${premise}.\n\n:::${{ count: "number", pick: "choice", rank: "order" }[id]}{#${id}${attributes}}\nWhich ${id}${"?".repeat(typos + 1)}\n`;
	const options = optionsOf(pick).map((text, value) => `- [${value === pick.answer ? "x" : " "}] ${text}`);
	const items = orderOf(rank, rank.answer).map((text, position) => `${position + 1}. ${text}`);
	return [
		"---\ntitle: Quiz\nsummary: Three questions.\nlab: ping\n---\n",
		`${ask("count", count, ` answer=${count.answer}`)}:::\n`,
		`${ask("pick", pick)}\n${options.join("\n")}\n:::\n`,
		`${ask("rank", rank)}\n${items.join("\n")}\n:::\n`,
	].join("\n");
}

const nameOf = (id: Id): string => `one-link/${id}`;

class Computer {
	key: AssignmentKey;
	intent: Intent;

	constructor(key: AssignmentKey, intent: Intent) {
		this.key = key;
		this.intent = structuredClone(intent);
	}

	presentAnswer(id: Id): number {
		return this.intent.answers.get(this.intent.lesson[id].premise)!;
	}

	/** As in the window: every reworded option is confirmed. */
	async edit(id: Id, changes: Partial<Written>, decision: AnswerDecision | null): Promise<void> {
		const { lesson } = this.intent;
		lesson[id] = { ...lesson[id], ...changes };
		const decided = { [decision === "newQuestion" ? "replaced" : "confirmed"]: decision === null ? [] : [nameOf(id)] };
		const choices = { keepsReworded: true, confirmed: [], ...decided };
		const { rewordings } = plan(this.key, writeLesson(lesson), choices).review;
		const options = rewordings.map((rewording) => rewording.id).filter((each) => each !== nameOf(id));
		const confirmed = [...choices.confirmed, ...options];
		this.key = await plan(this.key, writeLesson(lesson), { ...choices, confirmed }).verify(trustingTester);
	}

	correct(id: Id, correction: Omit<KeyCorrection, "question">): void {
		this.key = readKey(JSON.stringify(correctKey(this.key, { question: nameOf(id), ...correction })), "key");
	}

	/** Types the answer by the numbers of the listing. */
	correctAnswer(id: Id, value: number, earlier?: number): void {
		const question = listCorrectableQuestions(this.key).find(({ name }) => name === nameOf(id))!;
		const [{ options } = { options: [] }] = (earlier === undefined ? question : question.earlier[earlier - 1]!).cases;
		const numberOf = (item: number): number => options.findIndex((text) => text.includes(words[item]!)) + 1;
		const answer = { count: [value], pick: [numberOf(value)], rank: orders[value]!.map(numberOf) }[id].join(",");
		this.correct(id, { answer, ...(earlier !== undefined && { earlier }) });
	}
}

interface Student {
	readonly pupil: Pupil;
	key: AssignmentKey;
	readonly given: Map<Id, { readonly premise: number; readonly value: number }>;
}

class Term {
	readonly steps: string[] = [];
	readonly students: Student[] = [];
	readonly computers: readonly [Computer, Computer];
	readonly #dice: Dice;
	#lastPremise = ids.length;

	constructor(seed: number, key: AssignmentKey, intent: Intent) {
		this.#dice = new Dice(seed);
		this.computers = [new Computer(key, intent), new Computer(key, intent)];
	}

	/** A new student, or one with an earlier edition, answers some questions. */
	#work({ key, intent }: Computer): void {
		const earlier = this.students.filter(
			(each) => compareAssignments(key.assignment, { to: each.key.assignment }) === "newer",
		);
		const student = this.#dice.pick([
			...earlier,
			{ pupil: new Pupil(`Student ${this.students.length}`, key), key, given: new Map() },
		]);
		if (!this.students.includes(student)) this.students.push(student);
		student.key = key;
		student.pupil.open(key);
		for (const id of ids.filter(() => this.#dice.between(0, 4) > 0)) {
			const [value, written] = [this.#dice.pick(values), intent.lesson[id]];
			student.pupil.answer(
				id,
				{ count: String(value), pick: [optionsOf(written)[value]!], rank: orderOf(written, value) }[id],
			);
			student.given.set(id, { premise: written.premise, value });
		}
	}

	/** The teacher sometimes decides wrongly at first, and changes the decision after a student has worked. */
	async #changeAnswer(computer: Computer, id: Id, decision: AnswerDecision): Promise<void> {
		const written = computer.intent.lesson[id];
		const answer = values.find((value) => value !== written.answer && value !== computer.presentAnswer(id))!;
		const premise = decision === "newQuestion" ? ++this.#lastPremise : written.premise;
		const first = this.#dice.pick([decision, decision, decision === "wrongKey" ? "newQuestion" : "wrongKey"] as const);
		const typos = written.typos + this.#dice.between(0, 2);
		this.steps.push(`first ${first}`);
		computer.intent.answers.set(premise, answer);
		await computer.edit(id, { answer, premise, typos }, first);
		this.#work(computer);
		if (first !== decision) computer.correct(id, { decision });
		if (decision === "wrongKey" || this.#dice.between(0, 2) === 0) return;
		const earlierAnswer = this.#dice.pick(values);
		computer.intent.answers.set(written.premise, earlierAnswer);
		computer.correctAnswer(id, earlierAnswer, 1);
	}

	/** The other computer's key is opened on this one, and the result goes back. */
	exchange(master: Computer): void {
		const other = this.computers.find((each) => each !== master)!;
		const relation = compareKeys(other.key, { to: master.key });
		if (relation === "newer") Object.assign(master, new Computer(other.key, other.intent));
		if (relation === "diverged") {
			master.key = readKey(JSON.stringify(joinKeys({ master: master.key, other: other.key })), "key");
			for (const [premise, answer] of other.intent.answers)
				if (!master.intent.answers.has(premise)) master.intent.answers.set(premise, answer);
		}
		expect(["newer", "same"]).toContain(compareKeys(master.key, { to: other.key }));
		Object.assign(other, new Computer(master.key, master.intent));
	}

	async step(): Promise<void> {
		const [computer, id, value] = [this.#dice.pick(this.computers), this.#dice.pick(ids), this.#dice.pick(values)];
		const { lesson, answers, points, hasFullPoints } = computer.intent;
		const actions: Record<string, () => unknown> = {
			work: () => this.#work(computer),
			typo: () => computer.edit(id, { typos: lesson[id].typos + 1 }, null),
			optionTypo: () => computer.edit(id, { optionTypos: lesson[id].optionTypos + 1 }, null),
			wrongKey: () => this.#changeAnswer(computer, id, "wrongKey"),
			newQuestion: () => this.#changeAnswer(computer, id, "newQuestion"),
			correctKey: () => {
				answers.set(lesson[id].premise, value);
				computer.correctAnswer(id, value);
			},
			points: () => {
				points[id] = 1 + (value % 2);
				hasFullPoints[id] = value === 2;
				computer.correct(id, { points: String(points[id]), fullPoints: hasFullPoints[id] });
			},
			exchange: () => this.exchange(computer),
		};
		const action = this.#dice.pick([...Object.keys(actions), "work", "work"]);
		this.steps.push(`computer ${this.computers.indexOf(computer)}: ${action} ${id} ${value}`);
		await actions[action]!();
	}
}

const stepCount = 14;

test.each(firstSeeds(8, 300))("seed %i: every mark is the one that the teacher meant", async (seed) => {
	const written = (premise: number): Written => ({ premise, answer: 0, typos: 0, optionTypos: 0 });
	const intent: Intent = {
		lesson: { count: written(1), pick: written(2), rank: written(3) },
		answers: new Map([1, 2, 3].map((premise) => [premise, 0])),
		points: { count: 2, pick: 2, rank: 2 },
		hasFullPoints: { count: false, pick: false, rank: false },
	};
	const term = new Term(seed, await makeTestAssignment({ seeds: 1, lesson: writeLesson(intent.lesson) }), intent);
	for (let step = 0; step < stepCount; step++) await term.step();
	const [master] = term.computers;
	const isKnown = ({ key }: Student): boolean =>
		["same", "older"].includes(compareAssignments(key.assignment, { to: master.key.assignment }));
	const handIns = term.students.map((student) => ({
		...student,
		path: student.pupil.handIn(mkdtempSync(folder.file("in-"))),
	}));
	if (master.key.parts[0]?.parallel === undefined)
		for (const handIn of handIns) expect(mark(handIn.path, master.key).isMarked).toBe(isKnown(handIn));
	term.exchange(master);
	const { answers, points, hasFullPoints } = master.intent;
	for (const { path, given } of handIns) {
		const isRight = (id: Id): boolean => given.has(id) && given.get(id)?.value === answers.get(given.get(id)!.premise);
		const expected = ids.map(
			(id) => `${id} ${hasFullPoints[id] || isRight(id) ? "right" : "not right"} of ${points[id]}`,
		);
		const { questions, flags } = mark(path, master.key);
		const actual = questions.map(
			({ question, points: got, pointsMax }) =>
				`${question} ${got === pointsMax ? "right" : "not right"} of ${pointsMax}`,
		);
		const waiting = questions.filter(({ points: got, needsDecision }) => got === null || needsDecision);
		expect({ actual, flags, waiting }, `${path}\n${term.steps.join("\n")}`).toEqual({
			actual: expected,
			flags: [],
			waiting: [],
		});
	}
});
