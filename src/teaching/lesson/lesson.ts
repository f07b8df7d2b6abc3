/**
 * Schema of a parsed lesson. A lesson is a sequence of steps (pages), each a list of blocks: texts, questions, tasks,
 * drawings, and buttons that start or continue a simulation run of a lab. Assignment files and answer keys embed it, so
 * it is a stored format. See docs/reference/lesson-format.md for the source file. Pure.
 *
 * Texts are Markdown, with two extensions (see lesson-text.ts):
 * - `{errors of visit}` is a value of the run, evaluated at the time that the run has reached before the text;
 * - a link to `#6s` seeks to that time: `[6 s](#6s) web-3 crashes.`
 */

import { type Infer, list, text, timeUs, z } from "../../shared/encoding/schema.ts";
import { kind } from "../../shared/events/event-kind.ts";
import { historyBlock } from "./consistency/history-block.ts";
import { layoutLimits, lessonHistory } from "./editions/history.ts";
import { endsWithFullTest, level, levelLimits } from "./level.ts";
import { option, optionLimits } from "./option.ts";
import { picturesSchema } from "./pictures/pictures.ts";
import { walkthroughBlock } from "./walkthrough/walkthrough.ts";

export const lessonLimits = {
	fileChars: 65_536,
	fileLines: 2_000,
	steps: layoutLimits.steps,
	/** Per step. */
	blocks: layoutLimits.blocks,
	/** Per question. */
	options: optionLimits.options,
	/** Per task. */
	deadEnds: 10,
	remarks: 10,
	textChars: optionLimits.textChars,
	/** Students who may work together as one learner. */
	people: 3,
	/** A lab's text together with its attached program files. */
	labChars: 524_288,
	/** The student's code for one `program` block. */
	codeChars: 65_536,
} as const;

const id = z.string().regex(/^[a-z][a-z0-9-]{0,62}$/);
const markdown = text(lessonLimits.textChars);
/** A command or a value expression; see checks in docs/reference/lab-format.md. */
const line = text(4_096);
const label = text(200);

export const eventBreakpoint = z.strictObject({ kind: z.literal("event"), event: kind, node: text(63).nullable() });

const conditionBreakpoint = z.strictObject({ kind: z.literal("condition"), condition: line });

/** The run stops at `untilUs`, or earlier at the event of `waitFor`, or once its condition is true. */
const stopFields = {
	untilUs: timeUs,
	waitFor: z.discriminatedUnion("kind", [eventBreakpoint, conditionBreakpoint]).nullable(),
};

export const labSetup = {
	lab: id,
	variant: id.nullable(),
	parameters: z.record(label, label),
	/**
	 * Timed commands, such as `6s crash web-3`, added to the lab's scenario. The variant `no-faults` has an empty
	 * scenario.
	 */
	commands: list(line, 100),
};

/** A new run from time 0. With a null seed it uses the student's. */
const runFields = { ...labSetup, seed: z.int().min(0).nullable(), ...stopFields };

/** A response to an unsuccessful attempt that matches `answer` and `condition`; see remarks.ts. Not in assignments. */
const remark = z.strictObject({
	text: markdown,
	/** Replaces the block's `hints` once one is due, instead of appearing at once. */
	isHint: z.boolean(),
	/** A number, comparisons such as `> 2; <= 5`, or a selection such as `node web-*`. */
	answer: line.optional(),
	condition: line.optional(),
});
const remarks = list(remark, lessonLimits.remarks).optional();

/** A goal that the student must reach before the next step. */
const goalFields = {
	/** `errors of visit >= 1`, `crashes of web-* >= 1`: several are separated by semicolons, and must all be true. */
	condition: line,
	/** One more hint is shown every 30 seconds. */
	hints: list(markdown, 5),
	/**
	 * Commands that solve the task. Revealing the solution issues them at the task's start time, then runs until the
	 * condition is true. Each may have a delay, as in `3s resume server-1`, and values of the run at the task's start.
	 */
	solution: list(line, 20),
	/** Simulation time that passes after each command of the student. Default: a tenth of the lab's duration. */
	turnUs: timeUs.optional(),
	/** After a typed line, the run goes on until the answer instead, for at most this long. */
	lineTurnUs: timeUs.optional(),
	/** With `lineTurnUs`: the time that passes after the answer to a line that ends with `&`. */
	backgroundTurnUs: timeUs.optional(),
	/** Once a `condition` has been true, the goal cannot be reached any more; `text` tells the student why. */
	deadEnds: list(z.strictObject({ condition: line, text: markdown }), lessonLimits.deadEnds).optional(),
	remarks,
};

const questionFields = { id, text: markdown };
const optionFields = {
	options: list(option, lessonLimits.options),
	/** The options are not shuffled: the author has asked for that or, in an assignment, an option names positions. */
	hasFixedOrder: z.literal(true).optional(),
};

/** Multiple choice. `severalRight`: more than one option is correct. */
const choice = z.strictObject({
	kind: z.literal("choice"),
	...questionFields,
	severalRight: z.boolean(),
	...optionFields,
});
/** `answer` is a number or an expression. */
const number = z.strictObject({
	kind: z.literal("number"),
	...questionFields,
	answer: line,
	tolerance: z.number().min(0),
	unit: label,
	feedback: markdown,
	remarks,
});
/** `items` are in the right order; the page shuffles them. */
const order = z.strictObject({
	kind: z.literal("order"),
	...questionFields,
	items: list(markdown, lessonLimits.options),
	feedback: markdown,
});
/**
 * Free text, which the student compares with the `model` answer and the `criteria`. `start` suggests its first words.
 * Not graded automatically.
 */
const write = z.strictObject({
	kind: z.literal("write"),
	...questionFields,
	start: markdown,
	model: markdown,
	criteria: list(markdown, 10),
	/** The points that the criteria state; null for an equal share. Only in answer keys, from format 10 on. */
	criteriaPoints: list(z.number().min(-100).max(100).nullable(), 10).optional(),
});
/**
 * The student selects something in the drawing. `condition` defines the matches (see selection.ts): `node web-3`,
 * `link server-1 server-2`, `event nodeCrashed`, `fact pair.record with was`. The solution is the first match.
 */
const select = z.strictObject({
	kind: z.literal("select"),
	...questionFields,
	condition: line,
	hints: list(markdown, 5),
	remarks,
	feedback: markdown,
});

/** Questions that can do without a run, so a later lesson can repeat them. */
const earlierQuestion = z.discriminatedUnion("kind", [choice, number, order, historyBlock, write]);
/** Each has a descriptor in questions/question-kinds.ts. */
const questions = [...earlierQuestion.options, select] as const;

export const lessonBlock = z.discriminatedUnion("kind", [
	z.strictObject({ kind: z.literal("text"), text: markdown }),
	/** Starts a run. `run`, `continue` and `compare` end their step: the next step opens when the run stops. */
	z.strictObject({ kind: z.literal("run"), button: label, ...runFields }),
	/** Issues commands at the run's current time, then continues it. */
	z.strictObject({ kind: z.literal("continue"), button: label, commands: list(line, 100), ...stopFields }),
	/**
	 * Selects how the run is drawn, until a later `show` block. A step displays at most two drawings, one below the
	 * other.
	 */
	z.strictObject({
		kind: z.literal("show"),
		/** `topology`, `timeline`, `chart` or the name of a service with a view, such as `pair`. */
		view: label,
		/** Tells the student what to notice: "Each server is less than half busy". */
		heading: markdown,
		/** For charts: one line or bar series per expression. The data comes from `log.chart`. */
		series: list(z.strictObject({ label, expression: line }), 6),
		/** Nodes (`web-3`, `web-*`) and links (`server-1 server-2`). */
		highlight: list(label, 50),
		/** Nodes that are not drawn, such as `witness`. */
		hide: list(label, 50),
		/** Adds the space-time diagram below the drawing. */
		hasTimeline: z.literal(true).optional(),
	}),
	/** A single-choice prediction, made before the result is visible. Not scored. */
	z.strictObject({ kind: z.literal("predict"), ...questionFields, ...optionFields }),
	/**
	 * Shows the student's answer to the prediction with id `of`, and its feedback, next to the actual outcome
	 * (`happened`).
	 */
	z.strictObject({ kind: z.literal("result"), of: id, happened: markdown }),
	...questions,
	/** An unnamed task: the student issues commands to the run, and the next step opens when the condition is true. */
	z.strictObject({ kind: z.literal("wait"), text: markdown, ...goalFields, feedback: markdown.optional() }),
	/** Like `wait`, but with an id: "Make two servers write." */
	z.strictObject({ kind: z.literal("task"), ...questionFields, ...goalFields, feedback: markdown }),
	/**
	 * The student tries values for a parameter, each of which starts a run. The next block opens once the condition is
	 * true at the end of a run; the lesson continues with that run.
	 */
	z.strictObject({
		kind: z.literal("try"),
		...questionFields,
		button: label,
		...runFields,
		parameter: label,
		/**
		 * Shown after the input field. A time unit or percent sign is also appended to the value; see parameter-value.ts.
		 */
		unit: label,
		condition: line,
		/** A value for which the condition is true. It is run when the student reveals the solution. */
		solution: label,
		/** For "find the largest" or "smallest": the condition must be true for the value, and false one step further. */
		step: z.number().positive().nullable(),
		/** The end of the slider, if that is below the parameter's greatest value. */
		sliderMax: z.number().optional(),
		/** Template for the result displayed next to each tested value, such as `{errors} errors`. */
		shows: markdown,
		hints: list(markdown, 5),
		remarks,
		feedback: markdown,
	}),
	/**
	 * A programming exercise. The student's code replaces `file`, one of the lab's attached program files, whose own text
	 * is the starter code. Its runs are independent of the lesson's run.
	 */
	z.strictObject({
		kind: z.literal("program"),
		...questionFields,
		lab: labSetup.lab,
		variant: labSetup.variant,
		parameters: labSetup.parameters,
		seed: runFields.seed,
		file: label,
		hints: list(markdown, 5),
		/** The same exercise in a second language, which the student may choose. Its lab runs its file instead. */
		alternative: z.strictObject({ lab: labSetup.lab, file: label, hints: list(markdown, 5) }).optional(),
		feedback: markdown,
		/** A stage that is assigned only when it is chosen, and is never the default. Assignments lack this field. */
		isOptional: z.literal(true).optional(),
		/** Without them, a program gets all of its points or none. */
		levels: list(level, levelLimits.levels)
			.refine(endsWithFullTest, "expected the full test as the last of at least two levels, with a weight")
			.optional(),
	}),
	/** Shows a second run, with the same seed, next to the current one. */
	z.strictObject({ kind: z.literal("compare"), button: label, ...runFields, heading: markdown }),
	walkthroughBlock,
	/** An aside, such as "Textbook and reality". */
	z.strictObject({ kind: z.literal("note"), title: label, text: markdown }),
]);

const step = z.strictObject({
	heading: markdown,
	/** Part of the extra steps for students who have time left. */
	isOptional: z.boolean(),
	blocks: list(lessonBlock, lessonLimits.blocks),
});

/** The fields that the start page shows. */
export const lessonSummary = z.strictObject({
	id,
	/** Language of the text: `en`, `de`. */
	language: text(35),
	title: label,
	minutes: z.int().min(1).max(600),
	/** Groups lessons on the start page. */
	chapter: label,
	/** Position in the recommended order of lessons. */
	number: z.int().min(1).max(1_000).nullable(),
	/** One sentence for the start page. */
	summary: markdown,
	/** The number of required steps. */
	steps: z.int().min(1).max(lessonLimits.steps),
});

export const lesson = z.strictObject({
	...lessonSummary.shape,
	/** Learning objectives, displayed under "You will be able to". */
	goals: list(markdown, 10),
	/** A review question from an earlier lesson, asked before the first step. */
	earlier: z
		.strictObject({ lesson: id, title: label, question: earlierQuestion, pictures: picturesSchema.optional() })
		.nullable(),
	/** Definitions of the clickable terms. */
	terms: z.record(label, markdown),
	steps: list(step, lessonLimits.steps).min(1),
	/**
	 * The summary displayed after the last required step; `called` lists the technical terms. Without a recap, `goals`
	 * and `terms` are displayed.
	 */
	recap: z.strictObject({ learned: list(markdown, 10), called: list(label, 10), realSystem: markdown }).optional(),
	/** The note for the lecture, on the summary page. `rule` is pseudocode, shown as typed. Not in assignments. */
	lecture: z.strictObject({ names: markdown, assumes: markdown, rule: markdown, reference: markdown }).optional(),
	/** What to try in the free play of a lab, on the summary page. Not in assignments. */
	experiment: z
		.strictObject({ text: markdown, lab: labSetup.lab, variant: labSetup.variant, parameters: labSetup.parameters })
		.optional(),
	/** Texts of the lab files in the lesson's folder, with their program files attached, by the id that its runs use. */
	labs: z.record(id, text(lessonLimits.labChars)).optional(),
	/** The pictures that its texts use. An assignment stores them once for all cases instead. */
	pictures: picturesSchema.optional(),
	/** How work on earlier editions carries over. */
	history: lessonHistory.optional(),
});

export type Lesson = Infer<typeof lesson>;
export type LessonSummary = Infer<typeof lessonSummary>;
export type LessonStep = Lesson["steps"][number];
export type LessonBlock = LessonStep["blocks"][number];
export type BlockOf<Kind extends LessonBlock["kind"]> = Extract<LessonBlock, { readonly kind: Kind }>;
export type EventBreakpoint = Infer<typeof eventBreakpoint>;
export type Remark = Infer<typeof remark>;
export type Question = Infer<(typeof questions)[number]>;
export type EarlierQuestion = Infer<typeof earlierQuestion>;

export const remarksOf = (block: LessonBlock): readonly Remark[] => ("remarks" in block ? (block.remarks ?? []) : []);

/** The condition at which the block's run pauses, if it has one. */
export const pauseConditionOf = (block: LessonBlock): string | null =>
	"waitFor" in block && block.waitFor?.kind === "condition" ? block.waitFor.condition : null;
