/** Hook for the blocks at a run's displayed time: their counts, and the copies of the first few and the first lost one. */
import { useMemo } from "react";
import { type PagedEvent, readEventPage } from "../../../contract/event-page.ts";
import { stripesLost, stripesPlaced } from "../../../os/drives/fact-names.ts";
import { type BlockCopy, type BlockGroup, followedBlocks, groupBlocks } from "../../../os/drives/view/lesson.ts";
import { selectFacts } from "../../../shared/view/members.ts";
import type { RunController } from "../../features/run/state/run-controller.ts";
import { type LogQuery, useLogQuery } from "../drawing/use-log-query.ts";
import { useViewProps } from "../drawing/use-view-props.ts";
import {
	type CopyChange,
	copyFaults,
	copyMessages,
	countBlocksByCopies,
	followBlocks,
	readCopyChanges,
} from "./block-copies.ts";

const factNames = [stripesPlaced, stripesLost];
const pageEventsMax = 2_000;
const filter = { kinds: ["messageSent" as const, ...copyFaults], messageNames: [...copyMessages], text: null };

const changesQuery: LogQuery<{ readonly untilUs: number; readonly changes: readonly CopyChange[] }> = {
	refreshIntervalMs: 500,
	isExactWhilePaused: true,
	async read(run, toUs, signal, previous) {
		const known = previous !== undefined && previous.untilUs <= toUs ? previous : { untilUs: 0, changes: [] };
		// Events at the displayed time can still be missing from a live log, so the next read includes that time.
		const range = { fromUs: known.untilUs, toUs: Math.max(0, toUs - 1), toIndex: null, nodes: null, backwards: false };
		const events: PagedEvent[] = [];
		let fromIndex: number | null = null;
		do {
			const page = await run.queryLog("log.events", { ...range, ...filter, fromIndex, limit: pageEventsMax }, signal);
			if (page === undefined) return undefined;
			events.push(...readEventPage(page));
			fromIndex = page.nextIndex as number | null;
		} while (fromIndex !== null);
		const added = events.flatMap((event) => readCopyChanges(event, run.plan.names));
		return { untilUs: toUs, changes: [...known.changes, ...added] };
	},
};

export interface BlockState {
	/** Of the followed blocks. */
	readonly copies: readonly BlockCopy[];
	/** Of all blocks. */
	readonly groups: readonly BlockGroup[];
	/** While a run plays fast, reading the log can fall behind it by months. */
	readonly countedUs?: number | undefined;
}

const noBlocks: BlockState = { copies: [], groups: [] };

/** Empty while the log is being read. */
export function useBlockCopies(run: RunController): BlockState {
	const props = useViewProps(run, factNames);
	const { changes, untilUs: countedUs } = useLogQuery(run, changesQuery) ?? {};
	const { units, needed } = selectFacts(props, stripesPlaced).at(-1)?.value ?? {};
	const firstLost = selectFacts(props, stripesLost).flatMap(({ value }) => value.stripes)[0];
	// A text, so that the blocks are counted again only if a node's state changes.
	const downFlags = run.plan.nodes.map((_, node) => Number(props.statusOf(node) === "down")).join("");
	return useMemo(() => {
		if (changes === undefined || units === undefined || needed === undefined) return noBlocks;
		const blocks = new Set([...followedBlocks, ...(firstLost === undefined ? [] : [firstLost])]);
		const isDown = (node: number): boolean => downFlags[node] === "1";
		return {
			copies: followBlocks(changes, { blocks, unitsPerBlock: units }),
			groups: groupBlocks(countBlocksByCopies(changes, { unitsPerBlock: units, isDown }), needed),
			countedUs,
		};
	}, [changes, countedUs, units, needed, firstLost, downFlags]);
}
