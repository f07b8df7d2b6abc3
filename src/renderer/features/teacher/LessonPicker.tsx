/** Selects the lessons of an assignment: from Quorate and the library, or from the teacher's files. */

import { FilePlus2 } from "lucide-react";
import { type ReactElement, useState } from "react";
import { lessonLimits } from "../../../teaching/lesson/lesson.ts";
import { useApp } from "../../parts/context.ts";
import { useFilePicker } from "../../parts/FilePicker.tsx";
import { readFileText } from "../../state/file-text.ts";
import { isPictureFile, takePickedPictures } from "../../state/picked-pictures.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { lessonOffers, OfferList, OfferSearch } from "../course/OfferList.tsx";
import { addPickedFiles, type PickedLessons, removePickedLesson } from "./state/picked-lessons.ts";

const labels = strings.making;

interface LessonFilesButtonProps {
	readonly label: string;
	readonly isDisabled?: boolean;
	/** Called once the files have been read. `takenIds` are those of the assignment's other lessons. */
	read(): { readonly picked: PickedLessons; readonly takenIds: readonly string[] };
	onChange(picked: PickedLessons): void;
}

export function LessonFilesButton({ label, isDisabled, read, onChange }: LessonFilesButtonProps): ReactElement {
	const app = useApp();
	const picker = useFilePicker({
		label,
		accept: ".md,.yaml,.yml,.js,.mjs,.cjs,.ts,.mts,.cts,.py,.json,.png,.jpg,.jpeg,.gif,.webp,.svg",
		onPick: (files) => void addFiles(files).catch((error: unknown) => app.fail(error, { isOfDialog: true })),
	});
	const addFiles = async (all: readonly File[]): Promise<void> => {
		const { files = [], pictures = [] } = Object.groupBy(all, (file) => (isPictureFile(file) ? "pictures" : "files"));
		const pictureFiles = await takePickedPictures(pictures.map((file) => [file.name, file]));
		// Read all files first: a lesson is not valid without its lab and program files.
		const contents = await Promise.all(
			files.map(async (file) => ({
				fileName: file.name,
				text: await readFileText(file, 4 * lessonLimits.fileChars, "lessonPart"),
			})),
		);
		const tooLong = contents.filter(({ text }) => text.length > lessonLimits.fileChars);
		for (const { fileName } of tooLong)
			app.notify("fault", labels.tooLong(fileName, lessonLimits.fileChars), { isOfDialog: true });
		const accepted = contents.filter((file) => !tooLong.includes(file));
		const { picked, takenIds } = read();
		onChange(addPickedFiles(picked, accepted, takenIds, pictureFiles));
	};
	return (
		<>
			<button type="button" className="button" title={labels.ownFilesHint} disabled={isDisabled} onClick={picker.pick}>
				<FilePlus2 aria-hidden="true" /> {label}
			</button>
			{picker.input}
		</>
	);
}

interface PickedLessonListProps {
	readonly picked: PickedLessons;
	onChange(picked: PickedLessons): void;
}

export function PickedLessonList({ picked, onChange }: PickedLessonListProps): ReactElement {
	return (
		<>
			{picked.lessons.map(({ id, title, fileName, labFiles, pictureFiles }) => (
				<label key={id}>
					<input type="checkbox" checked onChange={() => onChange(removePickedLesson(picked, id))} /> {title || id}{" "}
					<small className="soft">{[fileName, ...Object.keys({ ...labFiles, ...pictureFiles })].join(", ")}</small>
				</label>
			))}
		</>
	);
}

export function LessonPicker(): ReactElement {
	const app = useApp();
	const maker = app.assignmentMaker;
	const lessons = useStore(app.store, (state) => state.lessons);
	const [query, setQuery] = useState("");
	const { form, isMaking } = useStore(maker.store, (state) => state);
	const { selectedIds, picked } = form;
	const takeFiles = (updated: PickedLessons): void => {
		const before = maker.form;
		// A revised lesson may have other questions.
		const revised = updated.lessons.filter(
			({ id, text }) => !before.picked.lessons.some((other) => other.id === id && other.text === text),
		);
		const keptPoints = Object.entries(before.points).filter(
			([name]) => !revised.some(({ id }) => name.startsWith(`${id}/`)),
		);
		maker.edit({ picked: updated, points: Object.fromEntries(keptPoints) });
	};
	const selectedTitles = selectedIds.map((id) => lessons.find((lesson) => lesson.id === id)?.title ?? id);
	return (
		<div className="teaching-form making-material">
			<fieldset className="making-picker" disabled={isMaking}>
				<legend>{labels.select}</legend>
				<OfferSearch query={query} onChange={setQuery} />
				<div className="making-lessons">
					<PickedLessonList picked={picked} onChange={(others) => maker.edit({ picked: others })} />
					<OfferList
						offers={lessonOffers(lessons)}
						query={query}
						isTicked={({ id }) => selectedIds.includes(id)}
						onTick={({ id }, isTicked) =>
							maker.edit({ selectedIds: isTicked ? [...selectedIds, id] : selectedIds.filter((other) => other !== id) })
						}
					/>
				</div>
				{selectedTitles.length > 0 && <small className="soft">{strings.coursePlan.tickedTitles(selectedTitles)}</small>}
			</fieldset>
			<LessonFilesButton
				label={labels.addCustomLesson}
				isDisabled={isMaking}
				read={() => ({ picked: maker.form.picked, takenIds: maker.form.selectedIds })}
				onChange={takeFiles}
			/>
			{picked.lessons.length > 0 && <small className="soft">{labels.ownFilesHint}</small>}
		</div>
	);
}
