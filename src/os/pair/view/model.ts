/** View model for the failover pair: server roles, database records and fenced writes. Pure. */

import type { FactValue } from "../../../shared/fact.ts";
import {
	isWipedSince,
	latestByNode,
	listMembers,
	selectFacts,
	selectMemoryFacts,
} from "../../../shared/view/members.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { type Content, orderAcknowledged, recordWritten, roleChanged, writeRefused } from "../fact-names.ts";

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
	/** The database's disk has been wiped since the write. */
	readonly isWiped: boolean;
	readonly eventIndex: number;
}

export interface PairModel {
	readonly servers: readonly PairServer[];
	/** Newest last. */
	readonly records: readonly PairRecord[];
	/** The last write that the database rejected. */
	readonly fenced: (FactValue<typeof writeRefused> & { readonly atUs: number; readonly eventIndex: number }) | null;
}

export type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf" | "cluster">;

export function readPair(props: ModelInput): PairModel {
	const roles = latestByNode(selectMemoryFacts(props, roleChanged));
	const servers = listMembers(props, "pair").map(({ node, name, status }): PairServer => {
		const entry = roles.get(node);
		if (entry === undefined) return { node, name, status, role: "", token: 0, term: 0, eventIndex: -1 };
		const { role, token, term } = entry.value;
		return { node, name, status, role, token, term, eventIndex: entry.index };
	});
	const rejected = selectFacts(props, writeRefused).at(-1);
	const fenced = rejected === undefined ? null : { ...rejected.value, atUs: rejected.atUs, eventIndex: rejected.index };
	return { servers, records: readRecords(props), fenced };
}

function readRecords(props: ModelInput): readonly PairRecord[] {
	const latestWrites = new Map(selectFacts(props, recordWritten).map((entry) => [entry.key, entry]));
	const records = [...latestWrites].map(([name, entry]): PairRecord => {
		const { value, index: eventIndex } = entry;
		return {
			name,
			number: Number(name.slice(name.lastIndexOf("-") + 1)) || 0,
			order: value.order,
			by: value.by,
			token: value.token,
			overwritten: value.was,
			isWiped: isWipedSince(props, entry),
			eventIndex,
		};
	});
	return records.sort((a, b) => a.number - b.number);
}
