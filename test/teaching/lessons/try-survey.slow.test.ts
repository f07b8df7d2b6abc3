/** The lesson check tests each `try` block across its range, and the built-in lessons' advice agrees with the results. */

import { expect, test } from "vitest";
import { LessonSimulator } from "../../../src/engine/lesson/lesson-simulator.ts";
import { surveyTries } from "../../../src/engine/lesson/try-survey.ts";
import { valuesToTry } from "../../../src/engine/lesson/try-values.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import {
	createPlanCache,
	lessonLabOf,
	listLessons,
	readLesson,
} from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { required } from "../../../src/shared/errors.ts";
import type { BlockOf, Lesson } from "../../../src/teaching/lesson/lesson.ts";
import type { ParsedLesson } from "../../../src/teaching/lesson/parsing/parse-lesson.ts";
import { responsesToTrial } from "../../../src/teaching/lesson/progress/remarks.ts";
import { tryValue } from "../../../src/teaching/lesson/progress/tasks.ts";
import { expressionsInLesson } from "../../../src/teaching/lesson/text/expressions.ts";
import { firstSeeds, sample } from "../../support/depth.ts";

const planOf = createPlanCache();
const survey = (parsed: ParsedLesson) => surveyTries(engineContext, parsed, { planOf, labOf: lessonLabOf });
const triesOf = ({ steps }: Lesson) => steps.flatMap(({ blocks }) => blocks).filter(({ kind }) => kind === "try");
const caches = readLesson("caches");
const ttlTask = triesOf(caches.lesson)[0] as BlockOf<"try">;

function withTask(changes: Partial<BlockOf<"try">>): ParsedLesson {
	const steps = [{ heading: "", isOptional: false, blocks: [{ ...ttlTask, ...changes }] }];
	return { ...caches, lesson: { ...caches.lesson, steps } };
}

const tooStale = { text: "Try a shorter TTL.", isHint: false, condition: "facts edge.served with isOutdated > 10" };
/** With so few changes of the page, a TTL of 10 s is lucky. */
const luckyTask = {
	parameters: {},
	untilUs: 29_000_000,
	condition: "facts edge.served with isOutdated <= 10; requests to origin <= 15",
};

test("a remark that appears on both sides of a passing value gets a warning", () => {
	const [result] = survey(withTask({ ...luckyTask, remarks: [tooStale] }));
	expect(result?.summary).toMatch(/^#ttl passes with 1\.5, 2, 3, 4, 10 s; fails with 0\.1, .* 3600 s$/);
	expect(result?.warnings).toEqual([
		expect.stringMatching(/"Try a shorter TTL\." appears both .* with 6, 20, .*, and the task passes with 10 s\. If/),
	]);
});

test("a remark does not count where an earlier one hides it", () => {
	const earlier = { text: "Far too long.", isHint: false, answer: "> 10" };
	expect(survey(withTask({ ...luckyTask, remarks: [earlier, tooStale] }))[0]?.warnings).toEqual([]);
});

test("values cover a small range completely, and stay within any range", () => {
	const block = { ...ttlTask, unit: "", remarks: [] };
	const named = { name: "n", title: "N" };
	expect(valuesToTry(block, { ...named, type: "integer", min: 1, max: 16, default: 1 })).toEqual(
		Array.from({ length: 16 }, (_, index) => index + 1),
	);
	expect(valuesToTry(block, { ...named, type: "choice", choices: ["8", "2", "off"], default: "2" })).toEqual([2, 8]);
	const percentages = valuesToTry({ ...block, unit: "%" }, { ...named, type: "number", min: 0, max: 0.55, default: 0 });
	expect([percentages.length, percentages[0], percentages.at(-1)]).toEqual([16, 0, 55]);
});

test("a simulator with a limit of events gives up on a longer run", () => {
	const trying = tryValue({ lesson: caches.lesson, seed: 1, isAssigned: false }, ttlTask, 2);
	expect(() => new LessonSimulator(engineContext, planOf, 1_000).run(trying, [])).toThrow("too many events");
});

const lessonsWithTries = listLessons("en")
	.lessons.map(({ id }) => id)
	.filter((id) => !/^(exercise|design)-/.test(id) && triesOf(readLesson(id).lesson).length > 0);
const cheapLessons = lessonsWithTries.filter((id) => !["fifty-servers", "film-goes-on"].includes(id));

test.each(sample(lessonsWithTries, cheapLessons))("%s has no remark on both sides of a passing value", (id) => {
	for (const { attempts, warnings } of survey(readLesson(id))) {
		expect(warnings).toEqual([]);
		expect(attempts.filter(({ outcome }) => outcome === "untested")).toEqual([]);
	}
});

test.each(firstSeeds(1, 5))(
	"the advice in Caches points towards the passing TTLs, with seed %i",
	(seed) => {
		const { lesson } = caches;
		const simulator = new LessonSimulator(engineContext, planOf);
		const watch = expressionsInLesson(lesson);
		// A visitor comes every half second, so TTLs in between give the same counts.
		for (const ttl of [...Array.from({ length: 32 }, (_, index) => (index + 1) / 2), 22, 30, 300]) {
			const trial = simulator.run(tryValue({ lesson, seed, isAssigned: false }, ttlTask, ttl), watch);
			const responses = simulator.run(
				responsesToTrial(ttlTask, required("problem" in trial ? null : trial, "a run")),
				watch,
			);
			const expected = ttl < 1.5 ? ["longer"] : ttl > 4.5 ? ["shorter"] : [];
			expect(
				responses.map(({ text }) => /longer|shorter/.exec(text)?.[0]),
				`${ttl} s`,
			).toEqual(expected);
			expect(trial).toMatchObject({ outcome: expected.length === 0 ? "solved" : "failed" });
		}
	},
	60_000,
);

test.each(firstSeeds(1, 3))(
	"the shop in Caches recovers with a pool of 1 to 15, and every other size gets its advice, with seed %i",
	(seed) => {
		const { lesson } = caches;
		const task = triesOf(lesson)[1] as BlockOf<"try">;
		const simulator = new LessonSimulator(engineContext, planOf);
		const watch = expressionsInLesson(lesson);
		for (const pool of sample([...Array(51).keys()], [0, 1, 15, 16, 50])) {
			const trial = simulator.run(tryValue({ lesson, seed, isAssigned: false }, task, pool), watch);
			const responses = simulator.run(
				responsesToTrial(task, required("problem" in trial ? null : trial, "a run")),
				watch,
			);
			const expected = pool === 0 ? ["no limit"] : pool > 15 ? ["smaller"] : [];
			expect(
				responses.map(({ text }) => /no limit|smaller/.exec(text)?.[0]),
				`${pool}`,
			).toEqual(expected);
			expect(trial).toMatchObject({ outcome: expected.length === 0 ? "solved" : "failed" });
		}
	},
	120_000,
);
