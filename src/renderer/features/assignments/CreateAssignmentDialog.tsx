/** Dialog that creates an assignment from lessons: the students' file and the answer key. */

import { Check, Download, FilePlus2, LoaderCircle } from "lucide-react";
import { type ReactElement, useRef } from "react";
import { assignmentLimits } from "../../../application/assignment/assignment.ts";
import { languageNames } from "../../../application/lesson/exercise.ts";
import { lessonLimits } from "../../../application/lesson/lesson.ts";
import { isPictureName, pictureLimits } from "../../../application/lesson/pictures.ts";
import { programLanguages } from "../../../shared/program/language.ts";
import { useApp } from "../../parts/context.ts";
import { DeadlineField } from "../../parts/DeadlineField.tsx";
import { Dialog } from "../../parts/Dialog.tsx";
import { readFileBytes, readFileText } from "../../state/file-text.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { lessonPath, ownFirst } from "../library/state/lesson-path.ts";
import { QuestionPoints } from "./QuestionPoints.tsx";
import { assignedLessonsOf, canMake } from "./state/assignment-maker.ts";
import { addPickedFiles, removePickedLesson } from "./state/picked-lessons.ts";

const labels = strings.making;

export function CreateAssignmentDialog(): ReactElement {
	const app = useApp();
	const phase = useStore(app.assignmentMaker.store, (state) => state.phase);
	return (
		<Dialog title={labels.title} onClose={() => app.openDialog(null)}>
			{phase.kind === "made" ? <MadeFiles unsaved={phase.unsaved} warnings={phase.files.warnings} /> : <Form />}
		</Dialog>
	);
}

interface MadeFilesProps {
	readonly unsaved: readonly string[];
	readonly warnings: readonly string[];
}

function MadeFiles({ unsaved, warnings }: MadeFilesProps): ReactElement {
	const maker = useApp().assignmentMaker;
	const iconOf = (file: string): ReactElement =>
		unsaved.includes(file) ? <Download aria-hidden="true" /> : <Check aria-hidden="true" />;
	return (
		<div className="learner-form">
			<p>
				<strong>{maker.state.form.title}</strong>
			</p>
			{warnings.map((warning) => (
				<p key={warning} role="alert">
					{warning}
				</p>
			))}
			<p>{labels.done}</p>
			<div className="dialog-foot">
				<button type="button" className="button primary" onClick={() => void maker.save("assignment")}>
					{iconOf("assignment")} {labels.saveAssignment}
				</button>
				<button type="button" className="button" onClick={() => void maker.save("key")}>
					{iconOf("key")} {labels.saveKey}
				</button>
				{unsaved.length > 0 && (
					<button type="button" className="button quiet" onClick={() => maker.discard()}>
						{labels.discard}
					</button>
				)}
			</div>
		</div>
	);
}

interface CountFieldProps {
	readonly name: "seeds" | "groupSize";
	readonly max: number;
	readonly hint?: string | undefined;
}

function CountField({ name, max, hint }: CountFieldProps): ReactElement {
	const maker = useApp().assignmentMaker;
	const { form, phase } = useStore(maker.store, (state) => state);
	return (
		<label className="field">
			<span>{labels[name]}</span>
			<input
				className="input number"
				type="number"
				min={1}
				max={max}
				required
				readOnly={phase.kind === "making"}
				defaultValue={form[name]}
				onChange={(event) => maker.edit({ [name]: Math.max(1, event.target.valueAsNumber || 1) })}
			/>
			<small className="soft">{hint ?? labels.countHints[name]}</small>
		</label>
	);
}

function LanguageField(): ReactElement {
	const maker = useApp().assignmentMaker;
	const { form, phase } = useStore(maker.store, (state) => state);
	return (
		<label className="field">
			<span>{labels.languages}</span>
			<select
				className="select"
				disabled={phase.kind === "making"}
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

function Form(): ReactElement {
	const app = useApp();
	const maker = app.assignmentMaker;
	const lessons = ownFirst(lessonPath(useStore(app.store, (state) => state.lessons)));
	const state = useStore(maker.store, (makerState) => makerState);
	const { form, phase } = state;
	const { title, selectedIds, picked, points } = form;
	const isMaking = phase.kind === "making";
	const fileInputRef = useRef<HTMLInputElement>(null);
	const assignedLessons = assignedLessonsOf(form);
	const hasExercise =
		lessons.some(({ id, isExercise, isDesign }) => isExercise && !isDesign && selectedIds.includes(id)) ||
		picked.lessons.some(({ text }) => text.includes(":::program"));
	const hasOnlyDesigns =
		assignedLessons.length > 0 &&
		lessons.every(({ id, isDesign }) => isDesign || !selectedIds.includes(id)) &&
		picked.lessons.every(({ text }) => text.includes(":::design"));
	const addFiles = async (all: readonly File[]): Promise<void> => {
		const { files = [], pictures = [] } = Object.groupBy(all, ({ name }) =>
			isPictureName(name) ? "pictures" : "files",
		);
		const pictureFiles = await Promise.all(
			pictures.map(async (file) => [file.name, await readFileBytes(file, pictureLimits.fileBytes)]),
		);
		// Read all files first: a lesson is not valid without its lab and program files.
		const contents = await Promise.all(
			files.map(async (file) => ({ fileName: file.name, text: await readFileText(file, 4 * lessonLimits.fileChars) })),
		);
		const tooLong = contents.filter(({ text }) => text.length > lessonLimits.fileChars);
		for (const { fileName } of tooLong)
			app.notify("fault", labels.tooLong(fileName, lessonLimits.fileChars), { isOfDialog: true });
		const accepted = contents.filter((file) => !tooLong.includes(file));
		const before = maker.state.form;
		const updated = addPickedFiles(before.picked, accepted, before.selectedIds, Object.fromEntries(pictureFiles));
		// A revised lesson may have other questions.
		const revised = updated.lessons.filter(
			({ id, text }) => !before.picked.lessons.some((other) => other.id === id && other.text === text),
		);
		const keptPoints = Object.entries(before.points).filter(
			([name]) => !revised.some(({ id }) => name.startsWith(`${id}/`)),
		);
		maker.edit({ picked: updated, points: Object.fromEntries(keptPoints) });
	};
	return (
		<form
			className="learner-form"
			onSubmit={(event) => {
				event.preventDefault();
				void maker.make();
			}}
		>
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
				<DeadlineField deadline={form.deadline} isReadOnly={isMaking} change={(deadline) => maker.edit({ deadline })} />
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
				{labels.solversOff} {form.areSolversOff && <small className="soft">{labels.solversOffHint}</small>}
			</label>
			<fieldset className="making-lessons" disabled={isMaking}>
				<legend>{labels.select}</legend>
				{picked.lessons.map(({ id, title: name, fileName, labFiles, pictureFiles }) => (
					<label key={id}>
						<input type="checkbox" checked onChange={() => maker.edit({ picked: removePickedLesson(picked, id) })} />{" "}
						{name || id}{" "}
						<small className="soft">{[fileName, ...Object.keys({ ...labFiles, ...pictureFiles })].join(", ")}</small>
					</label>
				))}
				{lessons.map(({ id, title: name, isOwn, isExercise, isDesign }) => (
					<label key={id}>
						<input
							type="checkbox"
							checked={selectedIds.includes(id)}
							onChange={() =>
								maker.edit({
									selectedIds: selectedIds.includes(id)
										? selectedIds.filter((other) => other !== id)
										: [...selectedIds, id],
								})
							}
						/>{" "}
						{name} {isExercise && <span className="chip">{isDesign ? labels.designTask : labels.exercise}</span>}{" "}
						{isOwn && <span className="chip">{strings.building.inLibrary}</span>}
					</label>
				))}
			</fieldset>
			{hasExercise && <LanguageField />}
			{lessons.some(({ id, isOwn, isExercise }) => !isOwn && !isExercise && selectedIds.includes(id)) && (
				<p className="soft">{labels.practiceOnly}</p>
			)}
			<button
				type="button"
				className="button"
				title={labels.ownFilesHint}
				disabled={isMaking}
				onClick={() => fileInputRef.current?.click()}
			>
				<FilePlus2 aria-hidden="true" /> {labels.addCustomLesson}
			</button>
			{picked.lessons.length > 0 && <small className="soft">{labels.ownFilesHint}</small>}
			<input
				ref={fileInputRef}
				type="file"
				accept=".md,.yaml,.yml,.js,.mjs,.cjs,.ts,.mts,.cts,.py,.json,.png,.jpg,.jpeg,.gif,.webp,.svg"
				multiple
				hidden
				onChange={(event) => {
					addFiles([...(event.target.files ?? [])]).catch((error: unknown) => app.fail(error, { isOfDialog: true }));
					event.target.value = "";
				}}
			/>
			{assignedLessons.length > 0 && (
				<QuestionPoints
					lessons={assignedLessons}
					points={points}
					change={(changed) => maker.edit({ points: changed })}
				/>
			)}
			<div className="dialog-foot">
				{phase.kind === "making" && (
					<p role="status">
						<LoaderCircle className="turning" aria-hidden="true" /> {labels.progress(phase.done, phase.total)}
					</p>
				)}
				<button type="submit" className="button primary" aria-disabled={!canMake(state)}>
					{labels.make}
				</button>
			</div>
		</form>
	);
}
