/** What the page displays for a `history` question. Pure. */
import { describeOperation, type HistoryProblem } from "../../../../teaching/lesson/consistency/history-block.ts";
import {
	findMistake,
	findValidOrder,
	isCompleteOrder,
	type OrderMistake,
	operationAt,
} from "../../../../teaching/lesson/consistency/orders.ts";
import { type Placement, placeInOrder, readPlacement } from "../../../../teaching/lesson/consistency/placement.ts";
import type { BlockProgress } from "../../../../teaching/lesson/progress/progress.ts";
import { currentInput, isRejected, type LessonState } from "../state/lesson-state.ts";
import { historyQuestionStrings as labels } from "./strings.ts";

export interface HistoryQuestionState {
	/** The student's, or the solution once it is revealed. */
	readonly placement: Placement;
	/** Set after a wrong order was checked, until it is edited. */
	readonly mistake: OrderMistake | undefined;
}

export function readQuestionState(
	state: LessonState,
	progress: BlockProgress,
	problem: HistoryProblem,
): HistoryQuestionState {
	if ((progress.status === "revealed" || progress.status === "skipped") && !state.isAssigned) {
		const order = findValidOrder(problem);
		const placement = { ...placeInOrder(problem, order ?? []), deniesOrder: order === undefined };
		return { placement, mistake: undefined };
	}
	const input = currentInput(state, progress);
	const placement = readPlacement(problem, input);
	// Moments from an earlier attempt would look like a part of the answer.
	if (placement.deniesOrder && progress.status !== "open")
		return { placement: { moments: new Map(), deniesOrder: true }, mistake: undefined };
	const hasWrongOrder = isRejected(state, progress) && !placement.deniesOrder && isCompleteOrder(problem, input.chosen);
	return { placement, mistake: hasWrongOrder ? findMistake(problem, input.chosen) : undefined };
}

export function describeMistake(problem: HistoryProblem, mistake: OrderMistake): string {
	const operation = operationAt(problem, mistake.operation);
	const text = describeOperation(operation);
	if (mistake.kind === "wrongRead") return labels.wrongRead(text, mistake.value);
	const predecessor = operationAt(problem, mistake.predecessor);
	// Moments cannot leave their bars in the linearizable model, so only causality orders different clients.
	return predecessor.client === operation.client && predecessor.start < operation.start
		? labels.ownOrder(operation.client, describeOperation(predecessor), text)
		: labels.cause(describeOperation(predecessor), text);
}
