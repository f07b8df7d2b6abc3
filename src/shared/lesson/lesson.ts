/**
 * What a lesson consists of once its file is read: steps, and blocks in each step. The window shows it, tests walk through
 * it. docs/lesson-format.md describes the file. Pure.
 *
 * Texts are Markdown. Two things in them are special (lesson-text.ts reads both):
 * - `{errors of visit}` stands for a value of the run, evaluated at the time that the run has reached before the text;
 * - a link to `#6s` goes to that time of the run: `[6 s](#6s) web-3 crashes.`
 */
import { type Infer, list, text, timeUs, z } from "../contract/schema.ts";
import { kind } from "../contract/views.ts";

export const lessonLimits = { fileChars: 65_536, fileLines: 2_000, steps: 40, blocks: 40, options: 12, textChars: 8_192, people: 3 } as const;

const id = z.string().regex(/^[a-z][a-z0-9-]{0,62}$/);
const markdown = text(lessonLimits.textChars);
/** A command, or an expression of a value: see checks in docs/lab-format.md. */
const line = text(4_096);
const label = text(200);

export const eventBreakpoint = z.strictObject({ kind: z.literal("event"), event: kind, node: text(63).nullable() });

/** How far the run goes: up to a time, or to an event if it comes earlier. */
const until = { untilUs: timeUs, waitFor: eventBreakpoint.nullable() };

export const labSetup = {
	lab: id,
	variant: id.nullable(),
	parameters: z.record(label, label),
	/** Timed commands, such as `6s crash web-3`. They are added to those of the lab; its variant `no-faults` has none. */
	commands: list(line, 100),
};

/** A run from its beginning. Without a seed it uses the student's. */
const setup = { ...labSetup, seed: z.int().min(0).nullable(), ...until };

const option = z.strictObject({
	text: markdown,
	isRight: z.boolean(),
	/** Shown once it was chosen. */
	feedback: markdown,
});

/** What the student must have done before the next step. */
const goal = {
	/** `errors of visit >= 1`, `crashes of web-* >= 1`: several are separated by semicolons, and must all be true. */
	condition: line,
	/** Shown after 30 seconds; the next one after 30 more. */
	hints: list(markdown, 5),
	/**
	 * Commands that "Show me" gives to the run at its present time; `3s resume server-1` takes effect three seconds later
	 * (`delayOf` in delay.ts). Then the run goes on until the condition is true.
	 */
	solution: list(line, 20),
	/** Simulation time that passes after each command of the student. Default: a tenth of the lab's duration. */
	turnUs: timeUs.optional(),
};

const question = { id, text: markdown };

const choice = z.strictObject({ kind: z.literal("choice"), ...question, severalRight: z.boolean(), options: list(option, lessonLimits.options) });
/** `answer` is a number or an expression. */
const number = z.strictObject({ kind: z.literal("number"), ...question, answer: line, tolerance: z.number().min(0), unit: label, feedback: markdown });
/** `items` are in the right order; the window mixes them. */
const order = z.strictObject({ kind: z.literal("order"), ...question, items: list(markdown, lessonLimits.options), feedback: markdown });
/** The student compares an own text with the model answer. Nothing marks it. */
const write = z.strictObject({ kind: z.literal("write"), ...question, start: markdown, model: markdown, criteria: list(markdown, 10) });

/** Questions that need no run: they can come back in a later lesson. */
const earlierQuestion = z.discriminatedUnion("kind", [choice, number, order, write]);

const block = z.discriminatedUnion("kind", [
	z.strictObject({ kind: z.literal("text"), text: markdown }),
	/**
	 * Starts a run. The button says what happens. `run`, `continue` and `compare` are the last block of their step: when the
	 * run has come to its time, the next step begins.
	 */
	z.strictObject({ kind: z.literal("run"), button: label, ...setup }),
	/** Gives commands to the run at its present time, and lets it go on. */
	z.strictObject({ kind: z.literal("continue"), button: label, commands: list(line, 100), ...until }),
	/** What is to be seen of the run, from this step on until another `show`. A step has at most two: the second stands below. */
	z.strictObject({
		kind: z.literal("show"),
		/** `topology`, `timeline`, `chart` or the name of a service with a view, such as `pair`. */
		view: label,
		/** Says what to see: "Each server is less than half busy". */
		heading: markdown,
		/** Of a chart: expressions, each a line or a bar; `log.chart` has the numbers. */
		series: list(z.strictObject({ label, expression: line }), 6),
		/** Nodes (`web-3`, `web-*`) and links (`server-1 server-2`) that stand out. */
		highlight: list(label, 50),
		/** Nodes that are not drawn, such as `witness`. */
		hide: list(label, 50),
	}),
	/** One answer, before the result can be seen. It gives no points. */
	z.strictObject({ kind: z.literal("predict"), ...question, options: list(option, lessonLimits.options) }),
	/** What was predicted, with the feedback of that option, beside what happened. */
	z.strictObject({ kind: z.literal("result"), of: id, happened: markdown }),
	choice,
	number,
	order,
	write,
	/**
	 * The student selects something on the drawing. `condition` says what fits: `node web-3`, `link server-1 server-2`,
	 * `event nodeCrashed`, `fact pair.record with was`; selection.ts judges it. "Show me" selects the first that fits.
	 */
	z.strictObject({ kind: z.literal("select"), ...question, condition: line, hints: list(markdown, 5), feedback: markdown }),
	/** The next step opens when the condition is true. */
	z.strictObject({ kind: z.literal("wait"), text: markdown, ...goal }),
	/** As `wait`, with its own heading and praise: "Make two servers write." */
	z.strictObject({ kind: z.literal("task"), ...question, ...goal, feedback: markdown }),
	/**
	 * The student chooses the value of a parameter, as often as wanted: each time a run starts with it. The next block opens
	 * when the condition was true at the end of such a run; the lesson goes on with this run.
	 */
	z.strictObject({
		kind: z.literal("try"),
		...question,
		button: label,
		...setup,
		parameter: label,
		/** After the field. A unit of time or a percent sign is a part of the value: see parameter-value.ts. */
		unit: label,
		condition: line,
		/** A value with which the condition is true. "Show me" tries it. */
		solution: label,
		/** For "find the largest" and "find the smallest": the condition must be true with a value, and false with the next one. */
		step: z.number().positive().nullable(),
		/** Stands beside each value that was tried. */
		shows: markdown,
		hints: list(markdown, 5),
		feedback: markdown,
	}),
	/** Two runs side by side: the present one, and this one with the same seed. */
	z.strictObject({ kind: z.literal("compare"), button: label, ...setup, heading: markdown }),
	/** "Textbook and reality". */
	z.strictObject({ kind: z.literal("note"), title: label, text: markdown }),
]);

const step = z.strictObject({
	heading: markdown,
	/** Steps after "Explore" are for those who have time left. */
	isOptional: z.boolean(),
	blocks: list(block, lessonLimits.blocks),
});

/** What the start page shows of a lesson. */
export const lessonSummary = z.strictObject({
	id,
	/** Language of the text: `en`, `de`. */
	language: text(35),
	title: label,
	minutes: z.int().min(1).max(600),
	/** The part of the path that it belongs to. */
	chapter: label,
	/** Its position on the path. */
	number: z.int().min(1).max(1_000).nullable(),
	/** One sentence for the start page. */
	summary: markdown,
	steps: z.int().min(1).max(lessonLimits.steps),
});

export const lesson = z.strictObject({
	...lessonSummary.shape,
	/** "You will be able to ...". */
	goals: list(markdown, 10),
	/** A question from an earlier lesson comes first. */
	earlier: z.strictObject({ lesson: id, title: label, question: earlierQuestion }).nullable(),
	/** Terms that a click explains. */
	terms: z.record(label, markdown),
	steps: list(step, lessonLimits.steps).min(1),
	/** For the summary page. Without it, the page shows `goals` and `terms`. */
	recap: z.strictObject({ learned: list(markdown, 10), called: list(label, 10), realSystem: markdown }).optional(),
	/** Texts of the lab files beside the lesson, by the id that its runs use. */
	labs: z.record(id, text(lessonLimits.fileChars)).optional(),
});

export type Lesson = Infer<typeof lesson>;
export type LessonSummary = Infer<typeof lessonSummary>;
export type LessonStep = Lesson["steps"][number];
export type LessonBlock = LessonStep["blocks"][number];
export type BlockOf<Kind extends LessonBlock["kind"]> = Extract<LessonBlock, { readonly kind: Kind }>;
export type EarlierQuestion = Infer<typeof earlierQuestion>;
