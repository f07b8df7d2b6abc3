/** Settings of `deadlock`. */
import type { PlainValue } from "../../shared/codec.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { readSettings } from "../common/config/read-settings.ts";

/** - `probes`: edge chasing. - `timeout`: a long wait counts as a deadlock. - `off`: no detection. */
const detectors = ["probes", "timeout", "off"] as const;
export type Detector = (typeof detectors)[number];

export interface DeadlockConfig {
	readonly detector: Detector;
	/** The order in which a member locks its resources: `ascending` prevents deadlocks. */
	readonly lockOrder: "random" | "ascending";
	/** Number of tasks of the member. */
	readonly rounds: number;
	/** Number of resources for each task, all different. */
	readonly resources: number;
	/** Mean time between two tasks, exponential. */
	readonly thinkUs: number;
	/** Time with each resource before the next one is requested, and with all of them. */
	readonly holdUs: number;
	/** How long a member waits before it suspects a deadlock, and again each time. */
	readonly patienceUs: number;
}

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
		help: "How long a node waits before it searches for a deadlock, and before it searches again.",
		onlyWith: { key: "detector", choices: ["probes", "timeout"] },
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "200ms",
	},
] as const satisfies readonly Setting[];

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readDeadlockConfig(config: PlainValue): DeadlockConfig {
	const { values } = readSettings("deadlock", deadlockSettings, config);
	return {
		detector: values.detector,
		lockOrder: values.lockOrder,
		rounds: values.rounds,
		resources: values.resources,
		thinkUs: values.think,
		holdUs: values.hold,
		patienceUs: values.patience,
	};
}
