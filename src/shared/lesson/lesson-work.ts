/**
 * Reduces an action log to the student's input per block. Needs neither the lesson nor a simulation, so lists of learners can use
 * it; engine.ts evaluates the input. "Format 1" is the legacy progress format, which stored a snapshot instead of a log. Pure.
 */
import type { ActionLog, ActionOf, AnswerInput, LessonAction, RecoveredRun, Votes } from "./action-log.ts";

/** An action within a task: a command, or advancing simulation time. */
export type Move = ActionOf<"command" | "advance">;

export interface BlockWork {
	readonly draft: AnswerInput | null;
	/** Submitted answers, oldest first. */
	readonly attempts: readonly AnswerInput[];
	readonly moves: readonly Move[];
	/** How the block was closed, other than by an answer or by reaching its goal. */
	readonly closedBy: "run" | "skip" | "reveal" | null;
	/** Set while the block has an answer that was accepted under format 1. */
	readonly restored: { readonly run: RecoveredRun | null } | null;
	/** Log position of the last change, from 1; 0 if the block is untouched. */
	readonly revision: number;
}

export interface LessonWork {
	/** Index into the steps of the lesson file; -1 before the first. */
	readonly step: number;
	/** The furthest step that was opened. */
	readonly reached: number;
	/** Steps before this one were completed under format 1, which did not store their commands. */
	readonly restoredSteps: number;
	/** The required part is complete. */
	readonly isDone: boolean;
	readonly isOnSummary: boolean;
	readonly blocks: ReadonlyMap<string, BlockWork>;
	readonly votes: ReadonlyMap<string, Votes>;
	readonly sessions: ReadonlySet<string>;
}

export const emptyBlockWork: BlockWork = { draft: null, attempts: [], moves: [], closedBy: null, restored: null, revision: 0 };

export function foldLog(log: ActionLog): LessonWork {
	const reducer = new WorkReducer();
	for (const action of log) reducer.apply(action);
	return reducer;
}

/**
 * Compacts the log for a hand-in. The result yields the same answers, but omits replaced drafts, changed answers and restarted
 * attempts.
 */
export function compactLog(log: ActionLog): ActionLog {
	const blocksWithLaterInput = new Set<string>();
	const discardedBlocks = new Set<string>();
	const isNeeded = (action: LessonAction): boolean => {
		if (action.kind === "restart") for (const block of action.blocks) discardedBlocks.add(block);
		if (!("block" in action)) return action.kind !== "attach" && action.kind !== "back";
		const { kind, block } = action;
		if (discardedBlocks.has(block) || (kind === "draft" && blocksWithLaterInput.has(block))) return false;
		if (kind === "reopen" && blocksWithLaterInput.has(block)) discardedBlocks.add(block);
		if (kind === "draft" || kind === "answer") blocksWithLaterInput.add(block);
		return true;
	};
	return log.toReversed().filter(isNeeded).reverse();
}

const toAnswerInput = ({ chosen, text }: AnswerInput): AnswerInput => ({ chosen, text });

class WorkReducer implements LessonWork {
	step = -1;
	reached = -1;
	restoredSteps = 0;
	isDone = false;
	isOnSummary = false;
	readonly blocks = new Map<string, BlockWork>();
	readonly votes = new Map<string, Votes>();
	readonly sessions = new Set<string>();
	/** Blocks with input from the log itself, as opposed to a snapshot. */
	readonly #editedBlocks = new Set<string>();
	#revision = 0;

	apply(action: LessonAction): void {
		this.#revision++;
		if (action.kind === "draft" || action.kind === "answer" || action.kind === "command") this.#editedBlocks.add(action.block);
		switch (action.kind) {
			case "draft":
				this.#update(action.block, () => ({ draft: toAnswerInput(action) }));
				break;
			case "answer":
				this.#update(action.block, ({ attempts }) => ({ draft: null, attempts: [...attempts, toAnswerInput(action)], restored: null }));
				break;
			case "reopen":
				this.#update(action.block, ({ draft, attempts }) => ({ ...emptyBlockWork, draft: attempts.at(-1) ?? draft }));
				break;
			case "command":
			case "advance":
				this.#update(action.block, ({ moves }) => ({ moves: [...moves, action] }));
				break;
			case "run":
			case "skip":
			case "reveal":
				this.#update(action.block, () => ({ closedBy: action.kind }));
				break;
			case "restart":
				for (const block of action.blocks) this.#update(block, () => emptyBlockWork);
				break;
			case "next":
			case "back":
				this.#goTo(action.to);
				break;
			case "finish":
				this.isDone = true;
				this.isOnSummary = true;
				break;
			case "vote":
				this.votes.set(action.block, action.votes);
				break;
			case "attach":
				this.sessions.add(action.session);
				break;
			case "restore":
				this.#restore(action);
				break;
		}
	}

	#update(block: string, change: (before: BlockWork) => Partial<BlockWork>): void {
		const before = this.blocks.get(block) ?? emptyBlockWork;
		this.blocks.set(block, { ...before, ...change(before), revision: this.#revision });
	}

	#goTo(step: number): void {
		this.step = step;
		this.reached = Math.max(this.reached, step);
		this.isOnSummary = false;
	}

	/** A snapshot can be imported late, so it never overwrites work that is in the log already. */
	#restore({ step, reached, isDone, answers, hands }: ActionOf<"restore">): void {
		if (reached >= this.reached) this.#goTo(step);
		this.reached = Math.max(this.reached, reached);
		this.restoredSteps = Math.max(this.restoredSteps, reached);
		this.isDone ||= isDone;
		for (const [block, voteCounts] of Object.entries(hands)) if (!this.votes.has(block)) this.votes.set(block, voteCounts);
		for (const [block, answer] of Object.entries(answers)) {
			if (this.#editedBlocks.has(block)) continue;
			const { restored } = this.blocks.get(block) ?? emptyBlockWork;
			if (!answer.isGiven) this.#update(block, () => ({ draft: toAnswerInput(answer) }));
			else
				this.#update(block, () => ({
					attempts: [toAnswerInput(answer)],
					restored: { run: answer.run ?? restored?.run ?? null },
					closedBy: answer.wasShown ? "reveal" : null,
				}));
		}
	}
}
