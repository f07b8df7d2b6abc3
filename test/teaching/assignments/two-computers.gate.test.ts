// Also runs under Wine.
/**
 * Two teachers correct a key and mark by hand at random, and open each other's backups in random order. The marks are
 * compared with a model that knows what they meant.
 */
import { mkdtempSync, readFileSync } from "node:fs";
import { afterAll, expect, onTestFailed, test } from "vitest";
import {
	type AnswerDecision,
	type AssignmentKey,
	answerDecisions,
} from "../../../src/teaching/assignment/assignment.ts";
import { copyKey } from "../../../src/teaching/assignment/copy-key.ts";
import { compareAssignments } from "../../../src/teaching/assignment/lineage.ts";
import { sides } from "../../../src/teaching/assignment/replaced-values.ts";
import { listCorrectableQuestions } from "../../../src/teaching/marking/correctable-questions.ts";
import type { KeyCorrection } from "../../../src/teaching/marking/key-correction.ts";
import { Dice } from "../../simulator/audits/random-faults.ts";
import { firstSeeds } from "../../support/depth.ts";
import { makeTestAssignment, trustingTester } from "../../support/teaching/assignment.ts";
import { Pupil, plan } from "../../support/teaching/corrections.ts";
import { listConflicts, Marker } from "../../support/teaching/marker.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { KnownFacts } from "./known-facts.ts";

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
	/** Unlike a typo, another number makes an option look new, so only the teacher's confirmation links the two. */
	readonly wording: number;
}

type WrittenLesson = Record<Id, Written>;

const optionsOf = ({ optionTypos, wording }: Written): string[] =>
	words.map((word) => `the ${word} ${wording}${"!".repeat(optionTypos)}`);
const orders = [
	[0, 1, 2],
	[2, 1, 0],
	[1, 0, 2],
];
const orderOf = (written: Written, value: number): string[] => orders[value]!.map((item) => optionsOf(written)[item]!);

function writeLesson({ count, pick, rank }: WrittenLesson): string {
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

/** A teacher continues from whatever text the merge has left. */
function readLesson(text: string): WrittenLesson {
	const read = (id: Id): Written => {
		const step = text.split("## ").find((each) => each.startsWith(id))!;
		const items = [...step.matchAll(/^(?:- \[(.)\]|\d\.) the (\w+) (\d+)(!*)$/gm)];
		const order = items.map((item) => words.indexOf(item[2]!)).join();
		const answers = {
			count: Number(/answer=(\d)/.exec(step)?.[1]),
			pick: items.findIndex((item) => item[1] === "x"),
			rank: orders.findIndex((each) => each.join() === order),
		};
		return {
			premise: Number(/Premise (\d+)/.exec(step)![1]),
			answer: answers[id],
			typos: /\?+/.exec(step)![0].length - 1,
			optionTypos: items[0]?.[4]?.length ?? 0,
			wording: Number(items[0]?.[3] ?? 0),
		};
	};
	return { count: read("count"), pick: read("pick"), rank: read("rank") };
}

const nameOf = (id: Id): string => `one-link/${id}`;

interface SavedFile {
	readonly text: string;
	readonly facts: KnownFacts;
}

class Computer extends Marker {
	facts: KnownFacts;
	/** The marks since the last exchange. Colleagues see only where they ended. */
	readonly entered = new Map<string, number | string | null>();

	constructor(key: AssignmentKey, facts: KnownFacts) {
		super(mkdtempSync(folder.file("computer-")), key);
		this.facts = facts.copy();
	}

	get lesson(): WrittenLesson {
		return readLesson(this.key.parts[0]!.source!.text);
	}

	settledFacts(): KnownFacts {
		for (const [name, value] of this.entered) this.facts.enter(name, value);
		this.entered.clear();
		return this.facts.copy();
	}

	saveFile(): SavedFile {
		return { text: this.save(), facts: this.settledFacts() };
	}

	edit(id: Id, changes: Partial<Written>, decision: AnswerDecision | null): Promise<void> {
		const { lesson } = this;
		return this.rewrite(writeLesson({ ...lesson, [id]: { ...lesson[id], ...changes } }), id, decision);
	}

	/** As in the window: every reworded option is confirmed. */
	async rewrite(text: string, id: Id, decision: AnswerDecision | null): Promise<void> {
		const { key } = this;
		const decided = { [decision === "newQuestion" ? "replaced" : "confirmed"]: decision === null ? [] : [nameOf(id)] };
		const choices = { keepsReworded: true, confirmed: [], ...decided };
		const { rewordings } = plan(key, text, choices).review;
		const options = rewordings.map((rewording) => rewording.id).filter((each) => each !== nameOf(id));
		const confirmed = [...choices.confirmed, ...options];
		this.folder.open(await plan(key, text, { ...choices, confirmed }).verify(trustingTester));
	}

	correct(id: Id, correction: Omit<KeyCorrection, "question">): void {
		this.folder.correct({ question: nameOf(id), ...correction });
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
	readonly name: string;
	readonly pupil: Pupil;
	key: AssignmentKey;
	readonly given: Map<Id, { readonly premise: number; readonly value: number }>;
	handIn?: Uint8Array;
}

/** What the steps of a term are drawn from. A repeated entry is more likely. */
interface Mix {
	readonly computers: readonly (0 | 1)[];
	readonly ids: readonly Id[];
	/** By default, all. */
	readonly actions?: readonly string[];
}

class Term {
	readonly steps: string[] = [];
	readonly students: Student[] = [];
	readonly computers: readonly [Computer, Computer];
	readonly #files: SavedFile[] = [];
	readonly #dice: Dice;
	#lastPremise = ids.length;
	#lastWording = 0;

	constructor(seed: number, key: AssignmentKey, facts: KnownFacts) {
		this.#dice = new Dice(seed);
		this.computers = [new Computer(key, facts), new Computer(key, facts)];
	}

	/** A new student, or one with an earlier edition, answers some questions. */
	#work({ key, lesson }: Computer): Student {
		const earlier = this.students.filter(
			(each) => !each.handIn && compareAssignments(key.assignment, { to: each.key.assignment }) === "newer",
		);
		const name = `Student ${this.students.length}`;
		const student = this.#dice.pick<Student>([
			...earlier,
			{ name, pupil: new Pupil(name, key), key, given: new Map() },
		]);
		if (!this.students.includes(student)) this.students.push(student);
		student.key = key;
		student.pupil.open(key);
		for (const id of ids.filter(() => this.#dice.between(0, 4) > 0)) {
			const [value, written] = [this.#dice.pick(values), lesson[id]];
			student.pupil.answer(
				id,
				{ count: String(value), pick: [optionsOf(written)[value]!], rank: orderOf(written, value) }[id],
			);
			student.given.set(id, { premise: written.premise, value });
		}
		return student;
	}

	deliver(student: Student, computer: Computer): void {
		student.handIn ??= readFileSync(student.pupil.handIn(mkdtempSync(folder.file("in-"))));
		computer.receive({ [`${student.name}.quorate`]: student.handIn });
	}

	/** The teacher sometimes decides wrongly at first, and changes the decision after a student has worked. */
	async #changeAnswer(
		computer: Computer,
		id: Id,
		decision: AnswerDecision,
		errs = this.#dice.between(0, 3) === 0,
	): Promise<void> {
		const { facts } = computer;
		const written = computer.lesson[id];
		const former = facts.get(`answer ${written.premise}`);
		const answer = values.find((value) => value !== written.answer && value !== former)!;
		const premise = decision === "newQuestion" ? ++this.#lastPremise : written.premise;
		const first = answerDecisions.find((each) => (each !== decision) === errs)!;
		const typos = written.typos + this.#dice.between(0, 2);
		this.steps.push(`first ${first}`);
		if (first === "wrongKey") facts.set(`answer ${written.premise}`, answer);
		if (decision === "newQuestion") facts.set(`answer ${written.premise}`, former);
		facts.set(`answer ${premise}`, answer);
		await computer.edit(id, { answer, premise, typos }, first);
		this.#work(computer);
		if (first !== decision) computer.correct(id, { decision });
		if (decision === "wrongKey" || this.#dice.between(0, 2) === 0) return;
		const earlierAnswer = this.#dice.pick(values);
		facts.set(`answer ${written.premise}`, earlierAnswer);
		computer.correctAnswer(id, earlierAnswer, 1);
	}

	/** Most marks are for the first student, so that the two teachers often meet. */
	async #markByHand(computer: Computer, id: Id): Promise<void> {
		const student = this.#dice.between(0, 3) === 0 ? this.#work(computer) : this.students[0]!;
		this.deliver(student, computer);
		const [points, comment] = [this.#dice.pick([null, 0.25, 0.5, 0.75]), this.#dice.pick(["", "Good", "Why?"])];
		const field = this.#dice.pick(["points", "points", "comment"] as const);
		await computer.give(student.name, nameOf(id), field === "points" ? { points } : { comment });
		computer.entered.set(`${field} of ${student.name} for ${id}`, field === "points" ? points : comment || null);
		this.steps.push(`${field} of ${student.name}: ${points} ${comment}`);
	}

	async open(computer: Computer, file: SavedFile, { isUndone = false } = {}): Promise<void> {
		const side = this.#dice.pick(sides);
		const before = await computer.results();
		const { review, hasChanges, store } = await computer.plan(file.text, side);
		store();
		const after = await computer.results();
		const changed = after.students.filter(({ points }, index) => points !== before.students[index]?.points);
		expect(review.totals.map((total) => [total.student, total.after])).toEqual(
			changed.map(({ student, points }) => [student.name, points]),
		);
		const facts = computer.settledFacts();
		const disputed = facts.learn(file.facts, { prefersOther: side === "theirs" });
		const asked = listConflicts(review).filter(({ subject }) => subject.includes("one-link/"));
		this.steps.push(`prefers ${side}, is asked about [${listConflicts(review).map(({ subject }) => subject)}]`);
		expect(asked.length > 0, `disputed: ${disputed}`).toBe(disputed.length > 0);
		if (isUndone && hasChanges) {
			computer.folder.exchange.undo();
			expect(await computer.totals()).toEqual(before.students.map(({ points }) => points));
			this.steps.push("undone");
			return;
		}
		computer.facts = facts;
		expect((await computer.plan(file.text)).hasChanges, "merging twice").toBe(false);
	}

	begin(): void {
		const student = this.#work(this.computers[0]);
		for (const computer of this.computers) this.deliver(student, computer);
	}

	async step(mix: Mix): Promise<void> {
		const computer = this.computers[this.#dice.pick(mix.computers)];
		const [id, value] = [this.#dice.pick(mix.ids), this.#dice.pick(values)];
		const { lesson, facts } = computer;
		const other = this.computers.find((each) => each !== computer)!;
		const actions: Record<string, () => unknown> = {
			work: () => this.#work(computer),
			typo: () => computer.edit(id, { typos: lesson[id].typos + 1 }, null),
			optionTypo: () => computer.edit(id, { optionTypos: lesson[id].optionTypos + 1 }, null),
			reword: () => computer.edit(id, { wording: ++this.#lastWording }, null),
			wrongKey: () => this.#changeAnswer(computer, id, "wrongKey"),
			askAgainByMistake: () => this.#changeAnswer(computer, id, "wrongKey", true),
			newQuestion: () => this.#changeAnswer(computer, id, "newQuestion"),
			correctKey: () => {
				facts.set(`answer ${lesson[id].premise}`, value);
				computer.correctAnswer(id, value);
			},
			points: () => {
				facts.set(`points ${id}`, 1 + (value % 2));
				facts.set(`full points ${id}`, value === 2);
				computer.correct(id, { points: String(1 + (value % 2)), fullPoints: value === 2 });
			},
			mark: () => this.#markByHand(computer, id),
			save: () => this.#files.push(computer.saveFile()),
			open: () => {
				this.#files.push(other.saveFile());
				return this.open(computer, this.#dice.pick(this.#files), { isUndone: value === 0 });
			},
		};
		const action = this.#dice.pick(mix.actions ?? [...Object.keys(actions), "work", "mark", "mark", "open"]);
		this.steps.push(`computer ${this.computers.indexOf(computer)}: ${action} ${id} ${value}`);
		await actions[action]!();
	}
}

function expectedMarks({ name, given }: Student, facts: KnownFacts): readonly string[] {
	return ids.map((id) => {
		const answer = given.get(id);
		const isRight =
			facts.get(`full points ${id}`) || (answer && answer.value === facts.get(`answer ${answer.premise}`));
		const points = facts.get(`points of ${name} for ${id}`) ?? (isRight ? "right" : "not right");
		return `${name} ${id}: ${points} of ${facts.get(`points ${id}`)} ${facts.get(`comment of ${name} for ${id}`) ?? ""}`;
	});
}

async function actualMarks(computer: Computer): Promise<readonly string[]> {
	return (await computer.results()).students.flatMap(({ student, attempts: [attempt] }) => {
		expect(attempt?.result?.flags).toEqual([]);
		return attempt!.marks.map(({ question, given, points, pointsMax, needsDecision }) => {
			const automatic = points === null || needsDecision ? "waiting" : points === pointsMax ? "right" : "not right";
			const shown = (given?.value.points ?? null) === null ? automatic : points;
			return `${student.name} ${question}: ${shown} of ${pointsMax} ${given?.value.comment ?? ""}`;
		});
	});
}

const written = (premise: number): Written => ({ premise, answer: 0, typos: 0, optionTypos: 0, wording: 0 });
const firstLesson = writeLesson({ count: written(1), pick: written(2), rank: written(3) });

test("a corrected order reaches a hand-in from before the question was asked again and its items reworded", async () => {
	const computer = new Computer(await makeTestAssignment({ seeds: 1, lesson: firstLesson }), new KnownFacts());
	const pupil = new Pupil("Ada", computer.key);
	pupil.answer("rank", orderOf(written(3), 0));
	computer.receive({ "Ada.quorate": readFileSync(pupil.handIn(folder.path)) });
	await computer.edit("rank", { answer: 1 }, "newQuestion");
	computer.correct("rank", { decision: "wrongKey" });
	await computer.edit("rank", { optionTypos: 1 }, null);
	expect(await computer.totals()).toEqual([0]);
	computer.correctAnswer("rank", 0);
	expect(await computer.totals()).toEqual([2]);
	computer.correct("rank", { decision: "newQuestion" });
	expect(await computer.totals()).toEqual([0]);
});

test("an answer keeps its question when it stays in later editions that the other computer made", async () => {
	const key = await makeTestAssignment({ seeds: 1, lesson: firstLesson });
	const [first, second] = [new Computer(key, new KnownFacts()), new Computer(key, new KnownFacts())];
	for (const typos of [1, 2, 3]) await first.edit("pick", { typos }, null);
	await second.edit("count", { typos: 1 }, null);
	const pupil = new Pupil("Ada", second.key);
	pupil.answer("pick", [optionsOf(written(2))[0]!]);
	await second.edit("pick", { premise: 4, answer: 1, typos: 1 }, "wrongKey");
	pupil.open(second.key);
	second.correct("pick", { decision: "newQuestion" });
	await first.edit("count", { premise: 5, answer: 1, typos: 2 }, "newQuestion");
	const handIn = readFileSync(pupil.handIn(mkdtempSync(folder.file("in-"))));
	await first.merge(second.save(), "mine");
	for (const computer of [second, first]) {
		computer.receive({ "Ada.quorate": handIn });
		expect(await computer.totals()).toEqual([2]);
	}
});

test("an answer to a question that the other computer asked again keeps that question when a new one follows", async () => {
	const key = await makeTestAssignment({ seeds: 1, lesson: firstLesson });
	const [first, second] = [new Computer(key, new KnownFacts()), new Computer(key, new KnownFacts())];
	await first.edit("count", { premise: 4, answer: 1, typos: 1 }, "newQuestion");
	await second.edit("pick", { answer: 1 }, "newQuestion");
	second.correct("pick", { decision: "wrongKey" });
	const pupil = new Pupil("Ada", second.key);
	pupil.answer("pick", [optionsOf(written(2))[1]!]);
	await second.edit("pick", { premise: 5, answer: 2, typos: 1 }, "wrongKey");
	second.correct("pick", { decision: "newQuestion" });
	const handIn = readFileSync(pupil.handIn(mkdtempSync(folder.file("in-"))));
	await first.merge(second.save(), "mine");
	for (const computer of [second, first]) {
		computer.receive({ "Ada.quorate": handIn });
		expect(await computer.totals()).toEqual([2]);
	}
});

test("an answer that one teacher has taken back loses, also in an edition that both have made", async () => {
	const key = await makeTestAssignment({ seeds: 1, lesson: firstLesson });
	const [first, second] = [new Computer(key, new KnownFacts()), new Computer(key, new KnownFacts())];
	const pupil = new Pupil("Ada", key);
	pupil.answer("pick", [optionsOf(written(2))[0]!]);
	first.receive({ "Ada.quorate": readFileSync(pupil.handIn(mkdtempSync(folder.file("in-")))) });
	await first.edit("pick", { answer: 1 }, "wrongKey");
	await first.edit("pick", { answer: 0, typos: 1 }, "wrongKey");
	await second.edit("pick", { typos: 1 }, null);
	second.correctAnswer("pick", 1);
	expect(listConflicts(await first.merge(second.save()))).toEqual([]);
	expect(await first.totals()).toEqual([2]);
});

const optionEndings = [
	{ how: "alike", onFirst: ["!", "!"], onSecond: [" or 1", " or 1"] },
	{ how: "crosswise", onFirst: [" by votes", " of the servers"], onSecond: [" of the servers", " by votes"] },
];

test.each(optionEndings.flatMap((each) => sides.map((side) => ({ ...each, side }))))(
	"answers follow the options that both computers have reworded $how, if $side wins",
	async ({ onFirst, onSecond, side }) => {
		const key = await makeTestAssignment({ seeds: 1, lesson: firstLesson });
		const [first, second] = [new Computer(key, new KnownFacts()), new Computer(key, new KnownFacts())];
		const pupil = new Pupil("Ada", key);
		pupil.answer("pick", [optionsOf(written(2))[0]!]);
		first.receive({ "Ada.quorate": readFileSync(pupil.handIn(mkdtempSync(folder.file("in-")))) });
		const reword = ([leader, quorum]: readonly string[]): string =>
			firstLesson.replace("] the leader 0", `$&${leader}`).replace("] the quorum 0", `$&${quorum}`);
		await first.rewrite(reword(onFirst), "pick", null);
		// With more editions, this side continues.
		await first.rewrite(reword(onFirst).replace("Which count", "What count"), "count", null);
		await second.rewrite(reword(onSecond), "pick", null);
		await first.merge(second.save(), side);
		expect(await first.totals()).toEqual([2]);
	},
);

async function playTerm(seed: number, mix: Mix, stepCount: number): Promise<void> {
	const facts = new KnownFacts();
	for (const [index, id] of ids.entries()) {
		facts.set(`answer ${index + 1}`, 0);
		facts.set(`points ${id}`, 2);
		facts.set(`full points ${id}`, false);
	}
	// The id decides the order of items and ties between editions, so it must follow from the seed too.
	const assignmentId = seed.toString(16).padStart(16, "0");
	const key = copyKey(await makeTestAssignment({ seeds: 1, lesson: firstLesson }), assignmentId);
	const term = new Term(seed, key, facts);
	onTestFailed(() => void process.stderr.write(`${term.steps.join("\n")}\n`));
	term.begin();
	for (let step = 0; step < stepCount; step++) await term.step(mix);
	const [first, second] = seed % 2 === 0 ? term.computers : [term.computers[1], term.computers[0]];
	await term.open(first, second.saveFile());
	await term.open(second, first.saveFile());
	expect(second.key).toEqual(first.key);
	const expected = term.students.flatMap((student) => expectedMarks(student, first.facts)).toSorted();
	for (const computer of term.computers) {
		for (const student of term.students) term.deliver(student, computer);
		expect((await actualMarks(computer)).toSorted()).toEqual(expected);
	}
	expect(await second.totals()).toEqual(await first.totals());
}

test.each(firstSeeds(4, 300))("seed %i: both computers end with the marks that the teachers meant", (seed) =>
	playTerm(seed, { computers: [0, 1], ids }, 18),
);

// Among all actions, several corrections rarely meet in one question.
const corrections = ["reword", "askAgainByMistake", "correctKey"];

test.each(firstSeeds(5, 100))("seed %i: repeated corrections of one order reach every edition", (seed) =>
	playTerm(seed, { computers: [0], ids: ["rank"], actions: corrections }, 10),
);

/** In 14, a student answers twice in the other computer's editions. In 106, a choice must reach an edition of both. */
const questionSeeds = [...new Set([...firstSeeds(2, 200), 14, 106])];

test.each(questionSeeds)("seed %i: repeated corrections of one question reach both computers' editions", (seed) =>
	playTerm(
		seed,
		{
			computers: [0, 1],
			ids: [seed % 2 === 0 ? "pick" : "rank"],
			actions: [...corrections, "optionTypo", "wrongKey", "newQuestion"],
		},
		8,
	),
);
