/** Settings of `store`. */
import type { PlainValue } from "../../shared/codec.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { settingsOfOthers } from "../common/config/agreement.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { checkRaftAgreement, type RaftConfig, raftSettings, readRaftConfig } from "../raft/config.ts";

export const storeSettings = [
	...raftSettings,
	{
		key: "work",
		label: "CPU time",
		help: "The CPU time of one request.",
		type: { kind: "duration", from: "0us", to: "1h" },
		default: "50us",
	},
	{
		key: "capacityBytes",
		label: "Capacity",
		help: "The maximum size of all keys and values.",
		type: { kind: "integer", from: 1, to: 1_000_000_000, unit: "bytes" },
		default: 16_777_216,
	},
	{
		key: "copies",
		label: "Show copies of",
		help: "Each server publishes which keys with this prefix it stores.",
		type: { kind: "text" },
		defaultText: "none",
	},
	{
		key: "publishValues",
		label: "Show values",
		help: "Whether the facts about these keys also have the beginning of a text value.",
		type: { kind: "choice", choices: ["on", "off"] },
		default: "off",
		neverCures: "all",
	},
] as const satisfies readonly Setting[];

export interface StoreConfig extends ConfigOf<typeof storeSettings> {
	readonly raft: RaftConfig;
}

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readStoreConfig(given: PlainValue, lab?: LabContext): StoreConfig {
	const { config } = readSettings("store", storeSettings, given, lab);
	const raft = readRaftConfig(config);
	if (lab !== undefined) {
		const others = settingsOfOthers(lab, "store", (other) => readStoreConfig(other).raft);
		checkRaftAgreement("store", raft, others);
	}
	return { ...config, raft };
}
