/** Settings of `time-sync`. */

import type { PlainValue } from "../../shared/codec.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { endlessSetting } from "../common/config/endless.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { refuseIneffectiveMistake } from "../common/mistakes.ts";
import { comparisonDefaults } from "./fact-names.ts";

const timeAlgorithms = ["cristian", "berkeley", "ntp"] as const;
export const timeSyncService = "time-sync";

/**
 * - `ignore-travel`: ignores the latency. - `no-filter`: uses every sample. - `no-tolerance`: includes very wrong
 *   clocks in the mean.
 */
const timeMistakes = ["none", "ignore-travel", "no-filter", "no-tolerance"] as const;

export const timeSettings = [
	{
		key: "algorithm",
		label: "Algorithm",
		help: "How the clocks are synchronised.",
		type: { kind: "choice", choices: timeAlgorithms },
		default: "cristian",
		isBasic: true,
	},
	{
		key: "period",
		label: "Synchronise every",
		help: "The time between two synchronisations.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "1s",
		isBasic: true,
	},
	{
		key: "timeout",
		label: "Timeout",
		help: "The longest wait for an answer.",
		type: { kind: "duration", from: "1us", to: "1h" },
		default: "500ms",
		isTimeout: true,
	},
	{
		key: "minDelay",
		label: "Minimum latency",
		help: "The minimum latency in one direction, if it is known.",
		onlyWith: { key: "algorithm", choices: ["cristian"] },
		type: { kind: "duration", from: "0us", to: "1h" },
		default: "0us",
	},
	{
		key: "tolerance",
		label: "Tolerance",
		help: "The mean leaves out a clock that differs more from the master's.",
		onlyWith: { key: "algorithm", choices: ["berkeley"] },
		type: { kind: "duration", from: "1us", to: "1d" },
		default: "1s",
	},
	{
		key: "limit",
		label: "Allowed difference",
		help: "The allowed difference between clocks.",
		type: { kind: "duration", from: "1us", to: "1d" },
		default: comparisonDefaults.limit,
		isBasic: true,
	},
	{
		key: "settle",
		label: "Settling time",
		help: "The time from the start until the difference is checked.",
		type: { kind: "duration", from: "0us", to: "1d" },
		default: comparisonDefaults.settle,
	},
	{
		key: "mistake",
		label: "Mistake",
		help: "A deliberate error.",
		type: {
			kind: "choice",
			choices: timeMistakes,
			labels: {
				"ignore-travel": "ignores the latency",
				"no-filter": "uses every sample",
				"no-tolerance": "includes very wrong clocks in the mean",
			},
		},
		default: "none",
	},
	endlessSetting("Users can start a synchronisation."),
] as const satisfies readonly Setting[];

export type TimeConfig = ConfigOf<typeof timeSettings>;

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readTimeConfig(given: PlainValue, lab?: LabContext): TimeConfig {
	const { config } = readSettings("time-sync", timeSettings, given);
	refuseIneffectiveMistake(lab, {
		service: "time-sync",
		mistake: config.mistake,
		key: "algorithm",
		algorithm: config.algorithm,
		appliesTo: { "ignore-travel": ["cristian"], "no-filter": ["ntp"], "no-tolerance": ["berkeley"] },
	});
	return config;
}
