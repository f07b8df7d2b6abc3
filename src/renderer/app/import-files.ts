/** Opens files that were dropped on the window or picked. */

import { assignmentLimits, readAssignment } from "../../application/assignment/assignment.ts";
import { readFileText } from "../state/file-text.ts";
import { uploadFile } from "../state/upload.ts";
import { strings } from "../strings.ts";
import type { AppController } from "./app-controller.ts";
import { continueWithFile } from "./continue-with-file.ts";
import { openCourse } from "./open-course.ts";
import { type FileHandle, openOwnLab } from "./own-labs.ts";

const labels = strings.start;
const sessionExtension = ".quorate";
const progressExtension = ".json";
const labExtensions = [".yaml", ".yml"] as const;
export const fileExtensions = [sessionExtension, ...labExtensions, ".md", progressExtension] as const;

/** @param handles file system handles in the order of `files`, if the browser provides them */
export async function importFiles(
	app: AppController,
	files: readonly File[],
	handles: Promise<readonly (FileHandle | null)[]> = Promise.resolve([]),
): Promise<void> {
	if (await app.lessonEditors.takeFiles(files)) return;
	const findByExtension = (extension: string) => files.find(({ name }) => name.toLowerCase().endsWith(extension));
	const session = findByExtension(sessionExtension);
	const progress = findByExtension(progressExtension);
	const lab = labExtensions.map(findByExtension).find((file) => file !== undefined);
	const [first] = files;
	if (first === undefined) app.notify("warning", labels.noFileDropped, { advice: labels.noSessionAdvice });
	else if (session === undefined && lab !== undefined)
		await openOwnLab(app, lab, (await handles)[files.indexOf(lab)] ?? null);
	else if (session === undefined && progress !== undefined) await importJson(app, progress);
	else if (session === undefined)
		app.notify("warning", labels.noSessionFile(first.name), { advice: labels.noSessionAdvice });
	else {
		if (files.length > 1) app.notify("note", labels.oneFileOnly(session.name));
		await importSession(app, session);
	}
}

/** Opens a file chosen in the native file dialog. */
export async function openFileDialog(app: AppController): Promise<void> {
	const opened = await app.attempt(app.client.call("files.open", {}));
	if (opened?.session) await app.openSession(opened.session);
	if (opened?.lesson) await app.lessonEditors.openDocument(opened.lesson);
	if (opened?.lab) app.showOwnLab(opened.lab, { isOpened: true });
	if (opened?.text !== undefined) await importFiles(app, [new File([opened.text.content], opened.text.name)]);
}

/** Imports a course, an assignment or a learner's progress file. */
async function importJson(app: AppController, file: File): Promise<void> {
	try {
		const text = await readFileText(file, assignmentLimits.fileBytes);
		if (/"format"\s*:\s*"quorate-course"/.test(text)) await openCourse(app, file);
		else if (/"format"\s*:\s*"quorate-(assignment|key)"/.test(text))
			await app.lessons.openAssignment(readAssignment(text, file.name));
		else await continueWithFile(app, file);
	} catch (error) {
		app.fail(error);
	}
}

async function importSession(app: AppController, file: File): Promise<void> {
	const session = await app.attempt(uploadFile(app.client, file));
	if (session === undefined) return;
	await app.listings.refreshSessions();
	await app.openSession(session);
}
