/**
 * Controls the class view, a mode in which a teacher presents a lesson on a projector. It has larger type, and lets
 * the teacher record show-of-hands votes on a question, before and after a class discussion.
 */
import type { ActionLog } from "../../../../teaching/lesson/progress/action-log.ts";
import type { Store } from "../../../state/store.ts";
import { mostVotedOption, type VoteCount, withVoteCount } from "./class-votes.ts";
import type { LessonState } from "./lesson-state.ts";

export class ClassView {
	readonly #store: Store<LessonState>;
	readonly #appendToLog: (actions: ActionLog) => void;

	constructor(store: Store<LessonState>, appendToLog: (actions: ActionLog) => void) {
		this.#store = store;
		this.#appendToLog = appendToLog;
	}

	toggle(): void {
		this.#store.set({ isClassView: !this.#store.get().isClassView });
	}

	/** Marks a question as discussed, which opens its second round of voting. */
	discuss(questionId: string): void {
		this.#store.set({ discussed: new Set([...this.#store.get().discussed, questionId]) });
	}

	/** Logs one option's vote count, and preselects that round's most popular option as the draft answer. */
	recordVotes(blockKey: string, voteCount: VoteCount): void {
		const votes = withVoteCount(this.#store.get().work.votes.get(blockKey), voteCount);
		const topOption = mostVotedOption(votes[voteCount.vote]);
		this.#appendToLog([
			{ kind: "vote", block: blockKey, votes },
			{ kind: "draft", block: blockKey, chosen: topOption === null ? [] : [topOption], text: "" },
		]);
	}
}
