/** Selects the lessons of an assignment: from Quorate and the library, or from the teacher's files. */

import { FilePlus2 } from "lucide-react";
import type { ReactElement } from "react";
import { lessonLimits } from "../../../application/lesson/lesson.ts";
import { ownFirst } from "../../../application/lesson/lesson-order.ts";
import { useApp } from "../../parts/context.ts";
import { useFilePicker } from "../../parts/FilePicker.tsx";
import { readFileText } from "../../state/file-text.ts";
import { isPictureFile, takePickedPictures } from "../../state/picked-pictures.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import type { AssignmentMaker } from "./state/assignment-maker.ts";
import { addPickedFiles, removePickedLesson } from "./state/picked-lessons.ts";

const labels = strings.making;

interface LessonPickerProps {
	readonly maker: AssignmentMaker;
	readonly legend: string;
	/** Of the built-in lessons, only these are offered. By default, all are. */
	readonly builtInIds?: readonly string[];
}

export function LessonPicker({ maker, legend, builtInIds }: LessonPickerProps): ReactElement {
	const app = useApp();
	const listed = ownFirst(useStore(app.store, (state) => state.lessons));
	const lessons = listed.filter(({ id, isOwn }) => isOwn || builtInIds?.includes(id) !== false);
	const { form, phase } = useStore(maker.store, (state) => state);
	const { selectedIds, picked } = form;
	const isMaking = phase.kind === "making";
	const picker = useFilePicker({
		label: labels.addCustomLesson,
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
		const before = maker.state.form;
		const updated = addPickedFiles(before.picked, accepted, before.selectedIds, pictureFiles);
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
		<>
			<fieldset className="making-lessons" disabled={isMaking}>
				<legend>{legend}</legend>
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
			<button type="button" className="button" title={labels.ownFilesHint} disabled={isMaking} onClick={picker.pick}>
				<FilePlus2 aria-hidden="true" /> {labels.addCustomLesson}
			</button>
			{picked.lessons.length > 0 && <small className="soft">{labels.ownFilesHint}</small>}
			{picker.input}
		</>
	);
}
