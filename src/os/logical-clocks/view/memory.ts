/** Replays a member's writes and the notes that it received, because it publishes no fact about reading one. Pure. */

import { selectFacts, selectMemoryFacts, type TypedEntry } from "../../../shared/view/members.ts";
import { listReceived } from "../../../shared/view/messages.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { noteKept, noteWritten } from "../fact-names.ts";

export type WriteFact = TypedEntry<typeof noteWritten>;

export interface MemberMemory {
	/** Its Lamport clock. */
	readonly count: number;
	/** The write that it keeps. */
	readonly kept: WriteFact | undefined;
}

export function readMemory(props: CaptionProps, node: number): MemberMemory {
	const writes = selectFacts(props, noteWritten);
	const lastOwn = selectMemoryFacts(props, noteWritten).findLast((write) => write.node === node);
	// A member publishes each write just before it sends the write's messages.
	const read = listReceived(props, node)
		.filter(({ copy = 0, endIndex }) => copy === 0 && endIndex > (lastOwn?.index ?? -1))
		.flatMap(({ from, sentIndex }) => writes.findLast((write) => write.node === from && write.index < sentIndex) ?? []);
	const count = read.reduce((own, { value }) => Math.max(own, value.lamport) + 1, lastOwn?.value.lamport ?? 0);
	const winner = selectMemoryFacts(props, noteKept).findLast((choice) => choice.node === node)?.value.winner;
	// Until a member knows two writes, it has no choice to publish.
	const kept =
		winner === undefined ? (lastOwn ?? read[0]) : writes.find(({ value }) => String(value.id) === String(winner));
	return { count, kept };
}
