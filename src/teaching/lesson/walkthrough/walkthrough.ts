/**
 * Schemas of a walkthrough: the stored block, which names events of a run by selectors, and the moments that those
 * selectors find in one run. Pure.
 */
import { type Infer, list, nodeIndex, text, timeUs, z } from "../../../shared/encoding/schema.ts";
import { option, optionLimits } from "../option.ts";

export const walkthroughLimits = {
	sentences: 12,
	/** Per sentence. */
	selectors: 6,
	/** Per sentence. */
	marks: 200,
	labelChars: 80,
} as const;

const label = text(walkthroughLimits.labelChars);

/** Asked before a sentence and its events are revealed. It has one right option, and its answer is not saved. */
const question = z.strictObject({ text: text(1_000), options: list(option, optionLimits.options) });
export type WalkthroughQuestion = Infer<typeof question>;

export const walkthroughBlock = z.strictObject({
	kind: z.literal("walkthrough"),
	title: text(200),
	/** The service whose state is drawn under the arrows, or `topology`. */
	view: text(200),
	/** Nodes that are not drawn. Selectors ignore their events. */
	hide: list(text(200), 50),
	/** Adds the space-time diagram below the drawing. */
	hasTimeline: z.literal(true).optional(),
	/** Draws only the nodes that take part in one of the events. */
	drawsOnlyInvolved: z.boolean(),
	afterUs: timeUs,
	/** Looks at the second run of the preceding comparison. */
	isOfComparedRun: z.boolean(),
	sentences: list(
		z.strictObject({
			/** Markdown. `$name` stands for what the selectors have bound to that name. */
			text: text(1_000),
			/** Not in assignments. */
			question: question.optional(),
			events: list(z.strictObject({ selector: text(1_000), label }), walkthroughLimits.selectors).min(1),
		}),
		walkthroughLimits.sentences,
	).min(1),
});
export type WalkthroughBlock = Infer<typeof walkthroughBlock>;

/** `id` is the index of the event in the log; for a message, that of its send event. */
const markFields = { id: z.int().min(0), node: nodeIndex, label };

/** What is drawn for an event that a selector has found. */
const mark = z.discriminatedUnion("kind", [
	z.strictObject({
		kind: z.literal("message"),
		...markFields,
		to: nodeIndex,
		isReply: z.boolean(),
		/** When it arrives or is lost. Null if it is still in transit at the end of the run. */
		endUs: timeUs.nullable(),
		isLost: z.boolean(),
		/** It was lost because a link on its way was down. */
		isCutOff: z.boolean().optional(),
	}),
	z.strictObject({ kind: z.literal("timer"), ...markFields, firesUs: timeUs }),
	z.strictObject({ kind: z.literal("state"), ...markFields }),
]);
export type Mark = Infer<typeof mark>;

export const foundWalkthrough = z.strictObject({
	/** The time of the first event, or of its send if it is a message. */
	startUs: timeUs,
	/** One for each sentence. The run is shown with all events up to and including `atUs`. */
	moments: list(
		z.strictObject({ atUs: timeUs, marks: list(mark, walkthroughLimits.marks) }),
		walkthroughLimits.sentences,
	),
	/** What each name, such as `$candidate`, stands for. */
	names: z.record(text(1_000), label),
});
export type FoundWalkthrough = Infer<typeof foundWalkthrough>;
export type Moment = FoundWalkthrough["moments"][number];

/** The text, options and feedback of a question. */
export const questionTexts = (question: WalkthroughQuestion | undefined): readonly string[] =>
	question === undefined ? [] : [question.text, ...question.options.flatMap(({ text, feedback }) => [text, feedback])];

export const namePattern = /\$[a-z][A-Za-z0-9]*/g;
