/** Settings of `queue` and `queue-worker`. */
import type { PlainValue } from "../../shared/codec.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { rangeLimitMax } from "../store/contract.ts";
import { queueDefaults, queueService, workerService } from "./fact-names.ts";

export const queueSettings = [
	{
		key: "visibility",
		label: "Visibility timeout",
		help: "An unacknowledged message is delivered again after this time.",
		type: { kind: "duration", from: "1ms", to: "1d" },
		default: "2s",
		isBasic: true,
		isTimeout: true,
	},
	{
		key: "deliveriesMax",
		label: "Deliveries at most",
		help: "A message goes to the dead-letter queue after this many unacknowledged deliveries; 0: never.",
		type: { kind: "integer", from: 0, to: 1_000, unit: "deliveries" },
		default: 5,
		isBasic: true,
	},
	{
		key: "capacity",
		label: "Capacity",
		help: "How many messages fit, including dead letters. A full queue refuses new ones.",
		type: { kind: "integer", from: 1, to: rangeLimitMax, unit: "messages" },
		default: queueDefaults.capacity,
		isBasic: true,
	},
	{
		key: "timeout",
		label: "Database timeout",
		help: "The longest wait for one request to the database, with its retries.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "1s",
		isTimeout: true,
	},
] as const satisfies readonly Setting[];

export type QueueConfig = ConfigOf<typeof queueSettings>;

export function readQueueConfig(given: PlainValue): QueueConfig {
	return readSettings(queueService, queueSettings, given).config;
}

export const workerSettings = [
	{
		key: "queue",
		label: "Queue",
		help: "The queue whose messages this worker shares with the others.",
		type: { kind: "node" },
		isRequired: true,
		isBasic: true,
	},
	{
		key: "acknowledge",
		label: "Acknowledge",
		help: "When the worker lets the queue remove a message.",
		type: {
			kind: "choice",
			choices: ["after", "before"],
			labels: { after: "after the work (at least once)", before: "before the work (at most once)" },
		},
		default: "after",
		isBasic: true,
	},
	{
		key: "idempotent",
		label: "Idempotent",
		help: "Whether the worker skips an effect that is already saved.",
		type: { kind: "choice", choices: ["on", "off"] },
		default: "on",
		isBasic: true,
	},
	{
		key: "work",
		label: "CPU time of a message",
		help: "The work for one message. Its effect, such as a payment, is saved in the database halfway through.",
		type: { kind: "duration", from: "2us", to: "1h" },
		default: "200ms",
		isBasic: true,
	},
	{
		key: "calls",
		label: "Calls",
		help: "The web servers that it calls before saving the effect. If a call fails, so does the message.",
		type: { kind: "servers" },
		defaultText: "none",
	},
	{
		key: "timeout",
		label: "Timeout",
		help: "The longest wait for the queue, the database or a call. A request for a message stays open for half of it.",
		type: { kind: "duration", from: "2ms", to: "1h" },
		default: "2s",
		isTimeout: true,
	},
] as const satisfies readonly Setting[];

export type WorkerConfig = ConfigOf<typeof workerSettings>;

export function readWorkerConfig(given: PlainValue, lab?: LabContext): WorkerConfig {
	return readSettings(workerService, workerSettings, given, lab).config;
}
