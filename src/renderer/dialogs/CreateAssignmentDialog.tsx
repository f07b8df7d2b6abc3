/** Dialog that creates an assignment from lessons: the students' file and the answer key. */
import { Download, FilePlus2, LoaderCircle } from "lucide-react";
import { type ReactElement, useEffect, useRef, useState } from "react";
import type { CallReply } from "../../shared/contract/calls.ts";
import { lessonLimits } from "../../shared/lesson/lesson.ts";
import { useApp } from "../parts/context.ts";
import { Dialog } from "../parts/Dialog.tsx";
import { readFileText } from "../state/file-text.ts";
import { lessonPath } from "../state/lesson-path.ts";
import { addPickedFiles, noPickedLessons, removePickedLesson } from "../state/picked-lessons.ts";
import { useStore } from "../state/store.ts";
import { strings } from "../strings.ts";
import { type Points, QuestionPoints } from "./QuestionPoints.tsx";

const labels = strings.making;

export function CreateAssignmentDialog(): ReactElement {
	const app = useApp();
	const lessons = lessonPath(useStore(app.store, (state) => state.lessons));
	const [selectedIds, setSelectedIds] = useState<readonly string[]>([]);
	const [picked, setPicked] = useState(noPickedLessons);
	const [title, setTitle] = useState("");
	const [seeds, setSeeds] = useState(30);
	/** Points that differ from the default, by `lesson/question`. */
	const [points, setPoints] = useState<Points>({});
	const [progress, setProgress] = useState<{ readonly done: number; readonly total: number } | null>(null);
	const [created, setCreated] = useState<CallReply<"assignments.make"> | null>(null);
	const fileInputRef = useRef<HTMLInputElement>(null);
	useEffect(() => app.client.on("making", setProgress), [app]);
	const assignedLessons = [
		...picked.lessons.map(({ id, text, labFiles }) => ({ lesson: id, text, labFiles, questions: [] })),
		...selectedIds.map((lesson) => ({ lesson, text: null, questions: [] })),
	];
	const isReady = assignedLessons.length > 0 && title.trim() !== "" && progress === null;
	const addFiles = async (files: readonly File[]): Promise<void> => {
		// Read all files first: a lesson is not valid without its lab and program files.
		const contents = await Promise.all(files.map(async (file) => ({ fileName: file.name, text: await readFileText(file, 4 * lessonLimits.fileChars) })));
		const tooLong = contents.filter(({ text }) => text.length > lessonLimits.fileChars);
		for (const { fileName } of tooLong) app.notify("fault", labels.tooLong(fileName, lessonLimits.fileChars), { isOfDialog: true });
		const accepted = contents.filter((file) => !tooLong.includes(file));
		const updated = addPickedFiles(picked, accepted, selectedIds);
		// A revised lesson may have other questions.
		const revised = updated.lessons.filter(({ id, text }) => !picked.lessons.some((other) => other.id === id && other.text === text));
		setPoints((previous) => Object.fromEntries(Object.entries(previous).filter(([name]) => !revised.some(({ id }) => name.startsWith(`${id}/`)))));
		setPicked(updated);
	};
	const create = async (): Promise<void> => {
		if (!isReady) return;
		setProgress({ done: 0, total: seeds });
		const assignedPoints = Object.fromEntries(Object.entries(points).filter(([name]) => assignedLessons.some(({ lesson }) => name.startsWith(`${lesson}/`))));
		const reply = await app.client
			.call("assignments.make", { title: title.trim(), lessons: assignedLessons, seeds, points: assignedPoints })
			.catch((error: unknown) => app.fail(error, { isOfDialog: true }));
		setProgress(null);
		if (reply !== undefined) setCreated(reply);
	};
	return (
		<Dialog title={labels.title} onClose={() => app.openDialog(null)}>
			{created !== null ? (
				<div className="learner-form">
					<p>{labels.done}</p>
					<div className="dialog-foot">
						<button type="button" className="button primary" onClick={() => void app.save(created.assignment.ticket)}>
							<Download aria-hidden="true" /> {labels.saveAssignment}
						</button>
						<button type="button" className="button" onClick={() => void app.save(created.key.ticket)}>
							<Download aria-hidden="true" /> {labels.saveKey}
						</button>
					</div>
				</div>
			) : (
				<form
					className="learner-form"
					onSubmit={(event) => {
						event.preventDefault();
						void create();
					}}
				>
					<label className="field">
						<span>{labels.name}</span>
						<input className="input" maxLength={200} value={title} onChange={(event) => setTitle(event.target.value)} />
					</label>
					<fieldset className="making-lessons">
						<legend>{labels.select}</legend>
						{picked.lessons.map(({ id, title: name, fileName, labFiles }) => (
							<label key={id}>
								<input type="checkbox" checked onChange={() => setPicked(removePickedLesson(picked, id))} /> {name || id}{" "}
								<small className="soft">{[fileName, ...Object.keys(labFiles)].join(", ")}</small>
							</label>
						))}
						{lessons.map(({ id, title: name, isOwn }) => (
							<label key={id}>
								<input
									type="checkbox"
									checked={selectedIds.includes(id)}
									onChange={() => setSelectedIds(selectedIds.includes(id) ? selectedIds.filter((other) => other !== id) : [...selectedIds, id])}
								/>{" "}
								{name} {isOwn && <span className="chip">{strings.building.inLibrary}</span>}
							</label>
						))}
					</fieldset>
					{lessons.some(({ id, isOwn, isExercise }) => !isOwn && !isExercise && selectedIds.includes(id)) && <p className="soft">{labels.practiceOnly}</p>}
					<button type="button" className="button" title={labels.ownFilesHint} onClick={() => fileInputRef.current?.click()}>
						<FilePlus2 aria-hidden="true" /> {labels.addCustomLesson}
					</button>
					{picked.lessons.length > 0 && <small className="soft">{labels.ownFilesHint}</small>}
					<input
						ref={fileInputRef}
						type="file"
						accept=".md,.yaml,.yml,.js,.mjs,.cjs,.ts,.mts,.cts,.json"
						multiple
						hidden
						onChange={(event) => {
							addFiles([...(event.target.files ?? [])]).catch((error: unknown) => app.fail(error, { isOfDialog: true }));
							event.target.value = "";
						}}
					/>
					{assignedLessons.length > 0 && <QuestionPoints lessons={assignedLessons} points={points} change={setPoints} />}
					<label className="field">
						<span>{labels.seeds}</span>
						<input
							className="input number"
							type="number"
							min={1}
							max={1_000}
							value={seeds}
							onChange={(event) => setSeeds(Math.max(1, event.target.valueAsNumber || 1))}
						/>
						<small className="soft">{labels.seedsHint}</small>
					</label>
					<div className="dialog-foot">
						{progress !== null && (
							<p role="status">
								<LoaderCircle className="turning" aria-hidden="true" /> {labels.progress(progress.done, progress.total)}
							</p>
						)}
						<button type="submit" className="button primary" aria-disabled={!isReady}>
							{labels.make}
						</button>
					</div>
				</form>
			)}
		</Dialog>
	);
}
