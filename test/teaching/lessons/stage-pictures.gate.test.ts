// Also runs under Wine.
/** What the stage shows besides a step's own drawing: the picture of a run that starts, and the plot of trials. */
import { expect, test } from "vitest";
import { createPlanCache } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { readTryScales } from "../../../src/main/teaching/lesson-catalog/read-try-scales.ts";
import { pictureOfStartingRun, shownBlocks } from "../../../src/renderer/features/lessons/shown-blocks.ts";
import { required } from "../../../src/shared/errors.ts";
import { requestScales } from "../../../src/teaching/lesson/progress/try-scales.ts";
import { parseTestLesson, setUpTab } from "./lesson-page.ts";
import type { LessonTab } from "./lesson-tab.ts";

let tab: LessonTab;
setUpTab((newTab) => {
	tab = newTab;
});

const lessonWith = (steps: string) =>
	parseTestLesson(`---\ntitle: Stage\nsummary: Pictures of runs.\nlab: front-door\n---\n\n${steps}`);

const chart = (heading: string): string => `:::chart[${heading}]\n- Errors: \`errors of visit\`\n:::`;
const question = ":::number{#servers answer=5}\nHow many?\n:::";

test.each([
	["a drawing replaces a chart", chart("Old"), "", "::show[New]", "New"],
	["a chart replaces a chart", chart("Old"), "", chart("New"), "New"],
	["the drawing of another lab is replaced", "::show[Old]", "lab=ping", "::show[New]", "New"],
	["the drawing of the same lab stays", "::show[Old]", "", "::show[New]", undefined],
	["a chart does not replace a drawing", "::show[Old]", "lab=fifty-servers", chart("New"), undefined],
	["a drawing that follows a question is not used", chart("Old"), "", `${question}\n\n::show[New]`, undefined],
])("while a new run plays, %s", async (_, own, attributes, next, heading) => {
	const steps = `## 1\n\n::run[Start]{until=100ms}\n\n## 2\n\n${own}\n\n::run[Again]{${attributes} until=100ms}\n\n## 3\n\n${next}\n`;
	await tab.practise(lessonWith(steps), 2);
	expect(pictureOfStartingRun(tab.lesson.state)).toBeUndefined();
	expect(pictureOfStartingRun({ ...tab.lesson.state, activity: "running" })?.heading).toBe(heading);
});

test("a run with a hidden fault plays on the chart of its question, not on the drawing", async () => {
	const hidden = '::run[Again]{commands="20ms to 50ms crash one of web-*" until=100ms}';
	const search = `${chart("Evidence")}\n\n:::select{#node condition=hiddenFault}\nWhich one?\n:::`;
	const start = "## 1\n\n::run[Start]{until=100ms}";
	await tab.practise(lessonWith(`${start}\n\n## 2\n\n::show[Old]\n\n${hidden}\n\n## 3\n\n${search}\n`), 2);
	const headings = new Set<string | undefined>();
	const unsubscribe = tab.lesson.store.subscribe(() => {
		const { state } = tab.lesson;
		if (state.activity === "running" && state.step.index === 1) headings.add(pictureOfStartingRun(state)?.heading);
	});
	await tab.lesson.performMainAction();
	unsubscribe();
	expect([...headings]).toEqual(["Evidence"]);
});

const seen = "Look.\n\n## 3\n\n";

test.each([
	["only announces a run shows its start", `${seen}Next, a ping.`, "::show[New]{highlight=client-1}", "ping 0 New"],
	["has its own drawing keeps the old run", `${seen}::show[Own]\n\nNext.`, "::show[New]", "front-door 100000 Own"],
	["follows a button keeps that result", "Look. Next, a ping.", "::show[New]", "front-door 100000 Old"],
	["leads to a question keeps the old run", `${seen}Next.`, `${question}\n\n::show[New]`, "front-door 100000 Old"],
])("a step that %s", async (_, middle, next, expected) => {
	const start = "## 1\n\n::show[Old]\n\n::run[Start]{until=100ms}";
	const lesson = lessonWith(`${start}\n\n## 2\n\n${middle}\n\n::run[Again]{lab=ping until=100ms}\n\n## 4\n\n${next}\n`);
	await tab.practise(lesson, lesson.steps.length - 1);
	const { setup, atUs } = required(tab.lesson.state.run, "the displayed run").point;
	const drawing = required(shownBlocks(tab.lesson.state)[0], "the drawing").block;
	expect([`${setup.lab} ${atUs} ${drawing.heading}`, drawing.highlight]).toEqual([expected, []]);
});

const trialsLesson = (earlierRun: string, shows: string) =>
	lessonWith(`## 1

::run[Start]{${earlierRun}}

## 2

:::try[Test it]{#few parameter=servers solution=9 until=1s condition="maxUtilisation of web-* <= 0.3" shows="${shows}"}
Find a number of servers.
:::
`);
const labelledValue = "load: {maxUtilisation of web-*}";

test("each trial is a point with the values of its row, after the same run with an earlier value", async () => {
	await tab.practise(trialsLesson('parameters="servers=3" until=1s', labelledValue), 2);
	for (const text of ["4", "12"]) await tab.answer({ text });
	const { plot, trials } = tab.lesson.state.values;
	expect(plot).toMatchObject({ label: "load" });
	expect(plot?.points.map(({ value, outcome }) => `${value} ${outcome}`)).toEqual([
		"3 earlier",
		"4 failed",
		"12 solved",
	]);
	expect(plot?.points.slice(1).map(({ result }) => `load: ${result.text}`)).toEqual(trials.get("few"));
});

test.each([
	'parameters="servers=3" until=500ms',
	'parameters="servers=3 cores=2" until=1s',
	'parameters="servers=3" commands="0.5s crash web-1" until=1s',
	"until=1s",
])("the earlier run with %s is not plotted", async (earlierRun) => {
	await tab.practise(trialsLesson(earlierRun, labelledValue), 2);
	expect(tab.lesson.state.values.plot?.points).toEqual([]);
});

test.each([
	[labelledValue, { value: 0.3, unit: "ratio" }],
	["load: {maxUtilisation of web-1}", null],
	["time: {mean of visit}", null],
])("the plot of %s has the goal %j", (shows, goal) => {
	const lesson = trialsLesson("until=1s", shows);
	const block = lesson.steps.flatMap(({ blocks }) => blocks).find((block) => block.kind === "try");
	const request = requestScales({ lesson, seed: 1, isAssigned: false }, required(block, "the task"));
	expect(readTryScales(request, createPlanCache()).goal).toEqual(goal);
});

test("values without labels have no plot", async () => {
	await tab.practise(trialsLesson("until=1s", "{errors of visit} errors, {mean of visit}"), 2);
	expect(tab.lesson.state.values.plot).toBeNull();
});
