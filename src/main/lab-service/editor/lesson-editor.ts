/** Handles the lesson editor's calls. Leaves parsing and simulating to worker threads. */

import type { CallName, CallReply } from "../../../contract/calls.ts";
import { type Infer, list, text, z } from "../../../shared/encoding/schema.ts";
import {
	documentLimits,
	type LessonDocument,
	lessonDocument,
	lessonFileName,
	siblingFile,
	titleOf,
} from "../../../teaching/lesson-editor/lesson-document.ts";
import { requireAnswersOn } from "../../catalog/answer-policy.ts";
import { WorkPool } from "../../teaching/assignment/work-pool.ts";
import { cancelledError } from "../../threads/worker-protocol.ts";
import type { CallHandlers } from "../connection/call-handlers.ts";
import type { FileTransfers } from "../transfers/file-transfers.ts";
import { DraftFiles } from "./draft-files.ts";
import { type LabFilesDependencies, labIdFor } from "./lab-files.ts";
import { addLesson, updateLesson, versionsOf } from "./lesson-files.ts";
import { type PackedFile, packFolder } from "./pack-folder.ts";

const format = "quorate-lesson-draft";
/** Version 2 adds pictures in subfolders. */
const draftVersion = 2;
const storedDraft = lessonDocument.extend({
	format: z.literal(format),
	version: z.literal([1, draftVersion]),
	title: text(200),
	files: list(z.strictObject({ name: siblingFile.shape.name, base64: z.string() }), documentLimits.files),
});

/** The full check is many runs, and tests each exercise in each language. */
const testTimeFactor = 6;

interface LessonEditorDependencies extends Pick<LabFilesDependencies, "library" | "lock"> {
	readonly files: FileTransfers;
	onChange(): void;
}

/** Does not parse the lesson, so that unfinished work can be exported too. */
function packLesson({ text, files }: LessonDocument): PackedFile {
	const source = { name: lessonFileName, bytes: Buffer.from(text), mediaType: "text/markdown" };
	return files.length === 0 ? source : packFolder(labIdFor(titleOf(text)), [source, ...files]);
}

export class LessonEditor {
	readonly #dependencies: LessonEditorDependencies;
	readonly #worker = new WorkPool({ threads: 1 });
	readonly #drafts: DraftFiles<Infer<typeof storedDraft>>;

	constructor(dependencies: LessonEditorDependencies) {
		const { library, lock } = dependencies;
		this.#dependencies = dependencies;
		this.#drafts = new DraftFiles({
			libraryFolder: library.folder,
			lock,
			prefix: "lesson",
			schema: storedDraft,
			formatMax: draftVersion,
		});
	}

	close(): Promise<void> {
		return this.#worker.close();
	}

	/** Reads a lesson that was chosen in the host's dialog. */
	readFile(path: string): Promise<LessonDocument> {
		requireAnswersOn();
		return this.#worker.run("readDocumentFile", { path });
	}

	handlers(): CallHandlers<CallName & `lessonEditor.${string}`> {
		const library = this.#dependencies.library.folder;
		return {
			"lessonEditor.read": (origin) => this.#worker.run("readDocument", { ...origin, library }),
			"lessonEditor.check": (document) => this.#worker.run("checkDocument", { document, library }),
			"lessonEditor.example": (request) => this.#worker.run("writeInsertion", { ...request, library }),
			"lessonEditor.test": async (document, _, signal) => {
				const parsed = await this.#worker.run("parseDocument", { document, library });
				if (signal.aborted) throw cancelledError();
				// A thread of its own, because only terminating it stops a run.
				const pool = new WorkPool({ threads: 1 });
				signal.addEventListener("abort", () => void pool.close());
				return {
					problems: await pool.run("testLesson", parsed, testTimeFactor).finally(() => pool.close()),
				};
			},
			"lessonEditor.save": (document) => this.#save(document).finally(this.#dependencies.onChange),
			"lessonEditor.export": (document) => {
				const { bytes, ...download } = packLesson(document);
				return { ticket: this.#dependencies.files.addDownloadFromBytes(bytes, download).ticket };
			},
			"lessonEditor.listDrafts": async (_, { owner }) => ({
				drafts: await this.#drafts.list(owner, ({ title, base }) => ({ title, lesson: base?.lesson ?? null })),
			}),
			"lessonEditor.readDraft": async ({ draft }, { owner }) => {
				const found = await this.#drafts.read(draft, owner);
				if (found === null) return { found };
				const { stored, version } = found;
				const files = stored.files.map(({ name, base64 }) => ({ name, bytes: Buffer.from(base64, "base64") }));
				return { found: { draft, version, document: { text: stored.text, base: stored.base, files } } };
			},
			"lessonEditor.writeDraft": ({ title, document, ...draft }, { owner }) => {
				const files = document.files.map(({ name, bytes }) => ({
					name,
					base64: Buffer.from(bytes).toString("base64"),
				}));
				return this.#drafts.write(draft, { format, version: draftVersion, title, ...document, files }, owner);
			},
			"lessonEditor.discardDraft": (draft, { owner }) => this.#drafts.discard(draft, owner).then(() => ({})),
		};
	}

	/** Stores a lesson as it is, valid or not. @returns its id, which has a number if this one is taken */
	add(id: string, document: LessonDocument): Promise<string> {
		const { library, lock, onChange } = this.#dependencies;
		const siblings = Object.fromEntries(document.files.map(({ name, bytes }) => [name, bytes]));
		const files = { ...siblings, [lessonFileName]: document.text };
		return lock.run(() => addLesson(library, { id, mayReplace: false }, files)).finally(onChange);
	}

	async #save(document: LessonDocument): Promise<CallReply<"lessonEditor.save">> {
		const { library, lock } = this.#dependencies;
		const { title, files: siblings } = await this.#worker.run("prepareSave", { document, library: library.folder });
		// The lesson comes last, so that it never names a file that is not there yet.
		const files = {
			...Object.fromEntries(siblings.map(({ name, bytes }) => [name, bytes])),
			[lessonFileName]: Buffer.from(document.text),
		};
		return lock.run(async () => {
			if (document.base !== null) return updateLesson(library, document.base, files);
			const lesson = await addLesson(library, { id: labIdFor(title), mayReplace: false }, files);
			return { base: { lesson, versions: versionsOf(files) }, conflicts: [] };
		});
	}
}
