/** The state of the run screen's terminal that outlasts a run: whether it is open, its focus and its input. No rendering. */
import type { AwaitedLine } from "../../../../os/shell/view/awaited-lines.ts";
import { type Laptop, unixLaptopsOf } from "../../../../os/shell/view/model.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { nodesWith } from "../../../../shared/view/plan-nodes.ts";
import { keyOfLearner, readStored, writeStored } from "../../../state/session-storage.ts";
import { Store } from "../../../state/store.ts";

export interface TerminalInput {
	/** The text at the prompt. */
	readonly draft: string;
	/** The entered lines of a command that `draft` continues, each with its line end; otherwise empty. */
	readonly unfinished: string;
	/** The lines of each Enter that the run has not accepted yet. */
	readonly sending: readonly (readonly string[])[];
	/** Why the draft was not sent; otherwise empty. */
	readonly problem: string;
	/** A remark on the draft, until the user edits or sends it. */
	readonly note: string;
	/** A line that Quorate has put at the prompt. Until the user edits it, it is selected, so that typing replaces it. */
	readonly suggestion: string | null;
	/** Texts that had to leave the prompt unsent, each with the number of lines that the history had then. */
	readonly unsent: readonly { readonly text: string; readonly position: number }[];
	/** The lines that the arrow keys step through, with the user's edits; null before the first step. */
	readonly recall: { readonly lines: readonly string[]; readonly index: number } | null;
	/** The laptop that the user has selected; null for the first. */
	readonly laptop: number | null;
	/** The `download` and `edit` lines that the user has typed into the shown run, until they are answered. */
	readonly awaitedLines: readonly AwaitedLine[];
}

const emptyInput: TerminalInput = {
	draft: "",
	unfinished: "",
	sending: [],
	problem: "",
	note: "",
	suggestion: null,
	unsent: [],
	recall: null,
	laptop: null,
	awaitedLines: [],
};

/** The prompt with entered lines that did not reach the run, before what the user has typed since. */
export function withLinesReturned(
	{ unfinished, draft }: TerminalInput,
	lines: readonly string[],
): Pick<TerminalInput, "draft" | "unfinished"> {
	return { draft: [...lines, unfinished + draft].filter((line) => line !== "").join("\n"), unfinished: "" };
}

interface TerminalState {
	readonly isOpen: boolean;
	/** The user works in the terminal and has not left it with Esc or Tab, so the focus returns to it after a click. */
	readonly isActive: boolean;
	/** The pointer, not the keyboard, has put the focus where it is. */
	readonly isPointerLed: boolean;
	/** Grows whenever the terminal may take the focus. */
	readonly focusOffers: number;
}

export class TerminalController {
	store: Store<TerminalState>;
	input = new Store(emptyInput);
	/** What the terminal showed last. A new branch shows it until its own facts arrive. */
	shownLaptops: readonly Laptop[] | null = null;
	readonly #laptops: readonly number[];
	#isInComparison = false;

	constructor(plan: Plan) {
		this.#laptops = nodesWith(plan, "shell");
		const isOpen = unixLaptopsOf(plan).length > 0;
		this.store = new Store({ isOpen, isActive: isOpen, isPointerLed: false, focusOffers: 0 });
	}

	get isAvailable(): boolean {
		return this.#laptops.length > 0;
	}

	/**
	 * Call before the run is shown. The stores are shared, because a line that starts a branch gets its rejection, if any,
	 * after the run that it was typed in has gone.
	 */
	adopt(previous: TerminalController, { isSameSession }: { readonly isSameSession: boolean }): void {
		if (!this.isAvailable || !previous.isAvailable) return;
		this.store = previous.store;
		this.input = previous.input;
		this.input.set({ awaitedLines: [] });
		if (isSameSession) this.shownLaptops = previous.shownLaptops;
	}

	/**
	 * Restores the text that the prompt had before a reload, and stores every change. That includes entered lines until
	 * the run accepts them, because the user can leave while a saved run is still being repeated.
	 * @param owner identifies the learner, and the session or lesson
	 * @returns a function that stops, once no line waits any more
	 */
	keepDraft(owner: string): () => void {
		const { input } = this;
		const keys = {
			draft: keyOfLearner(`quorate.terminalDraft ${owner}`),
			unfinished: keyOfLearner(`quorate.terminalDraft.unfinished ${owner}`),
		};
		const isSending = (): boolean => input.get().sending.length > 0;
		if (input.get().draft === "" && input.get().unfinished === "" && !isSending())
			input.set({ draft: readStored(keys.draft) ?? "", unfinished: readStored(keys.unfinished) ?? "" });
		let isStopping = false;
		const save = (): void => {
			const kept = isSending() ? withLinesReturned(input.get(), input.get().sending.flat()) : input.get();
			for (const field of ["draft", "unfinished"] as const) writeStored(keys[field], kept[field] || null);
			if (isStopping && !isSending()) unsubscribe();
		};
		const unsubscribe = input.subscribe(save);
		save();
		return () => {
			isStopping = true;
			if (!isSending()) unsubscribe();
		};
	}

	open(): void {
		this.store.set({ isOpen: this.isAvailable, isActive: true });
		this.offerFocus();
	}

	close(): void {
		this.store.set({ isOpen: false, isActive: false });
		this.input.set({ awaitedLines: [] });
	}

	setActive(isActive: boolean): void {
		this.store.set({ isActive });
	}

	offerFocus(): void {
		this.store.set({ focusOffers: this.store.get().focusOffers + 1 });
	}

	/** A comparison has no side column, but a view for the terminal. @returns a function to call when that view closes */
	showInComparison(): () => void {
		this.#isInComparison = true;
		return () => {
			this.#isInComparison = false;
		};
	}

	showsAnswersOf(node: number, { isCompared }: { readonly isCompared: boolean }): boolean {
		return (isCompared ? this.#isInComparison : this.store.get().isOpen) && this.#laptops.includes(node);
	}
}
