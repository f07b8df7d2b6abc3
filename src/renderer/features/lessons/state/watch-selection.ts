/** Turns what the student selects in the drawing into input for an open `select` block. */
import type { AnswerInput } from "../../../../teaching/lesson/progress/action-log.ts";
import type { BlockProgress } from "../../../../teaching/lesson/progress/progress.ts";
import { expectedKind, formatSelected } from "../../../../teaching/lesson/progress/selection.ts";
import type { Store } from "../../../state/store.ts";
import { currentInput, type LessonState } from "./lesson-state.ts";

/** An element of the wrong kind is no input; it sets `missedClick`. @returns a function that stops watching */
export function watchSelection(
	store: Store<LessonState>,
	target: BlockProgress,
	onInput: (input: AnswerInput) => void,
): () => void {
	const { block } = target;
	const controller = store.get().run?.controller;
	if (controller === undefined || block.kind !== "select") return () => {};
	if (currentInput(store.get(), target).text === "") void controller.selection.select(null);
	let lastSelection = controller.state.selection;
	return controller.store.subscribe(() => {
		const { selection } = controller.state;
		if (selection === lastSelection) return;
		lastSelection = selection;
		if (selection?.kind !== "node" && selection?.kind !== "link" && selection?.kind !== "event") return;
		const expected = expectedKind(block.condition, controller.plan) ?? selection.kind;
		if (selection.kind !== expected) {
			store.set({ missedClick: { kind: "wrongKind", selected: selection.kind, expected } });
			return;
		}
		if (store.get().isAssigned) store.set({ missedClick: null });
		onInput({ chosen: [], text: formatSelected(selection, controller.plan) });
	});
}
