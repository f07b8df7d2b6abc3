/**
 * Schemas that let an action log outlive edits of its lesson: the stamps that say what an action refers to, and what a
 * lesson records about its earlier editions. All are stored formats. Pure.
 */
import { type Infer, list, text, z } from "../../../shared/encoding/schema.ts";
import { optionLimits } from "../option.ts";

export const layoutLimits = { steps: 40, blocks: 40 } as const;
export const edition = z.int().min(1).max(1_000_000);

/** Of the text of an option, an item or a heading. */
const digest = z.string().regex(/^[0-9a-f]{12}$/);
export const contentId = digest;
export const digests = list(digest, optionLimits.options);
const blockKey = text(80);

/** A question's kind, and the number or id of the edition that replaced it, if one did: `choice`, `number 3`. */
export const asked = text(20);

/** Identifies a step by the names of its questions, and by its heading. */
export const stepStamp = z.strictObject({ heading: digest, questions: list(blockKey, layoutLimits.blocks) });
export type StepStamp = Infer<typeof stepStamp>;

/** Identifies a block without a name: the number of blocks of its kind before it in its step. */
export const placeStamp = z.strictObject({ step: stepStamp, index: z.int().min(0).max(layoutLimits.blocks) });
export type PlaceStamp = Infer<typeof placeStamp>;

/** What the positions in an action mean in one edition of a lesson. */
export const layout = z.strictObject({
	/** `blocks` has the keys of the blocks that take input. */
	steps: list(z.strictObject({ heading: digest, blocks: list(blockKey, layoutLimits.blocks) }), layoutLimits.steps),
	questions: z.record(blockKey, z.strictObject({ asked, options: digests })),
});
export type Layout = Infer<typeof layout>;

export const lessonHistory = z.strictObject({
	/** For a translation: the layout of the original, whose digests its options and steps take by position. */
	original: layout.optional(),
	/** The edition that actions without stamps refer to. By default, this one. */
	unstamped: layout.optional(),
	/** By question: for the digest of each earlier wording of an option, that of its present wording. */
	formerOptions: z.record(blockKey, z.record(digest, digest)).optional(),
	formerHeadings: z.record(digest, digest).optional(),
	/** By question: the edition that last replaced it. Answers from before that edition do not count for it. */
	replaced: z.record(blockKey, edition).optional(),
	/** Like `replaced`, by content, because two computers can each make an edition with that number. */
	replacementIds: z.record(blockKey, contentId).optional(),
	/** All editions have the same runs in the same order, so keys such as `wait:2` need no stamp. */
	hasFixedRuns: z.literal(true).optional(),
	/** In an assignment: the edition that last changed this lesson. */
	edition: edition.optional(),
});
export type LessonHistory = Infer<typeof lessonHistory>;

/** Names come from files, so `constructor` must not find the prototype's. */
export function ownValue<Value>(record: Readonly<Record<string, Value>> | undefined, key: string): Value | undefined {
	return record !== undefined && Object.hasOwn(record, key) ? record[key] : undefined;
}
