/**
 * Copies of students' code in the library, for other editors. The action log stays the source of truth: a three-way
 * comparison with the text of the last synchronisation decides whether the file or the log has changed, also while
 * Quorate was closed.
 */

import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import type { CallReply, CallRequest } from "../../../contract/calls.ts";
import { hexId, type LogKey, progressCalls } from "../../../contract/progress-calls.ts";
import { type Infer, z } from "../../../shared/encoding/schema.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { languageOf } from "../../../shared/program/language.ts";
import { isPythonPath, normaliseSource } from "../../../shared/program/source-path.ts";
import { encodeSource } from "../../../shared/text/python-encoding.ts";
import { decodeText } from "../../../shared/text/text-decoding.ts";
import { codeDigest } from "../../../teaching/lesson/exercise.ts";
import { lessonLimits } from "../../../teaching/lesson/lesson.ts";
import { type ActionLog, languageField } from "../../../teaching/lesson/progress/action-log.ts";
import { foldLog } from "../../../teaching/lesson/progress/lesson-work.ts";
import { replaceFile } from "../../files/atomic-file.ts";
import { makeFolder, renameDurably } from "../../files/durable-folder.ts";
import { nullIfMissing } from "../../files/file-errors.ts";
import { remove } from "../../files/held-file.ts";
import { randomSuffix } from "../../files/random-suffix.ts";
import { readBytesIfPresent } from "../../files/text-file.ts";
import { writeEditorSupport } from "../../programs/editor-support.ts";
import { WriteLock } from "../library/write-lock.ts";

type SyncRequest = CallRequest<"progress.syncCode">;
type SyncReply = CallReply<"progress.syncCode">;

export interface CodeLogs {
	read(key: LogKey): Promise<ActionLog>;
	append(request: CallRequest<"progress.append">): Promise<unknown>;
}

/**
 * `digest` is that of the text which file and log last had in common. `writer` logs the file's changes. `request`
 * repeats the synchronisation.
 */
const syncState = z.object({
	digest: z.string(),
	writer: hexId,
	request: progressCalls["progress.syncCode"].request.optional(),
});
type SyncState = Infer<typeof syncState>;

interface Snapshot {
	/** Null if the student has not asked for a copy. */
	readonly state: SyncState | null;
	/** Null if the file is missing or empty, as it is for a moment while some editors save. */
	readonly fileCode: string | null;
	readonly logCode: string;
}

export const codeStateFile = ".quorate-sync.json";
const statePathOf = (path: string): string => join(dirname(path), codeStateFile);
const newWriter = (): string => randomBytes(8).toString("hex");
/** Names come from lessons and assignments, which may be a stranger's. */
const safeName = (name: string): string =>
	name.replaceAll(/[^\w.-]/g, "_").replace(/^\.|^(?=(con|prn|aux|nul|com\d|lpt\d)(\.|$))/i, "_");

async function readState(path: string): Promise<SyncState | null> {
	const json = await readFile(statePathOf(path), "utf8").catch(nullIfMissing);
	if (json === null) return null;
	try {
		return syncState.parse(JSON.parse(json));
	} catch {
		// Without a common text, a difference counts as a conflict, which keeps both sides.
		return { digest: "", writer: newWriter() };
	}
}

/** @throws QuorateError `lab-invalid` if the file is too long or not text */
async function readCode(path: string, state: SyncState | null): Promise<string | null> {
	const bytes = await readBytesIfPresent(path, { fileName: path, bytesMax: 4 * lessonLimits.codeChars });
	if (bytes === null || bytes.length === 0) return null;
	// Releases up to 0.5.0 wrote UTF-8 whatever the code declared.
	const asUtf8 = new TextDecoder().decode(bytes);
	if (codeDigest(asUtf8) === state?.digest) return asUtf8;
	const code = normaliseSource(decodeText(bytes, path));
	if (code.length > lessonLimits.codeChars)
		throw new QuorateError(
			"lab-invalid",
			`${path} is longer than ${lessonLimits.codeChars.toLocaleString("en")} characters`,
		);
	return code;
}

export class CodeCopies {
	readonly #folder: string;
	readonly #logs: CodeLogs;
	readonly #lock: WriteLock;

	constructor(libraryFolder: string, logs: CodeLogs) {
		this.#folder = join(libraryFolder, "code");
		this.#logs = logs;
		this.#lock = new WriteLock(libraryFolder);
	}

	/** Resolves when no synchronisation is writing. */
	get idle(): Promise<unknown> {
		return this.#lock.idle;
	}

	/** @throws QuorateError if the file or the log cannot be read or written; neither is changed then */
	async sync(request: SyncRequest): Promise<SyncReply> {
		const path = this.#pathOf(request);
		if (!request.create) {
			// The window polls, so the usual case takes no lock.
			if ((await readState(path)) === null) return { path: null, digest: "", isConflict: false };
			const { state, fileCode, logCode } = await this.#read(path, request);
			const digest = codeDigest(logCode);
			if (fileCode === null || (fileCode === logCode && state?.digest === digest))
				return { path, digest, isConflict: false };
		}
		return this.#lock.run(async () => {
			if (request.create) {
				await makeFolder(dirname(path));
				writeEditorSupport(dirname(path), languageOf(path));
			}
			return this.#reconcile(path, request);
		});
	}

	/** Takes the changes of all of a learner's copies into the logs. @returns their paths @throws as `sync` does */
	async syncAll(learner: string): Promise<readonly string[]> {
		const paths: string[] = [];
		const folder = join(this.#folder, learner);
		const names = (await readdir(folder, { recursive: true }).catch(nullIfMissing)) ?? [];
		for (const name of names.filter((candidate) => basename(candidate) === codeStateFile)) {
			const request = (await readState(join(folder, name)))?.request;
			if (request?.learner !== learner) continue;
			await this.sync({ ...request, create: false });
			paths.push(this.#pathOf(request));
		}
		return paths;
	}

	/** Students may keep other files beside their copies. Those end up in a subfolder, which is not synchronised. */
	async move({ from, learner }: CallRequest<"progress.adopt">): Promise<void> {
		if (!existsSync(join(this.#folder, from))) return;
		await makeFolder(join(this.#folder, learner));
		await renameDurably(join(this.#folder, from), join(this.#folder, learner, `earlier-${randomSuffix()}`));
	}

	/** Deletes a learner's copies. */
	remove(learner: string): Promise<void> {
		return remove(join(this.#folder, learner), { recursive: true });
	}

	#pathOf({ learner, work, lesson, block, file }: SyncRequest): string {
		const name = safeName(file.split("/").at(-1) ?? "");
		const fileName = isPythonPath(file) || /(?<!\.d)\.[cm]?[jt]s$/i.test(name) ? name : `${name}.js`;
		return join(
			this.#folder,
			learner,
			safeName(work === null ? lesson : `${lesson}.${work}`),
			// A folder has one state file.
			safeName(isPythonPath(file) ? `${block}.python` : block),
			fileName,
		);
	}

	async #read(path: string, { learner, work, lesson, block, file, starter }: SyncRequest): Promise<Snapshot> {
		const logCode =
			foldLog(await this.#logs.read({ learner, work, lesson }))
				.blocks.get(block)
				?.codeVersions[languageOf(file)].at(-1) ?? starter;
		const state = await readState(path);
		return { state, fileCode: await readCode(path, state), logCode };
	}

	/** The state is written last. After a crash before that, both sides are equal, or count as a conflict. */
	async #reconcile(path: string, request: SyncRequest): Promise<SyncReply> {
		const { state, fileCode, logCode } = await this.#read(path, request);
		const writer = state?.writer ?? newWriter();
		const finish = async (code: string, isConflict = false): Promise<SyncReply> => {
			const digest = codeDigest(code);
			await replaceFile(statePathOf(path), JSON.stringify({ digest, writer, request }));
			return { path, digest, isConflict };
		};
		if (fileCode === logCode) return finish(logCode);
		if (fileCode === null || codeDigest(fileCode) === state?.digest) {
			const isWritten = await replaceFile(
				path,
				encodeSource(logCode, path),
				async () => (await readCode(path, state)) === fileCode,
			);
			return isWritten ? finish(logCode) : { path, digest: codeDigest(logCode), isConflict: false };
		}
		const { learner, work, lesson, block, file, starter } = request;
		const action = { kind: "code", block, ...languageField(file) } as const;
		const isConflict = codeDigest(logCode) !== state?.digest && logCode !== starter;
		const actions: ActionLog = isConflict
			? [logCode, fileCode].map((text) => ({ ...action, text, isKept: true }))
			: [{ ...action, text: fileCode }];
		await this.#logs.append({ learner, work, lesson, writer, actions });
		return finish(fileCode, isConflict);
	}
}
