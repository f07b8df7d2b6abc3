/** Settings of `coupling-box`, `coupling-lead` and `coupling-worker`. */

import type { PlainValue } from "../../core/node-api.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { endlessSetting } from "../common/config/endless.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { boxService, leadService, workerService } from "./protocol.ts";

const workSettings = [
	{
		key: "increments",
		label: "Increments",
		help: "The size of the counter.",
		type: { kind: "integer", from: 1, to: 100_000, unit: "increments" },
		default: 400,
	},
	{
		key: "items",
		label: "Items",
		help: "The size of the sum.",
		type: { kind: "integer", from: 1, to: 100_000, unit: "items" },
		default: 1_600,
	},
	{
		key: "order",
		label: "Matrix order",
		help: "The size of the matrices.",
		type: { kind: "integer", from: 1, to: 128, unit: "rows" },
		default: 16,
	},
	{
		key: "parts",
		label: "Parts",
		help: "The number of parts of the sum and the product.",
		type: { kind: "integer", from: 1, to: 1_000, unit: "parts" },
		default: 16,
		isBasic: true,
	},
	{
		key: "partWork",
		label: "CPU time of a part",
		help: "The CPU time of one part.",
		type: { kind: "duration", from: "1us", to: "1h" },
		default: "100ms",
	},
	endlessSetting("The three computations are repeated, with a pause of 2 seconds."),
] as const satisfies readonly Setting[];

export const boxSettings = [
	...workSettings,
	{
		key: "threads",
		label: "Threads",
		help: "The number of threads.",
		type: { kind: "integer", from: 1, to: 64, unit: "threads" },
		default: 4,
		isBasic: true,
	},
	{
		key: "access",
		label: "Access time",
		help: "The time from reading the shared number to writing it.",
		type: { kind: "duration", from: "1us", to: "1s" },
		default: "1us",
	},
	{
		key: "atomics",
		label: "Atomic operations",
		help: "Whether reading and writing the shared number is one atomic operation.",
		type: { kind: "choice", choices: ["on", "off"] },
		default: "on",
		isBasic: true,
	},
	{
		key: "atomic",
		label: "Cost of an atomic operation",
		help: "The additional time of an atomic operation.",
		onlyWith: { key: "atomics", choices: ["on"] },
		type: { kind: "duration", from: "0us", to: "1s" },
		default: "1us",
	},
] as const satisfies readonly Setting[];

export type BoxConfig = ConfigOf<typeof boxSettings>;

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readBoxConfig(given: PlainValue): BoxConfig {
	return readSettings(boxService, boxSettings, given).config;
}

export const leadSettings = [
	...workSettings,
	{
		key: "patience",
		label: "Patience",
		help: "How long the lead waits for a worker. After a second try, it considers the worker dead.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "400ms",
		isBasic: true,
		isTimeout: true,
	},
	{
		key: "onSilence",
		label: "On silence",
		help: "What the lead does then.",
		type: {
			kind: "choice",
			choices: ["give-again", "start-over", "wait"],
			labels: { "give-again": "to another worker" },
		},
		default: "give-again",
		isBasic: true,
	},
	{
		key: "steps",
		label: "Repeated requests",
		help: "How repeated requests count.",
		type: { kind: "choice", choices: ["counted-once", "counted-each-time"] },
		default: "counted-once",
	},
] as const satisfies readonly Setting[];

export type LeadConfig = ConfigOf<typeof leadSettings>;

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readLeadConfig(given: PlainValue): LeadConfig {
	return readSettings(leadService, leadSettings, given).config;
}

export const workerSettings = [
	{
		key: "lead",
		label: "Lead",
		help: "The node that runs coupling-lead.",
		type: { kind: "node" },
		isRequired: true,
		isBasic: true,
	},
	{
		key: "patience",
		label: "Patience",
		help: "The time until it repeats a request for an increment.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "50ms",
		isBasic: true,
		isTimeout: true,
	},
] as const satisfies readonly Setting[];

export type WorkerConfig = ConfigOf<typeof workerSettings>;

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readWorkerConfig(given: PlainValue, lab?: LabContext): WorkerConfig {
	return readSettings(workerService, workerSettings, given, lab).config;
}
