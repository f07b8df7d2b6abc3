/** Saves a design task that a teacher has made from a lab as a lesson in the library, and reads it again. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { CallReply, CallRequest } from "../../../contract/calls.ts";
import { freeName } from "../../../lab-editor/edits/free-name.ts";
import { labId } from "../../../shared/encoding/schema.ts";
import { QuorateError, required } from "../../../shared/errors.ts";
import { decodeText } from "../../../shared/text/text-decoding.ts";
import type { DerivedTask } from "../../../teaching/design-task/derive-task.ts";
import { refuseToReopen, type TaskFiles } from "../../../teaching/design-task/saved-task.ts";
import { taskLessonFiles, updatedLessonText } from "../../../teaching/design-task/task-lesson.ts";
import { documentLimits, lessonFileName } from "../../../teaching/lesson-editor/lesson-document.ts";
import { sha256Hex } from "../../files/hash.ts";
import { readBytesIfPresent } from "../../files/text-file.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import { lessonIds, libraryLessonsFolder } from "../../teaching/lesson-catalog/lesson-catalog.ts";
import { type LabFilesDependencies, labIdFor } from "./lab-files.ts";
import { addLesson, updateLesson } from "./lesson-files.ts";
import type { TaskTester } from "./task-tester.ts";

interface TaskStore extends Pick<LabFilesDependencies, "library" | "lock"> {
	readonly reader: ReaderClient;
}

const folderOf = ({ library }: TaskStore, lesson: string): string => join(libraryLessonsFolder(library.folder), lesson);

const versionOf = ({ task, model }: TaskFiles): string => sha256Hex(JSON.stringify([task, model]));

const changedElsewhere = (): QuorateError =>
	new QuorateError("usage", "The task's files have changed since you opened it, so nothing was saved.", {
		advice: "Open the task again, under “Build a lab”.",
	});

async function readSavedTask(store: TaskStore, lesson: string) {
	const versions: { [name: string]: string } = {};
	const read = async (fileName: string): Promise<string> => {
		const path = join(folderOf(store, lesson), fileName);
		const bytes = await readBytesIfPresent(path, { fileName, bytesMax: documentLimits.fileBytes });
		if (bytes === null) refuseToReopen(`its folder has no ${fileName}`);
		versions[fileName] = sha256Hex(bytes);
		return decodeText(bytes, fileName);
	};
	const files = { task: await read("task.yaml"), model: await read("model.yaml") };
	const text = await read(lessonFileName);
	return {
		...(await store.reader.query("reopenTask", files)),
		text,
		version: versionOf(files),
		base: { lesson, versions },
	};
}

/** See `editor.readTask` in the contract. */
export async function readDesignTask(store: TaskStore, lesson: string): Promise<CallReply<"editor.readTask">> {
	const { labText, edits, version } = await readSavedTask(store, lesson);
	return { labText, edits: { ...edits, lesson, version } };
}

async function updateTask(
	{ library }: TaskStore,
	saved: Awaited<ReturnType<typeof readSavedTask>>,
	derived: DerivedTask,
	startLevelCount: number,
): Promise<string> {
	const text = updatedLessonText(saved.text, { before: saved, after: derived }, startLevelCount);
	const files = Object.entries({ ...taskLessonFiles(derived, startLevelCount), [lessonFileName]: text });
	const bytes = Object.fromEntries(files.map(([name, content]) => [name, Buffer.from(content)]));
	const { base, conflicts } = await updateLesson(library, saved.base, bytes);
	if (conflicts.length > 0) throw changedElsewhere();
	return base.lesson;
}

/** See `editor.makeTask` in the contract. */
export async function makeDesignTask(
	tester: TaskTester,
	{ name, ifTaken, labText, edits }: CallRequest<"editor.makeTask">,
	store: TaskStore,
): Promise<CallReply<"editor.makeTask">> {
	const opened = labId.safeParse(edits.lesson).data;
	const saved = opened !== undefined && existsSync(folderOf(store, opened)) ? await readSavedTask(store, opened) : null;
	if (saved !== null && saved.version !== edits.version) throw changedElsewhere();
	const id = saved?.id ?? freeName(labIdFor(name), (candidate) => lessonIds().includes(candidate));
	const prepared = await tester.prepare({ id, labText, edits });
	if (saved === null && ifTaken === "ask" && existsSync(folderOf(store, id))) return { kind: "taken", lesson: id };
	const refusal = await tester.findModelRefusal(prepared);
	if (refusal !== null) throw refusal;
	const start = await tester.test(prepared.start, { stage: "start" });
	if (start.status === "passed")
		throw new QuorateError("usage", "The starting design already passes, so students would have nothing to do.", {
			advice: "Start with fewer machines, select more faults, or open a setting and start it at a value that fails.",
		});
	const startLevelCount = required(start.design, "the levels of a tested design").levelsPassed;
	const { derived } = prepared;
	const lesson = await store.lock.run(() =>
		saved === null
			? addLesson(store.library, { id, mayReplace: ifTaken === "replace" }, taskLessonFiles(derived, startLevelCount))
			: updateTask(store, saved, derived, startLevelCount),
	);
	const next = opened === undefined ? edits : { ...edits, lesson, version: versionOf(derived) };
	return { kind: "saved", lesson, startLevelCount, edits: next };
}
