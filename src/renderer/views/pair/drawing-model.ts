/**
 * View model for the failover pair lesson drawing: which server writes, who votes for it, and which customer owns each
 * record. Pure.
 */
import { orderAcknowledged } from "../../../os/pair/fact-names.ts";
import { type ModelInput, type PairRecord, type PairServer, readPair } from "../../../os/pair/view/model.ts";
import { deriveVotes, type Grant, listVoters, type Votes } from "../../../os/pair/view/votes.ts";
import type { LinkStatusView, ProjectionSnapshot } from "../../../shared/events/snapshot.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { planIndexOf } from "../../../shared/plan/plan-index.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { listMembers, selectFacts } from "../../../shared/view/members.ts";
import { findSeparations } from "../../../shared/view/reachability.ts";

/** A customer's order as one server wrote it to a record. */
export interface RecordWrite {
	readonly customer: string;
	readonly server: string;
	/** Time of the write, or of the acknowledgement for an overwritten order; null if unknown. */
	readonly atUs: number | null;
}

export interface PairRecordModel {
	readonly number: number;
	/** Index of the last write event. */
	readonly eventIndex: number;
	readonly current: RecordWrite;
	/** Index of the event that confirmed `current` to its customer; null while that is in transit. */
	readonly confirmationIndex: number | null;
	/** The write that `current` overwrote. */
	readonly lost: RecordWrite | null;
	/** The server that had already taken over and written when `current` arrived; null if the write was in time. */
	readonly successor: string | null;
}

/**
 * The arrow from a server to the database. `first` and `second` are the two writes to an overwritten record, `late` is a
 * write after the other server took over, and `tookOver` is that other server.
 */
export type WriteArrow =
	{ readonly kind: "writes" } | { readonly kind: "first" | "second" | "late" | "tookOver"; readonly atUs: number };

export interface PairServerModel extends Pick<PairServer, "node" | "name" | "status" | "role"> {
	/** Names of the nodes whose vote it has. */
	readonly voters: readonly string[];
	readonly hasMajority: boolean;
	/** It cannot renew a majority, but the votes that it got earlier have not run out yet. */
	readonly isOnLease: boolean;
	readonly arrow: WriteArrow | null;
	/** Its write to the featured record, if its arrow stands for that write. */
	readonly write: RecordWrite | null;
}

export interface WitnessModel extends Pick<PairServer, "node" | "name" | "status"> {
	/** Name of the server that has its vote. */
	readonly votesFor: string | null;
	/** Its direct links to the servers. */
	readonly links: readonly { readonly link: number; readonly server: string; readonly isSeparated: boolean }[];
}

export interface PairDrawingModel {
	readonly servers: readonly PairServerModel[];
	/** The link between the two servers. */
	readonly link: number | null;
	readonly linkStatus: LinkStatusView;
	/** Both servers run, and their link works. */
	readonly hasHeartbeats: boolean;
	/** 0 if the servers do not vote. */
	readonly voterCount: number;
	readonly witness: WitnessModel | null;
	/** The featured record: the selected one, else the last that was overwritten or written late, else the newest. */
	readonly record: PairRecordModel | null;
	/** The featured, the latest overwritten and the newest records, sorted by number. */
	readonly records: readonly PairRecordModel[];
	readonly lostCount: number;
	/** The lesson hides the database, whose records could answer a question. Only its outline is drawn. */
	readonly hidesRecords: boolean;
}

interface PairInput {
	readonly plan: Plan;
	readonly facts: readonly FactEntry[];
	readonly view: ProjectionSnapshot | undefined;
	/** Index of the selected event. */
	readonly selectedEvent: number | null;
	readonly isHidden: (name: string) => boolean;
	readonly lastGrant?: Grant | undefined;
}

const recordsMax = 6;
/** Age up to which a write counts as part of the displayed situation. */
const recentUs = 1_000_000;

const customerOf = (order: string): string => order.split("#")[0] ?? order;

export function buildPairModel({ plan, facts, view, selectedEvent, isHidden, lastGrant }: PairInput): PairDrawingModel {
	// At time 0 no node has booted yet, which must not look like a crash.
	const statusOf = (node: number): PairServer["status"] =>
		view === undefined || view.virtualUs === 0 ? "up" : (view.nodes[node]?.status ?? "up");
	const input: ModelInput = { plan, facts, statusOf, cluster: view, nameOf: ({ name }) => plan.names[name] ?? "" };
	const pair = readPair(input);
	const hidesRecords = listMembers(input, "pair-database").some(({ name }) => isHidden(name));
	const records = hidesRecords ? [] : buildRecords(input, pair.records);
	const isRecent = ({ current }: PairRecordModel): boolean => (view?.virtualUs ?? 0) - (current.atUs ?? 0) <= recentUs;
	const record =
		records.find(
			(each) => selectedEvent !== null && [each.eventIndex, each.confirmationIndex].includes(selectedEvent),
		) ??
		findIncident(records.filter(isRecent)) ??
		findIncident(records) ??
		records.at(-1) ??
		null;
	const { votes, leaseHolder, voterCount, witness } = readVoting(input, pair.servers, { isHidden, lastGrant });
	const { link, linkStatus } = readLink(input, pair.servers);
	const isSplit = pair.servers.every(isWriting);
	const incident = record !== null && (isSplit || isRecent(record)) ? record : null;
	const servers = pair.servers.map((server): PairServerModel => {
		const { node, name, status, role, eventIndex } = server;
		const voters = [...votes].flatMap(([voter, chosen]) => (chosen === node ? [plan.nodes[voter]?.name ?? ""] : []));
		const roleSinceUs = facts.find(({ index }) => index === eventIndex)?.atUs ?? 0;
		const arrow = chooseArrow(server, { incident, isSplit, roleSinceUs });
		const ownWrite = [incident?.current, incident?.lost].find((write) => write?.server === name) ?? null;
		const hasMajority = voters.length > voterCount / 2;
		const isOnLease = node === leaseHolder && !hasMajority;
		return { node, name, status, role, voters, hasMajority, isOnLease, arrow, write: arrow === null ? null : ownWrite };
	});
	return {
		servers,
		link,
		linkStatus,
		hasHeartbeats: linkStatus === "up" && servers.every(({ status }) => status === "up"),
		voterCount,
		witness,
		record,
		records: pickVisibleRecords(records, record),
		lostCount: records.filter(({ lost }) => lost !== null).length,
		hidesRecords,
	};
}

const isWriting = ({ status, role }: PairServer): boolean => status === "up" && role === "active";

function buildRecords(input: ModelInput, records: readonly PairRecord[]): readonly PairRecordModel[] {
	const timeByEvent = new Map(input.facts.map(({ index, atUs }) => [index, atUs]));
	const ackByOrder = new Map(selectFacts(input, orderAcknowledged).map((ack) => [ack.key, ack]));
	const successors = findSuccessors(records);
	return records.map(({ number, eventIndex, order, by: server, overwritten }) => ({
		number,
		eventIndex,
		current: { customer: customerOf(order), server, atUs: timeByEvent.get(eventIndex) ?? null },
		confirmationIndex: ackByOrder.get(order)?.index ?? null,
		lost: overwritten && {
			customer: customerOf(overwritten.order),
			server: overwritten.by,
			atUs: ackByOrder.get(overwritten.order)?.atUs ?? null,
		},
		successor: successors.get(eventIndex) ?? null,
	}));
}

/** Maps each write that violates `pair.oneWriter`, by event index, to the server that had written with a newer token. */
function findSuccessors(records: readonly PairRecord[]): ReadonlyMap<number, string> {
	const successors = new Map<number, string>();
	let newest = { token: 0, by: "" };
	for (const record of records.toSorted((a, b) => a.eventIndex - b.eventIndex)) {
		for (const content of [record.overwritten, record])
			if (content !== null && content.token > newest.token) newest = content;
		if (record.token < newest.token) successors.set(record.eventIndex, newest.by);
	}
	return successors;
}

function findIncident(records: readonly PairRecordModel[]): PairRecordModel | undefined {
	return records.findLast(({ lost }) => lost !== null) ?? records.findLast(({ successor }) => successor !== null);
}

function pickVisibleRecords(
	records: readonly PairRecordModel[],
	featured: PairRecordModel | null,
): readonly PairRecordModel[] {
	const lost = records.filter((record) => record.lost !== null).slice(-recordsMax / 2);
	const visible = new Set([...(featured === null ? [] : [featured]), ...lost, ...records.slice(-recordsMax).reverse()]);
	return [...visible].slice(0, recordsMax).sort((a, b) => a.number - b.number);
}

interface ArrowInput {
	/** The featured record, unless its writes are history. */
	readonly incident: PairRecordModel | null;
	/** Both servers are active. */
	readonly isSplit: boolean;
	readonly roleSinceUs: number;
}

function chooseArrow(server: PairServer, { incident, isSplit, roleSinceUs }: ArrowInput): WriteArrow | null {
	const usual = isWriting(server) ? ({ kind: "writes" } as const) : null;
	if (incident === null) return usual;
	const { current, lost, successor } = incident;
	const timed = (kind: Exclude<WriteArrow["kind"], "writes">, atUs: number | null): WriteArrow | null =>
		atUs === null ? usual : { kind, atUs };
	if (lost !== null && (isSplit || successor === null)) {
		if (current.server === server.name) return timed("second", current.atUs);
		return timed("first", lost.atUs);
	}
	if (successor === null) return usual;
	if (current.server === server.name) return timed("late", current.atUs);
	return usual && timed("tookOver", roleSinceUs);
}

type Voting = Votes & Pick<PairDrawingModel, "voterCount" | "witness">;

function readVoting(
	input: ModelInput,
	servers: readonly PairServer[],
	{ isHidden, lastGrant }: Pick<PairInput, "isHidden" | "lastGrant">,
): Voting {
	const { plan, statusOf } = input;
	const node = plan.nodes.findIndex(({ name, role }) => role === "witness" && !isHidden(name));
	const name = plan.nodes[node]?.name;
	if (name === undefined) return { votes: new Map(), voterCount: 0, witness: null };
	const isSeparated = findSeparations(input);
	const status = statusOf(node);
	const { votes, leaseHolder } = deriveVotes(input, servers, lastGrant);
	const votesFor = servers.find((server) => server.node === votes.get(node))?.name ?? null;
	const links = servers.flatMap((server) => {
		const link = planIndexOf(plan).linkBetween(node, server.node);
		return link === undefined ? [] : [{ link, server: server.name, isSeparated: isSeparated(node, server.node) }];
	});
	return { votes, leaseHolder, voterCount: listVoters(plan).length, witness: { node, name, status, votesFor, links } };
}

function readLink(
	{ plan, cluster }: ModelInput,
	[first, second]: readonly PairServer[],
): Pick<PairDrawingModel, "link" | "linkStatus"> {
	if (first === undefined || second === undefined) return { link: null, linkStatus: "up" };
	const link = planIndexOf(plan).linkBetween(first.node, second.node) ?? null;
	if (cluster?.partition?.some((group) => group.includes(first.node) !== group.includes(second.node)))
		return { link, linkStatus: "cut" };
	const { forward = "up", backward = "up" } = cluster?.links[link ?? -1] ?? {};
	return { link, linkStatus: forward === "up" ? backward : forward };
}
