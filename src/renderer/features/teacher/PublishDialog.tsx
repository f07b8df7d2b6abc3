/** Publishes a course or an assignment with all its corrections, by default in the form that it had last time. */
import { type ReactElement, useCallback, useState } from "react";
import type { CallReply } from "../../../contract/calls.ts";
import type { TeachingItem } from "../../../contract/teaching-calls.ts";
import { type Publication, publicationForms } from "../../../teaching/course/publication.ts";
import { isDesktop } from "../../connection/transport.ts";
import { ChangeDecisions, type Decisions } from "../../parts/ChangeDecisions.tsx";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { useRefresh } from "../../parts/use-refresh.ts";
import { LatestRequest } from "../../state/latest-request.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { CourseFindings, hasError } from "../course/CourseFindings.tsx";
import { PendingChanges } from "./PendingChanges.tsx";
import { isInCourse, publish } from "./state/publish.ts";
import { SubmitBar, TeachingForm } from "./TeachingForm.tsx";

const labels = strings.publishing;

type CourseCheck = CallReply<"coursePlans.check">;

/** Null until the course has been checked for this form. */
function useCourseCheck(course: string, isPage: boolean): { readonly check: CourseCheck | null; refresh(): void } {
	const app = useApp();
	const [checked, setChecked] = useState<{ readonly isPage: boolean; readonly check: CourseCheck }>();
	const [requests] = useState(
		() =>
			new LatestRequest<boolean>({
				async run(isForPage) {
					const check = await app.client.call("coursePlans.check", { course });
					const page = isForPage ? await app.client.call("coursePlans.checkPage", { course }) : { findings: [] };
					setChecked({ isPage: isForPage, check: { ...check, findings: [...check.findings, ...page.findings] } });
				},
				fail: (error) => app.fail(error, { isOfDialog: true }),
			}),
	);
	const refresh = useCallback(() => requests.request(isPage), [requests, isPage]);
	useRefresh(refresh);
	return { check: checked?.isPage === isPage ? checked.check : null, refresh };
}

export function PublishDialog({ item }: { readonly item: TeachingItem }): ReactElement {
	const app = useApp();
	const { teaching } = app;
	const [publication, setPublication] = useState(item.publication);
	const [decisions, setDecisions] = useState<Decisions>({ confirmed: [], replaced: [] });
	const { check, refresh } = useCourseCheck(item.id, publication.form !== "file");
	const rewordings = check?.rewordings ?? [];
	const assignments = item.assignments.map(({ id }) => id);
	const isReviewed = useStore(teaching.corrections.store, ({ pending }) =>
		assignments.every((id) => pending.get(id)?.isReviewing === false),
	);
	// Publishing waits for the check and the reviews, so that their warnings are seen first.
	const isReady = isReviewed && check !== null && !(hasError(check) && isInCourse(item, publication));
	const submit = async (isOpen: () => boolean): Promise<void> => {
		if (!isReady) return;
		const request = { item, publication, shown: rewordings.map(({ id }) => id), confirmed: decisions.confirmed };
		const isSaved = await teaching.corrections
			.apply(assignments, () => publish(app, request))
			.catch((error: unknown) => {
				refresh();
				throw error;
			});
		if (isSaved) teaching.markPublished(item);
		await teaching.refresh();
		if (!isSaved) return;
		const needsSetup = publication.form === "platform" && (!item.isPublished || item.publication.form !== "platform");
		if (isOpen()) app.openDialog(needsSetup ? { kind: "platformSetup" } : null);
		app.notify("note", labels.published[publication.form](item.title), {
			advice: isDesktop() ? "" : labels.checkDownload,
		});
	};
	return (
		<Dialog title={labels.title(item.title || strings.coursePlan.untitled)} onClose={() => app.openDialog(null)}>
			<TeachingForm submit={submit}>
				<FormFields publication={publication} onChange={setPublication} />
				<PendingChanges item={item} isPublishing />
				<ChangeDecisions rewordings={rewordings} decisions={decisions} onChange={setDecisions} />
				<CourseFindings check={check} />
				<SubmitBar label={labels.forms[publication.form].save} isReady={isReady} />
			</TeachingForm>
		</Dialog>
	);
}

interface FormFieldsProps {
	readonly publication: Publication;
	onChange(publication: Publication): void;
}

function FormFields({ publication, onChange }: FormFieldsProps): ReactElement {
	const renderOption = (option: "areAnswersOff" | "reportsCompletion"): ReactElement => (
		<label>
			<input
				type="checkbox"
				checked={publication[option]}
				onChange={({ target }) => onChange({ ...publication, [option]: target.checked })}
			/>{" "}
			{labels.options[option]}
		</label>
	);
	return (
		<fieldset className="pending-changes" aria-label={labels.form}>
			<div className="teaching-choices">
				{publicationForms.map((form) => (
					<label key={form} className="choice">
						<input
							type="radio"
							name="form"
							checked={publication.form === form}
							onChange={() => onChange({ ...publication, form })}
						/>
						<span>
							{labels.forms[form].name} <small className="soft">{labels.forms[form].about}</small>
						</span>
					</label>
				))}
			</div>
			{publication.form !== "file" && renderOption("areAnswersOff")}
			{publication.form === "platform" && renderOption("reportsCompletion")}
		</fieldset>
	);
}
