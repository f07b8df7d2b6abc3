/** View model for the failover pair: server roles, database records and fenced writes. Pure. */
import { type Content, orderAcknowledged, recordWritten, roleChanged, writeRefused } from "../../../os/pair/fact-names.ts";
import { entriesOf } from "../parts/members.ts";
import { fieldOf, numberIn, textIn, type Unchecked } from "../parts/values.ts";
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
	readonly index: number;
}

export interface PairRecord extends Content {
	readonly name: string;
	readonly number: number;
	/** The content that was overwritten. */
	readonly was: Content | null;
	/** Orders that were acknowledged for this record but are not stored in it. */
	readonly lostOrders: readonly string[];
	/** Indexes of all acknowledgement events for this record. */
	readonly ackIndexes: readonly number[];
	readonly index: number;
}

export interface PairModel {
	readonly servers: readonly PairServer[];
	/** Newest last. */
	readonly records: readonly PairRecord[];
	/** The last write that the database rejected. */
	readonly fenced: { readonly by: string; readonly token: number; readonly newest: number; readonly index: number } | null;
}

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf">;

function readContent(value: Unchecked<Content>): Content {
	return { order: textIn(value, "order"), by: textIn(value, "by"), token: numberIn(value, "token") };
}

export function readPair(props: ModelInput): PairModel {
	const { plan, statusOf } = props;
	const serverByNode = new Map(
		entriesOf(props, roleChanged).map(({ node, value, index }): [number, PairServer] => {
			const status = statusOf(node);
			const role = status === "up" || status === "paused" ? textIn(value, "role") : "";
			return [node, { node, name: plan.nodes[node]?.name ?? "", status, role, token: numberIn(value, "token"), term: numberIn(value, "term"), index }];
		}),
	);
	const records = new Map(
		entriesOf(props, recordWritten).map(({ key, value, index }): [string, Omit<PairRecord, "lostOrders" | "ackIndexes">] => {
			const before = fieldOf(value, "was");
			const was = typeof before === "object" && before !== null ? readContent(before) : null;
			return [key, { name: key, number: Number(key.slice(key.lastIndexOf("-") + 1)) || 0, ...readContent(value), was, index }];
		}),
	);
	const acksByRecord = new Map<string, { readonly order: string; readonly index: number }[]>();
	for (const { key, value, index } of entriesOf(props, orderAcknowledged)) {
		const record = textIn(value, "record");
		acksByRecord.set(record, [...(acksByRecord.get(record) ?? []), { order: key, index }]);
	}
	const rejected = entriesOf(props, writeRefused).at(-1);
	const servers = plan.nodes.flatMap(({ name, services }, node): PairServer[] => {
		if (!services.some(({ service }) => service === "pair")) return [];
		return [serverByNode.get(node) ?? { node, name, status: statusOf(node), role: "", token: 0, term: 0, index: -1 }];
	});
	const recordsWithAcks = [...records.values()].map((record): PairRecord => {
		const acks = acksByRecord.get(record.name) ?? [];
		const lost = acks.filter(({ order }) => order !== record.order).map(({ order }) => order);
		return { ...record, lostOrders: lost, ackIndexes: acks.map(({ index }) => index) };
	});
	const fenced: PairModel["fenced"] =
		rejected === undefined
			? null
			: { by: textIn(rejected.value, "by"), token: numberIn(rejected.value, "token"), newest: numberIn(rejected.value, "newest"), index: rejected.index };
	return { servers, records: recordsWithAcks.sort((a, b) => a.number - b.number), fenced };
}

/** Whether two orders claim the record: one overwrote the other, or an acknowledged order is missing. */
export function isConflict({ was, lostOrders }: PairRecord): boolean {
	return was !== null || lostOrders.length > 0;
}
