/** Shows the answers of a hand-in that was opened as a file, and offers its student to continue with them. */
import type { ReactElement } from "react";
import type { HandInView } from "../../../contract/progress-calls.ts";
import { continueWithFile } from "../../app/continue-with-file.ts";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { PlainText } from "../../parts/PlainText.tsx";
import { strings } from "../../strings.ts";

const labels = strings.learner;

export function HandInDialog({
	session,
	handIn,
}: {
	readonly session: string;
	readonly handIn: HandInView;
}): ReactElement {
	const app = useApp();
	const { title, student, answers } = handIn;
	const close = (): void => app.openDialog(null);
	return (
		<Dialog title={labels.handInTitle(title)} onClose={close}>
			<p>
				<strong>{labels.student(student.name, student.number)}</strong>
			</p>
			<p>{answers.length === 0 ? labels.noAnswers : labels.handInHint}</p>
			<dl className="hand-in-answers is-saved">
				{[...answers.entries()].map(([position, { question, answer }]) => (
					<div key={position}>
						<dt>
							<PlainText text={question} />
						</dt>
						<dd>{answer}</dd>
					</div>
				))}
			</dl>
			<div className="dialog-foot">
				<button type="button" className="button" onClick={close}>
					{labels.onlyLook}
				</button>
				<button type="button" className="button primary" onClick={() => void continueWithFile(app, { session })}>
					{labels.continueAs(student.name)}
				</button>
			</div>
		</Dialog>
	);
}
