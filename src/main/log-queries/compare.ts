/** Finds the common prefix of two logs and their first differing event. */

import type { CallReply } from "../../contract/calls.ts";
import { sameBytes } from "../../shared/encoding/bytes.ts";
import { recordLengthWord } from "../../shared/events/event-record.ts";
import { atUsOf, type OpenLog } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";
import { formatEventText } from "./pages.ts";

function isSameEvent(a: StoredEvent, b: StoredEvent): boolean {
	const length = a.words[a.start + recordLengthWord] as number;
	if (a.index !== b.index || (b.words[b.start + recordLengthWord] as number) !== length) return false;
	for (let i = 0; i < length; i++) if (a.words[a.start + i] !== b.words[b.start + i]) return false;
	return true;
}

/** The two logs of a sliced comparison. */
export interface ComparisonContext {
	/** The current logs. Invalid after `yieldControl`. */
	logs(): readonly [log: OpenLog, otherLog: OpenLog];
	readonly sliceEvents: number;
	/** @throws QuorateError `cancelled` */
	yieldControl(): Promise<void>;
}

/** Cost of comparing one block, in events. */
const blockCostEvents = 256;

/** Compares block digests and returns the first event index of the first differing block. */
async function firstDifferingBlock(
	{ logs, sliceEvents, yieldControl }: ComparisonContext,
	eventCount: number,
): Promise<number> {
	const sliceBlocks = Math.max(1, Math.floor(sliceEvents / blockCostEvents));
	for (let sameEventCount = 0; ; await yieldControl()) {
		const [thisLog, otherLog] = logs();
		if (thisLog.session.header.digestHeader !== otherLog.session.header.digestHeader) return 0;
		const otherBlocks = otherLog.session.blocks({ branch: otherLog.branch, fromIndex: sameEventCount });
		let budget = sliceBlocks;
		for (const block of thisLog.session.blocks({ branch: thisLog.branch, fromIndex: sameEventCount })) {
			if (budget-- === 0) break;
			const other = otherBlocks.next();
			if (
				other.done === true ||
				other.value.eventCount !== block.eventCount ||
				!sameBytes(other.value.digest, block.digest)
			)
				return block.firstIndex;
			sameEventCount = block.firstIndex + block.eventCount;
		}
		if (budget >= 0 || sameEventCount >= eventCount) return Math.min(sameEventCount, eventCount);
	}
}

/** Compares the events that both logs had at the start of the call. */
export async function compareLogs(context: ComparisonContext): Promise<CallReply<"log.compare">> {
	const [thisEventCount, otherEventCount] = context.logs().map(({ eventCount }) => eventCount) as [number, number];
	const summarise = (
		event: StoredEvent | undefined,
		log: OpenLog,
	): { index: number; atUs: number; text: string } | null =>
		event === undefined
			? null
			: { index: event.index, atUs: atUsOf(event), text: formatEventText(event, log.session.plan).slice(0, 1_000) };
	let sameEvents = await firstDifferingBlock(context, thisEventCount);
	for (;;) {
		const [thisLog, otherLog] = context.logs();
		const otherEvents = otherLog.session.events({
			branch: otherLog.branch,
			fromIndex: sameEvents,
			toIndex: otherEventCount - 1,
		});
		let budget = context.sliceEvents;
		let isAtEnd = true;
		for (const event of thisLog.session.events({
			branch: thisLog.branch,
			fromIndex: sameEvents,
			toIndex: thisEventCount - 1,
		})) {
			if (budget-- === 0) {
				isAtEnd = false;
				break;
			}
			const other = otherEvents.next();
			if (other.done === true || !isSameEvent(event, other.value))
				return {
					sameEvents,
					event: summarise(event, thisLog),
					otherEvent: summarise(other.done === true ? undefined : other.value, otherLog),
				};
			sameEvents = event.index + 1;
		}
		if (isAtEnd) {
			const extra = otherEvents.next();
			return {
				sameEvents,
				event: null,
				otherEvent: summarise(extra.done === true ? undefined : extra.value, otherLog),
			};
		}
		await context.yieldControl();
	}
}
