import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { labIds, labPlan } from "../../../../test/support/runs/lab-run.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { lesson as lessonSchema } from "../lesson.ts";
import type { PlanCompiler } from "./lab-validator.ts";
import { type ParsedLesson, parseLesson } from "./parse-lesson.ts";

const compilePlan: PlanCompiler = ({ lab, variant, parameters, commands }) => {
	if (!labIds.includes(lab)) throw new QuorateError("lab-not-found", `no lab is called "${lab}"`);
	return labPlan(lab, { variant: variant ?? undefined, parameters, story: commands });
};

const parse = (text: string): ParsedLesson =>
	parseLesson({ text, fileName: "lesson.md", id: "test", language: "en", compilePlan });

/** The error messages for a lesson, without the file name. */
function parseErrors(text: string): readonly string[] {
	try {
		parse(text);
	} catch (error) {
		if (!(error instanceof QuorateError)) throw error;
		expect(error.code).toBe("lab-invalid");
		expect(error.manualPage).toBe("docs/reference/lesson-format.md");
		return error.message.split("\n").map((line) => line.replace(/^lesson\.md:/, ""));
	}
	return [];
}

const frontMatter = `---
title: Pings
summary: Two nodes.
lab: front-door
variant: no-faults
values:
  errors: errors of visit
---
`;

const minimalLesson = `${frontMatter}
## First

Some *text* with {errors} errors: <b>no HTML</b>.
`;

/** Every directive, as docs/reference/lesson-format.md describes it. */
const allDirectives = `${frontMatter}
## Start

Text, and
more text.

::show[Heading with **bold**]{highlight="web-3, balancer web-1" hide="web-4 web-5"}

::run[Start]{until=5s}

## Ask

:::predict{#crash check="errors >= 0"}
What now?

- [ ] Nothing
  Look at \`web-3\`.
- [x] Something
:::

::continue[Crash it]{commands="crash web-3; slow web-1 2x" until=8s event=nodeCrashed node=web-3}

## Answers

:::result{of=crash}
{errors} errors.
:::

:::choice{#several}
Which?

- [x] A
- [x] B
- [ ] C
:::

:::number{#count answer=errors tolerance=0.5 unit=errors}
How many?

> As many as you see.
:::

:::order{#order}
Sort.

1. First
2. Second
:::

:::write{#own start="I think"}
Why?

> Because.

- names a reason
:::

:::select{#node condition="node web-3"}
Which node crashed?

- It has a cross.

> Yes.
:::

:::chart[Errors]
- Errors: \`errors\`
- \`throughput of visit\`
:::

:::wait{condition="crashes >= 2" solution="crash web-1; 2s crash web-2"}
Crash two more.

- Select one.
:::

:::note[Textbook and reality]
It is *different*.

- in a list
:::

::compare[Compare]{commands="1s crash web-1" until=2s heading="One crash"}

# Explore

Do what you like.
`;

describe("parseLesson", () => {
	test("parses every kind of block and preserves the Markdown", () => {
		const { lesson, claims, lines } = parse(allDirectives);
		expect(lessonSchema.parse(lesson)).toEqual(lesson);
		const [startStep, askStep, answersStep, exploreStep] = lesson.steps;
		expect(startStep?.blocks).toEqual([
			{ kind: "text", text: "Text, and\nmore text." },
			{
				kind: "show",
				view: "topology",
				heading: "Heading with **bold**",
				series: [],
				highlight: ["web-3", "balancer web-1"],
				hide: ["web-4", "web-5"],
			},
			{
				kind: "run",
				button: "Start",
				lab: "front-door",
				variant: "no-faults",
				parameters: {},
				seed: null,
				commands: [],
				untilUs: 5_000_000,
				waitFor: null,
			},
		]);
		expect(askStep?.blocks[0]).toMatchObject({
			options: [
				{ text: "Nothing", isRight: false, feedback: "Look at `web-3`." },
				{ text: "Something", isRight: true, feedback: "" },
			],
		});
		expect(askStep?.blocks[1]).toMatchObject({
			commands: ["crash web-3", "slow web-1 2x"],
			untilUs: 8_000_000,
			waitFor: { kind: "event", event: "nodeCrashed", node: "web-3" },
		});
		const kinds = ["result", "choice", "number", "order", "write", "select", "show", "wait", "note", "compare"];
		expect(answersStep?.blocks.map(({ kind }) => kind)).toEqual(kinds);
		expect(answersStep?.blocks[0]).toEqual({ kind: "result", of: "crash", happened: "{errors of visit} errors." });
		expect(answersStep?.blocks[2]).toMatchObject({
			answer: "errors of visit",
			tolerance: 0.5,
			feedback: "As many as you see.",
		});
		expect(answersStep?.blocks[6]).toMatchObject({
			series: [
				{ label: "Errors", expression: "errors of visit" },
				{ label: "", expression: "throughput of visit" },
			],
		});
		expect(answersStep?.blocks[8]).toMatchObject({ text: "It is *different*.\n\n- in a list" });
		expect(exploreStep).toMatchObject({ heading: "Explore", isOptional: true });
		const findLineNumber = (prefix: string): number =>
			allDirectives.split("\n").findIndex((line) => line.startsWith(prefix)) + 1;
		expect(claims).toEqual([
			{ condition: "errors of visit >= 0", line: findLineNumber(":::result"), step: 2, block: 0 },
		]);
		expect(lines[1]).toEqual([findLineNumber(":::predict"), findLineNumber("::continue")]);
	});

	test("ignores differences in line endings, spaces, invisible characters and quotation marks", () => {
		const withLookAlikes = allDirectives
			.replaceAll('"1s crash web-1"', "“1s crash web-1”")
			.replaceAll("crash it", "crash\u00a0it")
			.replaceAll("## ", "##\u00a0")
			.replaceAll("Select", "Se\u00adlect");
		expect(parse(`\ufeff${withLookAlikes}`).lesson).toEqual(parse(allDirectives).lesson);
		expect(parse(allDirectives.replaceAll("\n", "\r\n")).lesson).toEqual(parse(allDirectives).lesson);
		expect(parse(allDirectives.replaceAll("\n", "\r")).lesson).toEqual(parse(allDirectives).lesson);
	});

	test("keeps HTML as plain text", () => {
		const text = '<script>alert(1)</script>\n\n<img src=x onerror="y">';
		expect(parse(`${frontMatter}\n## A\n\n${text}\n`).lesson.steps[0]?.blocks).toEqual([{ kind: "text", text }]);
	});
});

/**
 * A lesson with a `try` block.
 * @param extraAttributes attributes that extend or override the defaults
 * @param suffix text appended after the block
 */
const tryLesson = (extraAttributes = "", suffix = ""): string => `${frontMatter}
## A

:::try[Test it]{#enough parameter=servers solution=50 until=3s condition="errors == 0" shows="{errors} errors"${extraAttributes}}
How many?

- Calculate.

> {errors} errors.
:::
${suffix}`;

test("a try block starts a run that later blocks can continue", () => {
	const { lesson } = parse(
		tryLesson(
			' unit=servers step=1 parameters="ratePerSecond=800"',
			'\n## B\n\n::continue[Crash it]{commands="crash web-50" until=5s}\n',
		),
	);
	expect(lessonSchema.parse(lesson)).toEqual(lesson);
	expect(lesson.steps[0]?.blocks).toEqual([
		{
			kind: "try",
			id: "enough",
			text: "How many?",
			button: "Test it",
			lab: "front-door",
			variant: "no-faults",
			parameters: { ratePerSecond: "800" },
			seed: null,
			commands: [],
			untilUs: 3_000_000,
			waitFor: null,
			parameter: "servers",
			unit: "servers",
			condition: "errors of visit == 0",
			solution: "50",
			step: 1,
			shows: "{errors of visit} errors",
			hints: ["Calculate."],
			feedback: "{errors of visit} errors.",
		},
	]);
});

const lessonWithBody = (text: string): string => `${frontMatter}\n## A\n\n::run[Start]{until=5s}\n\n## B\n\n${text}\n`;

describe("errors are reported with line and column", () => {
	test.each([
		["no head", "## A\n", "1:1: expected the head of the lesson"],
		[
			"a key in the head",
			minimalLesson.replace("summary", "sumary"),
			'3:1: unknown key "sumary"; did you mean summary?',
		],
		[
			"a lab",
			minimalLesson.replace("front-door", "frnt-door").replace("Some", "\n::run[Start]{until=5s}\n\n## B\n\nSome"),
			'4:6: no lab is called "frnt-door"',
		],
		["a value before the first run", minimalLesson, "12:19: there is no value before the first run"],
		["a directive", lessonWithBody("::rnu[Start]{until=5s}"), '16:1: unknown directive "rnu"; did you mean run?'],
		["a directive with a space", lessonWithBody(":: run[Start]{until=5s}"), "16:1: type ::run without a space"],
		["a directive with too few colons", lessonWithBody("::predict{#a}"), "16:1: type :::predict with three colons"],
		[
			"a directive without its end",
			lessonWithBody(":::note[A]\nText"),
			"16:1: expected a line with ::: where this ends",
		],
		[
			"a nested directive",
			lessonWithBody(":::note[A]\nText\n\n:::note[B]\nText\n:::"),
			"19:1: expected a line with ::: first, where :::note ends",
		],
		["an attribute", lessonWithBody("::continue[Go]{untill=6s}"), '16:16: unknown key "untill"; did you mean until?'],
		["a duration", lessonWithBody("::continue[Go]{until=6}"), "16:22: expected a duration with its unit"],
		[
			"a lab given by a path",
			lessonWithBody('::run[Go]{lab="../my-lab/lab.yaml" until=6s}'),
			"16:16: expected the id of a lab",
		],
		["a time in the past", lessonWithBody("::continue[Go]{until=4s}"), "16:22: the run is at 5s already"],
		["a time after the end", lessonWithBody("::continue[Go]{until=30s}"), "16:22: the run ends at 20s"],
		[
			"a command",
			lessonWithBody('::continue[Go]{commands="heal; crsh web-1" until=6s}'),
			'16:32: expected a command, but "crsh" is written; did you mean crash?',
		],
		["a node", lessonWithBody("::show[A]{highlight=wbe-1}"), "16:21: expected a node"],
		[
			"a value",
			lessonWithBody("Some {errors of vist}."),
			'16:17: expected the name of a span, but "vist" is written; did you mean visit?',
		],
		[
			"a condition without a comparison",
			lessonWithBody(':::wait{condition="errors of visit" solution="crash web-1"}\nA\n:::'),
			"16:35: expected a comparison",
		],
		[
			"a question without an answer",
			lessonWithBody(":::choice{#a}\nA?\n\n- [ ] B\n- [ ] C\n:::"),
			"16:1: expected a right answer, with [x]",
		],
		[
			"an answer without a box",
			lessonWithBody(":::choice{#a}\nA?\n\n- [x] B\n- C\n:::"),
			"20:1: expected [ ] before a wrong answer",
		],
		[
			"a prediction without a result",
			lessonWithBody(":::predict{#a}\nA?\n\n- [x] B\n- [ ] C\n:::"),
			"16:12: the result of this prediction is never shown",
		],
		[
			"a parameter to try",
			tryLesson().replace("=servers", "=severs"),
			"12:35: unknown parameter: severs; did you mean servers?",
		],
		[
			"a solution that the lab does not allow",
			tryLesson().replace("=50", "=51"),
			"12:35: expected a whole number from 3 to 50 for servers",
		],
		["a value in shows", tryLesson().replace('{errors} errors"', '{errors of} errors"'), "12:105: expected"],
		[
			"a text after a run",
			`${frontMatter}\n## A\n\n::run[Start]{until=5s}\n\nText\n`,
			"14:1: a step ends where its run goes on",
		],
		["a text before a heading", `${frontMatter}\nText\n`, "10:1: expected a heading"],
	])("%s", (_, text, expected) => {
		const errors = parseErrors(text);
		expect(
			errors.some((line) => line.startsWith(expected)),
			errors.join("\n"),
		).toBe(true);
	});

	test("an error in a named value is reported once, in the front matter", () => {
		const lessonText = lessonWithBody(
			':::wait{condition="errors >= 1" solution="crash web-1"}\nA\n:::\n\nSome {errors}.',
		);
		expect(parseErrors(lessonText.replace("errors of visit", "errors of vist"))).toEqual([
			expect.stringMatching(/^7:21: expected the name of a span/),
		]);
		expect(parseErrors(lessonText.replace("summary: Two", "summary: 2 #"))).toHaveLength(1);
	});

	test("an unknown variant or parameter is reported at its attribute, whatever its name", () => {
		const errorsOf = (attribute: string) =>
			parseErrors(`${frontMatter}\n## A\n\n::run[Start]{until=5s ${attribute}}\n`);
		expect(errorsOf("variant=none")).toEqual([expect.stringMatching(/^12:31: unknown variant/)]);
		expect(errorsOf('parameters="variant=1"')).toEqual([expect.stringMatching(/^12:35: unknown parameter/)]);
	});

	test("an invalid run causes no follow-up errors", () => {
		expect(parseErrors(`${frontMatter}\n## A\n\n::run[Start]{until=5}\n\n## B\n\nSome {errors}.\n`)).toHaveLength(1);
	});

	test("all errors are reported together, in file order", () => {
		expect(
			parseErrors(lessonWithBody("::rnu[A]\n\n::continue[Go]{until=6}")).map((line) => line.split(":", 1)[0]),
		).toEqual(["16", "18"]);
	});
});

test.each([
	["criteria", `:::write{#why start="I"}\nWhy?\n\n> Because.\n\n${"- says why\n".repeat(11)}:::`, "criteria"],
	[
		"hints",
		`:::wait{condition="errors of visit >= 0" solution="crash web-1"}\nDo it.\n\n${"- Look.\n".repeat(6)}:::`,
		"hints",
	],
	["characters on a button", `::run[${"a".repeat(201)}]{until=5s}`, "button"],
])("the parser rejects too many %s, with a line number", (_, block, field) => {
	expect(parseErrors(lessonWithBody(block))).toEqual([expect.stringMatching(new RegExp(`^16:1: ${field}: `))]);
});

test("arbitrary input either parses or is rejected with lesson errors", async () => {
	const pieces = [
		"\n",
		"\n\n",
		"## A",
		"# B",
		":::",
		"::",
		"run",
		"predict",
		"[x]",
		"- [x] ",
		"{#a}",
		"{until=5s}",
		"{",
		"}",
		'"',
		"> ",
		"errors of visit",
		"a",
		"---\n",
		"\t",
		"<b>",
		"\u2028",
		"“",
		"\\",
	];
	const arbitraryText = fc.array(fc.constantFrom(...pieces), { maxLength: 60 }).map((list) => list.join(""));
	await fc.assert(
		fc.property(arbitraryText, fc.boolean(), (text, hasFrontMatter) => {
			parseErrors(hasFrontMatter ? frontMatter + text : text);
		}),
		{ numRuns: 500 },
	);
});

test.each([
	["brackets", "[".repeat(65_000)],
	["stars", "*a_ ".repeat(16_000)],
	["open directives", ":::a\n".repeat(1_900)],
	["nested quotations", ">".repeat(60_000)],
	["lines", "\n".repeat(60_000)],
	["everything", "x".repeat(1_000_000)],
])(
	"a file of nothing but %s is rejected quickly",
	(_, text) => {
		expect(parseErrors(`${frontMatter}\n## A\n\n${text}`)).not.toEqual([]);
	},
	20_000,
);

test("the quotation of a choice follows the feedback of its right option", () => {
	const { lesson } = parse(lessonWithBody(":::choice{#a}\nA?\n\n- [x] B\n  Yes.\n- [ ] C\n\n> Because.\n:::"));
	const choice = lesson.steps.flatMap(({ blocks }) => blocks).find((block) => block.kind === "choice");
	expect(choice?.options.map(({ feedback }) => feedback)).toEqual(["Yes.\n\nBecause.", ""]);
});

test("the quotation of a prediction follows the feedback of each option", () => {
	const body = ":::predict{#a}\nA?\n\n- [x] B\n- [ ] C\n  No.\n\n> Because.\n:::\n\n:::result{of=a}\nB.\n:::";
	const blocks = parse(lessonWithBody(body)).lesson.steps.flatMap((step) => step.blocks);
	const prediction = blocks.find((block) => block.kind === "predict");
	expect(prediction?.options.map(({ feedback }) => feedback)).toEqual(["Because.", "No.\n\nBecause."]);
});
