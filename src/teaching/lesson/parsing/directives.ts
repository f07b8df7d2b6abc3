/**
 * Schemas for a lesson file's YAML front matter (its "head") and for the attributes of each Markdown directive. A leaf
 * directive (`::run`) is one line; a container directive (`:::choice`) has a body. docs/reference/lesson-format.md
 * describes every key. Pure.
 */

import { z } from "zod";
import { eventKinds } from "../../../shared/events/event-schema.ts";
import { duration, fields } from "../../../shared/lab/values.ts";
import { programLanguages } from "../../../shared/program/language.ts";
import { faultKindInfo, faultKinds } from "../../../shared/search/fault-kinds.ts";
import { searchLimits } from "../../../shared/search/search-spec.ts";
import { consistencyModels } from "../consistency/history-block.ts";
import { levelLimits } from "../level.ts";
import { splitCommands } from "../text/expression-syntax.ts";
import { teacherNotes } from "./teacher-notes.ts";

const yearUs = 365 * 86_400_000_000;
const text = (expected: string, charsMax = 200) =>
	z
		.string({ error: `expected ${expected}` })
		.trim()
		.min(1, { error: `expected ${expected}` })
		.max(charsMax, { error: `expected at most ${charsMax} characters` });
const id = (expected: string) =>
	z
		.string({ error: `expected ${expected}` })
		.regex(/^[a-z][a-z0-9-]{0,62}$/, { error: `expected ${expected}: small letters, digits and hyphens` });
const integer = (min: number, max: number) => {
	const error = `expected a whole number from ${min} to ${max}`;
	return z.int({ error }).min(min, { error }).max(max, { error });
};
const integerString = (expected: string) =>
	z
		.string()
		.regex(/^\d{1,15}$/, { error: `expected ${expected}` })
		.transform(Number);
const numberString = (expected: string) =>
	z
		.string()
		.regex(/^\d{1,15}(\.\d{1,6})?$/, { error: `expected ${expected}` })
		.transform(Number);

const labError =
	"expected the id of a lab, or a file beside the lesson such as my-lab.yaml: small letters, digits and hyphens";
const labName = z
	.string({ error: labError })
	.regex(/^(?:[a-z][a-z0-9-]{0,62}|(?:\.\/)?[a-z][a-z0-9-]{0,57}\.ya?ml)$/, { error: labError });

/** The name of an exercise's solution file, as the source of a regular expression. */
export const modelNamePattern = String.raw`\w[\w.-]{0,99}\.ya?ml`;
export const solutionNamePattern = String.raw`\w[\w.-]{0,99}\.(?:[cm]?[jt]s|py)`;

const parameterValue = z
	.union([z.string(), z.number(), z.boolean()], { error: "expected a number, a text, true or false" })
	.transform(String);

const parameterMap = z.record(z.string(), parameterValue, { error: "expected a map such as { tokens: ignored }" });

export const headSchema = fields({
	title: text("a title"),
	summary: text("a sentence for the start page", 1_000),
	lab: labName.optional(),
	variant: id("the id of a variant").optional(),
	parameters: parameterMap.optional(),
	seed: integer(0, Number.MAX_SAFE_INTEGER).optional(),
	minutes: integer(1, 600).optional(),
	number: integer(1, 1_000).optional(),
	chapter: text("the name of a chapter").optional(),
	follows: id("the id of a lesson").optional(),
	goals: z
		.array(text("a sentence", 1_000), { error: "expected a list" })
		.max(10, { error: "expected at most 10 entries" })
		.optional(),
	/** A review question from an earlier lesson, as `LESSON_ID QUESTION_ID`. */
	repeats: z
		.string()
		.regex(/^[a-z][a-z0-9-]* [a-z][a-z0-9-]*$/, {
			error: "expected a lesson and one of its questions, such as split-brain back",
		})
		.optional(),
	/** Rows of constants. In an assignment, each student gets one row; see numbers.ts. */
	numbers: z
		.array(
			z.record(
				z.string().regex(/^[a-z][A-Za-z0-9 ]*$/, { error: "expected a name in letters" }),
				z.union([z.number(), z.string()]),
			),
			{
				error: "expected a list",
			},
		)
		.min(1, { error: "expected at least one entry" })
		.max(50, { error: "expected at most 50 entries" })
		.refine((rows) => new Set(rows.map((row) => Object.keys(row).sort().join())).size === 1, {
			error: "expected the same names in each entry",
		})
		.optional(),
	terms: z
		.record(z.string(), text("an explanation", 1_000), { error: "expected a map of terms and explanations" })
		.optional(),
	/** Short names for value expressions. */
	values: z
		.record(z.string(), text("an expression such as errors of visit", 2_000), {
			error: "expected a map of names and expressions",
		})
		.optional(),
	/** Content of the end-of-lesson summary; `called` lists the technical terms. */
	recap: fields({
		learned: z
			.array(text("a sentence", 1_000), { error: "expected a list" })
			.max(10, { error: "expected at most 10 entries" }),
		called: z.array(text("a term"), { error: "expected a list" }).max(10, { error: "expected at most 10 entries" }),
		realSystem: text("a sentence about a real system", 1_000),
	}).optional(),
	lecture: fields({
		names: text("a sentence with the standard names", 1_000),
		assumes: text("a sentence with the assumptions", 1_000),
		rule: text("a few lines of pseudocode", 2_000),
		reference: text("a book or a paper", 1_000),
	}).optional(),
	/** Takes only its default lab from the rest of the head: the lesson's variant and parameters suit its script. */
	experiment: fields({
		text: text("what to try in free play", 1_000),
		lab: labName.optional(),
		variant: id("the id of a variant").optional(),
		parameters: parameterMap.optional(),
	}).optional(),
	teacher: teacherNotes.optional(),
});
export type LessonHead = z.output<typeof headSchema>;

/** The name of a file beside the lesson, without a leading `./`. */
const siblingFile = ({ pattern, example }: { readonly pattern: string; readonly example: string }) =>
	z
		.string()
		.regex(new RegExp(`^(?:\\./)?${pattern}$`), { error: `expected a file beside the lesson, such as ${example}` })
		.transform((path) => path.replace(/^\.\//, ""));

/** Splits a value such as `web-3, web-4` into trimmed, non-empty items. */
const separatedList = (separator: RegExp) =>
	z.string().transform((raw) =>
		raw
			.split(separator)
			.map((item) => item.trim())
			.filter((item) => item !== ""),
	);

const commands = z.string().transform(splitCommands).optional();
const faultWords = faultKinds.map((kind) => faultKindInfo[kind].word);
/** `crash, drop`, or `none` */
const faultKindList = separatedList(/,/)
	.refine(
		(words) =>
			words.join() === "none" ||
			(words.length > 0 && words.every((word) => faultWords.some((known) => known === word))),
		{
			error: `expected none, or some of ${faultWords.join(", ")}`,
		},
	)
	.transform((words) => faultKinds.filter((kind) => words.includes(faultKindInfo[kind].word)));
const languagesError = { error: 'expected javascript, python, or both: languages="javascript, python"' };
const languageList = separatedList(/[,;\s]/)
	.transform((words) => [...new Set(words.map((word) => word.toLowerCase()))])
	.pipe(z.array(z.enum(programLanguages, languagesError)).min(1, languagesError));
/** When a run pauses: at time `until`, or earlier at `event` (optionally only on `node`) or `when` a condition is true. */
const stopAttributes = {
	until: duration({ minUs: 1, maxUs: yearUs }),
	event: z
		.enum(eventKinds as readonly [string, ...string[]], { error: "expected a kind of event, such as nodeCrashed" })
		.optional(),
	node: text("a node", 63).optional(),
	when: text("a condition such as errors of visit >= 1", 2_000).optional(),
};
const setupAttributes = {
	lab: labName.optional(),
	variant: id("the id of a variant").optional(),
	/** `tokens=ignored think=50ms` */
	parameters: z
		.string()
		.regex(/^\s*([\w-]+=\S+\s*)*$/, { error: "expected parameters such as tokens=ignored think=50ms" })
		.transform((raw) =>
			Object.fromEntries([...raw.matchAll(/([\w-]+)=(\S+)/g)].map(([, name = "", value = ""]) => [name, value])),
		)
		.optional(),
	seed: integerString("a whole number").optional(),
	commands,
	...stopAttributes,
};
const condition = text("a condition such as errors of visit >= 1", 2_000);
const questionId = id("a name for the question, such as {#crash}");
/**
 * For tasks. `condition` is the goal; `solution` lists commands that reach it, and is required so that a stuck student
 * can always continue; `turn` is the simulation time that passes after each of the student's commands.
 */
const goalAttributes = {
	condition,
	solution: z.string().transform(splitCommands),
	turn: duration({ minUs: 0, maxUs: yearUs }).optional(),
	lineTurn: duration({ minUs: 1, maxUs: yearUs }).optional(),
	backgroundTurn: duration({ minUs: 1, maxUs: yearUs }).optional(),
};
const order = z.literal("fixed", { error: "expected order=fixed" }).optional();
/** The condition that justifies the right answer; verified by `quorate lessons`. */
const check = text("a condition such as errors of visit >= 1", 2_000).optional();

const remarkAttributes = fields({
	answer: text("a number, a comparison or a selection", 2_000).optional(),
	condition: condition.optional(),
});

const drawingAttributes = {
	view: text("topology, timeline or the name of a service with a view").optional(),
	hide: separatedList(/[\s,]+/).optional(),
	timeline: z.enum(["true", "false"], { error: "expected timeline=true, or no timeline" }).optional(),
};

export const leafSchemas = {
	run: fields(setupAttributes),
	continue: fields({ commands, ...stopAttributes }),
	show: fields({
		...drawingAttributes,
		highlight: separatedList(/,/).optional(),
	}),
	claim: fields({ condition }),
	stuck: fields({ condition }),
	remark: remarkAttributes,
	hint: remarkAttributes,
	compare: fields({ ...setupAttributes, heading: text("a heading").optional() }),
} as const;

export const containerSchemas = {
	predict: fields({ id: questionId, check, order }),
	result: fields({ of: id("the name of a prediction") }),
	choice: fields({ id: questionId, check, order }),
	number: fields({
		id: questionId,
		answer: text("a number or an expression", 2_000),
		tolerance: numberString("a number").optional(),
		unit: text("a unit").optional(),
	}),
	order: fields({ id: questionId }),
	history: fields({
		id: questionId,
		model: z.enum(consistencyModels, { error: "expected model=linearizable, sequential or causal" }),
		client: text("the name of a client").optional(),
		/** The strongest model that the history satisfies. It is checked, and not stored. */
		verdict: z.enum([...consistencyModels, "none"], {
			error: "expected verdict=linearizable, sequential, causal or none",
		}),
	}),
	write: fields({ id: questionId, start: text("the first words of an answer", 1_000).optional() }),
	select: fields({ id: questionId, condition: text("what to select, such as node web-3", 2_000) }),
	wait: fields(goalAttributes),
	task: fields({ id: questionId, ...goalAttributes }),
	try: fields({
		id: questionId,
		...setupAttributes,
		parameter: text("the name of a parameter, such as servers"),
		unit: text("a unit").optional(),
		condition,
		solution: numberString("a number with which the condition is true"),
		/**
		 * If set, the student must find the limit: a value that meets the condition, while a value `step` away does not.
		 */
		step: numberString("a number").optional(),
		sliderMax: numberString("a number").optional(),
		/** Template for the result displayed beside each tested value. */
		shows: text("a text such as {errors of visit} errors", 1_000).optional(),
	}),
	program: fields({
		id: questionId,
		file: text("the program file that the student writes, such as broadcast.js").transform((path) =>
			path.replace(/^\.\//, ""),
		),
		/** The first is the default. Without them, only the language of `file`. */
		languages: languageList.optional(),
		optional: z.enum(["true", "false"], { error: "expected optional=true, or no optional" }).optional(),
		solution: siblingFile({ pattern: solutionNamePattern, example: "solution.js" }).optional(),
		lab: setupAttributes.lab,
		variant: setupAttributes.variant,
		parameters: setupAttributes.parameters,
		seed: setupAttributes.seed,
	}),
	design: fields({
		id: questionId,
		solution: siblingFile({ pattern: modelNamePattern, example: "model.yaml" }).optional(),
		lab: setupAttributes.lab,
		seed: setupAttributes.seed,
		weights: z
			.string()
			.regex(/^\s*(?:(?:\d\d?|100)[\s,]+){3}(?:[1-9]\d?|100)\s*$/, {
				error: 'expected four weights up to 100, of which the last is above 0, such as "0 1 2 1"',
			})
			.pipe(separatedList(/[\s,]/))
			.transform((weights) => weights.map(Number))
			.optional(),
	}),
	level: fields({
		id: id("a name for the level, such as {#crashes}"),
		weight: integerString("a whole number").pipe(integer(0, levelLimits.weight)).optional(),
		/** The kinds of faults that the test adds. Without them, the level is the full test. */
		faults: faultKindList.optional(),
		/** The kinds of the scenario's faults that stay; by default the same. */
		scenario: faultKindList.optional(),
		commands,
		checks: separatedList(/,/)
			.refine((ids) => ids.length > 0, { error: "expected the ids of checks, separated by commas" })
			.optional(),
		faultsMax: integerString("a whole number").pipe(integer(1, searchLimits.faults)).optional(),
		faultDuration: duration({ minUs: 1, maxUs: yearUs }).optional(),
	}),
	walkthrough: fields({
		...drawingAttributes,
		nodes: z.literal("involved", { error: "expected nodes=involved, or no nodes" }).optional(),
		after: duration({ minUs: 0, maxUs: yearUs }).optional(),
		run: z.literal("compared", { error: "expected run=compared, or no run" }).optional(),
	}),
	chart: fields({}),
	note: fields({}),
} as const;

export type LeafName = keyof typeof leafSchemas;
export type ContainerName = keyof typeof containerSchemas;
export const leafNames = Object.keys(leafSchemas) as readonly LeafName[];
export const containerNames = Object.keys(containerSchemas) as readonly ContainerName[];
export type AttributesOf<Name extends LeafName | ContainerName> = Name extends LeafName
	? z.output<(typeof leafSchemas)[Name]>
	: Name extends ContainerName
		? z.output<(typeof containerSchemas)[Name]>
		: never;
