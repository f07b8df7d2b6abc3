/** The readable part of a checked branch: all of it in an intact file, a prefix in a damaged one. */

import { blockEvents } from "../../core/log-sink.ts";
import { QuorateError } from "../../shared/errors.ts";
import type { SessionBranch } from "../../shared/session/session.ts";
import type { CheckedBranch } from "./integrity-check.ts";
import { readVerdicts } from "./session-json.ts";

export interface BranchView extends SessionBranch {
	readonly checked: CheckedBranch;
	/** Number of readable events. */
	readonly readable: number;
}

/** @returns undefined if no part of the branch can be trusted */
export function createBranchView(checked: CheckedBranch, isIntact: boolean): BranchView | undefined {
	const { row, firstBlock, intactBlocks, lastBlock } = checked;
	const { branch, parent, forkIndex, forkUs } = row;
	if (isIntact) {
		const verdicts = readVerdicts(row.verdicts);
		if (verdicts instanceof QuorateError) throw verdicts;
		const head = {
			eventCount: row.eventCount,
			untilUs: row.untilUs,
			digest: row.digest,
			finished: row.finished === 1,
			verdicts,
		};
		return { branch, parent, forkIndex, forkUs, name: row.name, head, checked, readable: row.eventCount };
	}
	// Only a branch's own blocks authenticate its fork point.
	if (lastBlock === undefined) return branch === 0 ? createPrefixView(checked, 0) : undefined;
	return createPrefixView(checked, (firstBlock + intactBlocks - 1) * blockEvents + lastBlock.eventCount);
}

/** View of a branch in a damaged file: the events with intact links, without the unverifiable head data. */
function createPrefixView(checked: CheckedBranch, readable: number): BranchView {
	const { branch, parent, forkIndex, forkUs } = checked.row;
	const digest = checked.lastBlock?.digest ?? new Uint8Array(32);
	const head = {
		eventCount: readable,
		untilUs: checked.lastBlock?.untilUs ?? 0,
		digest,
		finished: false,
		verdicts: [],
	};
	return { branch, parent, forkIndex, forkUs, name: "", head, checked, readable };
}
