/** Computes the layout of a lesson, and stamps actions with the digests of what their positions refer to. Pure. */

import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { codeDigest } from "../exercise.ts";
import type { Lesson, LessonBlock } from "../lesson.ts";
import type { ActionLog, LessonAction } from "../progress/action-log.ts";
import { earlierQuestionKey } from "../progress/earlier-question.ts";
import type { LessonCase } from "../progress/progress.ts";
import { isQuestion, kindOf } from "../questions/question-kinds.ts";
import { type Layout, type LessonHistory, ownValue, type StepStamp } from "./history.ts";

const digestChars = 12;

export const contentIdOf = (value: unknown): string => codeDigest(canonicalJson(value)).slice(0, digestChars);

/** Ignores line breaks. Equal texts get different digests, in their order. */
export function digestTexts(texts: readonly string[]): readonly string[] {
	const normalised = texts.map((text) => text.normalize("NFC").replaceAll(/\s+/g, " ").trim());
	return normalised.map((text, index) => {
		const repeatCount = normalised.slice(0, index).filter((other) => other === text).length;
		return codeDigest(`${repeatCount} ${text}`).slice(0, digestChars);
	});
}

/** The options of a question, or the items or operations to order. */
export function optionTexts(block: LessonBlock): readonly string[] {
	if (isQuestion(block)) return kindOf(block).options?.(block) ?? [];
	return block.kind === "predict" ? block.options.map(({ text }) => text) : [];
}

export type NamedBlock = Extract<LessonBlock, { readonly id: string }>;

/** By their keys in an action log, including the question that is repeated from an earlier lesson. */
export function namedBlocks({ earlier, steps }: Pick<Lesson, "earlier" | "steps">): ReadonlyMap<string, NamedBlock> {
	const own = steps.flatMap(({ blocks }) => blocks.filter((block) => "id" in block));
	const named = new Map<string, NamedBlock>(own.map((block) => [block.id, block]));
	if (earlier !== null) named.set(earlierQuestionKey(earlier.question), earlier.question);
	return named;
}

/** For each step, the key of each block in an action log: its id, or its kind and ordinal, such as `run:2`. */
export function blockKeys(
	steps: readonly { readonly blocks: readonly LessonBlock[] }[],
): readonly (readonly string[])[] {
	const counts = new Map<string, number>();
	const keyOf = (block: LessonBlock): string => {
		if ("id" in block) return block.id;
		const ordinal = (counts.get(block.kind) ?? 0) + 1;
		counts.set(block.kind, ordinal);
		return `${block.kind}:${ordinal}`;
	};
	return steps.map(({ blocks }) => blocks.map(keyOf));
}

/** The kind in a key such as `run:2`; null for a name. */
export const kindInKey = (key: string): string | null => (key.includes(":") ? key.slice(0, key.indexOf(":")) : null);

const passiveKinds: readonly (string | null)[] = ["text", "note", "show", "result"];
const layouts = new WeakMap<Lesson, Layout>();

function computeLayout(lesson: Lesson): Layout {
	const headings = digestTexts(lesson.steps.map(({ heading }) => heading));
	const steps = blockKeys(lesson.steps).map((keys, index) => ({
		heading: headings[index] as string,
		blocks: keys.filter((key) => !passiveKinds.includes(kindInKey(key))),
	}));
	const questions = [...namedBlocks(lesson)].map(([key, block]) => {
		const replacedIn = ownValue(lesson.history?.replacementIds, key) ?? ownValue(lesson.history?.replaced, key);
		const asked = replacedIn === undefined ? block.kind : `${block.kind} ${replacedIn}`;
		// The positions in a written answer are the criteria that the student has ticked.
		const texts = block.kind === "write" ? block.criteria : optionTexts(block);
		return [key, { asked, options: digestTexts(texts) }] as const;
	});
	return { steps, questions: Object.fromEntries(questions) };
}

export function layoutOf(lesson: Lesson): Layout {
	const layout = lesson.history?.original ?? layouts.get(lesson) ?? computeLayout(lesson);
	layouts.set(lesson, layout);
	return layout;
}

/**
 * Gives a translation the history of its original, and the original's digests by position, so that work continues in
 * any language. If the numbers of steps, or of a question's options, differ, these keep their own digests.
 */
export function asTranslationOf(original: Lesson, translation: Lesson): Lesson {
	const source = layoutOf(original);
	const own = computeLayout({ ...translation, history: original.history });
	const hasSameSteps = source.steps.length === own.steps.length;
	const steps = own.steps.map(({ heading, blocks }, index) => ({
		heading: (hasSameSteps ? source.steps[index]?.heading : undefined) ?? heading,
		blocks,
	}));
	const questions = Object.entries(own.questions).map(([key, question]) => {
		const options = ownValue(source.questions, key)?.options;
		return [key, options?.length === question.options.length ? { ...question, options } : question] as const;
	});
	const layout = { steps, questions: Object.fromEntries(questions) };
	return { ...translation, history: { ...original.history, original: layout } };
}

export function stampStep({ steps }: Layout, index: number): StepStamp | undefined {
	const step = steps[index];
	return step && { heading: step.heading, questions: step.blocks.filter((key) => kindInKey(key) === null) };
}

/** The keys of a step's blocks of one kind, among those without a name. */
export const keysOfKind = ({ steps }: Layout, step: number, kind: string | null): readonly string[] =>
	steps[step]?.blocks.filter((key) => kindInKey(key) === kind) ?? [];

function stampPlace(layout: Layout, key: string): { readonly step: StepStamp; readonly index: number } | undefined {
	const stepIndex = layout.steps.findIndex(({ blocks }) => blocks.includes(key));
	const step = stampStep(layout, stepIndex);
	return step && { step, index: keysOfKind(layout, stepIndex, kindInKey(key)).indexOf(key) };
}

/** A position that the question does not have gets a digest that matches no option. */
const unknownOption = "0".repeat(digestChars);

/** Adds the stamps for positions in this layout. Leaves the action as it is if the layout lacks its target. */
export function stampAction(
	action: LessonAction,
	layout: Layout,
	{ hasFixedRuns, edition }: LessonHistory,
): LessonAction {
	switch (action.kind) {
		case "draft":
		case "answer":
		case "vote": {
			const question = ownValue(layout.questions, action.block);
			if (question === undefined) return action;
			const positions = action.kind === "vote" ? [...question.options.keys()] : action.chosen;
			const options = positions.map((position) => question.options[position] ?? unknownOption);
			return { ...action, stamp: { asked: question.asked, options, ...(edition && { edition }) } };
		}
		case "next":
		case "back": {
			const step = stampStep(layout, action.to);
			const previous = action.kind === "next" ? stampStep(layout, action.to - 1) : undefined;
			return step === undefined ? action : { ...action, stamp: { step, ...(previous && { previous }) } };
		}
		case "run":
		case "command":
		case "advance":
		case "skip":
		case "reveal":
		case "reopen": {
			const stamp = hasFixedRuns || kindInKey(action.block) === null ? undefined : stampPlace(layout, action.block);
			return stamp === undefined ? action : { ...action, stamp };
		}
		case "restart": {
			const unnamed = hasFixedRuns ? [] : action.blocks.filter((key) => kindInKey(key) !== null);
			const stamp = unnamed.flatMap((key) => stampPlace(layout, key) ?? []);
			return stamp.length === 0 || stamp.length < unnamed.length ? action : { ...action, stamp };
		}
		default:
			return action;
	}
}

export const isStamped = (action: LessonAction): boolean => "stamp" in action;

/** The latest edition of an assignment in which the student has given input. */
export const latestEditionIn = (log: ActionLog): number =>
	log.reduce((latest, action) => Math.max(latest, ("chosen" in action && action.stamp?.edition) || 1), 1);

/**
 * The actions as they are stored. Positions are enough in an assigned lesson that was never corrected, because every
 * correction records their layout. Earlier releases can then read and mark the work.
 */
export function stampActions({ lesson, isAssigned }: Omit<LessonCase, "seed">, actions: ActionLog): ActionLog {
	if (isAssigned && lesson.history === undefined) return actions;
	return actions.map((action) => stampAction(action, layoutOf(lesson), lesson.history ?? {}));
}

/** Records what the log's unstamped positions mean today, if the lesson does not say so. Otherwise empty. */
export function buildPinActions(lessonCase: Omit<LessonCase, "seed">, log: ActionLog): ActionLog {
	const { lesson, isAssigned } = lessonCase;
	if (isAssigned || lesson.history?.unstamped !== undefined || log.some(({ kind }) => kind === "pin")) return [];
	const unstamped = log.filter((action) => !isStamped(action));
	const hasPositions = stampActions(lessonCase, unstamped).some((each) => isStamped(each) || each.kind === "restore");
	return hasPositions ? [{ kind: "pin", stamp: layoutOf(lesson) }] : [];
}
