/** Settings of `mutual-exclusion`. */

import type { PlainValue } from "../../shared/codec.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { endlessSetting } from "../common/config/endless.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { refuseIneffectiveMistake } from "../common/mistakes.ts";
import { mutexAlgorithms, mutexMistakes } from "./algorithm.ts";

export const mutexSettings = [
	{
		key: "algorithm",
		label: "Algorithm",
		help: "How members agree on who may enter.",
		type: { kind: "choice", choices: mutexAlgorithms },
		default: "ricart-agrawala",
		isBasic: true,
	},
	{
		key: "entries",
		label: "Entries",
		help: "The number of entries of each member.",
		type: { kind: "integer", from: 0, to: 1_000_000, unit: "entries" },
		default: 10,
		isBasic: true,
	},
	{
		key: "think",
		label: "Time outside",
		help: "The mean time outside the critical section (exponential).",
		type: { kind: "duration", from: "0us", to: "1h" },
		default: "100ms",
	},
	{
		key: "hold",
		label: "Time inside",
		help: "The time in the critical section.",
		type: { kind: "duration", from: "1us", to: "1h" },
		default: "10ms",
		isBasic: true,
	},
	{
		key: "mistake",
		label: "Mistake",
		help: "A rule that is left out.",
		type: { kind: "choice", choices: mutexMistakes },
		default: "none",
	},
	endlessSetting("Members keep entering, and start afresh together after a lost message or a restart."),
] as const satisfies readonly Setting[];

export type MutexConfig = ConfigOf<typeof mutexSettings>;

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readMutexConfig(given: PlainValue, lab?: LabContext): MutexConfig {
	const { config } = readSettings("mutual-exclusion", mutexSettings, given);
	refuseIneffectiveMistake(lab, {
		service: "mutual-exclusion",
		mistake: config.mistake,
		key: "algorithm",
		algorithm: config.algorithm,
		appliesTo: {
			"never-defer": ["ricart-agrawala"],
			"split-quorums": ["maekawa"],
			"no-inquiry": ["maekawa"],
			"unnumbered-token": ["token-ring"],
			"two-tokens": ["token-ring"],
		},
	});
	return config;
}
