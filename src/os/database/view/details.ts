/** The inspector's rows for a server or a client of the database. Pure. */
import { selectFacts } from "../../../shared/view/members.ts";
import type { Detail } from "../../../shared/view/shelves.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { entriesDropped, requestEnded } from "../fact-names.ts";
import { listNotes } from "./log-captions.ts";
import { latestOnDisk, readShardLogs } from "./log-model.ts";
import { logStrings as labels } from "./log-strings.ts";

export function listDetails(props: CaptionProps, node: number): readonly Detail[] {
	const isOwn = (item: { readonly node: number }): boolean => item.node === node;
	const { details } = labels;
	const states = readShardLogs(props).flatMap(({ rows, newest }) =>
		rows.filter(isOwn).flatMap((row) => [
			{ label: details.state, text: listNotes(row, newest.name).join(", "), event: row.standing?.index },
			{
				label: details.log,
				text: labels.log(row.length, row.acknowledgedLength),
				event: row.logEventIndex < 0 ? undefined : row.logEventIndex,
			},
		]),
	);
	const drops = latestOnDisk(props, entriesDropped)
		.filter(isOwn)
		.map(({ value, atUs, index }) => ({
			label: details.dropped,
			text: labels.dropped(value.count, atUs),
			event: index,
		}));
	const outcomes = selectFacts(props, requestEnded)
		.filter(isOwn)
		.map(({ value, index }) => ({ label: details[value.key], text: labels.outcome(value), event: index }));
	return [...states, ...drops, ...outcomes];
}
