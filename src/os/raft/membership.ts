/**
 * The members according to the log. A change is valid as soon as it is in the log, even before it is committed. If its
 * entry is removed from the log, the change is undone. Pure.
 *
 * @source thesis chapter 4; Ongaro, "bug in single-server membership changes" (raft-dev, 2015)
 */
import { required } from "../../shared/errors.ts";
import type { Entry, Members, Snapshot } from "./types.ts";

export type MemberChange =
	/** Receives the log, but has no vote. `isReturning`: only until it has caught up. */
	| { readonly kind: "learner"; readonly node: string; readonly isReturning?: true }
	/** Becomes a voter. `disk`: generation of its disk; if missing: 1. */
	| { readonly kind: "voter"; readonly node: string; readonly disk?: number }
	| { readonly kind: "remove"; readonly node: string };

/**
 * One server at a time, so that any majority before the change shares a server with any majority after it (thesis 4.1).
 */
export function changed(members: Members, change: MemberChange): Members {
	const { kind, node } = change;
	const others = {
		...members,
		voters: members.voters.filter((name) => name !== node),
		learners: members.learners.filter((name) => name !== node),
		...(members.returning && { returning: members.returning.filter((name) => name !== node) }),
	};
	switch (kind) {
		case "learner":
			return {
				...others,
				learners: [...others.learners, node].sort(),
				...(change.isReturning && { returning: [...(others.returning ?? []), node] }),
			};
		case "voter": {
			// A voter that lost its disk must first be removed. Until the removal is committed, its earlier votes can still
			// matter.
			if (members.voters.includes(node)) return members;
			const { disk = 1 } = change;
			return {
				...others,
				voters: [...others.voters, node].sort(),
				...(disk > 1 && { disks: { ...members.disks, [node]: disk } }),
			};
		}
		case "remove":
			return others;
	}
}

/** Generation of the disk with which a server was added as a voter. */
export function diskOf({ disks }: Members, node: string): number {
	return disks?.[node] ?? 1;
}

export function sameMembers(a: Members, b: Members): boolean {
	return a.voters.join() === b.voters.join() && a.learners.join() === b.learners.join();
}

export class Membership {
	/** Oldest first; the first one comes from the snapshot. */
	#history: { readonly index: number; readonly members: Members }[];

	constructor(snapshot: Pick<Snapshot, "index" | "members">, entries: readonly Entry[]) {
		this.#history = [{ index: snapshot.index, members: snapshot.members }];
		for (const entry of entries) this.note(entry);
	}

	get #latest(): { readonly index: number; readonly members: Members } {
		return required(this.#history.at(-1), "the snapshot's membership");
	}

	get members(): Members {
		return this.#latest.members;
	}

	/** Index of the entry with the latest change. */
	get index(): number {
		return this.#latest.index;
	}

	isVoter(node: string): boolean {
		return this.members.voters.includes(node);
	}

	/** Whether it was a voter before the latest change. */
	wasVoter(node: string): boolean {
		return this.#history[this.#history.length - 2]?.members.voters.includes(node) ?? false;
	}

	/**
	 * Call this for each appended entry. Waiting for the commit would be unsafe: a server can hold two changes without
	 * knowing that either is committed, and a majority of the members before both need not overlap one of the members
	 * after them.
	 */
	note({ index, body }: Entry): void {
		if (body.kind === "members") this.#history.push({ index, members: body.members });
	}

	/** Entries from `index` on were removed from the log. */
	cut(index: number): void {
		while (this.#history.length > 1 && this.#latest.index >= index) this.#history.pop();
	}

	reset({ index, members }: Pick<Snapshot, "index" | "members">): void {
		this.#history = [{ index, members }];
	}

	/** Members at `index`, for a snapshot. */
	at(index: number): Members {
		const latest = this.#history.findLast((change) => change.index <= index);
		return required(latest, "the membership at an applied index").members;
	}
}
