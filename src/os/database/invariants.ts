/** The guarantees of the database. Each holds only with some settings; see docs/reference/os/database.md. Pure. */
import type { ClusterView, Invariant } from "../../core/node-api.ts";
import { answerReceived, requestSent } from "../store/fact-names.ts";
import { Linearizable, onlyClients } from "../store/invariants.ts";
import { clientService, serverService } from "./fact-names.ts";
import { LostWrites } from "./lost-writes.ts";
import { SessionGuarantee } from "./session-guarantees.ts";

type Cluster = Pick<ClusterView, "nodesWith">;

/** The other clients that publish a history use the database only if the lab has no other store for them. */
function findClients(cluster: Cluster): readonly string[] {
	const has = (service: string): boolean => cluster.nodesWith(service).length > 0;
	const others = has("store") ? [] : ["store-load", ...(has("quorum-store") ? [] : ["register-client"])];
	return [clientService, ...others].flatMap((service) => cluster.nodesWith(service).map(({ name }) => name));
}

const hasClients = (cluster: Cluster): boolean => findClients(cluster).length > 0;

function sessionInvariant(name: string, shows: string, source: "write" | "read"): Invariant {
	return {
		name,
		shows,
		version: 2,
		facts: SessionGuarantee.facts,
		appliesTo: hasClients,
		start(cluster) {
			const servers = cluster.nodesWith(serverService).map((server) => server.name);
			const nodes = new Set([...findClients(cluster), ...servers]);
			return onlyClients(new SessionGuarantee(source), (node) => nodes.has(node));
		},
	};
}

export const databaseInvariants: readonly Invariant[] = [
	{
		name: "db.noLostWrite",
		shows: "No acknowledged write is lost.",
		version: 3,
		facts: LostWrites.facts,
		start: (cluster) => new LostWrites(cluster),
	},
	sessionInvariant(
		"db.readOwnWrites",
		"A client never reads a value that is older than its own last write (Terry and others 1994).",
		"write",
	),
	sessionInvariant(
		"db.monotonicReads",
		"A client never reads a value that is older than one that it has read before (Terry and others 1994).",
		"read",
	),
	{
		name: "db.linearizable",
		shows: "The answers to reads and writes are those that a single copy could have given (Herlihy and Wing 1990).",
		facts: [requestSent, answerReceived],
		appliesTo: hasClients,
		start(cluster) {
			const clients = new Set(findClients(cluster));
			return onlyClients(new Linearizable(true, { timesReadsApart: true }), (node) => clients.has(node));
		},
	},
];
