/** Settings of a worker. */
import type { PlainValue } from "../../core/node-api.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { readSettings } from "../common/config/read-settings.ts";

export interface WorkerConfig {
	/** Time between two heartbeats; the worker also reads the table of jobs then. */
	readonly beatUs: number;
	/** Time without a heartbeat after which other workers take over a worker's jobs, measured on their own clocks. */
	readonly silenceUs: number;
	/** Number of jobs at a time; 0: one per core. */
	readonly atOnce: number;
	/** Time between two searches for checkpoints that are no longer needed. */
	readonly sweepUs: number;
	/** Number of steps between two checkpoints; 0: none, and a job starts again after a takeover. */
	readonly checkpointSteps: number;
	/** A job without progress for this many times the duration of a step is also run by a second worker; 0: never. */
	readonly stragglerFactor: number;
	/** Busy workers give jobs to idle ones. */
	readonly balances: boolean;
	/** Workers take over jobs of crashed ones, and continue their own jobs after a restart. */
	readonly takesOver: boolean;
	/** Records are changed only if they have not changed since they were read. Off: to show why this is needed. */
	readonly fences: boolean;
	/** The effect of a step and its record are written in one transaction. Off: to show why this is needed. */
	readonly effectsWithRecord: boolean;
}

export const workerSettings = [
	{
		key: "beat",
		label: "Heartbeat every",
		help: "The time between two heartbeats.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "200ms",
		isBasic: true,
	},
	{
		key: "silence",
		label: "Take over after",
		help: "The time without a heartbeat after which a worker's jobs are taken over.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "1s",
		isBasic: true,
	},
	{
		key: "atOnce",
		label: "Jobs at a time",
		help: "The number of jobs at a time; 0: one per core.",
		type: { kind: "integer", from: 0, to: 64, unit: "jobs" },
		default: 0,
	},
	{
		key: "sweep",
		label: "Clean up every",
		help: "The time between two searches for checkpoints that are no longer needed.",
		type: { kind: "duration", from: "1ms", to: "100h" },
		default: "10s",
	},
	{
		key: "checkpointSteps",
		label: "Steps between checkpoints",
		help: "The number of steps between two checkpoints; 0: none.",
		type: { kind: "integer", from: 0, to: 1_000, unit: "steps" },
		default: 5,
		isBasic: true,
	},
	{
		key: "stragglerFactor",
		label: "Straggler factor",
		help: "A job without progress for this many times the duration of a step is also run by a second worker; 0: never.",
		type: { kind: "number", from: 0, to: 1_000 },
		default: 6,
	},
	{
		key: "balance",
		label: "Balance load",
		help: "Whether busy workers give jobs to idle ones.",
		type: { kind: "choice", choices: ["on", "off"] },
		default: "on",
	},
	{
		key: "takeOver",
		label: "Take over jobs",
		help: "Whether workers take over the jobs of a crashed one.",
		type: { kind: "choice", choices: ["on", "off"], labels: { off: "a job ends with its node" } },
		default: "on",
	},
	{
		key: "fencing",
		label: "Fencing",
		help: "A record is changed only if it has not changed since it was read.",
		type: { kind: "choice", choices: ["on", "off"], labels: { off: "removes a rule that jobs.effectsOnce needs" } },
		default: "on",
	},
	{
		key: "atomicEffects",
		label: "Atomic effects",
		help: "The effect of a step and its record are written in one transaction.",
		type: { kind: "choice", choices: ["on", "off"], labels: { off: "removes a rule that jobs.effectsOnce needs" } },
		default: "on",
	},
] as const satisfies readonly Setting[];

export function readWorkerConfig(config: PlainValue): WorkerConfig {
	const { values, refuse } = readSettings("jobs", workerSettings, config);
	const worker: WorkerConfig = {
		beatUs: values.beat,
		silenceUs: values.silence,
		atOnce: values.atOnce,
		sweepUs: values.sweep,
		checkpointSteps: values.checkpointSteps,
		stragglerFactor: values.stragglerFactor,
		balances: values.balance === "on",
		takesOver: values.takeOver === "on",
		fences: values.fencing === "on",
		effectsWithRecord: values.atomicEffects === "on",
	};
	if (worker.silenceUs <= worker.beatUs) refuse("silence", "longer than beat");
	return worker;
}
