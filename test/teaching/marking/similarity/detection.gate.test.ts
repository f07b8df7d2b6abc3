import { describe, expect, test } from "vitest";
import { compareAnswers, similarityLimits } from "../../../../src/teaching/marking/similarity/compare-answers.ts";
import { createProgramReader } from "../../../../src/teaching/marking/similarity/program-features.ts";
import {
	type ShownAnswer,
	type SimilarPair,
	splitAtMatches,
} from "../../../../src/teaching/marking/similarity/report.ts";
import {
	type ExerciseName,
	programs,
	shortExerciseNames,
	solutionOf,
	sourceOf,
	starterOf,
} from "../../../programs/exercises/exercise-cases.ts";
import { sample } from "../../../support/depth.ts";
import { Choices } from "./choices.ts";
import { disguiseProgram } from "./disguises.ts";
import { classOf, classOf200, generateClass, numbered, reportOn, score } from "./generated-class.ts";

const pairsOf = (question: string, texts: readonly string[]): readonly SimilarPair[] =>
	reportOn(classOf(question, numbered(texts))).pairs;
const namesOf = (pairs: readonly SimilarPair[]): readonly string[] =>
	pairs.map(({ left, right }) => [left.students, right.students].sort().join(" & "));
const highlightedIn = (answer: ShownAnswer): string =>
	splitAtMatches(answer)
		.flatMap(({ text, isMatch }) => (isMatch ? text : []))
		.join("|");

/** The reference solution, and the alternatives that are not edits of it. */
const solutionsOf = (name: ExerciseName): readonly string[] => [
	solutionOf(name),
	...Object.values(programs[name].alternatives).flatMap((text) =>
		typeof text === "string" ? sourceOf(name, text) : [],
	),
];
const independent = (question: "at-most-once" | "game", size: number): readonly string[] =>
	generateClass(question, { seed: 1, size, ringSizes: [] }).answers.map(({ text }) => text);
const shop = solutionsOf("at-most-once")[1] as string;

describe.each(shortExerciseNames)("the solutions of %s", (name) => {
	test("are no pair, together or in a class of two", () => {
		const solutions = solutionsOf(name);
		expect(pairsOf(name, solutions)).toEqual([]);
		for (const other of solutions.slice(1)) expect(pairsOf(name, [solutionOf(name), other])).toEqual([]);
	});

	test("are found in a class of two, with and without a disguise", () => {
		for (const solution of solutionsOf(name)) {
			const copy = disguiseProgram(new Choices(name), solution);
			expect(pairsOf(name, [solution, solution.replaceAll("\n", "\r\n ")])).toMatchObject([{ isIdentical: true }]);
			expect(pairsOf(name, [solution, copy]), copy).toMatchObject([{ isIdentical: false }]);
		}
	});

	test("lose no feature by a disguise", () => {
		const read = createProgramReader({ path: "a.js", starter: starterOf(name) });
		const copy = disguiseProgram(new Choices(name), solutionOf(name));
		const copyKeys = new Set(read(copy).map(({ key }) => key));
		expect(read(solutionOf(name)).filter(({ key }) => !copyKeys.has(key))).toEqual([]);
	});

	test("are not suspected of sharing the starter code", () => {
		const barelyChanged = starterOf(name).replace("node.show", "node.log(node.id);\nnode.show");
		expect(pairsOf(name, [barelyChanged, barelyChanged, starterOf(name), solutionOf(name)])).toEqual([]);
	});
});

describe("in a generated class of 200", () => {
	const program = ["at-most-once", 22, 4] as const;
	const text = ["split-brain", 16, 2] as const;
	const questions = [program, ["load-balancer", 20, 10], ["broadcast", 18, 20], text] as const;
	const ringSolutions = [...solutionsOf("at-most-once").entries()].slice(1);

	test.each(sample(questions, [program, text]))(
		"%s has at least %i of 28 copies found, and at most %i false hints",
		(question, foundMin, falseMax) => {
			const scores = [1, 2].map((seed) => {
				const generated = generateClass(question, { ...classOf200, seed });
				return score(generated, reportOn(classOf(question, generated.answers)).pairs);
			});
			expect(scores.reduce((sum, { found }) => sum + found, 0)).toBeGreaterThanOrEqual(foundMin);
			expect(scores.reduce((sum, { falseHints }) => sum + falseHints, 0)).toBeLessThanOrEqual(falseMax);
		},
	);

	test.each(sample(ringSolutions, ringSolutions.slice(0, 1)))(
		"a ring of five disguised copies of solution %i takes four pairs",
		(_, solution) => {
			const choices = new Choices("ring");
			const ring = Array.from({ length: 5 }, () => disguiseProgram(choices, solution));
			const pairs = pairsOf("at-most-once", [...ring, ...independent("at-most-once", 195)]);
			const ringPairs = pairs.filter(({ ringSize }) => ringSize === 5);
			const members = new Set(ringPairs.flatMap(({ left, right }) => [left.students, right.students]));
			expect(ringPairs).toHaveLength(4);
			expect([...members].sort()).toEqual(["S0", "S1", "S2", "S3", "S4"]);
		},
	);

	test("a program that 30 students have is one note, and no pair", () => {
		const texts = [...Array.from({ length: 30 }, () => shop), ...independent("at-most-once", 170)];
		const { pairs, notes } = reportOn(classOf("at-most-once", numbered(texts)));
		expect(pairs.filter(({ left, right }) => left.text === shop || right.text === shop)).toEqual([]);
		expect(notes).toEqual([expect.stringContaining("30 hand-ins have the same answer")]);
	});

	test("a short exercise whose independent solutions often differ only in names gives few hints", () => {
		const { answers } = generateClass("broadcast", { seed: 1, size: 200, ringSizes: [], habitRatio: 0 });
		expect(reportOn(classOf("broadcast", answers)).pairs.length).toBeLessThanOrEqual(8);
	});

	test("one-sentence answers that are alike because the answer is give few hints", () => {
		const { answers } = generateClass("game", { seed: 1, size: 200, ringSizes: [], habitRatio: 0 });
		expect(new Set(answers.map(({ text }) => text)).size).toBeLessThan(190);
		expect(reportOn(classOf("game", answers)).pairs.length).toBeLessThanOrEqual(5);
	});
});

describe("texts", () => {
	const story =
		"My cousin's café lost its tills one Sunday: each register decided that its twin was broken, and sold the last cake twice.";

	test("that are short, or repeat the model answer, are no pair", () => {
		const model = "The other players. When someone really leaves, they have to wait a whole minute.";
		for (const text of ["Everybody who stays online.", model, ""]) expect(pairsOf("game", [text, text])).toEqual([]);
	});

	test("match in spite of case, accents and punctuation, and only the shared passage is highlighted", () => {
		const copy = `Zebras juggle. ${story.toUpperCase().replace("É", "E").replaceAll(/[,:]/g, "")}`;
		const [pair, ...others] = pairsOf("game", [story, copy, "Nobody minds."]);
		expect(others).toEqual([]);
		expect(highlightedIn(pair?.right as ShownAnswer)).toMatch(/^MY COUSIN'S CAFE LOST .*CAKE TWICE$/);
	});

	test("in a script without spaces are compared too", () => {
		const text = "两台服务器收不到对方的心跳，都以为对方已经崩溃，于是同时写入磁盘，订单就丢失了。";
		expect(namesOf(pairsOf("game", [text, "网络分区时需要多数派才能继续工作。", `我认为${text}`]))).toEqual([
			"S0 & S2",
		]);
	});
});

describe("authors", () => {
	const reportOnNames = (...names: readonly string[]): readonly SimilarPair[] =>
		reportOn(
			classOf(
				"at-most-once",
				names.map((name, index) => ({ name, text: `${shop}// ${index}` })),
			),
		).pairs;

	test("a student's own attempts are no pair, and make one pair with a classmate", () => {
		expect(reportOnNames("Ana Ruiz", "Ana Ruiz")).toEqual([]);
		expect(namesOf(reportOnNames("Ana Ruiz", "Ana Ruiz", "Ben Okoro"))).toEqual(["Ana Ruiz & Ben Okoro"]);
	});

	test("partners are no pair, even if each also hands in alone", () => {
		const answers = [
			{ name: "Ana Ruiz, Ben Okoro", number: "101, 102", text: shop },
			{ name: "Ana Ruiz", number: "101", text: `${shop}// a` },
			{ name: "Ben Okoro", number: "102", text: `${shop}// b` },
		];
		expect(reportOn(classOf("at-most-once", answers)).pairs).toEqual([]);
		expect(namesOf(reportOnNames("Ana Ruiz, Ben Okoro", "Cleo Varga"))).toEqual(["Ana Ruiz + Ben Okoro & Cleo Varga"]);
	});

	test("an attempt that does not count is compared, and shown as such", () => {
		const own = solutionOf("at-most-once");
		const answers = [shop, own].flatMap((text, index) => ["Ana Ruiz", `S${index}`].map((name) => ({ name, text })));
		const sides = reportOn(classOf("at-most-once", answers)).pairs.flatMap(({ left, right }) => [left, right]);
		const counted = sides.filter(({ students }) => students === "Ana Ruiz").map(({ isCounted }) => isCounted);
		expect(counted.sort()).toEqual([false, true]);
	});
});

test("a program's own statements are highlighted, but not the starter code or comments", () => {
	const source = solutionOf("load-balancer");
	const [{ left }] = pairsOf("load-balancer", [source, `// mine\n${source}`]) as [SimilarPair];
	expect(
		splitAtMatches(left)
			.map(({ text }) => text)
			.join(""),
	).toBe(source);
	expect(highlightedIn(left)).toContain("alive[turn++ % alive.length];");
	expect(highlightedIn(left)).not.toMatch(/export default|node\.config|@param/);
});

describe("limits", () => {
	const compareTexts = (texts: readonly string[]) => {
		const answers = texts.map((text, author) => ({ author, students: `S${author}`, isCounted: true, text }));
		return compareAnswers([{ name: "a/b", kind: "write", given: [], answers }]);
	};
	const uniqueText = (id: number): string => Array.from({ length: 20 }, (_, word) => `${id}w${word}`).join(" ");

	test("broken and deeply nested programs do not stop the comparison", () => {
		const broken = ["(", "async(", "x=>", "`${", ")]}@#"].map((piece) => piece.repeat(3_000));
		expect(namesOf(pairsOf("at-most-once", [shop, `${shop.slice(0, -4)} (((`, ...broken]))).toEqual(["S0 & S1"]);
	});

	test("only the start of a very long answer is compared", () => {
		const { notes } = compareTexts([uniqueText(1), "word ".repeat(13_000)]);
		expect(notes).toEqual(["a/b: only the first 24000 characters of each answer were compared."]);
	});

	test("a question with too many answers is reported as not compared", () => {
		const { pairs, notes } = compareTexts(Array.from({ length: similarityLimits.answers + 1 }, () => "yes"));
		expect({ pairs, notes }).toEqual({
			pairs: [],
			notes: ["a/b: not compared, because it has more than 3000 answers."],
		});
	});

	test("huge answers are shortened with a note, and the others are still compared", () => {
		const huge = Array.from({ length: 130 }, () => ".".repeat(65_536));
		const { pairs, notes } = compareTexts([uniqueText(1), uniqueText(1), ...huge]);
		expect(namesOf(pairs)).toEqual(["S0 & S1"]);
		expect(notes).toEqual(["a/b: only the first 12000 characters of each answer were compared."]);
	});

	test("a long list is cut off with a note", () => {
		const texts = Array.from({ length: similarityLimits.pairs + 2 }, (_, id) => uniqueText(id));
		const { pairs, notes } = compareTexts([...texts, ...texts]);
		expect(pairs).toHaveLength(similarityLimits.pairs);
		expect(notes).toEqual(["The list is too long. It leaves out 2 pairs."]);
	});
});
