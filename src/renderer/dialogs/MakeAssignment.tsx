/** Makes an assignment from lessons: the file for students, and the key. */
import { Download, FilePlus2, LoaderCircle } from "lucide-react";
import { type ReactElement, useEffect, useRef, useState } from "react";
import type { CallReply } from "../../shared/contract/calls.ts";
import type { LabFiles } from "../../shared/lesson/lab-names.ts";
import { lessonLimits } from "../../shared/lesson/lesson.ts";
import { lessonIdFor } from "../../shared/lesson/lesson-id.ts";
import { useApp } from "../parts/context.ts";
import { Dialog } from "../parts/Dialog.tsx";
import { readFileText } from "../state/file-text.ts";
import { lessonPath } from "../state/lesson-path.ts";
import { useStore } from "../state/store.ts";
import { strings } from "../strings.ts";
import { type Points, QuestionPoints } from "./QuestionPoints.tsx";

const says = strings.making;

interface OwnLesson {
	readonly fileName: string;
	readonly id: string;
	readonly text: string;
}

const titleOf = (text: string): string | undefined => /^title:(.*)$/m.exec(text)?.[1]?.trim();

export function MakeAssignment(): ReactElement {
	const app = useApp();
	const lessons = lessonPath(useStore(app.store, (state) => state.lessons));
	const [chosen, setChosen] = useState<readonly string[]>([]);
	const [own, setOwn] = useState<readonly OwnLesson[]>([]);
	const [labFiles, setLabFiles] = useState<LabFiles>({});
	const [title, setTitle] = useState("");
	const [seeds, setSeeds] = useState(30);
	/** By `lesson/question`, where they are not the usual ones. */
	const [points, setPoints] = useState<Points>({});
	const [progress, setProgress] = useState<{ readonly done: number; readonly total: number } | null>(null);
	const [made, setMade] = useState<CallReply<"assignments.make"> | null>(null);
	const picker = useRef<HTMLInputElement>(null);
	useEffect(() => app.client.on("making", setProgress), [app]);
	const assigned = [
		...own.map(({ id, text }) => ({ lesson: id, text, labFiles, questions: [] })),
		...chosen.map((lesson) => ({ lesson, text: null, questions: [] })),
	];
	const isReady = chosen.length + own.length > 0 && title.trim() !== "" && progress === null;
	const addFiles = async (files: readonly File[]): Promise<void> => {
		// All are read first: a lesson is not valid without its lab files.
		const read = await Promise.all(files.map(async (file) => ({ fileName: file.name, text: await readFileText(file, 4 * lessonLimits.fileChars) })));
		let next = own;
		for (const { fileName, text } of read) {
			if (text.length > lessonLimits.fileChars) app.notify("fault", says.tooLong(fileName, lessonLimits.fileChars), { isOfDialog: true });
			else if (/\.ya?ml$/i.test(fileName)) setLabFiles((before) => ({ ...before, [fileName]: text }));
			else {
				// Many lessons are called lesson.md, so only the title tells a corrected file from another lesson.
				const replaced = next.find((one) => one.fileName === fileName && titleOf(one.text) === titleOf(text));
				const id = replaced?.id ?? lessonIdFor(fileName, [...chosen, ...next.map((one) => one.id)]);
				next = [...next.filter((one) => one !== replaced), { id, fileName, text }];
				setPoints((before) => Object.fromEntries(Object.entries(before).filter(([name]) => !name.startsWith(`${id}/`))));
			}
		}
		setOwn(next);
	};
	const make = async (): Promise<void> => {
		if (!isReady) return;
		setProgress({ done: 0, total: seeds });
		const given = Object.fromEntries(Object.entries(points).filter(([name]) => assigned.some(({ lesson }) => name.startsWith(`${lesson}/`))));
		const reply = await app.client
			.call("assignments.make", { title: title.trim(), lessons: assigned, seeds, points: given })
			.catch((error: unknown) => app.fail(error, { isOfDialog: true }));
		setProgress(null);
		if (reply !== undefined) setMade(reply);
	};
	return (
		<Dialog title={says.title} onClose={() => app.openDialog(null)}>
			{made !== null ? (
				<div className="learner-form">
					<p>{says.done}</p>
					<div className="dialog-foot">
						<button type="button" className="button primary" onClick={() => void app.save(made.assignment.ticket)}>
							<Download aria-hidden="true" /> {says.saveAssignment}
						</button>
						<button type="button" className="button" onClick={() => void app.save(made.key.ticket)}>
							<Download aria-hidden="true" /> {says.saveKey}
						</button>
					</div>
				</div>
			) : (
				<form
					className="learner-form"
					onSubmit={(event) => {
						event.preventDefault();
						void make();
					}}
				>
					<label className="field">
						<span>{says.name}</span>
						<input className="input" maxLength={200} value={title} onChange={(event) => setTitle(event.target.value)} />
					</label>
					<fieldset className="making-lessons">
						<legend>{says.select}</legend>
						{own.map(({ id }) => (
							<label key={id}>
								<input type="checkbox" checked onChange={() => setOwn(own.filter((one) => one.id !== id))} /> {id}
							</label>
						))}
						{lessons.map(({ id, title: name }) => (
							<label key={id}>
								<input
									type="checkbox"
									checked={chosen.includes(id)}
									onChange={() => setChosen(chosen.includes(id) ? chosen.filter((one) => one !== id) : [...chosen, id])}
								/>{" "}
								{name}
							</label>
						))}
					</fieldset>
					{chosen.length > 0 && <p className="soft">{says.open}</p>}
					<button type="button" className="button" onClick={() => picker.current?.click()}>
						<FilePlus2 aria-hidden="true" /> {says.own}
					</button>
					<input
						ref={picker}
						type="file"
						accept=".md,.yaml,.yml"
						multiple
						hidden
						onChange={(event) => {
							addFiles([...(event.target.files ?? [])]).catch((error: unknown) => app.fail(error, { isOfDialog: true }));
							event.target.value = "";
						}}
					/>
					{assigned.length > 0 && <QuestionPoints lessons={assigned} points={points} change={setPoints} />}
					<label className="field">
						<span>{says.seeds}</span>
						<input
							className="input number"
							type="number"
							min={1}
							max={1_000}
							value={seeds}
							onChange={(event) => setSeeds(Math.max(1, event.target.valueAsNumber || 1))}
						/>
						<small className="soft">{says.seedsHint}</small>
					</label>
					<div className="dialog-foot">
						{progress !== null && (
							<p role="status">
								<LoaderCircle className="turning" aria-hidden="true" /> {says.progress(progress.done, progress.total)}
							</p>
						)}
						<button type="submit" className="button primary" aria-disabled={!isReady}>
							{says.make}
						</button>
					</div>
				</form>
			)}
		</Dialog>
	);
}
