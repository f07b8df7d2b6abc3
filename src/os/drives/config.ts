/** Settings of `drives` and `drives-coordinator`. */
import type { PlainValue } from "../../core/node-api.ts";
import { type LabContext, SettingError } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { endlessSetting } from "../common/config/endless.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { pieceBytes, pieceBytesMax } from "./piece.ts";
import { coordinatorService, nodeService } from "./protocol.ts";
import { codeNames, codes, type RedundancyScheme } from "./redundancy.ts";

const spreads = ["region", "rack", "node"] as const;
/** What two units of a stripe must not share, if possible. */
export type Spread = (typeof spreads)[number];

export const driveNodeSettings = [
	{
		key: "coordinator",
		label: "Coordinator",
		help: "The node that runs drives-coordinator.",
		type: { kind: "node" },
		isRequired: true,
		isBasic: true,
	},
	{
		key: "rack",
		label: "Rack",
		help: "Nodes of a region that fail together, as in a fire or a power failure.",
		type: { kind: "text" },
		defaultText: "the node alone",
		isBasic: true,
	},
	{
		key: "heartbeat",
		label: "Heartbeat every",
		help: "The time between two heartbeats.",
		type: { kind: "duration", from: "1s", to: "100d" },
		default: "12h",
	},
	{
		key: "report",
		label: "Report every",
		help: "The time between two complete reports of all units.",
		type: { kind: "duration", from: "1min", to: "1000d" },
		default: "90d",
	},
	{
		key: "unitGigabytes",
		label: "Unit size",
		help: "The size of a unit.",
		type: { kind: "number", from: 0.001, to: 10_000, unit: "gigabytes" },
		default: 20,
	},
	{
		key: "pieces",
		label: "Pieces",
		help: "The number of messages that transfer a unit.",
		type: { kind: "integer", from: 1, to: 1_000, unit: "messages" },
		default: 4,
	},
	{
		key: "megabytesPerByte",
		label: "Scale",
		help: "The real size of one byte of such a message.",
		type: { kind: "number", from: 0.01, to: 1_000_000, unit: "megabytes" },
		default: 50,
	},
	{
		key: "spares",
		label: "Spare drives",
		help: "How many of the node's last drives are spares.",
		type: { kind: "integer", from: 0, to: 1_000, unit: "drives" },
		default: 0,
		isBasic: true,
	},
	{
		key: "replaceAfter",
		label: "Replace after",
		help: "The time until a spare replaces a failed drive.",
		type: { kind: "duration", from: "1s", to: "1000d" },
		default: "7d",
	},
	{
		key: "repairMegabytesPerSecond",
		label: "Repair bandwidth",
		help: "The bandwidth of a node for repairs, in each direction.",
		type: { kind: "number", from: 0.001, to: 100_000, unit: "megabytes per second" },
		default: 50,
		isBasic: true,
	},
	{
		key: "streams",
		label: "Streams",
		help: "Units restored at a time.",
		type: { kind: "integer", from: 1, to: 64, unit: "units" },
		default: 4,
	},
	endlessSetting("The node takes the command erase, which destroys the data on ten of its drives."),
] as const satisfies readonly Setting[];

export type DriveNodeConfig = ConfigOf<typeof driveNodeSettings>;

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readDriveNodeConfig(given: PlainValue, lab?: LabContext): DriveNodeConfig {
	const { config } = readSettings(nodeService, driveNodeSettings, given, lab);
	if (pieceBytes(config) > pieceBytesMax)
		throw new SettingError({
			service: nodeService,
			path: ["pieces"],
			reason: `a piece of a unit has ${pieceBytes(config)} bytes, the maximum is ${pieceBytesMax}; set more pieces or more megabytesPerByte`,
		});
	return config;
}

export const coordinatorSettings = [
	{
		key: "copies",
		label: "Copies",
		help: "The number of copies, or an erasure code.",
		type: { kind: "choice", choices: codeNames, labels: { "6+3": "nine units, any six of them restore the data" } },
		default: "3",
		isBasic: true,
		neverCures: ["1", "2"],
	},
	{
		key: "unitsPerDrive",
		label: "Units per drive",
		help: "The mean number of units on a drive at the start.",
		type: { kind: "number", from: 0.1, to: 500, unit: "units" },
		default: 10,
	},
	{
		key: "placement",
		label: "Placement",
		help: "How the drives of a stripe are chosen.",
		type: { kind: "choice", choices: ["random", "copysets"] },
		default: "random",
		isBasic: true,
	},
	{
		key: "permutations",
		label: "Sets per drive",
		help: "The number of sets that a drive is in.",
		onlyWith: { key: "placement", choices: ["copysets"] },
		type: { kind: "integer", from: 1, to: 100, unit: "sets" },
		default: 2,
	},
	{
		key: "spread",
		label: "Spread",
		help: "What two units of a stripe must not share.",
		type: { kind: "choice", choices: spreads, labels: { region: "then racks, then nodes" } },
		default: "region",
		neverCures: ["rack", "node"],
	},
	{
		key: "repair",
		label: "Repair",
		help: "Whether lost units are restored.",
		type: { kind: "choice", choices: ["on", "off"] },
		default: "on",
		isBasic: true,
	},
	{
		key: "patience",
		label: "Dead after",
		help: "A node that is silent this long is considered dead.",
		type: { kind: "duration", from: "1s", to: "365d" },
		default: "36h",
		isTimeout: true,
	},
	{
		key: "repairTimeout",
		label: "Repair timeout",
		help: "A repair that its node no longer reports is ordered again after this time.",
		onlyWith: { key: "repair", choices: ["on"] },
		type: { kind: "duration", from: "1s", to: "365d" },
		default: "7d",
		isTimeout: true,
	},
	{
		key: "streams",
		label: "Streams",
		help: "Repairs ordered at a time, per working node.",
		onlyWith: { key: "repair", choices: ["on"] },
		type: { kind: "integer", from: 1, to: 64, unit: "repairs" },
		default: 4,
	},
	{
		key: "sample",
		label: "Status every",
		help: "The time between two status facts.",
		type: { kind: "duration", from: "1s", to: "365d" },
		default: "1d",
	},
] as const satisfies readonly Setting[];

export interface CoordinatorConfig extends ConfigOf<typeof coordinatorSettings> {
	readonly code: RedundancyScheme;
}

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readCoordinatorConfig(given: PlainValue): CoordinatorConfig {
	const { config } = readSettings(coordinatorService, coordinatorSettings, given);
	return { ...config, code: codes[config.copies] };
}
