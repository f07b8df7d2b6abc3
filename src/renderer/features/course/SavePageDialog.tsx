/** Saves a course as the one-file page or its SCORM package, after listing the items that the page cannot run. */
import { type ReactElement, useEffect, useState } from "react";
import type { CallReply } from "../../../application/contract/calls.ts";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { strings } from "../../strings.ts";
import type { CoursePlanner } from "./state/course-planner.ts";

const labels = strings.coursePlan;

export type PageTarget = "page" | "platform";

interface SavePageProps {
	readonly target: PageTarget;
	readonly planner: CoursePlanner;
	readonly course: string;
	onClose(): void;
}

export function SavePageDialog({ target, planner, course, onClose }: SavePageProps): ReactElement {
	const app = useApp();
	const [check, setCheck] = useState<CallReply<"coursePlans.checkPage">>();
	const [areAnswersOff, setAnswersOff] = useState(true);
	const [reportsCompletion = check?.reportsCompletion === true, setReportsCompletion] = useState<boolean>();
	useEffect(() => void app.attempt(app.client.call("coursePlans.checkPage", { course })).then(setCheck), [app, course]);
	const save = (): void => {
		onClose();
		void planner.save(course, { areAnswersOff, ...(target === "platform" && { platform: { reportsCompletion } }) });
	};
	return (
		<Dialog title={labels[target].title} onClose={onClose}>
			<p>{labels[target].about}</p>
			<ul aria-live="polite">
				{check?.findings.map(({ message }) => (
					<li key={message} className="course-line tone-warning">
						{message}
					</li>
				))}
			</ul>
			<label className="choice">
				<input type="checkbox" checked={areAnswersOff} onChange={(event) => setAnswersOff(event.target.checked)} />
				<span>{labels.answersOff}</span>
			</label>
			{target === "platform" && (
				<label className="choice">
					<input
						type="checkbox"
						checked={reportsCompletion}
						onChange={(event) => setReportsCompletion(event.target.checked)}
					/>
					<span>{labels.completion}</span>
				</label>
			)}
			<div className="dialog-foot">
				<button type="button" className="button primary" disabled={check === undefined} onClick={save}>
					{labels[target].save}
				</button>
			</div>
		</Dialog>
	);
}
