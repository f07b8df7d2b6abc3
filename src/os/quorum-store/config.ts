/** Settings of `quorum-store`. */
import type { PlainValue } from "../../shared/codec.ts";
import { type LabContext, SettingError } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { refuseTogether, settingsOfOthers } from "../common/config/agreement.ts";
import { readSettings } from "../common/config/read-settings.ts";
import { quorumStoreService } from "./contract.ts";
import { type Reconciliation, reconciliations } from "./versions.ts";

export interface QuorumConfig {
	/** N: number of nodes that store a key. */
	readonly replicas: number;
	/** R and W: number of answers that a read and a write wait for. */
	readonly read: number;
	readonly write: number;
	/** Whether other nodes replace those of the N that do not answer. */
	readonly sloppy: boolean;
	readonly versions: Reconciliation;
	readonly readRepair: boolean;
	/** Time between two comparisons with another node; 0: none. */
	readonly antiEntropyUs: number;
	/** Time between two tries to deliver hints; 0: none. */
	readonly handoffUs: number;
	/** How long to wait for the answer of a node. */
	readonly timeoutUs: number;
	/** Number of positions of each node on the ring. */
	readonly places: number;
	/** False: a write is acknowledged before it is on the drive. A deliberate error. */
	readonly sync: boolean;
}

export const quorumSettings = [
	{
		key: "replicas",
		label: "Replicas (N)",
		help: "N: the number of nodes that store a key.",
		type: { kind: "integer", from: 1, to: 100, unit: "nodes" },
		default: 3,
		isBasic: true,
	},
	{
		key: "read",
		label: "Read quorum (R)",
		help: "R: the number of answers that a read waits for.",
		type: { kind: "integer", from: 1, to: 100, unit: "answers" },
		default: 2,
		isBasic: true,
	},
	{
		key: "write",
		label: "Write quorum (W)",
		help: "W: the number of answers that a write waits for.",
		type: { kind: "integer", from: 1, to: 100, unit: "answers" },
		default: 2,
		isBasic: true,
	},
	{
		key: "sloppy",
		label: "Sloppy quorum",
		help: "Whether other nodes replace those of the N that do not answer.",
		type: { kind: "choice", choices: ["on", "off"] },
		default: "off",
		isBasic: true,
	},
	{
		key: "versions",
		label: "Versions",
		help: "Which of several concurrent versions are kept.",
		type: {
			kind: "choice",
			choices: reconciliations,
			labels: { vector: "all", clock: "only the one with the latest time" },
		},
		default: "vector",
	},
	{
		key: "readRepair",
		label: "Read repair",
		help: "Whether nodes that answer a read with older versions receive the newest ones.",
		type: { kind: "choice", choices: ["on", "off"] },
		default: "on",
	},
	{
		key: "antiEntropy",
		label: "Anti-entropy every",
		help: "The time between two comparisons with another node; 0us: none.",
		type: { kind: "duration", from: "0us", to: "1h" },
		default: "1s",
	},
	{
		key: "handoff",
		label: "Hinted handoff every",
		help: "The time between two tries to deliver hints, which are versions stored for other nodes; 0us: none.",
		type: { kind: "duration", from: "0us", to: "1h" },
		default: "500ms",
	},
	{
		key: "timeout",
		label: "Timeout",
		help: "How long to wait for the answer of a node.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "100ms",
	},
	{
		key: "places",
		label: "Positions on the ring",
		help: "The number of positions of each node on the ring.",
		type: { kind: "integer", from: 1, to: 1_000, unit: "positions" },
		default: 32,
	},
	{
		key: "sync",
		label: "Sync",
		help: "Whether a node waits for its drive.",
		type: {
			kind: "choice",
			choices: ["on", "off"],
			labels: { off: "a write is acknowledged before it is on a drive" },
		},
		default: "on",
	},
] as const satisfies readonly Setting[];

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readQuorumConfig(config: PlainValue, lab?: LabContext): QuorumConfig {
	const { values, refuse } = readSettings(quorumStoreService, quorumSettings, config, lab);
	const quorum: QuorumConfig = {
		replicas: values.replicas,
		read: values.read,
		write: values.write,
		sloppy: values.sloppy === "on",
		versions: values.versions,
		readRepair: values.readRepair === "on",
		antiEntropyUs: values.antiEntropy,
		handoffUs: values.handoff,
		timeoutUs: values.timeout,
		places: values.places,
		sync: values.sync === "on",
	};
	if (quorum.read > quorum.replicas) refuse("read", "no more than replicas");
	if (quorum.write > quorum.replicas) refuse("write", "no more than replicas");
	if (lab !== undefined) checkAgreement(quorum, lab);
	return quorum;
}

/** All nodes must find a key on the same nodes, and there must be enough of them for a quorum. */
function checkAgreement(quorum: QuorumConfig, lab: LabContext): void {
	const others = settingsOfOthers(lab, quorumStoreService, readQuorumConfig);
	const own = (key: string, value: number | string) => ({ service: quorumStoreService, key, value: String(value) });
	for (const { node, config } of others) {
		for (const key of ["replicas", "places", "versions"] as const)
			if (config[key] !== quorum[key])
				refuseTogether(
					own(key, quorum[key]),
					{ ...own(key, config[key]), node },
					`${key === "versions" ? "the nodes would keep different versions" : "the nodes would look for a key on different nodes"}; both must have the same value`,
				);
	}
	for (const key of ["read", "write"] as const)
		if (quorum[key] > others.length + 1)
			throw new SettingError(
				`${quorumStoreService}: ${key} is ${quorum[key]}, but the number of nodes with the service is ${others.length + 1}: no request could succeed`,
				[key],
			);
}
