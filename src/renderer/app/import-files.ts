/** Opens each kind of file on its screen, whether it was dropped, picked, or opened by the host. */

import type { OpenedFile } from "../../contract/opened-file.ts";
import { type FileKind, guessKindByName, requireOpenable } from "../../shared/text/file-kind.ts";
import { assignmentLimits, readAssignment } from "../../teaching/assignment/assignment.ts";
import { documentLimits } from "../../teaching/lesson-editor/lesson-document.ts";
import { readFileKind, readFileText } from "../state/file-text.ts";
import { uploadFile } from "../state/upload.ts";
import { strings } from "../strings.ts";
import type { AppController } from "./app-controller.ts";
import { continueWithFile } from "./continue-with-file.ts";
import { openCourse } from "./open-course.ts";
import { type FileHandle, ignoreUnreadable, openOwnLab } from "./own-labs.ts";

const labels = strings.start;
/** Decides among several files. A lab comes before its guide and its JSON files. */
const kindsByPriority: readonly FileKind[] = [
	"archive",
	"session",
	"lab",
	"course",
	"assignment",
	"key",
	"progress",
	"lesson",
];

/** Removes the message about the previous file; see `removeStaleNotices`. */
const countAttempt = ({ store }: AppController): void => store.set({ fileAttempts: store.get().fileAttempts + 1 });

/** @param handles file system handles in the order of `files`, if the browser provides them */
export async function importFiles(
	app: AppController,
	files: readonly File[],
	handles: Promise<readonly (FileHandle | null)[]> = Promise.resolve([]),
): Promise<void> {
	countAttempt(app);
	const recognised: (FileKind | null)[] = [];
	for (const file of files) recognised.push((await readFileKind(file).catch(ignoreUnreadable)) ?? null);
	const kinds = files.map(({ name }, index) => recognised[index] ?? guessKindByName(name));
	const isMarking = app.state.page === "marking" && !app.state.isExploring && app.marking.store.get().opened !== null;
	if (isMarking && files.some(({ name }, index) => kinds[index] === "session" || /\.zip$/i.test(name)))
		return app.attempt(app.marking.add(files));
	const lessonParts = files.filter((_, index) => ["lesson", "lab", null].includes(recognised[index] ?? null));
	if (await app.lessonEditors.takeFiles(lessonParts)) return;
	const index = kindsByPriority.map((kind) => kinds.indexOf(kind)).find((found) => found >= 0) ?? 0;
	const file = files[index];
	const kind = kinds[index] ?? null;
	if (file === undefined) return app.notify("warning", labels.noFileDropped, { advice: labels.noSessionAdvice });
	if (kind === null) return app.notify("warning", labels.noSessionFile(file.name), { advice: labels.noSessionAdvice });
	if (files.length > 1 && kind !== "lab") app.notify("note", labels.oneFileOnly(file.name));
	if (globalThis.window?.quorate?.openDroppedFile?.(file) === true) return;
	if (kind === "lab") return openOwnLab(app, file, (await handles)[index] ?? null);
	await app.attempt(openFile(app, file, kind));
}

/** @throws QuorateError */
async function openFile(app: AppController, file: File, kind: FileKind): Promise<void> {
	requireOpenable(kind, file.name);
	if (kind === "session") {
		const session = await uploadFile(app.client, file);
		await app.listings.refreshSessions();
		await showSessionFile(app, session);
	} else if (kind === "lesson") {
		const text = await readFileText(file, documentLimits.textChars, kind);
		await app.lessonEditors.openDocument({ text, files: [], base: null });
	} else if (kind === "assignment") await openAssignment(app, file);
	else if (kind === "key") await openKey(app, file);
	else if (kind === "course")
		await (app.state.page === "teacher" ? app.teaching.openCourse(file) : openCourse(app, file));
	else await continueWithFile(app, file);
}

/** On the teachers' screen, the students' file was probably mistaken for the key. @throws QuorateError */
async function openAssignment(app: AppController, file: File): Promise<void> {
	const assignment = readAssignment(await readFileText(file, assignmentLimits.fileBytes, "assignment"), file.name);
	if (app.state.page !== "teacher" || app.state.isExploring) return app.lessons.openAssignment(assignment);
	const perform = (): void => void app.attempt(app.lessons.openAssignment(assignment));
	app.notify("warning", labels.isForStudents(file.name), {
		advice: labels.keyAdvice,
		action: { label: labels.openAsStudent, perform },
	});
}

async function openKey(app: AppController, file: File): Promise<void> {
	if (app.state.areAnswersOff) return app.notify("warning", labels.isKey(file.name));
	await app.teaching.merges.open(file);
}

async function showSessionFile(app: AppController, session: string): Promise<void> {
	await app.openSessionFile(session);
	const copies = (await app.attempt(app.client.call("files.earlierWork", { session })))?.copies ?? [];
	if (copies.length === 0) return introduceSessionFile(app, session);
	const decide = (earlier: string | null): void => void app.attempt(decideOnEarlierWork(app, session, earlier));
	if (app.state.current?.state.run.session === session) app.openDialog({ kind: "earlierWork", copies, decide });
}

/** @throws QuorateError */
async function decideOnEarlierWork(app: AppController, session: string, earlier: string | null): Promise<void> {
	app.openDialog(null);
	await app.client.call("files.decideOnEarlierWork", { session, earlier });
	if (earlier !== null) {
		await app.openSession(earlier);
		// It has nothing but the content of the file.
		await app.client.call("sessions.trash", { session });
	}
	await introduceSessionFile(app, earlier ?? session);
}

/** A teacher may only want to look at a hand-in, so its answers are restored only on request. */
async function introduceSessionFile(app: AppController, session: string): Promise<void> {
	if (app.state.current?.state.run.session !== session) return;
	await app.sessionFile.announceUnsavedChanges(session);
	const reply = await app.attempt(app.client.call("progress.readHandIn", { session }));
	if (reply?.handIn != null) app.openDialog({ kind: "handIn", session, handIn: reply.handIn });
}

/** For “Continue with a file”. @returns true if it was a progress file, and its learner is now working */
export async function continueOrOpen(app: AppController, file: File): Promise<boolean> {
	countAttempt(app);
	const kind = await readFileKind(file);
	if (kind === null || kind === "archive" || kind === "progress" || kind === "session")
		return continueWithFile(app, file);
	await importFiles(app, [file]);
	return false;
}

export async function showOpenedFile(
	app: AppController,
	{ session, archive, lesson, lab, text }: OpenedFile,
): Promise<void> {
	if ((session ?? archive ?? lesson ?? lab) !== undefined) countAttempt(app);
	if (session !== undefined) await showSessionFile(app, session);
	if (archive !== undefined) await continueWithFile(app, { ticket: archive });
	if (lesson !== undefined) await app.lessonEditors.openDocument(lesson);
	if (lab !== undefined) app.showOwnLab(lab, { isOpened: true });
	if (text !== undefined) await importFiles(app, [new File([text.content], text.name)]);
}

/** Opens a file chosen in the native file dialog. */
export async function openFileDialog(app: AppController): Promise<void> {
	await showOpenedFile(app, (await app.attempt(app.client.call("files.open", {}))) ?? {});
}
