// Also runs under Wine.
/**
 * Checks the content of the built-in lessons: edits do not invalidate saved answers, no guessing strategy beats chance,
 * and the textbook terms are taught, in the glossary and in the review.
 */

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { listLessons } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { shuffleSalt } from "../../../src/renderer/features/lessons/state/lesson-state.ts";
import { Terms } from "../../../src/renderer/features/lessons/terms.ts";
import { questionsOf } from "../../../src/teaching/assignment/questions.ts";
import type { BlockOf, Lesson, LessonBlock } from "../../../src/teaching/lesson/lesson.ts";
import { defaultLessonSeed } from "../../../src/teaching/lesson/progress/simulation.ts";
import { shownOrder } from "../../../src/teaching/lesson/shuffle.ts";
import { blockTexts } from "../../../src/teaching/lesson/text/expressions.ts";
import { readCachedLesson } from "../../support/teaching/cached-lessons.ts";

/**
 * The structure of each lesson as it was released. Saved work refers to step indices, question ids and option indices,
 * so a lesson may only grow at the end.
 * Notation: `|` separates steps; `id=N` is a multiple-choice question whose correct option has index N; `wait` is a
 * `wait` block; any other word is a block id; `-` is a step with none of these; `#` marks the first optional step.
 */
const releasedOutlines: { readonly [lesson: string]: string } = {
	"who-has-my-file": "- | crash=1 | wait | wait | name | # - | repair",
	"shared-memory-or-messages": "count=0 | - | - | latency=1 | film=1 | # - | nodes",
	"which-event-came-first": "- | kept=2 | - | error | - | numbers=1 | # - | same | -",
	"load-balancer": "- | crash=1 | - | - | spare | wait | balancer | # - | refuse",
	"fifty-servers": "one=2 | - | calculate | - | nearly-full=1 | - | enough | - | full | # - | smallest",
	"slowest-answer": "slow=1 | - | more=2 | both | # - | fewer",
	"job-goes-on": "- | next=1 | - | twenty | salary | answer=2 | - | # - | again",
	"copies-in-three-regions": "- | fire=1 | - | wait wait | mistake=1 | - | # - | race",
	"files-on-cheap-drives": "- | - | - | - | fire=2 | - | - | - | larger=0 | # - | racks",
	"stateless-servers": "- | crash=2 | lost | - | - | thief | # - | database",
	"split-brain": "- | cut=2 | lost | - | back=0 | two-links | # - | no-cut",
	quorum: "- | - | - | takeover=2 | - | alone=1 | - | four | # - | attack",
	"film-goes-on": "- | - | - | - | crash=1 | - | smallest | live=1 | # - | answer",
	review:
		"- | device=1 principle=2 | all=2 | - | - | node time technique | - | prices=2 | # transparency | memory | split-brain | stateless | manager | cluster=1 operating-system=0 | unnoticed=2 | multiprocessor=0 | file-system=1 | silence=2 available=0 | odd=1 | delivery=2",
	"lost-messages": "- | work=1 | - | both | - | wait | pay | # - | again",
	"failure-detectors": "short=2 | - | - | wait | game | # - | others",
	gossip: "all=1 | - | thousand | - | wait | price | # - | stop",
	"clock-sync": "set=2 | half | most | trust | phone | # - | alone",
	"causal-order": "first=1 | sender=1 | - | - | - | wait | - | food | # - | many",
	snapshot: "sum=1 | way | - | after=1 | - | wait | school | # price",
	"mutual-exclusion": "ask=1 | - | crash=2 | - | wait | key | # price",
	deadlock: "- | wait=1 | - | patience | rule | # - | - | probe",
	tickets: "- | next=1 | - | wait | before | # - | missing",
	elections: "- | wait | - | cut=1 | - | rule | # - | alone",
	raft: "- | - | next=2 | - | wait | safe | # - | two",
	commit: "- | - | silent=1 | wait | alone | # - | majority",
	leaderless: "- | see=2 | - | heal=1 | - | read | five | # - | stop",
	misbehaving: "- | far=2 | wait | - | own | # - | silent",
};

type Question = BlockOf<"predict" | "choice">;

const lessons = listLessons("en").lessons.flatMap(({ id, isExercise }) =>
	isExercise ? [] : [readCachedLesson(id).lesson],
);
const isQuestion = (block: LessonBlock): block is Question => block.kind === "predict" || block.kind === "choice";
const questions = lessons.flatMap(({ steps }) => steps.flatMap(({ blocks }) => blocks.filter(isQuestion)));
const correctOptionText = ({ options }: Question): string => options.find(({ isRight }) => isRight)?.text ?? "";

function buildOutline({ steps }: Lesson): readonly string[] {
	const outlineEntries = (block: LessonBlock): readonly string[] => {
		if (isQuestion(block)) return [`${block.id}=${block.options.findIndex(({ isRight }) => isRight)}`];
		if (block.kind === "wait") return ["wait"];
		return "id" in block ? [block.id] : [];
	};
	const firstOptionalIndex = steps.findIndex(({ isOptional }) => isOptional);
	return steps.map(
		({ blocks }, index) =>
			`${index === firstOptionalIndex ? "# " : ""}${blocks.flatMap(outlineEntries).join(" ") || "-"}`,
	);
}

/** Whether the lesson defines the term and shows it in bold in a step that is not optional. */
function teaches({ steps, terms }: Lesson, term: string): boolean {
	const texts = steps.flatMap(({ isOptional, blocks }) =>
		isOptional ? [] : blocks.flatMap((block) => Object.values(blockTexts(block)).flat()),
	);
	return term in terms && new RegExp(`\\*\\*${term}s?\\*\\*`, "i").test(texts.join("\n"));
}

test.each(Object.entries(releasedOutlines))(
	"the lesson %s still has the steps, question ids and correct options that it was released with",
	(id, outline) => {
		const released = outline.split(" | ");
		const current = lessons.filter((lesson) => lesson.id === id).flatMap(buildOutline);
		expect(current.slice(0, released.length)).toEqual(released);
	},
);

describe("guessing strategies", () => {
	test("the correct option is shown in each position about equally often", () => {
		const positions = lessons.flatMap((lesson) =>
			lesson.steps
				.flatMap(({ blocks }) => blocks.filter(isQuestion))
				.filter(({ options }) => options.length === 3)
				.map((question) => {
					const salt = shuffleSalt({ lesson, seed: defaultLessonSeed, isAssigned: false }, question.id);
					const { order } = shownOrder(question, { salt, isAssigned: false });
					return order.findIndex((option) => question.options[option]?.isRight);
				}),
		);
		for (const position of [0, 1, 2])
			expect(positions.filter((shownPosition) => shownPosition === position).length / positions.length).toBeGreaterThan(
				0.22,
			);
	});

	test.each([
		["film-goes-on", /goes on|plays on|keeps playing/i],
		["causal-order", /answer|reply|overtak/i],
		["deadlock", /deadlock|forever|cycle/i],
	])("the title and summary of the lesson %s do not reveal the answer to its prediction question", (id, spoiler) => {
		const { title, summary } = readCachedLesson(id).lesson;
		expect(`${title} ${summary}`).not.toMatch(spoiler);
	});

	test("the correct answer is Yes about as often as it is No", () => {
		const countCorrectAnswersMatching = (start: RegExp): number =>
			questions.filter((question) => start.test(correctOptionText(question))).length;
		expect(Math.abs(countCorrectAnswersMatching(/^Yes\b/) - countCorrectAnswersMatching(/^No\b/))).toBeLessThanOrEqual(
			1,
		);
	});

	describe.each(["predict", "choice"])("in %s blocks", (kind) => {
		test.each([
			["longest", Math.max],
			["shortest", Math.min],
		])("the %s option is correct about as often as a randomly chosen option", (_, extreme) => {
			const advantages = questions
				.filter((question) => question.kind === kind)
				.map(({ options }) => {
					const length = extreme(...options.map(({ text }) => text.length));
					const guesses = options.filter(({ text }) => text.length === length);
					return guesses.filter(({ isRight }) => isRight).length / guesses.length - 1 / options.length;
				});
			const mean = advantages.reduce((sum, advantage) => sum + advantage) / advantages.length;
			expect(Math.abs(mean)).toBeLessThanOrEqual(0.12);
		});
	});
});

describe("multiple-choice options", () => {
	const options = questions.flatMap((question) => question.options);

	test("do not refer to other options, because their order is shuffled", () => {
		expect(options.filter(({ text }) => /\b(above|below|of these)\b|^(both|neither)$/i.test(text))).toEqual([]);
	});

	test("give a reason in every option of a question or in none, also in walkthroughs and exercises", () => {
		const blocks = listLessons("en").lessons.flatMap(({ id }) =>
			readCachedLesson(id).lesson.steps.flatMap((step) => step.blocks),
		);
		const inWalkthroughs = blocks.flatMap((block) =>
			block.kind === "walkthrough" ? block.sentences.flatMap(({ question }) => question ?? []) : [],
		);
		const givesReason = (text: string): boolean => /\b(because|since)\b/i.test(text);
		const mixed = [...blocks.filter(isQuestion), ...inWalkthroughs]
			.map((question) => question.options.map(({ text }) => text))
			.filter((texts) => texts.some(givesReason) && !texts.every(givesReason));
		expect(inWalkthroughs).not.toEqual([]);
		expect(mixed).toEqual([]);
	});

	test("have feedback if they are incorrect", () => {
		expect(options.filter(({ isRight, feedback }) => !isRight && feedback === "")).toEqual([]);
	});
});

describe("textbook terms", () => {
	const lessonsBeforeReview = lessons.slice(
		0,
		lessons.findIndex(({ id }) => id === "review"),
	);

	const glossary = new Terms({}, readFileSync("docs/reference/glossary.md", "utf8"));
	/** Each question of the review with its correct options. A distractor or an explanation does not examine a term. */
	const reviewQuestions = questionsOf(readCachedLesson("review").lesson).map((question) =>
		question.kind === "choice" ? `${question.text} ${correctOptionText(question)}` : question.text,
	);

	describe.each([
		"distributed operating system",
		"transparency",
		"location transparency",
		"failure transparency",
		"multiprocessor",
		"tightly coupled",
		"loosely coupled",
		"node",
		"cluster",
		"load balancer",
		"fault tolerance",
		"high availability",
		"redundancy",
		"distributed file system",
		"HDFS",
		"stateless",
		"stateful",
		"heartbeat",
		"split-brain",
		"quorum",
		"content delivery network",
	])("the examined term %s", (term) => {
		test("is taught before the review lesson", () => {
			expect(lessonsBeforeReview.some((lesson) => teaches(lesson, term))).toBe(true);
		});

		test("is in the glossary", () => {
			expect(glossary.find(term)).toBeDefined();
		});

		test("is asked about in the review", () => {
			expect(reviewQuestions).toContainEqual(expect.stringMatching(new RegExp(`\\b${term}s?\\b`, "i")));
		});
	});

	test("the lesson, the glossary and the review all cover the odd number of voters for a quorum", () => {
		const oddVoters = /number of voters.* odd/;
		expect(readCachedLesson("quorum").lesson.terms.quorum).toMatch(oddVoters);
		expect(glossary.find("quorum")?.text).toMatch(oddVoters);
		expect(reviewQuestions).toContainEqual(expect.stringMatching(oddVoters));
	});

	test.each(["replication", "CDN"])("the term %s is taught before the review lesson", (term) => {
		expect(lessonsBeforeReview.some((lesson) => teaches(lesson, term))).toBe(true);
	});

	test.each([
		["snapshot", "Chandy-Lamport algorithm"],
		["elections", "bully algorithm"],
		["raft", "term"],
		["raft", "heartbeat"],
		["raft-logs", "split vote"],
		["raft-logs", "up to date"],
		["commit", "two-phase commit"],
	])("the lesson %s teaches the term %s", (id, term) => {
		expect(lessons.some((lesson) => lesson.id === id && teaches(lesson, term))).toBe(true);
	});
});

describe.each(lessons)("$id", (lesson) => {
	test("has a recap with two or three points, which lists only terms that the required steps teach", () => {
		expect([2, 3]).toContain(lesson.recap?.learned.length);
		expect(lesson.recap?.called).not.toEqual([]);
		expect(lesson.recap?.called.filter((term) => !teaches(lesson, term))).toEqual([]);
	});

	test("has a lecture note and an experiment, and each walkthrough asks a question", () => {
		expect([lesson.lecture, lesson.experiment]).not.toContain(undefined);
		const walkthroughs = lesson.steps.flatMap(({ blocks }) => blocks.filter((block) => block.kind === "walkthrough"));
		const withoutQuestion = walkthroughs.filter(({ sentences }) => sentences.every(({ question }) => !question));
		expect(withoutQuestion.map(({ title }) => title)).toEqual([]);
	});

	test("begins its optional part with a step that has a specific heading and introductory text", () => {
		const firstOptionalStep = lesson.steps.find(({ isOptional }) => isOptional);
		expect(firstOptionalStep?.heading).not.toBe("Explore");
		expect(firstOptionalStep?.blocks.map(({ kind }) => kind)).toContain("text");
	});
});
