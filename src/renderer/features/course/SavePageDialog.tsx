/** Saves the one-file page with the course inside, after listing the items that the page cannot run. */
import { type ReactElement, useEffect, useState } from "react";
import type { CallReply } from "../../../application/contract/calls.ts";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { strings } from "../../strings.ts";
import type { CoursePlanner } from "./state/course-planner.ts";

const labels = strings.coursePlan;

interface SavePageProps {
	readonly planner: CoursePlanner;
	readonly course: string;
	onClose(): void;
}

export function SavePageDialog({ planner, course, onClose }: SavePageProps): ReactElement {
	const app = useApp();
	const [check, setCheck] = useState<CallReply<"coursePlans.checkPage">>();
	const [areAnswersOff, setAnswersOff] = useState(true);
	useEffect(() => void app.attempt(app.client.call("coursePlans.checkPage", { course })).then(setCheck), [app, course]);
	const save = (): void => {
		onClose();
		void planner.save(course, { areAnswersOff });
	};
	return (
		<Dialog title={labels.page.title} onClose={onClose}>
			<p>{labels.page.about}</p>
			<ul aria-live="polite">
				{check?.findings.map(({ message }) => (
					<li key={message} className="course-line tone-warning">
						{message}
					</li>
				))}
			</ul>
			<label className="choice">
				<input type="checkbox" checked={areAnswersOff} onChange={({ target }) => setAnswersOff(target.checked)} />
				<span>{labels.page.answersOff}</span>
			</label>
			<div className="dialog-foot">
				<button type="button" className="button primary" disabled={check === undefined} onClick={save}>
					{labels.page.save}
				</button>
			</div>
		</Dialog>
	);
}
