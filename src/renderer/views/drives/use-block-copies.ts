/** Hook for the copies of a few blocks at a run's displayed time: the first blocks, and the first that were lost. */
import { useMemo } from "react";
import { type PagedEvent, readEventPage } from "../../../application/contract/event-page.ts";
import { stripesLost, stripesPlaced } from "../../../os/drives/fact-names.ts";
import type { BlockCopy } from "../../../os/drives/view/lesson.ts";
import { selectFacts } from "../../../shared/view/members.ts";
import type { RunController } from "../../features/run/state/run-controller.ts";
import { type LogQuery, useLogQuery } from "../drawing/use-log-query.ts";
import { useViewProps } from "../drawing/use-view-props.ts";
import { type CopyChange, copyFaults, copyMessages, followBlocks, readCopyChanges } from "./block-copies.ts";

const factNames = [stripesPlaced, stripesLost];
const firstBlocks = [1, 2, 3];
const lostBlocksMax = 2;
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

/** @returns undefined while the log is being read */
export function useBlockCopies(run: RunController): readonly BlockCopy[] | undefined {
	const props = useViewProps(run, factNames);
	const changes = useLogQuery(run, changesQuery)?.changes;
	const unitsPerBlock = selectFacts(props, stripesPlaced).at(-1)?.value.units;
	const { facts, nameOf } = props;
	return useMemo(() => {
		if (changes === undefined) return undefined;
		if (unitsPerBlock === undefined) return [];
		const lost = selectFacts({ facts, nameOf }, stripesLost).flatMap(({ value }) => value.stripes);
		return followBlocks(changes, { blocks: new Set([...firstBlocks, ...lost.slice(0, lostBlocksMax)]), unitsPerBlock });
	}, [changes, unitsPerBlock, facts, nameOf]);
}
