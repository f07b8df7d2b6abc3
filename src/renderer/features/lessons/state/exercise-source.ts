/**
 * Stores the workbench's code for one language of a `program` block in the student's action log, and polls its copy for
 * other editors.
 */

import type { SourceFiles } from "../../../../shared/program/attached-files.ts";
import { languageOf } from "../../../../shared/program/language.ts";
import {
	codeDigest,
	currentCode,
	equivalentDigests,
	isDesign,
	labTextWithCode,
	type ProgramBlock,
	starterCode,
	testDigest,
} from "../../../../teaching/lesson/exercise.ts";
import { lessonLimits } from "../../../../teaching/lesson/lesson.ts";
import {
	type ActionLog,
	type LessonLogStore,
	languageField,
	type SessionLink,
} from "../../../../teaching/lesson/progress/action-log.ts";
import { foldLog } from "../../../../teaching/lesson/progress/lesson-work.ts";
import type { LessonCase } from "../../../../teaching/lesson/progress/progress.ts";
import { inheritedCode } from "../../../../teaching/lesson/progress/stages.ts";
import { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import type { RunHost } from "../../run/state/run-host.ts";
import type { CodeSource, CodeState, CodeTestResult } from "../../workbench/state/code-source.ts";
import type { ActionJournal } from "./action-journal.ts";
import type { LessonState } from "./lesson-state.ts";

const pollIntervalMs = 1_000;
/** An edit that deletes this many characters, and most of the code, keeps the text before it as a version. */
const deletedCharsMin = 200;

export interface ExerciseState extends CodeState {
	/** Stored versions other than the current code, newest first. */
	readonly earlierVersions: readonly string[];
	/** The code is that of an earlier stage. The first edit, Save or Test makes it this stage's own. */
	readonly isInherited: boolean;
}

export interface ExerciseSourceDependencies {
	readonly host: Pick<RunHost, "notify" | "fail">;
	readonly journal: ActionJournal;
	readonly logStore: Pick<LessonLogStore, "syncCode">;
	readonly closed: AbortSignal;
}

export interface CodeVersion {
	readonly text: string;
	readonly result: "passed" | "failed" | "unknown";
}

/** The distinct texts of a block with one language, newest first. */
export function listVersions(log: ActionLog, block: Pick<ProgramBlock, "id" | "file">): readonly CodeVersion[] {
	const actions = log.filter((action) => "block" in action && action.block === block.id).reverse();
	const tests = actions.filter((action) => action.kind === "tested");
	const texts = new Set(actions.flatMap((action) => (action.kind === "code" ? [action.text] : [])));
	return [...texts].map((text) => {
		const digests = equivalentDigests(block.file, text, [...texts]);
		const test = tests.find((each) => digests.some((digest) => each.digest.startsWith(digest)));
		return { text, result: test === undefined ? "unknown" : test.isPassed ? "passed" : "failed" };
	});
}

export class ExerciseSource implements CodeSource {
	readonly store: Store<ExerciseState>;
	readonly title: string;
	readonly setup: CodeSource["setup"];
	readonly closed: AbortSignal;
	readonly starter: SourceFiles;
	readonly levels: CodeSource["levels"];
	readonly isAssigned: boolean;
	readonly fileCharsMax = lessonLimits.codeChars;
	readonly #lesson: LessonCase["lesson"];
	readonly #isPreview: boolean;
	readonly #block: ProgramBlock;
	readonly #starterCode: string;
	readonly #dependencies: ExerciseSourceDependencies;
	#pollTimer: ReturnType<typeof setTimeout> | undefined;
	#reportedProblem = "";

	constructor(
		{ lesson, seed, isAssigned, isPreview = false }: LessonState,
		block: ProgramBlock,
		dependencies: ExerciseSourceDependencies,
	) {
		this.#lesson = lesson;
		this.#isPreview = isPreview;
		this.#block = block;
		this.#dependencies = dependencies;
		this.#starterCode = starterCode(lesson, block);
		this.isAssigned = isAssigned;
		this.title = lesson.title;
		this.setup = { variant: block.variant, parameters: block.parameters, story: [], seed: block.seed ?? seed };
		this.levels = block.levels;
		this.closed = dependencies.closed;
		this.starter = new Map([[block.file, this.#starterCode]]);
		const labText = labTextWithCode(lesson, block, this.#starterCode);
		this.store = new Store<ExerciseState>({
			labText,
			files: this.starter,
			saveState: "saved",
			saveError: "",
			earlierVersions: [],
			isInherited: false,
		});
		this.update();
		this.closed.addEventListener("abort", () => clearTimeout(this.#pollTimer));
		void this.pollCopy();
	}

	get #code(): string {
		return this.store.get().files.get(this.#block.file) ?? "";
	}

	/** The stored versions, including the current one. */
	get versions(): readonly CodeVersion[] {
		return listVersions(this.#dependencies.journal.stored, this.#block).filter(
			({ text }) => text !== this.#starterCode,
		);
	}

	/** Call when the journal has changed. */
	update(): void {
		const { log, stored, error, isSaved } = this.#dependencies.journal;
		const { id, file } = this.#block;
		const work = foldLog(log);
		const inherited = inheritedCode(this.#lesson, this.#block, work);
		const code = inherited ?? currentCode(this.#lesson, this.#block, work.blocks.get(id));
		// From the stored log, which has no intermediate texts of this tab's typing.
		const versions = foldLog(stored).blocks.get(id)?.codeVersions[languageOf(file)].slice(0, -1) ?? [];
		const earlierVersions = versions.filter((version) => version !== code && version !== this.#starterCode).reverse();
		const progress = isSaved ? "saved" : "saving";
		const before = this.store.get().earlierVersions;
		this.store.set({
			...(code !== this.#code && { files: new Map([[file, code]]) }),
			...((before.length !== earlierVersions.length ||
				before.some((version, index) => version !== earlierVersions[index])) && { earlierVersions }),
			isInherited: inherited !== undefined,
			saveState: error !== null ? "failed" : this.#isPreview ? "preview" : progress,
			saveError: error?.message ?? "",
		});
	}

	change(_path: string, text: string): void {
		const isDiscarding =
			text === this.#starterCode || this.#code.length - text.length > Math.max(deletedCharsMin, text.length);
		void this.#replaceCode(text, { keepsCurrent: isDiscarding });
	}

	async save(files: SourceFiles): Promise<void> {
		const { file } = this.#block;
		this.change(file, files.get(file) ?? this.#code);
		await this.#dependencies.journal.sync();
	}

	/** Makes an earlier version current, and keeps the code that it replaces. */
	restore(version: string): Promise<void> {
		this.store.set({ chosenText: version });
		return this.#replaceCode(version, { keepsCurrent: true });
	}

	/** Keeps the current text as a version, which later edits do not replace. */
	keepVersion(): Promise<void> {
		const { id, file } = this.#block;
		const { journal } = this.#dependencies;
		const text = this.#code;
		if (text === this.#starterCode) return journal.sync();
		return journal.append([{ kind: "code", block: id, text, isKept: true, ...languageField(file) }]);
	}

	onTested({ files, isPassed }: Pick<CodeTestResult, "files" | "isPassed">): void {
		const { id, file } = this.#block;
		const digest = testDigest(this.#lesson, this.#block, files.get(file) ?? "");
		void this.#dependencies.journal.append([{ kind: "tested", block: id, digest, isPassed, ...languageField(file) }]);
	}

	/** A hand-in includes the session if it gets notes. */
	async onExplored(link: SessionLink): Promise<void> {
		if (this.isAssigned) await this.#dependencies.journal.append([{ kind: "attach", ...link }]);
	}

	async editElsewhere(): Promise<string> {
		await this.#replaceCode(this.#code, { keepsCurrent: false });
		const path = await this.#syncCopy({ create: true });
		this.#schedulePoll();
		return path ?? "";
	}

	/** Synchronises the copy for other editors, and keeps doing so if there is one. Never rejects. */
	async pollCopy(): Promise<void> {
		if (isDesign(this.#block)) return;
		try {
			if ((await this.#syncCopy({ create: false })) === null) return;
			this.#reportedProblem = "";
		} catch (error) {
			const problem = String(error);
			if (problem !== this.#reportedProblem && !this.closed.aborted) this.#dependencies.host.fail(error);
			this.#reportedProblem = problem;
		}
		this.#schedulePoll();
	}

	#schedulePoll(): void {
		clearTimeout(this.#pollTimer);
		if (!this.closed.aborted) this.#pollTimer = setTimeout(() => void this.pollCopy(), pollIntervalMs);
	}

	async #syncCopy({ create }: { readonly create: boolean }): Promise<string | null> {
		const { journal, logStore, host } = this.#dependencies;
		const { id, file } = this.#block;
		if (!journal.isSaved) await journal.sync();
		const result = await logStore.syncCode?.({ block: id, file, starter: this.#starterCode, create });
		if (result?.path == null) return null;
		if (result.digest !== codeDigest(this.#code)) await journal.sync();
		if (result.isConflict) host.notify("warning", strings.lesson.program.conflict(file));
		return result.path;
	}

	async #replaceCode(text: string, { keepsCurrent }: { readonly keepsCurrent: boolean }): Promise<void> {
		if (text === this.#code && !this.store.get().isInherited) return;
		const action = { kind: "code", block: this.#block.id, ...languageField(this.#block.file) } as const;
		const kept: ActionLog =
			keepsCurrent && this.#code !== this.#starterCode ? [{ ...action, text: this.#code, isKept: true }] : [];
		await this.#dependencies.journal.append([...kept, { ...action, text }]);
	}
}
