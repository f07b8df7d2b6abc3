/** The settings of `maelstrom-client` in a lab file. */
import type { PlainValue } from "../../shared/codec.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import { isConfigMap, type Setting } from "../../shared/lab/settings.ts";
import { refuseTogether, settingsOfOthers } from "../common/config/agreement.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { type TopologyName, topologyNames } from "./topology.ts";
import {
	type ConsistencyModel,
	consistencyModels,
	defaultConsistencyModel,
	findConsistencyModel,
} from "./transactions/models.ts";

export const clientService = "maelstrom-client";

export const workloadNames = [
	"echo",
	"unique-ids",
	"broadcast",
	"g-set",
	"g-counter",
	"pn-counter",
	"lin-kv",
	"kafka",
	"txn-rw-register",
	"txn-list-append",
] as const;
export type WorkloadName = (typeof workloadNames)[number];

const transactionWorkloads = ["txn-rw-register", "txn-list-append"] as const;
/** The workloads that retire each key after some writes. */
export const keyPoolWorkloads = ["kafka", ...transactionWorkloads] as const;
/** The workloads with keys. Their servers may leave the work to a leader. */
const keyedWorkloads = ["lin-kv", ...keyPoolWorkloads] as const;

export const rateMax = 100_000;

export const clientSettings = [
	{
		key: "workload",
		label: "Workload",
		help: "The requests to send, and the rules for their replies. It must be the same for all clients.",
		type: { kind: "choice", choices: workloadNames },
		default: "echo",
		isBasic: true,
	},
	{
		key: "servers",
		label: "Servers",
		help: "The nodes that run the program.",
		type: { kind: "servers" },
		default: "role:server",
		isBasic: true,
	},
	{
		key: "rate",
		label: "Requests per second",
		help: "The mean rate of all clients together. Each client waits for one reply at a time.",
		type: { kind: "number", from: 0, to: rateMax },
		default: 5,
		isBasic: true,
	},
	{
		key: "startAfter",
		label: "Start after",
		help: "The time that the servers get to start.",
		type: { kind: "duration", from: "0us" },
		default: "100ms",
	},
	{
		key: "timeLimit",
		label: "Time limit",
		help: "How long the client sends requests.",
		type: { kind: "duration", from: "1ms" },
		default: "60s",
		isBasic: true,
	},
	{
		key: "recovery",
		label: "Recovery time",
		help: "The pause between the time limit and the final requests.",
		type: { kind: "duration", from: "0us" },
		default: "10s",
	},
	{
		key: "timeout",
		label: "Timeout",
		help: "How long the client waits for a reply.",
		type: { kind: "duration", from: "1ms" },
		default: "5s",
	},
	{
		key: "routing",
		label: "Server of a request",
		help: "Where the client sends each request.",
		type: {
			kind: "choice",
			choices: ["own", "any"],
			labels: { own: "the clients divide the servers among themselves", any: "a random server" },
		},
		default: "own",
	},
	{
		key: "availability",
		label: "Availability",
		help: "The share of all requests that must succeed.",
		type: { kind: "number", from: 0, to: 1 },
		default: 0,
	},
	{
		key: "finalAnswers",
		label: "Final answers",
		help: "Which servers must answer the final requests.",
		type: { kind: "choice", choices: ["every", "any"], labels: { every: "every server", any: "at least one server" } },
		defaultText: "any for lin-kv, kafka and transactions, otherwise every",
	},
	{
		key: "topology",
		label: "Topology",
		help: "The neighbours that the topology message suggests.",
		type: { kind: "choice", choices: [...topologyNames, "none"], labels: { none: "no topology message" } },
		default: "grid",
		onlyWith: { key: "workload", choices: ["broadcast"] },
	},
	{
		key: "keys",
		label: "Keys",
		help: "The number of keys in use at a time.",
		type: { kind: "integer", from: 1, to: 100 },
		defaultText: "3 for lin-kv, otherwise 10",
		onlyWith: { key: "workload", choices: keyedWorkloads },
	},
	{
		key: "writesPerKey",
		label: "Writes per key",
		help: "The mean number of writes until a key is replaced.",
		type: { kind: "integer", from: 1, to: 100_000 },
		default: 16,
		onlyWith: { key: "workload", choices: keyPoolWorkloads },
	},
	{
		key: "transactionLength",
		label: "Transaction length",
		help: "The most reads and writes in one transaction.",
		type: { kind: "integer", from: 1, to: 100 },
		default: 4,
		onlyWith: { key: "workload", choices: transactionWorkloads },
	},
	{
		key: "consistencyModels",
		label: "Consistency models",
		help: "The transactions' guarantees, such as read-committed or serializable.",
		type: { kind: "texts" },
		default: defaultConsistencyModel,
		onlyWith: { key: "workload", choices: transactionWorkloads },
	},
	{
		key: "crashClients",
		label: "Time between client crashes",
		help: "The mean time until a client forgets its offsets and asks for the committed ones; 0s: never.",
		type: { kind: "duration", from: "0us" },
		default: "30s",
		onlyWith: { key: "workload", choices: ["kafka"] },
	},
	{
		key: "operations",
		label: "Operations",
		help: "Whether the client also sends compare-and-set requests.",
		type: { kind: "choice", choices: ["read-write-cas", "read-write"] },
		default: "read-write-cas",
		onlyWith: { key: "workload", choices: ["lin-kv"] },
	},
] as const satisfies readonly Setting[];

export interface ClientConfig extends Omit<ConfigOf<typeof clientSettings>, "topology"> {
	/** The last two phases begin at these times after the client's boot. */
	readonly recoveryAtUs: number;
	readonly finalAtUs: number;
	readonly finalAnswers: "every" | "any";
	readonly topology: TopologyName | "none";
	readonly keys: number;
	readonly consistencyModels: readonly ConsistencyModel[];
	readonly usesCas: boolean;
}

const isOneOf = (names: readonly WorkloadName[], workload: WorkloadName): boolean => names.includes(workload);

const poolSettings = ["keys", "writesPerKey"] as const;

/** Clients with different key pools would write the same value twice, and the checkers would blame the servers. */
function refuseDisagreement(
	own: Pick<ClientConfig, "workload" | (typeof poolSettings)[number]>,
	lab: LabContext,
): void {
	const poolKeys = isOneOf(keyPoolWorkloads, own.workload) ? poolSettings : [];
	const others = settingsOfOthers(lab, clientService, readClientConfig);
	for (const key of ["workload" as const, ...poolKeys]) {
		const other = others.find(({ config }) => config[key] !== own[key]);
		if (other === undefined) continue;
		refuseTogether(
			{ service: clientService, key, value: String(own[key]) },
			{ service: clientService, key, value: String(other.config[key]), node: other.node },
			`all clients need the same ${key === "workload" ? "workload" : "value"}`,
		);
	}
}

/** Stored labs and sessions can have `generatorVersion`, which has no effect. */
function withoutGeneratorVersion(given: PlainValue): PlainValue {
	if (!isConfigMap(given)) return given;
	const { generatorVersion: _, ...others } = given;
	return others;
}

/** @throws QuorateError `lab-invalid`, with the key and what was expected */
export function readClientConfig(given: PlainValue, lab?: LabContext): ClientConfig {
	const { config, refuse, remarkUnless } = readSettings(
		clientService,
		clientSettings,
		withoutGeneratorVersion(given),
		lab,
	);
	const { workload } = config;
	const recoveryAtUs = config.startAfterUs + config.timeLimitUs;
	const finalAtUs = recoveryAtUs + config.recoveryUs;
	remarkUnless(
		"timeLimit",
		(untilUs) => untilUs > finalAtUs,
		(until) => `the run ends at ${until}, before the final requests, so the checks of the workload are not decided`,
	);
	const refuseModels = (): never => refuse("consistencyModels", `one or more of ${consistencyModels.join(", ")}`);
	const models = config.consistencyModels.map((name) => findConsistencyModel(name) ?? refuseModels());
	if (models.length === 0) refuseModels();
	const keys = config.keys ?? (workload === "lin-kv" ? 3 : 10);
	if (lab !== undefined) refuseDisagreement({ ...config, keys }, lab);
	return {
		...config,
		recoveryAtUs,
		finalAtUs,
		finalAnswers: config.finalAnswers ?? (isOneOf(keyedWorkloads, workload) ? "any" : "every"),
		topology: workload === "broadcast" ? config.topology : "none",
		keys,
		consistencyModels: models,
		usesCas: config.operations === "read-write-cas",
	};
}
