/** Dialog that creates an assignment from lessons. */

import type { ReactElement } from "react";
import { programLanguages } from "../../../shared/program/language.ts";
import { assignmentLimits } from "../../../teaching/assignment/assignment.ts";
import { qualifiedQuestionId } from "../../../teaching/assignment/questions.ts";
import { languageNames } from "../../../teaching/lesson/exercise.ts";
import { plainLine } from "../../../teaching/lesson/text/lesson-text.ts";
import { useApp } from "../../parts/context.ts";
import { DeadlineField } from "../../parts/DeadlineField.tsx";
import { Dialog } from "../../parts/Dialog.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { LessonPicker } from "./LessonPicker.tsx";
import { QuestionPoints } from "./QuestionPoints.tsx";
import { assignedLessonsOf, canMake } from "./state/assignment-maker.ts";
import { SubmitBar, TeachingForm } from "./TeachingForm.tsx";
import { useLessonQuestions } from "./use-lesson-questions.ts";

const labels = strings.making;

export function CreateAssignmentDialog(): ReactElement {
	const app = useApp();
	return (
		<Dialog title={labels.title} className="making" onClose={() => app.openDialog(null)}>
			<Form />
		</Dialog>
	);
}

interface CountFieldProps {
	readonly name: "seeds" | "groupSize";
	readonly max: number;
	readonly hint?: string | undefined;
}

function CountField({ name, max, hint }: CountFieldProps): ReactElement {
	const maker = useApp().assignmentMaker;
	const { form, isMaking } = useStore(maker.store, (state) => state);
	return (
		<label className="field">
			<span>{labels[name]}</span>
			<input
				className="input number"
				type="number"
				min={1}
				max={max}
				required
				readOnly={isMaking}
				defaultValue={form[name]}
				onChange={(event) => maker.edit({ [name]: Math.max(1, event.target.valueAsNumber || 1) })}
			/>
			<small className="soft">{hint ?? labels.countHints[name]}</small>
		</label>
	);
}

function LanguageField(): ReactElement {
	const maker = useApp().assignmentMaker;
	const { form, isMaking } = useStore(maker.store, (state) => state);
	return (
		<label className="field">
			<span>{labels.languages}</span>
			<select
				className="select"
				disabled={isMaking}
				value={form.language ?? ""}
				onChange={({ target }) => maker.edit({ language: programLanguages.find((id) => id === target.value) })}
			>
				<option value="">{labels.anyLanguage}</option>
				{programLanguages.map((id) => (
					<option key={id} value={id}>
						{labels.onlyLanguage(languageNames[id])}
					</option>
				))}
			</select>
		</label>
	);
}

function OptionalStages(): ReactElement {
	const maker = useApp().assignmentMaker;
	const { form, isMaking } = useStore(maker.store, (state) => state);
	const assigned = assignedLessonsOf(form);
	const lessons = useLessonQuestions(assigned, { isWanted: true, reportsErrors: false });
	const stages = lessons
		.filter(({ lesson }) => assigned.some((other) => other.lesson === lesson))
		.flatMap(({ lesson, title, optionalStages }) => optionalStages.map((stage) => ({ lesson, title, ...stage })));
	return (
		<>
			{stages.map(({ lesson, title, question, heading }) => (
				<label key={qualifiedQuestionId(lesson, question)}>
					<input
						type="checkbox"
						disabled={isMaking}
						checked={form.optionalStages?.get(lesson)?.includes(question) === true}
						onChange={() => maker.toggleStage({ lesson, question })}
					/>{" "}
					{labels.optionalStage({ heading: plainLine(heading, 200), title })}
				</label>
			))}
		</>
	);
}

function Form(): ReactElement {
	const app = useApp();
	const maker = app.assignmentMaker;
	const lessons = useStore(app.store, (state) => state.lessons);
	const { form, isMaking } = useStore(maker.store, (state) => state);
	const { title, selectedIds, picked, points } = form;
	const assignedLessons = assignedLessonsOf(form);
	const hasExercise =
		lessons.some(({ id, isExercise, isDesign }) => isExercise && !isDesign && selectedIds.includes(id)) ||
		picked.lessons.some(({ text }) => text.includes(":::program"));
	const hasOnlyDesigns =
		assignedLessons.length > 0 &&
		lessons.every(({ id, isDesign }) => isDesign || !selectedIds.includes(id)) &&
		picked.lessons.every(({ text }) => text.includes(":::design"));
	return (
		<TeachingForm submit={() => maker.make()}>
			<div className="making-columns">
				<div className="teaching-form">
					<div className="making-counts">
						<label className="field">
							<span>{labels.name}</span>
							<input
								className="input"
								maxLength={200}
								readOnly={isMaking}
								value={title}
								onChange={(event) => maker.edit({ title: event.target.value })}
							/>
						</label>
						<DeadlineField
							deadline={form.deadline}
							isReadOnly={isMaking}
							change={(deadline) => maker.edit({ deadline })}
						/>
					</div>
					<div className="making-counts">
						<CountField
							name="seeds"
							max={assignmentLimits.seeds}
							hint={hasOnlyDesigns ? labels.sameDesignTest : undefined}
						/>
						<CountField name="groupSize" max={assignmentLimits.groupSize} />
					</div>
					<label>
						<input
							type="checkbox"
							disabled={isMaking}
							checked={form.areSolversOff === true}
							onChange={({ target }) => maker.edit({ areSolversOff: target.checked })}
						/>{" "}
						{labels.solversOff}{" "}
						<small className="soft">{form.areSolversOff ? labels.solversOffHint : labels.searchOffHint}</small>
					</label>
				</div>
				<LessonPicker />
				<div className="teaching-form">
					{hasExercise && <OptionalStages />}
					{hasExercise && <LanguageField />}
					{lessons.some(({ id, isOwn, isExercise }) => !isOwn && !isExercise && selectedIds.includes(id)) && (
						<p className="soft">{labels.practiceOnly}</p>
					)}
					{assignedLessons.length > 0 && (
						<QuestionPoints
							lessons={assignedLessons}
							points={points}
							change={(changed) => maker.edit({ points: changed })}
						/>
					)}
				</div>
			</div>
			<SubmitBar label={labels.make} isReady={canMake(form) && !isMaking} />
		</TeachingForm>
	);
}
