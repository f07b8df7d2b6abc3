/**
 * Reads an action log from any editions of a lesson as work on the present one. Stamps become today's positions, so the
 * lesson engine knows nothing of editions. The log itself never changes, and the result does not depend on which
 * editions the student has opened. Pure.
 */

import type { Lesson } from "../lesson.ts";
import type { ActionLog, ActionOf, AnswerInput, LessonAction } from "../progress/action-log.ts";
import { earlierStepIndex } from "../progress/earlier-question.ts";
import { foldLog, isEmptyInput, type LessonWork } from "../progress/lesson-work.ts";
import { format1Order } from "../shuffle.ts";
import { requiredStepCount } from "../step-count.ts";
import { type Layout, type LessonHistory, ownValue, type PlaceStamp, type StepStamp } from "./history.ts";
import { isStamped, keysOfKind, kindInKey, layoutOf, stampAction, stampStep } from "./layout.ts";

/** The student's last input for a question, which no longer counts for it. */
export interface OutdatedAnswer {
	/** `options`: a chosen option is gone, or the items to order have changed. */
	readonly reason: "options" | "replaced";
	/** What the student typed, if anything. */
	readonly text: string;
}

export interface ResolvedWork extends LessonWork {
	/** By block key. */
	readonly outdated: ReadonlyMap<string, OutdatedAnswer>;
	/** The same, but a draft of a new answer does not remove an entry. */
	readonly formerAnswers: ReadonlyMap<string, OutdatedAnswer>;
	/** The number of leading steps that lie behind the student. In a finished lesson, all required steps do. */
	readonly passedStepCount: number;
	/** Those of them that the student has never completed, because an edition added or moved them. */
	readonly missedSteps: readonly number[];
	/** The student has gone to the extra part without finishing the required steps, which are then among the missed. */
	readonly hasSkippedAhead?: true;
}

/** The index of the step with one of the stamp's questions, or else with its heading. */
export function findStep(lesson: Lesson, { heading, questions }: StepStamp): number | undefined {
	const { steps } = layoutOf(lesson);
	const byQuestion = questions.map((name) => steps.findIndex(({ blocks }) => blocks.includes(name)));
	const headings = [heading, ownValue(lesson.history?.formerHeadings, heading)];
	const byHeading = headings.map((digest) => steps.findIndex((step) => step.heading === digest));
	// If the step's questions are now in several steps, its heading chooses among them.
	const agreed = byHeading.filter((index) => byQuestion.includes(index));
	return [...agreed, ...byQuestion, ...byHeading].find((index) => index >= 0);
}

/** The present position of each option; -1 for one that is gone. */
export function findOptions(lesson: Lesson, key: string, digests: readonly string[]): readonly number[] {
	const options = ownValue(layoutOf(lesson).questions, key)?.options ?? [];
	const former = ownValue(lesson.history?.formerOptions, key);
	return digests.map((digest) => options.indexOf(options.includes(digest) ? digest : (ownValue(former, digest) ?? "")));
}

type Input = ActionOf<"draft" | "answer">;

class Resolver {
	readonly formerAnswers = new Map<string, OutdatedAnswer & { asked: string | undefined; hasNewDraft?: true }>();
	readonly completedSteps = new Set<number>();
	/** Unlike `LessonWork.isDone`, this is reset by `repeat`. */
	isFinished = false;
	/** The furthest step with input, which an edition may have moved beyond the steps that were opened. */
	workedStep = earlierStepIndex;
	/** The steps that were opened in their turn, as opposed to by a jump. */
	readonly #openedSteps = new Set<number>();
	#shownStep: number | undefined;
	/** The replaced questions that have input for their present form. */
	readonly #answeredAgain = new Set<string>();
	readonly #lesson: Lesson;
	readonly #history: LessonHistory;
	readonly #layout: Layout;
	readonly #unstamped: Layout;

	constructor(lesson: Lesson, log: ActionLog) {
		this.#lesson = lesson;
		this.#history = lesson.history ?? {};
		this.#layout = layoutOf(lesson);
		this.#unstamped = this.#history.unstamped ?? log.find((action) => action.kind === "pin")?.stamp ?? this.#layout;
	}

	resolve(stored: LessonAction): ActionLog {
		// A log without stamps records no step as completed; all before the one that it opens are.
		if (stored.kind === "next" && !isStamped(stored)) this.#completeUnstampedSteps(stored.to);
		const action = isStamped(stored) ? stored : stampAction(stored, this.#unstamped, this.#history);
		switch (action.kind) {
			case "draft":
			case "answer":
				return this.#resolveInput(action);
			case "vote":
				return this.#resolveVote(action);
			case "next":
			case "back":
				return this.#resolveNavigation(action);
			case "run":
			case "command":
			case "advance":
			case "skip":
			case "reveal":
			case "reopen": {
				const block = this.#resolveKey(action.block, action.stamp);
				if (block !== undefined && action.kind === "command") this.#noteWork(block);
				return block === undefined ? [] : [{ ...action, block }];
			}
			case "restart": {
				for (const key of action.blocks) this.formerAnswers.delete(key);
				const stamps = [...(action.stamp ?? [])];
				const resolveKey = (key: string): string | undefined =>
					kindInKey(key) === null ? key : this.#resolveKey(key, stamps.shift());
				return [{ ...action, blocks: action.blocks.flatMap((key) => resolveKey(key) ?? []) }];
			}
			case "finish":
				this.#finish();
				return [action];
			case "repeat":
				this.formerAnswers.clear();
				this.isFinished = false;
				this.#openedSteps.clear();
				this.#shownStep = undefined;
				this.completedSteps.clear();
				this.workedStep = earlierStepIndex;
				return [action];
			case "restore":
				return [this.#resolveSnapshot(action)];
			default:
				return [action];
		}
	}

	/** `finish` names no step, and may come from any tab. A lesson of one step has no navigation. */
	#finish(): void {
		this.isFinished = true;
		if (this.#shownStep !== undefined) this.completedSteps.add(this.#shownStep);
		else if (this.#openedSteps.size === 0) this.#completeUnstampedSteps(1);
		for (const step of this.#openedSteps) this.completedSteps.add(step);
	}

	#findUnstampedStep(index: number): number | undefined {
		const stamp = stampStep(this.#unstamped, index);
		return stamp && findStep(this.#lesson, stamp);
	}

	#completeUnstampedSteps(endIndex: number): void {
		for (let index = 0; index < endIndex; index++)
			this.completedSteps.add(this.#findUnstampedStep(index) ?? earlierStepIndex);
	}

	#noteWork(key: string): void {
		const step = this.#layout.steps.findIndex(({ blocks }) => blocks.includes(key));
		this.workedStep = Math.max(this.workedStep, step);
		if (step >= 0 && this.#shownStep === undefined) this.#openedSteps.add(step);
	}

	#resolveKey(key: string, stamp: PlaceStamp | undefined): string | undefined {
		if (stamp === undefined) return key;
		const step = findStep(this.#lesson, stamp.step);
		return step === undefined ? undefined : keysOfKind(this.#layout, step, kindInKey(key))[stamp.index];
	}

	#resolveNavigation(action: ActionOf<"next" | "back">): ActionLog {
		if (action.stamp === undefined) return [action];
		const previous = action.stamp.previous && findStep(this.#lesson, action.stamp.previous);
		if (previous !== undefined) this.completedSteps.add(previous);
		// If the step is gone, the student goes on after the one that they have completed.
		const following = previous === undefined ? undefined : Math.min(previous + 1, this.#layout.steps.length - 1);
		const opened = findStep(this.#lesson, action.stamp.step);
		this.#shownStep = opened ?? earlierStepIndex;
		if (action.kind === "next") this.#openedSteps.add(this.#shownStep);
		const to = opened ?? following;
		return to === undefined ? [] : [{ ...action, to }];
	}

	/** The present positions of the input's options, or why it does not count. */
	#match({ block, chosen, stamp }: Input): AnswerInput["chosen"] | OutdatedAnswer["reason"] {
		const question = ownValue(this.#layout.questions, block);
		if (question === undefined) return chosen;
		// The edition that its positions refer to had no such question.
		if (stamp === undefined) return chosen.length === 0 ? chosen : "options";
		if (stamp.asked !== question.asked) return "replaced";
		const positions = findOptions(this.#lesson, block, stamp.options);
		if (question.asked.startsWith("write")) return positions.filter((position) => position >= 0);
		const isComplete = !question.asked.startsWith("order") || [0, question.options.length].includes(positions.length);
		const areDistinct = new Set(positions).size === new Set(stamp.options).size;
		return isComplete && areDistinct && !positions.includes(-1) ? positions : "options";
	}

	#resolveInput(action: Input): ActionLog {
		const { block, text } = action;
		const match = this.#match(action);
		const isEmpty = isEmptyInput(action);
		const former = this.formerAnswers.get(block);
		// Empty input withdraws an answer only if both are for the same edition of the question.
		if (isEmpty && former?.asked === action.stamp?.asked) this.formerAnswers.delete(block);
		if (typeof match === "string" && isEmpty) return [];
		// Input from a tab or file of an earlier edition must not displace an answer to the present question.
		if (match === "replaced" && this.#answeredAgain.has(block)) return [];
		this.#noteWork(block);
		if (typeof match !== "string") {
			if (!isEmpty && ownValue(this.#history.replaced, block) !== undefined) this.#answeredAgain.add(block);
			if (!isEmpty && former !== undefined) former.hasNewDraft = true;
			if (action.kind === "answer") this.formerAnswers.delete(block);
			return [{ ...action, chosen: match }];
		}
		this.formerAnswers.set(block, { reason: match, text, asked: action.stamp?.asked });
		// An attempt that the student had replaced must not become the answer again.
		return [{ kind: "restart", blocks: [block] }];
	}

	#resolveVote(action: ActionOf<"vote">): readonly ActionOf<"vote">[] {
		const question = ownValue(this.#layout.questions, action.block);
		if (question === undefined) return [action];
		if (action.stamp?.asked !== question.asked) return [];
		const positions = findOptions(this.#lesson, action.block, action.stamp.options);
		if (positions.every((position, index) => position === index)) return [action];
		const move = (counts: readonly number[]): readonly number[] =>
			question.options.map((_, position) => counts[positions.indexOf(position)] ?? 0);
		return [{ ...action, votes: action.votes.map(move) }];
	}

	#resolveSnapshot(snapshot: ActionOf<"restore">): ActionOf<"restore"> {
		this.#completeUnstampedSteps(snapshot.reached);
		this.#openedSteps.add(this.#findUnstampedStep(snapshot.reached) ?? earlierStepIndex);
		if (snapshot.isDone) this.#finish();
		if (this.#unstamped === this.#layout) return snapshot;
		const stamp = <Action extends LessonAction>(action: Action): Action =>
			stampAction(action, this.#unstamped, this.#history) as Action;
		const answers = Object.entries(snapshot.answers).flatMap(([block, answer]) => {
			const question = ownValue(this.#unstamped.questions, block);
			const isInitialOrder = question?.asked === "order" && answer.isGiven && answer.chosen.length === 0;
			const chosen = isInitialOrder ? format1Order(question.options.length) : answer.chosen;
			const [action] = this.#resolveInput(stamp({ kind: "answer", block, chosen, text: answer.text }));
			return action?.kind === "answer" ? [[block, { ...answer, chosen: action.chosen }] as const] : [];
		});
		const hands = Object.entries(snapshot.hands)
			.flatMap(([block, votes]) => this.#resolveVote(stamp({ kind: "vote", block, votes })))
			.map(({ block, votes }) => [block, votes] as const);
		const moveStep = (index: number): number =>
			index >= this.#unstamped.steps.length
				? this.#layout.steps.length
				: (this.#findUnstampedStep(index) ?? earlierStepIndex);
		return {
			...snapshot,
			step: moveStep(snapshot.step),
			reached: moveStep(snapshot.reached),
			answers: Object.fromEntries(answers),
			hands: Object.fromEntries(hands),
		};
	}
}

export function resolveWork(lesson: Lesson, log: ActionLog): ResolvedWork {
	if (lesson.history === undefined && !log.some(isStamped)) {
		const work = foldLog(log);
		return { ...work, outdated: new Map(), formerAnswers: new Map(), passedStepCount: work.reached, missedSteps: [] };
	}
	const resolver = new Resolver(lesson, log);
	const work = foldLog(log.flatMap((action) => resolver.resolve(action)));
	const { formerAnswers, completedSteps, workedStep } = resolver;
	const outdated = new Map([...formerAnswers].filter(([, { hasNewDraft }]) => !hasNewDraft));
	const finishedCount = resolver.isFinished ? requiredStepCount(lesson.steps) : 0;
	// The first step opens without an action, after the opening question if there is one.
	const furthest = Math.max(workedStep, finishedCount - 1);
	const reached = furthest > 0 ? Math.max(work.reached, furthest) : work.reached;
	const passedStepCount = Math.max(finishedCount, completedSteps.has(reached) ? reached + 1 : reached);
	const missedSteps = [...lesson.steps.keys()].filter((index) => index < passedStepCount && !completedSteps.has(index));
	const hasSkippedAhead = !resolver.isFinished && lesson.steps[reached]?.isOptional === true;
	const resolved = { ...work, reached, outdated, formerAnswers, passedStepCount, missedSteps };
	return hasSkippedAhead ? { ...resolved, hasSkippedAhead } : resolved;
}
