/** View model for the failover pair: server roles, database records and fenced writes. Pure. */
import {
	type Content,
	orderAcknowledged,
	recordWritten,
	roleChanged,
	writeRefused,
} from "../../../os/pair/fact-names.ts";
import { selectFacts } from "../parts/members.ts";
import { readField, readNumber, readString, type Unchecked } from "../parts/values.ts";
import type { ViewProps } from "../view.ts";

export const pairFacts = [roleChanged, recordWritten, writeRefused, orderAcknowledged];

export interface PairServer {
	readonly node: number;
	readonly name: string;
	readonly status: ReturnType<ViewProps["statusOf"]>;
	/** Empty if the server is down or has published no role since it started. */
	readonly role: string;
	readonly token: number;
	readonly term: number;
	readonly eventIndex: number;
}

export interface PairRecord extends Content {
	readonly name: string;
	readonly number: number;
	/** The content that was overwritten. */
	readonly overwritten: Content | null;
	/** Orders that were acknowledged for this record but are not stored in it. */
	readonly lostOrders: readonly string[];
	/** Indexes of all acknowledgement events for this record. */
	readonly ackEventIndexes: readonly number[];
	readonly eventIndex: number;
}

export interface PairModel {
	readonly servers: readonly PairServer[];
	/** Newest last. */
	readonly records: readonly PairRecord[];
	/** The last write that the database rejected. */
	readonly fenced: {
		readonly by: string;
		readonly token: number;
		readonly newestToken: number;
		readonly eventIndex: number;
	} | null;
}

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf">;

function readContent(value: Unchecked<Content>): Content {
	return { order: readString(value, "order"), by: readString(value, "by"), token: readNumber(value, "token") };
}

export function readPair(props: ModelInput): PairModel {
	const { plan, statusOf } = props;
	const serverByNode = new Map(
		selectFacts(props, roleChanged).map(({ node, value, index: eventIndex }): [number, PairServer] => {
			const status = statusOf(node);
			const role = status === "up" || status === "paused" ? readString(value, "role") : "";
			return [
				node,
				{
					node,
					name: plan.nodes[node]?.name ?? "",
					status,
					role,
					token: readNumber(value, "token"),
					term: readNumber(value, "term"),
					eventIndex,
				},
			];
		}),
	);
	const records = new Map(
		selectFacts(props, recordWritten).map(
			({ key, value, index: eventIndex }): [string, Omit<PairRecord, "lostOrders" | "ackEventIndexes">] => {
				const before = readField(value, "was");
				const overwritten = typeof before === "object" && before !== null ? readContent(before) : null;
				return [
					key,
					{
						name: key,
						number: Number(key.slice(key.lastIndexOf("-") + 1)) || 0,
						...readContent(value),
						overwritten,
						eventIndex,
					},
				];
			},
		),
	);
	const acksByRecord = new Map<string, { readonly order: string; readonly eventIndex: number }[]>();
	for (const { key, value, index: eventIndex } of selectFacts(props, orderAcknowledged)) {
		const record = readString(value, "record");
		acksByRecord.set(record, [...(acksByRecord.get(record) ?? []), { order: key, eventIndex }]);
	}
	const rejected = selectFacts(props, writeRefused).at(-1);
	const servers = plan.nodes.flatMap(({ name, services }, node): PairServer[] => {
		if (!services.some(({ service }) => service === "pair")) return [];
		return [
			serverByNode.get(node) ?? { node, name, status: statusOf(node), role: "", token: 0, term: 0, eventIndex: -1 },
		];
	});
	const recordsWithAcks = [...records.values()].map((record): PairRecord => {
		const acks = acksByRecord.get(record.name) ?? [];
		const lost = acks.filter(({ order }) => order !== record.order).map(({ order }) => order);
		return { ...record, lostOrders: lost, ackEventIndexes: acks.map(({ eventIndex }) => eventIndex) };
	});
	const fenced: PairModel["fenced"] =
		rejected === undefined
			? null
			: {
					by: readString(rejected.value, "by"),
					token: readNumber(rejected.value, "token"),
					newestToken: readNumber(rejected.value, "newest"),
					eventIndex: rejected.index,
				};
	return { servers, records: recordsWithAcks.sort((a, b) => a.number - b.number), fenced };
}

/** Whether two orders claim the record: one overwrote the other, or an acknowledged order is missing. */
export function isConflict({ overwritten, lostOrders }: PairRecord): boolean {
	return overwritten !== null || lostOrders.length > 0;
}
