/** Copies a course and its assignments for the next term, with all dates shifted. */
import { type ReactElement, useState } from "react";
import { type TeachingItem, weeksShiftedMax } from "../../../contract/teaching-calls.ts";
import { courseLimits } from "../../../teaching/course/course.ts";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { strings } from "../../strings.ts";
import { SubmitBar, TeachingForm } from "./TeachingForm.tsx";

const labels = strings.teaching.copy;
const weeksPerYear = 52;
const weekMs = 7 * 24 * 60 * 60 * 1_000;

const formatDay = (date: string, weeksLater: number): string =>
	new Date(Date.parse(date.slice(0, 10)) + weeksLater * weekMs).toLocaleDateString("en-GB", {
		dateStyle: "full",
		timeZone: "UTC",
	});

export function CopyCourseDialog({ item }: { readonly item: TeachingItem }): ReactElement {
	const app = useApp();
	const [title, setTitle] = useState(labels.suggestedTitle(item.title).slice(0, courseLimits.titleChars));
	const [weeks, setWeeks] = useState(weeksPerYear);
	const submit = async (isOpen: () => boolean): Promise<void> => {
		if ((await app.teaching.copyCourse({ id: item.id, title: title.trim(), weeks })) && isOpen()) app.openDialog(null);
	};
	return (
		<Dialog title={labels.title} onClose={() => app.openDialog(null)}>
			<TeachingForm submit={submit}>
				<p>{labels.about}</p>
				<label className="field">
					<span>{strings.coursePlan.name}</span>
					<input
						className="input"
						required
						pattern=".*\S.*"
						maxLength={courseLimits.titleChars}
						value={title}
						onChange={({ target }) => setTitle(target.value)}
					/>
				</label>
				{item.date !== undefined && (
					<label className="field">
						<span>{labels.weeks}</span>
						<input
							className="input number"
							type="number"
							required
							min={-weeksShiftedMax}
							max={weeksShiftedMax}
							defaultValue={weeks}
							onChange={({ target }) => target.validity.valid && setWeeks(target.valueAsNumber)}
						/>
						<small className="soft">{labels.firstDate(formatDay(item.date, 0), formatDay(item.date, weeks))}</small>
					</label>
				)}
				<SubmitBar label={labels.confirm} />
			</TeachingForm>
		</Dialog>
	);
}
