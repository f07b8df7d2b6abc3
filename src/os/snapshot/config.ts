/** Settings of `snapshot`. */
import type { PlainValue } from "../../shared/codec.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { readSettings } from "../common/config/read-settings.ts";

/**
 * - `no-markers`: each member records its balance at a request. - `forget-channels`: money in transit is not counted.
 */
const snapshotMistakes = ["none", "no-markers", "forget-channels"] as const;
export type SnapshotMistake = (typeof snapshotMistakes)[number];

export interface SnapshotConfig {
	/** Balance of each member at the start. */
	readonly balance: number;
	/** Number of transfers that the member makes. */
	readonly transfers: number;
	/** Mean time between two transfers, exponential. */
	readonly transferPeriodUs: number;
	/** Number of snapshots that the first member takes. */
	readonly snapshots: number;
	readonly snapshotPeriodUs: number;
	readonly mistake: SnapshotMistake;
}

export const snapshotSettings = [
	{
		key: "balance",
		label: "Balance",
		help: "The money of each branch at the start.",
		type: { kind: "integer", from: 0, to: 1_000_000_000 },
		default: 1_000,
		isBasic: true,
	},
	{
		key: "transfers",
		label: "Transfers",
		help: "The transfers of each branch.",
		type: { kind: "integer", from: 0, to: 1_000_000, unit: "transfers" },
		default: 200,
	},
	{
		key: "transferPeriod",
		label: "Time between transfers",
		help: "The mean time between two transfers.",
		type: { kind: "duration", from: "1us", to: "1h" },
		default: "20ms",
	},
	{
		key: "snapshots",
		label: "Snapshots",
		help: "The snapshots that the first branch takes.",
		type: { kind: "integer", from: 0, to: 10_000, unit: "snapshots" },
		default: 5,
		isBasic: true,
	},
	{
		key: "snapshotPeriod",
		label: "Time between snapshots",
		help: "The time between two snapshots.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "500ms",
		isBasic: true,
	},
	{
		key: "mistake",
		label: "Mistake",
		help: "A deliberate error.",
		type: {
			kind: "choice",
			choices: snapshotMistakes,
			labels: {
				"no-markers": "each branch records its balance when it gets the request",
				"forget-channels": "money in transit is not counted",
			},
		},
		default: "none",
	},
] as const satisfies readonly Setting[];

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readSnapshotConfig(config: PlainValue): SnapshotConfig {
	const { values } = readSettings("snapshot", snapshotSettings, config);
	return {
		balance: values.balance,
		transfers: values.transfers,
		transferPeriodUs: values.transferPeriod,
		snapshots: values.snapshots,
		snapshotPeriodUs: values.snapshotPeriod,
		mistake: values.mistake,
	};
}
