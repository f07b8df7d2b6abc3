/** Sums up the file in use: the holders of its only block, or the state of each of its blocks. Pure. */

import type { Plan } from "../../../../shared/plan/plan.ts";
import type { FileInUse } from "../../../../shared/view/computer.ts";
import type { Token } from "../../../../shared/view/shelves.ts";
import { planRedundancy, type Redundancy } from "../../../files/view/outline.ts";
import { type BlockUse, type Copy, isUsable, toCopyToken, type UsedFile } from "./copies.ts";
import { computerStrings } from "./strings.ts";

const { file: labels, copies: copyLabels } = computerStrings;
/** The yellow of the tokens' hues. */
const warningHue = 1;

interface Block {
	readonly index: number;
	/** The best first. */
	readonly copies: readonly Copy[];
	/** Copies or different shards, up to the number that the block should have. */
	readonly usableCount: number;
	readonly use: BlockUse | undefined;
}

function countUsable(copies: readonly Copy[], { isCoded, wantedCount }: Redundancy): number {
	const usable = copies.filter(isUsable);
	return Math.min(wantedCount, isCoded ? new Set(usable.map(({ replica }) => replica.shard)).size : usable.length);
}

function lookOf({ usableCount, use }: Block, redundancy: Redundancy): Pick<Token, "state" | "hue" | "legend"> {
	if (usableCount < redundancy.neededCount) return { state: "missing", legend: labels.gone };
	if (use !== undefined) return { state: use.state, legend: copyLabels[use.state](use.verb) };
	if (usableCount < redundancy.wantedCount) return { state: "held", hue: warningHue, legend: labels.thin };
	return { state: "held", legend: copyLabels.states.held };
}

function toBlockToken({ path }: UsedFile, block: Block, redundancy: Redundancy): Token {
	const { index, copies, usableCount: count, use } = block;
	const [inReach = ""] = labels.inReach({ count, wantedCount: redundancy.wantedCount }, redundancy.isCoded);
	const progress = use === undefined ? [] : [use.state === "done" ? use.verb : copyLabels.active(use.verb)];
	return {
		...lookOf(block, redundancy),
		slot: index,
		text: String(index + 1),
		description: labels.describe(copyLabels.block(index, path), [...progress, inReach].join(", ")),
		event: copies[0]?.replica.event,
	};
}

function noteOf(blocks: readonly Block[], { neededCount, wantedCount, isCoded }: Redundancy): FileInUse["note"] {
	if (blocks.length === 0) return { texts: [], tone: "plain" };
	const unreadableCount = blocks.filter(({ usableCount }) => usableCount < neededCount).length;
	const count = blocks.reduce((sum, { usableCount }) => sum + usableCount, 0);
	const inReach = labels.inReach({ count, wantedCount: wantedCount * blocks.length }, isCoded);
	if (unreadableCount > 0)
		return { texts: blocks.length === 1 ? inReach : labels.unreadable(unreadableCount), tone: "bad" };
	const uses = blocks.flatMap(({ use }) => use ?? []);
	const doneCount = uses.filter(({ state }) => state === "done").length;
	if (uses[0] !== undefined && blocks.length > 1)
		return { texts: labels.processed(doneCount, uses[0].verb), tone: "progress" };
	return { texts: inReach, tone: count < wantedCount * blocks.length ? "warning" : "plain" };
}

export function readFileCard(
	plan: Plan,
	file: UsedFile,
	{ copies, uses }: { readonly copies: readonly Copy[]; readonly uses: readonly BlockUse[] },
): FileInUse {
	const redundancy = planRedundancy(plan);
	const byIndex = Map.groupBy(copies, ({ index }) => index);
	const blocks = Array.from({ length: file.blocks }, (_, index): Block => {
		const own = byIndex.get(index) ?? [];
		const use = uses.find((each) => each.index === index);
		return { index, copies: own, usableCount: countUsable(own, redundancy), use };
	});
	const isOneBlock = blocks.length === 1;
	const tokens = isOneBlock
		? copies
				.slice(0, redundancy.wantedCount)
				.map((copy, slot) => ({ ...toCopyToken(file, copy, uses), slot, text: copy.machine }))
		: blocks.map((block) => toBlockToken(file, block, redundancy));
	const extent = labels.extent(file.blocks);
	return { name: file.path, extent, tokens, isOneBlock, note: noteOf(blocks, redundancy) };
}
