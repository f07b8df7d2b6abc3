/**
 * The simulators of earlier releases. A journal has only a hash of all versions, so this list tells which services have
 * changed since it was written. A sweep that uses none of them can keep its runs.
 */
import { hashJson, simulatorVersions } from "./identity.ts";

type ServiceVersions = { readonly [service: string]: number };
type Release = readonly [version: string, simulator: ReturnType<typeof simulatorVersions>];

const servicesOf892db54: ServiceVersions = {
	audience: 1,
	balancer: 1,
	bmc: 1,
	broadcast: 2,
	"cart-server": 1,
	chatter: 3,
	commit: 3,
	"coupling-box": 1,
	"coupling-lead": 2,
	"coupling-worker": 1,
	crowd: 1,
	deadlock: 1,
	drives: 1,
	"drives-coordinator": 3,
	echo: 1,
	edge: 1,
	elections: 2,
	"files-blocks": 2,
	"files-steward": 2,
	"files-user": 1,
	gossip: 2,
	jobs: 2,
	"logical-clocks": 3,
	membership: 1,
	misbehaving: 2,
	"mutual-exclusion": 2,
	"name-service": 2,
	origin: 1,
	pair: 3,
	"pair-customer": 1,
	"pair-database": 2,
	"pair-witness": 2,
	ping: 1,
	player: 2,
	"power-supply": 1,
	"power-switch": 1,
	"quorum-client": 1,
	"quorum-store": 2,
	search: 1,
	"search-server": 1,
	shell: 2,
	shoppers: 1,
	snapshot: 1,
	store: 3,
	"store-load": 2,
	"ticket-client": 1,
	"ticket-server": 1,
	"time-sync": 2,
	"web-server": 1,
};

const servicesOf78f5550: ServiceVersions = {
	...servicesOf892db54,
	balancer: 2,
	commit: 4,
	"drives-coordinator": 4,
	elections: 3,
	"exercise-backend": 1,
	"exercise-bank": 1,
	"exercise-customer": 1,
	"exercise-lamport-judge": 1,
	"exercise-leader-judge": 1,
	"exercise-register-probe": 1,
	"exercise-visitor": 1,
	"files-steward": 3,
	"lin-kv": 1,
	"lin-tso": 1,
	"lww-kv": 1,
	"maelstrom-client": 1,
	pair: 4,
	"pair-witness": 3,
	process: 1,
	program: 1,
	"quorum-store": 3,
	"seq-kv": 1,
	"time-sync": 3,
};

const servicesOf005b8fab: ServiceVersions = {
	...servicesOf78f5550,
	"cart-server": 2,
	drives: 2,
	"drives-coordinator": 5,
	edge: 2,
	"exercise-balancing-judge": 1,
	"exercise-broadcast-judge": 1,
	"exercise-election-judge": 1,
	"exercise-plain-values": 1,
	"exercise-register-judge": 1,
	"files-blocks": 3,
	"files-steward": 4,
	"files-user": 2,
	jobs: 3,
	"lin-kv": 2,
	"lin-tso": 2,
	"lww-kv": 2,
	"mutual-exclusion": 3,
	"seq-kv": 2,
	shell: 3,
	store: 4,
	"store-load": 3,
	"time-sync": 4,
	"web-server": 2,
};

function toSimulator(engineVersion: number, services: ServiceVersions): Release[1] {
	const versions = Object.entries(services).map(([name, serviceVersion]) => `${name} ${serviceVersion}`);
	return { engineVersion, versions: versions.sort() };
}

const simulatorOf78f5550 = toSimulator(3, servicesOf78f5550);

/** Marks formats 1 and 2 identify their key only by a hash that also covers one of these. */
export const earliestSimulators = [toSimulator(2, servicesOf892db54), simulatorOf78f5550];

/** What `identifyBatch` hashed in each release. Add each release that changes it; 0.4.0 to 0.8.0 did not. */
const releases: readonly Release[] = [
	["0.3.0", simulatorOf78f5550],
	["0.3.0", toSimulator(3, servicesOf005b8fab)],
];

/**
 * @param simulator the hash in a batch's identity
 * @returns null if it is unknown or has another kernel
 */
export function servicesChangedSince(simulator: string, current = simulatorVersions()): ReadonlySet<string> | null {
	const [, released] = releases.find((release) => hashJson(release) === simulator) ?? [];
	if (released?.engineVersion !== current.engineVersion) return null;
	const changed = current.versions.filter((version) => !released.versions.includes(version));
	return new Set(changed.map((version) => version.slice(0, version.lastIndexOf(" "))));
}
