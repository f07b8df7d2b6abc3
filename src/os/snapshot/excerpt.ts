/** The first snapshot as the node that starts it sees it: its markers, those that come back, and money between. Pure. */
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type { ExcerptScene } from "../../shared/story/storyteller.ts";
import { usPerSecond } from "../../shared/units.ts";
import { hasArrived, upTo } from "../common/story.ts";
import { markerMessage, reportMessage, transferMessage } from "./snapshot.ts";

/** Bounds the search in a long run. */
const opening = upTo(30 * usPerSecond);
const transfersMax = 2;

export function excerptSnapshot(scene: ExcerptScene): readonly (readonly LoggedMessage[])[] {
	const { log, faultUs, problemUs } = scene;
	if (faultUs !== null || problemUs !== null) return [];
	const all = log.messages(opening, markerMessage);
	const [first] = all;
	if (first === undefined) return [];
	const markers = all.filter(({ body }) => body() === first.body());
	const sent = markers.filter(({ from }) => from === first.from);
	const returned = markers.filter(({ to }) => to === first.from);
	const isRecorded = (transfer: LoggedMessage): boolean =>
		!hasArrived(transfer, first.atUs) &&
		returned.some(
			({ from, to, endUs }) => from === transfer.from && to === transfer.to && hasArrived(transfer, endUs ?? 0),
		);
	const transfers = log.messages(upTo(returned.at(-1)?.atUs ?? 0), transferMessage).filter(isRecorded);
	const reports = log.messages(opening, reportMessage).filter(({ spanId }) => spanId === first.spanId);
	return [sent, returned, transfers.slice(0, transfersMax), reports];
}
