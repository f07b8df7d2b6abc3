/** Settings of `deadlock`. */

import type { PlainValue } from "../../shared/codec.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { endlessSetting } from "../common/config/endless.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";

/** - `probes`: edge chasing. - `timeout`: a long wait counts as a deadlock. - `off`: no detection. */
const detectors = ["probes", "timeout", "off"] as const;
export type Detector = (typeof detectors)[number];

export const deadlockSettings = [
	{
		key: "detector",
		label: "Detector",
		help: "How deadlocks are detected.",
		type: {
			kind: "choice",
			choices: detectors,
			labels: { probes: "edge chasing", timeout: "a long wait counts as a deadlock" },
		},
		default: "probes",
		isBasic: true,
	},
	{
		key: "lockOrder",
		label: "Lock order",
		help: "The order in which a node locks its resources.",
		type: {
			kind: "choice",
			choices: ["random", "ascending"],
			labels: { ascending: "prevents deadlocks, Havender 1968" },
		},
		default: "random",
		isBasic: true,
	},
	{
		key: "rounds",
		label: "Tasks",
		help: "The tasks of each node.",
		type: { kind: "integer", from: 0, to: 1_000_000, unit: "tasks" },
		default: 20,
	},
	{
		key: "resources",
		label: "Resources per task",
		help: "The resources that each task needs.",
		type: { kind: "integer", from: 1, to: 100, unit: "resources" },
		default: 2,
		isBasic: true,
	},
	{
		key: "think",
		label: "Time between tasks",
		help: "The mean time between tasks.",
		type: { kind: "duration", from: "0us", to: "1h" },
		default: "20ms",
	},
	{
		key: "hold",
		label: "Hold time",
		help: "The time with each resource.",
		type: { kind: "duration", from: "0us", to: "1h" },
		default: "30ms",
	},
	{
		key: "patience",
		label: "Patience",
		help: "The wait before each search for a deadlock.",
		onlyWith: { key: "detector", choices: ["probes", "timeout"] },
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "200ms",
		isTimeout: true,
	},
	endlessSetting("Nodes keep starting tasks, and start afresh together after a lost message or a restart."),
] as const satisfies readonly Setting[];

export type DeadlockConfig = ConfigOf<typeof deadlockSettings>;

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readDeadlockConfig(given: PlainValue): DeadlockConfig {
	return readSettings("deadlock", deadlockSettings, given).config;
}
