/**
 * Reduces a student's action log to their "work": their position in the lesson, and their input for each block (a
 * question, task or run button). Needs neither the lesson nor a simulation, so it is cheap enough for lists of
 * learners; engine.ts evaluates the input.
 * "Format 1" is the legacy progress format, which stored a snapshot instead of a log. Pure.
 */
import { type ProgramLanguage, programLanguages } from "../../../shared/program/language.ts";
import {
	type ActionLog,
	type ActionOf,
	type AnswerInput,
	isProgramAction,
	type LessonAction,
	logLimits,
	programActionGroup,
	type RecoveredRun,
	type SessionLink,
	storedLanguage,
	type Votes,
} from "./action-log.ts";

/** A student's action within a task: issuing a command to the simulation, or advancing simulation time. */
export type Move = ActionOf<"command" | "advance">;

/** A student's input for one block. */
export interface BlockWork {
	/** Input that is not submitted yet. */
	readonly draft: AnswerInput | null;
	/** Submitted answers, oldest first. */
	readonly attempts: readonly AnswerInput[];
	readonly moves: readonly Move[];
	/** The distinct versions of a `program` block's code, oldest first. The last is the current one. */
	readonly codeVersions: { readonly [language in ProgramLanguage]: readonly string[] };
	readonly tests: readonly ActionOf<"tested">[];
	/** Null until the student chooses the language of a `program` block. */
	readonly language: ProgramLanguage | null;
	/**
	 * The action that closed the block: executing its run, skipping it, or revealing its solution. Answers and solved
	 * tasks leave it null.
	 */
	readonly closedBy: "run" | "skip" | "reveal" | null;
	/**
	 * Set while the block's answer comes from a format 1 snapshot. `run` is the run that it referred to, if that could be
	 * recovered.
	 */
	readonly restored: { readonly run: RecoveredRun | null } | null;
	/** Position in the log of the block's last change, counted from 1; 0 if the block is untouched. */
	readonly revision: number;
}

export interface LessonWork {
	/** The current step, as an index into the steps of the lesson file; -1 before the first. */
	readonly step: number;
	/** Index of the furthest step that was opened. */
	readonly reached: number;
	/** Number of leading steps that were completed under format 1, which did not store their commands. */
	readonly restoredSteps: number;
	/** All required steps are complete; optional ones may remain. */
	readonly isDone: boolean;
	/**
	 * The student has finished the required steps and has not navigated since, so a practice lesson displays its summary.
	 */
	readonly isOnSummary: boolean;
	/** By block key. */
	readonly blocks: ReadonlyMap<string, BlockWork>;
	/** A class's show-of-hands votes, by block key. */
	readonly votes: ReadonlyMap<string, Votes>;
	/** The recorded sessions linked to this lesson. */
	readonly sessions: readonly SessionLink[];
}

export const emptyBlockWork: BlockWork = {
	draft: null,
	attempts: [],
	moves: [],
	codeVersions: { javascript: [], python: [] },
	tests: [],
	language: null,
	closedBy: null,
	restored: null,
	revision: 0,
};

export const isEmptyInput = ({ chosen, text }: AnswerInput): boolean => chosen.length === 0 && text.trim() === "";

/** Applies the log's actions in order, and returns the resulting state. */
export function foldLog(log: ActionLog): LessonWork {
	const reducer = new WorkReducer();
	for (const action of log) reducer.apply(action);
	return reducer;
}

/** Differs between a question and the one that replaced it, so that input for one never removes that for the other. */
const formOf = ({ block, stamp }: ActionOf<"draft" | "answer">): string =>
	`${block} ${stamp?.asked.split(" ")[1] ?? ""}`;

/**
 * Compacts the log for submitting an assignment. The result yields the same answers, but omits replaced drafts, changed
 * answers, restarted attempts, earlier code and test results. Scans from newest to oldest.
 */
export function compactLog(log: ActionLog): ActionLog {
	/** By block: the form of its question for which the next input was given. */
	const nextForms = new Map<string, string>();
	const formsWithLaterInput = new Set<string>();
	const changedForms = new Set<string>();
	const changedBlocks = new Set<string>();
	const discardedBlocks = new Set<string>();
	const programGroups = new Set<string>();
	const isNeeded = (action: LessonAction): boolean => {
		if (action.kind === "restart") for (const blockKey of action.blocks) discardedBlocks.add(blockKey);
		// After an edition, `back` can open a step for the first time.
		if (action.kind === "back") return action.stamp !== undefined;
		if (!("block" in action)) return action.kind !== "attach";
		const { kind, block } = action;
		if (kind === "tested") return false;
		if (isProgramAction(action)) {
			const isCurrent = !programGroups.has(programActionGroup(action));
			programGroups.add(programActionGroup(action));
			return isCurrent;
		}
		if (discardedBlocks.has(block)) return false;
		if (kind !== "draft" && kind !== "answer") {
			const [isChanged, nextForm] = [changedBlocks.has(block), nextForms.get(block)];
			if (kind === "reopen" && nextForm !== undefined) {
				changedBlocks.add(block);
				changedForms.add(nextForm);
			}
			return !isChanged;
		}
		const form = formOf(action);
		if (changedForms.has(form) || (kind === "draft" && formsWithLaterInput.has(form))) return false;
		// An empty draft does not replace an answer to an earlier edition of its question.
		if (kind === "draft" && action.stamp !== undefined && isEmptyInput(action)) return true;
		formsWithLaterInput.add(form);
		nextForms.set(block, form);
		return true;
	};
	return log.toReversed().filter(isNeeded).reverse();
}

const toAnswerInput = ({ chosen, text }: AnswerInput): AnswerInput => ({ chosen, text });

/** No action discards the work on a program. */
const programWork = ({ codeVersions, tests, language }: BlockWork): Partial<BlockWork> => ({
	codeVersions,
	tests,
	language,
});

const testsMax = logLimits.codeVersions * programLanguages.length;

function withCode({ codeVersions }: BlockWork, action: ActionOf<"code">): BlockWork["codeVersions"] {
	const language = storedLanguage(action);
	const others = codeVersions[language].filter((code) => code !== action.text);
	return { ...codeVersions, [language]: [...others, action.text].slice(-logLimits.codeVersions) };
}

class WorkReducer implements LessonWork {
	step = -1;
	reached = -1;
	restoredSteps = 0;
	isDone = false;
	isOnSummary = false;
	readonly blocks = new Map<string, BlockWork>();
	readonly votes = new Map<string, Votes>();
	readonly sessions: SessionLink[] = [];
	/** Keys of the blocks with input from the log itself, as opposed to a snapshot. */
	readonly #editedBlocks = new Set<string>();
	#revision = 0;

	apply(action: LessonAction): void {
		this.#revision++;
		if (action.kind === "draft" || action.kind === "answer" || action.kind === "command")
			this.#editedBlocks.add(action.block);
		switch (action.kind) {
			case "draft":
				this.#updateBlock(action.block, () => ({ draft: toAnswerInput(action) }));
				break;
			case "answer":
				this.#updateBlock(action.block, ({ attempts }) => ({
					draft: null,
					attempts: [...attempts, toAnswerInput(action)],
					restored: null,
				}));
				break;
			case "code":
				this.#updateBlock(action.block, (work) => ({ codeVersions: withCode(work, action) }));
				break;
			case "tested":
				this.#updateBlock(action.block, ({ tests }) => ({ tests: [...tests, action].slice(-testsMax) }));
				break;
			case "language":
				this.#updateBlock(action.block, () => ({ language: action.language }));
				break;
			case "reopen":
				this.#updateBlock(action.block, (work) => ({
					...emptyBlockWork,
					...programWork(work),
					draft: work.attempts.at(-1) ?? work.draft,
				}));
				break;
			case "command":
			case "advance":
				this.#updateBlock(action.block, ({ moves }) => ({ moves: [...moves, action] }));
				break;
			case "run":
			case "skip":
			case "reveal":
				this.#updateBlock(action.block, () => ({ closedBy: action.kind }));
				break;
			case "restart":
				for (const blockKey of action.blocks)
					this.#updateBlock(blockKey, (work) => ({ ...emptyBlockWork, ...programWork(work) }));
				break;
			case "next":
			case "back":
				this.#goToStep(action.to);
				break;
			case "finish":
				this.isDone = true;
				this.isOnSummary = true;
				break;
			case "repeat":
				this.#repeat();
				break;
			case "vote":
				this.votes.set(action.block, action.votes);
				break;
			case "attach":
				this.sessions.push({ session: action.session, ...(action.id !== undefined && { id: action.id }) });
				break;
			case "restore":
				this.#restore(action);
				break;
		}
	}

	#updateBlock(blockKey: string, change: (before: BlockWork) => Partial<BlockWork>): void {
		const before = this.blocks.get(blockKey) ?? emptyBlockWork;
		this.blocks.set(blockKey, { ...before, ...change(before), revision: this.#revision });
	}

	#goToStep(stepIndex: number): void {
		this.step = stepIndex;
		this.reached = Math.max(this.reached, stepIndex);
		this.isOnSummary = false;
	}

	#repeat(): void {
		this.reached = -1;
		this.restoredSteps = 0;
		this.#goToStep(-1);
		this.votes.clear();
		for (const [blockKey, { codeVersions, language }] of this.blocks) {
			const hasCode = Object.values(codeVersions).some((versions) => versions.length > 0);
			if (!hasCode && language === null) this.blocks.delete(blockKey);
		}
	}

	/** Merges a format 1 snapshot. It may be imported after newer input was logged, so it never overwrites that input. */
	#restore({ step, reached, isDone, answers, hands }: ActionOf<"restore">): void {
		if (reached >= this.reached) this.#goToStep(step);
		this.reached = Math.max(this.reached, reached);
		this.restoredSteps = Math.max(this.restoredSteps, reached);
		this.isDone ||= isDone;
		for (const [blockKey, voteCounts] of Object.entries(hands))
			if (!this.votes.has(blockKey)) this.votes.set(blockKey, voteCounts);
		for (const [blockKey, answer] of Object.entries(answers)) {
			if (this.#editedBlocks.has(blockKey)) continue;
			const { restored } = this.blocks.get(blockKey) ?? emptyBlockWork;
			if (!answer.isGiven) this.#updateBlock(blockKey, () => ({ draft: toAnswerInput(answer) }));
			else
				this.#updateBlock(blockKey, () => ({
					attempts: [toAnswerInput(answer)],
					restored: { run: answer.run ?? restored?.run ?? null },
					closedBy: answer.wasShown ? "reveal" : null,
				}));
		}
	}
}
