/** Makes a generated sentence follow its check's condition while that is typed in the lab's text. */
import { EditorState, type Extension } from "@codemirror/state";
import { followCheckSentences } from "../../../../lab-editor/edits/check-edits.ts";
import { Draft } from "../../../../lab-editor/edits/draft.ts";
import { Refusal } from "../../../../lab-editor/edits/refusal.ts";
import type { Catalogue, Outline } from "../../../../lab-editor/model.ts";

/** @param lastOutline that of the last readable text before the keystroke */
export function followSentences(catalogue: Catalogue, lastOutline: () => Outline | null): Extension {
	return EditorState.transactionFilter.of((transaction) => {
		const outline = lastOutline();
		const isTyped = transaction.docChanged && (transaction.isUserEvent("input") || transaction.isUserEvent("delete"));
		if (!isTyped || outline === null) return transaction;
		if (!transaction.newDoc.lineAt(transaction.newSelection.main.head).text.includes("expression")) return transaction;
		try {
			const draft = new Draft(transaction.newDoc.toString());
			followCheckSentences(draft, outline.data, catalogue);
			return [transaction, { changes: draft.changes, sequential: true }];
		} catch (error) {
			// The text is not readable yet.
			if (error instanceof Refusal) return transaction;
			throw error;
		}
	});
}
