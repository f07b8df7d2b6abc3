/** Settings of `quorum-store`. */
import type { PlainValue } from "../../shared/codec.ts";
import { type LabContext, SettingError } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { refuseTogether, settingsOfOthers } from "../common/config/agreement.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { quorumStoreService } from "./contract.ts";
import { placesDefault, quorumDefaults } from "./fact-names.ts";
import { reconciliations } from "./versions.ts";

export const quorumSettings = [
	{
		key: "replicas",
		label: "Replicas (N)",
		help: "N: the number of nodes that store a key.",
		type: { kind: "integer", from: 1, to: 100, unit: "nodes" },
		default: quorumDefaults.replicas,
		isBasic: true,
	},
	{
		key: "read",
		label: "Read quorum (R)",
		help: "R: the number of answers that a read waits for.",
		type: { kind: "integer", from: 1, to: 100, unit: "answers" },
		default: quorumDefaults.read,
		isBasic: true,
	},
	{
		key: "write",
		label: "Write quorum (W)",
		help: "W: the number of answers that a write waits for.",
		type: { kind: "integer", from: 1, to: 100, unit: "answers" },
		default: quorumDefaults.write,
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
		help: "Whether a read updates the nodes that have older versions.",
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
		help: "The time between two tries to deliver versions stored for other nodes (hints); 0us: none.",
		type: { kind: "duration", from: "0us", to: "1h" },
		default: "500ms",
	},
	{
		key: "timeout",
		label: "Timeout",
		help: "The longest wait for a node's answer.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "100ms",
		isTimeout: true,
	},
	{
		key: "places",
		label: "Positions on the ring",
		help: "The positions of each node on the ring.",
		type: { kind: "integer", from: 1, to: 1_000, unit: "positions" },
		default: placesDefault,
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

export type QuorumConfig = ConfigOf<typeof quorumSettings>;

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readQuorumConfig(given: PlainValue, lab?: LabContext): QuorumConfig {
	const { config, refuse } = readSettings(quorumStoreService, quorumSettings, given, lab);
	if (config.read > config.replicas) refuse("read", "no more than replicas");
	if (config.write > config.replicas) refuse("write", "no more than replicas");
	if (lab !== undefined) checkAgreement(config, lab);
	return config;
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
			throw new SettingError({
				service: quorumStoreService,
				path: [key],
				reason: `${key} is ${quorum[key]}, but the number of nodes with the service is ${others.length + 1}: no request could succeed`,
			});
}
