/** Every kind of client with every kind of store, under lasting faults that leave the store able to serve. */
import { expect, test } from "vitest";
import { firstSeeds, sample } from "../../support/depth.ts";
import type { TinyNode } from "../../support/kernel/tiny-plan.ts";
import {
	type Config,
	DatabaseRun,
	type DatabaseSetup,
	nodeWith,
	safeSettings,
} from "../../support/services/database-run.ts";

const faultSeconds = 3;
/** The time that docs/reference/os/database.md states. */
const recoverySeconds = 10;
const observedSeconds = 5;

interface Client {
	/** The node `client` has the connection under test. */
	readonly nodes: { readonly [name: string]: TinyNode };
	readonly stores: readonly ("database" | "raft")[];
}

const either = ["database", "raft"] as const;
const crowd = (target: string, idempotentRatio: number): TinyNode =>
	nodeWith("crowd", { target, ratePerSecond: 5, idempotentRatio, endless: "on" });
const shop = (config: Config): Client => ({
	nodes: { users: crowd("client", 0.5), client: nodeWith("web-server", config) },
	stores: ["database"],
});
const queue = (broker: string, worker: string): Client => ({
	nodes: {
		users: crowd("shop", 0),
		shop: nodeWith("web-server", { queue: broker }),
		[broker]: nodeWith("queue"),
		[worker]: nodeWith("queue-worker", { queue: broker }),
	},
	stores: ["database"],
});
const carts = (config: Config): Client => ({
	nodes: {
		users: nodeWith("shoppers", { target: "client", shoppers: 3, endless: "on" }),
		client: nodeWith("cart-server", config),
	},
	stores: either,
});
const alone = (service: string, config: Config, stores: Client["stores"]): Client => ({
	nodes: { client: nodeWith(service, { ...config, endless: "on" }) },
	stores,
});
const blockServers = { m1: nodeWith("files-blocks"), m2: nodeWith("files-blocks") };
const fileSystem = { ...blockServers, steward: nodeWith("files-steward", { copies: 2 }) };
const withRaft = (nodes: Client["nodes"]): Client => ({ nodes, stores: ["raft"] });
const filesUser = (config: Config): TinyNode => nodeWith("files-user", { bytes: 100, think: "300ms", ...config });
const steward = (config: Config): Client =>
	withRaft({ ...blockServers, client: nodeWith("files-steward", { copies: 2, ...config }) });
const shell = (routine: readonly string[], config: Config = {}): TinyNode =>
	nodeWith("shell", { routine, endless: "on", ...config });
const [fileRoutine, jobRoutine] = [["save a 100", "open a"], ["run primes 1000"]];

const clients: { readonly [name: string]: Client } = {
	"db-client": alone("db-client", { period: "200ms" }, ["database"]),
	"db-client, from replicas": alone("db-client", { period: "200ms", readFrom: "replica" }, ["database"]),
	"web-server": shop({ database: "primary" }),
	"web-server, one item": shop({ database: "primary", items: 1 }),
	"web-server, from replicas": shop({ database: "replica" }),
	queue: queue("client", "worker"),
	"queue-worker": queue("broker", "client"),
	"cart-server": carts({}),
	"cart-server, impatient": carts({ patience: "300ms" }),
	"cart-server, two tries": carts({ patience: "600ms" }),
	"store-load": alone("store-load", { clients: 2, think: "200ms" }, either),
	"store-load, impatient": alone("store-load", { clients: 2, think: "200ms", patience: "300ms" }, either),
	"register-client": { nodes: { client: nodeWith("register-client", { think: "200ms" }) }, stores: either },
	"register-client, impatient": {
		nodes: { client: nodeWith("register-client", { think: "200ms", timeout: "300ms" }) },
		stores: either,
	},
	shell: withRaft({ client: shell(["put x 1", "get x"]) }),
	"shell, impatient": withRaft({ client: shell(["put x 1", "get x"], { patience: "300ms" }) }),
	"shell, files": withRaft({ ...fileSystem, client: shell(fileRoutine) }),
	"shell, jobs": withRaft({ worker: nodeWith("jobs"), client: shell(jobRoutine) }),
	jobs: withRaft({ user: shell(jobRoutine), client: nodeWith("jobs") }),
	"jobs, checkpoints in files": withRaft({
		...fileSystem,
		user: shell(["run primes 400000"]),
		client: nodeWith("jobs", { checkpointSteps: 1 }),
	}),
	"files-user": withRaft({ ...fileSystem, client: filesUser({}) }),
	"files-user, impatient": withRaft({ ...fileSystem, client: filesUser({ patience: "300ms" }) }),
	"files-user, two tries": withRaft({ ...fileSystem, client: filesUser({ patience: "600ms" }) }),
	"files-steward": steward({}),
	"files-steward, impatient": steward({ chair: "150ms", round: "100ms" }),
};

interface Store {
	readonly kind: "database" | "raft";
	readonly setup: Partial<DatabaseSetup>;
	/** Each is a list of commands, one a second. */
	readonly faults: readonly (readonly string[])[];
}

const serverFaults = (servers: readonly string[]): Store["faults"] =>
	servers.flatMap((server) => [[`crash ${server}`], [`pause ${server}`], [`partition {${server}} {*}`]]);
const replicaFaults = [...serverFaults(["a1", "a2", "a3"]), ["partition {a1 a2} {a3 monitor}"], ["cut client a2"]];
const raftServers = ["s1", "s2", "s3"];

const stores: { readonly [name: string]: Store } = {
	"in-sync replicas": { kind: "database", setup: safeSettings, faults: replicaFaults },
	"asynchronous replicas": { kind: "database", setup: { server: { acknowledge: "primary" } }, faults: replicaFaults },
	"in-sync replicas with unconfirmed reads": {
		kind: "database",
		setup: { ...safeSettings, server: { acknowledge: "in-sync", confirmReads: "off" } },
		faults: replicaFaults,
	},
	"five servers": {
		kind: "database",
		setup: { ...safeSettings, shards: { A: 5 } },
		faults: [["crash a1 a2"], ["crash a2 a3 a4 a5"], ["partition {a1 a2 a3} {a4 a5 monitor}"]],
	},
	shards: {
		kind: "database",
		setup: { ...safeSettings, shards: { A: 2, B: 2 } },
		faults: [
			...serverFaults(["a1", "b2"]),
			["ask monitor remove A", "crash a1 a2"],
			["ask monitor remove B", "crash b1 b2"],
		],
	},
	// The new shard is a client too: it fetches its keys from the old one.
	"a shard that joins": {
		kind: "database",
		setup: { ...safeSettings, shards: { A: 3, B: 1 }, monitor: { ...safeSettings.monitor, spare: "B" } },
		faults: [["crash a1"], ["partition {a1} {a2 a3 monitor}"], ["partition {a1 a2} {a3 monitor}"]].flatMap((fault) => [
			[...fault, "ask monitor add B"],
			["pause b1 for 2500ms", "ask monitor add B", ...fault],
		]),
	},
	Raft: {
		kind: "raft",
		setup: {
			shards: {},
			monitor: null,
			otherNodes: Object.fromEntries(raftServers.map((name) => [name, nodeWith("store")])),
		},
		faults: [...serverFaults(raftServers), ...raftServers.map((server) => [`cut client ${server}`])],
	},
};

const pairs = Object.entries(clients).flatMap(([client, { stores: kinds }]) =>
	Object.entries(stores).flatMap(([store, { kind }]) => (kinds.includes(kind) ? `${client} with ${store}` : [])),
);
const sampled = [
	"web-server, from replicas with in-sync replicas",
	"web-server, one item with shards",
	"queue with five servers",
	"cart-server, impatient with Raft",
];

function describeFailure(client: Client, { setup }: Store, commands: readonly string[], seed: number): string | null {
	const { events } = new DatabaseRun({
		...setup,
		otherNodes: { ...client.nodes, ...setup.otherNodes },
		scenario: commands.map((line, position) => `${faultSeconds + position + 1 - commands.length}s ${line}`),
		seconds: faultSeconds + recoverySeconds + observedSeconds,
		seed,
	});
	const requests = events
		.of("spanFinished", "client")
		.filter(({ fields }) => fields.name === "store.write" || fields.name === "store.query")
		.filter(({ fields }) => Number(fields.startedUs) >= (faultSeconds + recoverySeconds) * 1_000_000);
	const failedCount = requests.filter(({ fields }) => fields.status !== "ok").length;
	if (requests.length > 0 && failedCount === 0) return null;
	return `seed ${seed}, ${commands.join("; ")}: ${failedCount} of ${requests.length} requests failed`;
}

test.each(sample(pairs, sampled))(`%s is served again within ${recoverySeconds} s`, (pair) => {
	const [client = "", store = ""] = pair.split(/ with (.*)/);
	const failures = stores[store]!.faults.flatMap((commands) =>
		firstSeeds(1, 2).flatMap((seed) => describeFailure(clients[client]!, stores[store]!, commands, seed) ?? []),
	);
	expect(failures).toEqual([]);
});
