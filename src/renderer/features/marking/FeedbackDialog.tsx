/** Dialog that saves the students' feedback pages, with or without the answers. */
import type { ReactElement } from "react";
import { Dialog } from "../../parts/Dialog.tsx";
import { strings } from "../../strings.ts";
import { AnswerRelease } from "./AnswerRelease.tsx";

const labels = strings.marking.feedback;

interface FeedbackDialogProps {
	onSave(): void;
	onClose(): void;
}

export function FeedbackDialog({ onSave, onClose }: FeedbackDialogProps): ReactElement {
	const save = (): void => {
		onClose();
		onSave();
	};
	return (
		<Dialog title={labels.title} onClose={onClose}>
			<p>{labels.contents}</p>
			<AnswerRelease />
			<div className="dialog-foot">
				<button type="button" className="button primary" onClick={save}>
					{labels.save}
				</button>
			</div>
		</Dialog>
	);
}
