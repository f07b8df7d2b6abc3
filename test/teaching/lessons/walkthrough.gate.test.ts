// Also runs under Wine.
/** The walkthrough block: its selectors, its errors, and stepping through it on the lesson page. */

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { LessonSimulator } from "../../../src/engine/lesson/lesson-simulator.ts";
import { walkLesson } from "../../../src/engine/lesson/lesson-walk.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { createPlanCache, parseWithLabs } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { isBlockVisible } from "../../../src/renderer/features/lessons/state/step-view.ts";
import { describeMoment } from "../../../src/renderer/features/lessons/walkthrough/scene.ts";
import { assert } from "../../../src/shared/errors.ts";
import { GrammarError } from "../../../src/shared/text/scanner.ts";
import { deriveProgress } from "../../../src/teaching/lesson/progress/engine.ts";
import { foldLog } from "../../../src/teaching/lesson/progress/lesson-work.ts";
import type { BlockProgress } from "../../../src/teaching/lesson/progress/progress.ts";
import { type ResolvedWalkthrough, resolveWalkthrough } from "../../../src/teaching/lesson/walkthrough/resolve.ts";
import { parseSelector } from "../../../src/teaching/lesson/walkthrough/selector.ts";
import { firstSeeds } from "../../support/depth.ts";
import { makeTestAssignment, withoutSources } from "../../support/teaching/assignment.ts";
import { readCachedLesson } from "../../support/teaching/cached-lessons.ts";
import { parseTestLesson, runStateOf, setUpTab } from "./lesson-page.ts";
import type { LessonTab } from "./lesson-tab.ts";
import { expectTrueWalkthrough } from "./walkthrough-oracle.ts";

const planOf = createPlanCache();
const call = `1. \`$client\` calls for the {count messageSent of client-1}. time.
   - \`sent message ping.echo from $client as $call\` ping {number}
2. The server answers.
   - \`reply answering $call\` pong {number}`;

const yesOrNo = "? Does it answer?\n- [x] Yes\n- [ ] No";
/** The call, with these lines below its second sentence. */
const withQuestion = (lines: string): string =>
	call.replace("answers.\n", () => `answers.\n${lines.replace(/^/gm, "   ")}\n`);

const lessonWith = (sentences: string, attributes = ""): string => `---
title: Walk
summary: One call.
lab: ping
---

## Start

::run[Start]{commands="3s crash server-1" until=5s}

## Look back

:::walkthrough[See a call]{${attributes}}
${sentences}
:::

:::write{#why}
Why?

> Because.
:::
`;
const parse = (text: string) => parseWithLabs({ text, fileName: "lesson.md", id: "walk", language: "en" }, planOf);

function resolve(sentences: string, attributes = ""): ResolvedWalkthrough {
	const { lesson } = parse(lessonWith(sentences, attributes));
	const simulator = new LessonSimulator(engineContext, planOf);
	const steps = simulator.run(
		deriveProgress({ lesson, seed: 7, isAssigned: false }, foldLog([{ kind: "next", to: 1 }])),
		[],
	);
	const progress = steps[1]?.blocks[0] as BlockProgress;
	const found = simulator.run(resolveWalkthrough(progress), []);
	const { block, walked: point } = progress;
	assert(typeof found !== "string" && block.kind === "walkthrough" && point !== null, String(found));
	expectTrueWalkthrough({ block, point, found, plan: planOf(point.setup) });
	return found;
}

const labelsOf = ({ moments }: ResolvedWalkthrough): readonly string[] =>
	moments.flatMap(({ marks }) => marks.map(({ label }) => label));

describe("selectors", () => {
	test("a name stands for the same node or message in every sentence, and values are those of the sentence's time", () => {
		const found = resolve(call.replace("sent message", "3rd sent message"));
		expect(found.sentences[0]).toBe("`client-1` calls for the 3. time.");
		const [ping = "", pong] = labelsOf(found);
		expect(pong).toBe(ping.replace("ping", "pong"));
	});

	test("a label shows a field as a time of day", () => {
		const { lesson } = readCachedLesson("which-event-came-first");
		const simulator = new LessonSimulator(engineContext, planOf);
		const steps = simulator.run(
			deriveProgress({ lesson, seed: 7, isAssigned: false }, foldLog([{ kind: "next", to: 2 }])),
			[],
		);
		const progress = steps.at(-1)?.blocks.find(({ block }) => block.kind === "walkthrough") as BlockProgress;
		const found = simulator.run(resolveWalkthrough(progress), []) as ResolvedWalkthrough;
		// B writes at 500 ms, and the lab sets its clock 2 s ahead.
		expect(labelsOf(found).slice(0, 2)).toEqual(["writes at 12:00:02.500", "question, 12:00:02.500"]);
	});

	test("a later sentence rules out an earlier choice", () => {
		const found = resolve("1. Sent.\n   - `sent message ping.echo as $call`\n2. Lost.\n   - `lost message as $call`");
		expect(found.moments[1]?.atUs).toBeGreaterThanOrEqual(3_000_000);
		expect(found.moments[0]?.marks[0]?.id).toBe(found.moments[1]?.marks[0]?.id);
	});

	test("after, last and beyond choose by time", () => {
		const one = (selector: string, attributes = ""): number =>
			resolve(`1. One.\n   - \`${selector}\``, attributes).moments[0]?.atUs ?? -1;
		expect(one("reply")).toBeLessThan(1_000_000);
		expect(one("reply", "after=1s")).toBeGreaterThan(1_000_000);
		expect(one("reply beyond 1s")).toBe(one("reply", "after=1s"));
		// The client calls once a second, and the server crashes at 3 s.
		expect(one("last reply")).toBe(one("reply", "after=2s"));
	});

	test("any text is either parsed or refused with a position inside it", async () => {
		const plan = planOf({ lab: "ping", variant: null, parameters: {}, commands: [] });
		const words =
			"every any 2nd sent running message reply timer event ping.echo from to at with within as $a a=1 = 5ms client-* x";
		const selectors = fc.array(fc.constantFrom(...words.split(" ")), { maxLength: 8 }).map((parts) => parts.join(" "));
		const property = fc.property(selectors, (text) => {
			try {
				expect(text).toContain(parseSelector(text, plan).kind);
			} catch (error) {
				if (!(error instanceof GrammarError)) throw error;
				expect(error.position).toBeLessThanOrEqual(text.length);
			}
		});
		await fc.assert(property, { seed: 1, numRuns: 500 });
	});
});

describe("the lesson checker", () => {
	test.each([
		["`message ping.eco`", /lesson\.md:15:\d+.*ping\.eco.*ping\.echo/s],
		["`message from nobody`", /lesson\.md:15:\d+.*nobody/s],
		["`timer from client-1`", /from is only for messages/],
		["`message` for $who", /no selector of this walkthrough has \$who/],
		["a message", /expected a selector between backticks/],
	])("refuses %s", (event, message) => {
		expect(() => parse(lessonWith(`1. One.\n   - ${event}`))).toThrow(message);
	});

	test.each([
		["`reply within 1us`", 'sentence 2: "reply within 1us" finds nothing after'],
		["`message ping.period`", "This run has no such message, only ping.echo"],
		["`reply with number=99`", "its content is { number: "],
		["`any lost reply`", 'sentence 2: "any lost reply" finds nothing after'],
		["`reply` term {term}", 'sentence 2: {term} has no value in "term {term}"'],
	])("reports %s with the block's line", (event, message) => {
		const parsed = parse(lessonWith(`1. One.\n   - \`sent message\`\n2. Two.\n   - ${event}`));
		expect(walkLesson(engineContext, parsed, { seed: 1, planOf })).toEqual([
			{ line: 13, message: expect.stringContaining(message) },
		]);
	});
});

describe("a question", () => {
	test("has the values of the moment before it, and its options those of its own moment", () => {
		const count = "{count messageDelivered}";
		const found = resolve(withQuestion(`? ${count} for $client?\n- [x] ${count}\n- [ ] No\n  Not for\n  $client.`));
		expect(found.sentences[1]).toBe("The server answers.");
		expect(found.questions).toEqual([
			null,
			{
				text: "0 for client\\-1?",
				options: [
					{ text: "2", isRight: true, feedback: "" },
					{ text: "No", isRight: false, feedback: "Not for\nclient\\-1." },
				],
			},
		]);
	});

	test.each([
		["? Who?\n- [x] A\n- [x] B", /expected one right answer/],
		["? Who?\n- [ ] A\n- [ ] B", /expected one right answer/],
		["? Who?", /expected 2 to 12 answers/],
		["- [x] A\n- [ ] B", /expected a question above the answers/],
		["? Is it $who?\n- [x] A\n- [ ] B", /no selector of this walkthrough has \$who/],
		["? Who?\n- [x] A\n- [ ] B\n  Not $who.", /no selector of this walkthrough has \$who/],
		["? Who?\n- [x] {errors of nonsense}\n- [ ] B", /nonsense/],
	])("%j is refused", (question, message) => {
		expect(() => parse(lessonWith(withQuestion(question)))).toThrow(message);
	});

	test("is in no assignment or key, nor are the timeline, the lecture note and the experiment", async () => {
		const head = "lecture: { names: A, assumes: B, rule: C, reference: D }\nexperiment: { text: E }\nlab: ping";
		const lessons = [lessonWith(withQuestion(yesOrNo), "timeline=true").replace("lab: ping", head), lessonWith(call)];
		const [withExtras, plain] = await Promise.all(lessons.map((lesson) => makeTestAssignment({ lesson, seeds: 1 })));
		expect(withoutSources(withExtras!).parts).toEqual(withoutSources(plain!).parts);
		expect(withExtras?.assignment.parts).toEqual(plain?.assignment.parts);
	});
});

describe("the drawing", () => {
	test("a message is on its way until it arrives, and then stays as an earlier arrow", () => {
		const { moments } = resolve(call);
		const arrowsAt = (index: number) =>
			describeMoment(moments, index).arrows.map(({ state, isEarlier }) => [state, isEarlier]);
		expect(arrowsAt(0)).toEqual([["inTransit", false]]);
		expect(arrowsAt(1)).toEqual([
			["delivered", true],
			["delivered", false],
		]);
	});

	test("a running timer empties, fires and disappears", () => {
		const timer = { kind: "timer", id: 9, node: 0, label: "timeout", firesUs: 400_000 } as const;
		const moments = [0, 300_000, 400_000, 500_000].map((atUs, index) => ({
			atUs,
			marks: index % 2 === 0 ? [timer] : [],
		}));
		const tags = moments.map((_, index) =>
			describeMoment(moments, index).tags.map(({ label, timerRatio }) => [label, timerRatio]),
		);
		expect(tags).toEqual([[["timeout in 400 ms", 1]], [["timeout in 100 ms", 0.25]], [["timeout", 0]], []]);
	});
});

test("in the Raft lesson, the servers that refuse a vote have a longer log than the candidate", () => {
	for (const seed of firstSeeds(1, 3))
		walkLesson(engineContext, readCachedLesson("raft"), {
			seed,
			planOf,
			onStep({ blocks }, simulate) {
				const election = blocks.find(({ key }) => key === "walkthrough:3");
				const found = election && simulate(resolveWalkthrough(election));
				if (found === undefined) return;
				assert(typeof found !== "string", String(found));
				expect(Number(found.names.$long)).toBeGreaterThan(Number(found.names.$short));
				expect(labelsOf(found).filter((label) => /^no\b/.test(label))).toHaveLength(2);
			},
		});
});

describe("on the page", () => {
	let tab: LessonTab;
	setUpTab((newTab) => {
		tab = newTab;
	});
	const open = async (text: string): Promise<void> => {
		await tab.practise(parseTestLesson(text));
		await tab.lesson.performMainAction();
	};

	test("the run is at each sentence's event, forwards and back, and returns to the step's time", async () => {
		await open(lessonWith(call));
		await tab.lesson.performMainAction();
		const timesUs = tab.lesson.state.walk?.moments.map(({ atUs }) => atUs) ?? [];
		expect(runStateOf(tab)?.cursorUs).toBe(timesUs[0]);
		await tab.lesson.performMainAction();
		expect(runStateOf(tab)?.cursorUs).toBe(timesUs[1]);
		tab.lesson.walkthrough.goTo(0);
		tab.lesson.walkthrough.goTo(-1);
		expect(runStateOf(tab)?.cursorUs).toBe(timesUs[0]);
		await tab.lesson.walkthrough.close();
		expect(runStateOf(tab)).toMatchObject({ cursorUs: null, run: { virtualUs: 5_000_000 } });
		await tab.reload();
		expect(tab.openBlock?.key).toBe("why");
		await tab.lesson.walkthrough.open(tab.block("walkthrough:1"));
		expect(runStateOf(tab)?.cursorUs).toBe(timesUs[0]);
	});

	test("a question keeps the run at the previous sentence until it is answered, and logs nothing", async () => {
		await open(lessonWith(withQuestion(yesOrNo)));
		await tab.lesson.performMainAction();
		const { work, walk } = tab.lesson.state;
		const timesUs = walk?.moments.map(({ atUs }) => atUs) ?? [];
		tab.lesson.walkthrough.goTo(1);
		expect([tab.lesson.state.walk?.isAsking, runStateOf(tab)?.cursorUs]).toEqual([true, timesUs[0]]);
		tab.lesson.walkthrough.goTo(0);
		await tab.lesson.performMainAction();
		expect(tab.lesson.state.walk).toMatchObject({ index: 0, isAsking: true });
		tab.lesson.walkthrough.answer(1);
		expect(runStateOf(tab)?.cursorUs).toBe(timesUs[1]);
		tab.lesson.walkthrough.goTo(0);
		tab.lesson.walkthrough.goTo(1);
		expect(tab.lesson.state.walk).toMatchObject({ index: 1, isAsking: false, answers: new Map([[1, 1]]) });
		expect(tab.lesson.state.work).toEqual(work);
	});

	test("the first sentence can ask before its events, and the main button skips a question", async () => {
		await open(lessonWith(`1. One.\n${yesOrNo.replace(/^/gm, "   ")}\n   - \`2nd reply\``));
		await tab.lesson.performMainAction();
		const { startUs = 0, moments = [] } = tab.lesson.state.walk ?? {};
		expect([tab.lesson.state.walk?.index, runStateOf(tab)?.cursorUs]).toEqual([-1, startUs - 1]);
		await tab.lesson.performMainAction();
		expect(tab.lesson.state.walk).toMatchObject({ index: 0, isAsking: false, answers: new Map([[0, null]]) });
		expect(runStateOf(tab)?.cursorUs).toBe(moments[0]?.atUs);
	});

	test.each(["lost reply", "reply from client-9"])(
		"a run without a %s says so, and the lesson goes on",
		async (selector) => {
			// As in a file whose selectors were never checked against its lab.
			const stored = JSON.stringify(parseTestLesson(lessonWith("1. One.\n   - `2nd timer`")));
			await tab.practise(JSON.parse(stored.replace("2nd timer", selector)));
			await tab.lesson.performMainAction();
			await tab.lesson.performMainAction();
			expect(tab.rejections).toEqual([expect.stringContaining("went differently")]);
			expect(tab.openBlock?.key).toBe("why");
		},
	);

	test("a walkthrough that is added to a lesson hides no saved answer", async () => {
		await open(lessonWith(call).replace(/:::walkthrough.*?\n:::\n/s, ""));
		await tab.answer({ chosen: [], text: "Mine" });
		await tab.openLesson(parseTestLesson(lessonWith(call)));
		expect(tab.block("why").answer?.text).toBe("Mine");
		expect(isBlockVisible(tab.lesson.state.step, 1)).toBe(true);
	});
});
