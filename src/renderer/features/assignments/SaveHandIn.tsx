/** Saves the file to hand in, and says whether the last one is up to date and what to do with it. */

import { Download, LoaderCircle } from "lucide-react";
import { type ReactElement, useState } from "react";
import { describeAttachments } from "../../../shared/session/attachment-text.ts";
import type { Assignment } from "../../../teaching/assignment/assignment.ts";
import { isDesktop } from "../../connection/transport.ts";
import { useApp } from "../../parts/context.ts";
import { strings } from "../../strings.ts";
import type { AssignedWork, Learner } from "../learners/state/learner.ts";
import { useHandInStatuses } from "../learners/use-hand-in-statuses.ts";
import { loadHandIn } from "./state/hand-in-content.ts";
import { describeHandIn, digestWork } from "./state/hand-in-status.ts";

const labels = strings.assignment;

export interface AssignmentWorkProps {
	readonly assignment: Assignment;
	readonly work: AssignedWork;
	readonly learner: Learner;
}

export function SaveHandIn({ assignment, work, learner }: AssignmentWorkProps): ReactElement {
	const app = useApp();
	const [isSaving, setSaving] = useState(false);
	const [advice, setAdvice] = useState("");
	const status = useHandInStatuses(learner)?.get(work.work);
	const save = async (): Promise<void> => {
		// Read again: another tab may have added answers.
		const { request } = await loadHandIn(app, assignment, work);
		const logs = request.lessons.map(({ log }) => log);
		const digest = await digestWork(app.client, { learner: learner.id, student: work.student }, logs);
		const { file, missingSessions, attachmentNames } = await app.client.call("assignments.handIn", request);
		if (missingSessions > 0) app.notify("warning", labels.notesMissing);
		const contents = describeAttachments(labels.handInSubject, attachmentNames);
		if (contents !== null) app.notify("warning", contents);
		const outcome = await app.save(file.ticket);
		if (outcome !== "saved" && outcome !== "download") return;
		await app.learners.recordHandIn({ learner: learner.id, work: work.work, digest });
		setAdvice(outcome === "download" ? labels.sendDownload(file.name) : labels.sendFile);
	};
	const saveOnce = async (): Promise<void> => {
		if (isSaving) return;
		setSaving(true);
		await app.attempt(save());
		setSaving(false);
	};
	const savedTone = isDesktop() ? "tone-good" : undefined;
	return (
		<>
			<button type="button" className="button primary" aria-busy={isSaving} onClick={() => void saveOnce()}>
				{isSaving ? <LoaderCircle className="turning" aria-hidden="true" /> : <Download aria-hidden="true" />}{" "}
				{isSaving ? labels.creatingFile : labels.handIn}
			</button>
			<p role="status">
				{status === undefined ? (
					labels.handInHint
				) : (
					<strong className={status.hasChanged ? "tone-warning" : savedTone}>{describeHandIn(status)}</strong>
				)}{" "}
				{status?.hasChanged === false && advice}
			</p>
		</>
	);
}
