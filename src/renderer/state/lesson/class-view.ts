/** Controls the projector mode of a lesson: switches between text and drawing, and records show-of-hands votes. */
import type { ActionLog } from "../../../shared/lesson/action-log.ts";
import type { Store } from "../store.ts";
import { mostChosen, type VoteCount, withVoteCount } from "./class-votes.ts";
import type { LessonState } from "./lesson-state.ts";

export class ClassView {
	readonly #store: Store<LessonState>;
	readonly #append: (actions: ActionLog) => void;

	constructor(store: Store<LessonState>, append: (actions: ActionLog) => void) {
		this.#store = store;
		this.#append = append;
	}

	toggle(): void {
		this.#store.set({ classPage: this.#store.get().classPage === null ? "text" : null });
	}

	/** Has no effect outside of the class view. */
	showPage(classPage: "text" | "drawing"): void {
		if (this.#store.get().classPage !== null) this.#store.set({ classPage });
	}

	/** Opens the second vote, which follows the class discussion. */
	discuss(question: string): void {
		this.#store.set({ discussed: new Set([...this.#store.get().discussed, question]) });
	}

	recordVotes(block: string, voteCount: VoteCount): void {
		const votes = withVoteCount(this.#store.get().work.votes.get(block), voteCount);
		const chosen = mostChosen(votes[voteCount.vote]);
		this.#append([
			{ kind: "vote", block, votes },
			{ kind: "draft", block, chosen: chosen === null ? [] : [chosen], text: "" },
		]);
	}
}
