/** The position in an open walkthrough, and the answers to its questions. Both are local to this tab. Pure. */
import type { ResolvedWalkthrough } from "../../../../teaching/lesson/walkthrough/resolve.ts";
import type { WalkthroughBlock } from "../../../../teaching/lesson/walkthrough/walkthrough.ts";

export interface Walk extends ResolvedWalkthrough {
	/** Of the block, in the action log. */
	readonly key: string;
	readonly block: WalkthroughBlock;
	/** Into `moments`: the one that is drawn. It is -1 while the first sentence's question is open. */
	readonly index: number;
	/** The question of the sentence after `index` is open. */
	readonly isAsking: boolean;
	/** The chosen option by sentence; null for a skipped question. */
	readonly answers: ReadonlyMap<number, number | null>;
}

/** Goes to a sentence, or to the first unanswered question on the way. Going on from an open question skips it. */
export function moveWalk(walk: Walk, to: number): Walk {
	const isSkipping = walk.isAsking && to > walk.index;
	const answers = isSkipping ? new Map(walk.answers).set(walk.index + 1, null) : walk.answers;
	const asked = walk.questions.findIndex((question, index) => question !== null && index <= to && !answers.has(index));
	return { ...walk, answers, index: asked < 0 ? to : asked - 1, isAsking: asked >= 0 };
}

export const beginWalk = (walk: Omit<Walk, "index" | "isAsking" | "answers">): Walk =>
	moveWalk({ ...walk, index: -1, isAsking: false, answers: new Map() }, 0);

/** Answers the open question, and reveals its sentence. */
export function answerWalk(walk: Walk, option: number): Walk {
	const index = walk.index + 1;
	return { ...walk, index, isAsking: false, answers: new Map(walk.answers).set(index, option) };
}

/** The index of the sentence that the student is at, whether it is revealed or its question is open. */
export const walkPosition = ({ index, isAsking }: Walk): number => index + Number(isAsking);

export const walkTimeUs = ({ moments, index, startUs }: Walk): number =>
	moments[index]?.atUs ?? Math.max(0, startUs - 1);

export const isAtLastMoment = ({ moments, index }: Walk): boolean => index === moments.length - 1;
