/** Settings of `ping`. */

import type { PlainValue } from "../../shared/codec.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { endlessSetting } from "../common/config/endless.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";

export const pingSettings = [
	{
		key: "peer",
		label: "Peer",
		help: "One node to ping. Give either peer or peers; without them the node only answers.",
		type: { kind: "nodes" },
		defaultText: "none",
	},
	{
		key: "peers",
		label: "Peers",
		help: "The nodes to ping.",
		type: { kind: "nodes" },
		defaultText: "none",
		isBasic: true,
	},
	{
		key: "period",
		label: "Ping every",
		help: "The time between two pings to the same node.",
		type: { kind: "duration", from: "1us" },
		default: "1s",
		isBasic: true,
	},
	{
		key: "timeout",
		label: "Timeout",
		help: "An unanswered ping counts as lost after this time.",
		type: { kind: "duration", from: "1us" },
		default: "1s",
		isBasic: true,
	},
	{
		key: "count",
		label: "Number of pings",
		help: "The number of pings to each node; 0: no limit.",
		type: { kind: "integer", from: 0, to: 1_000_000_000, unit: "pings" },
		default: 0,
	},
	endlessSetting("Pings never stop, and users can send one."),
] as const satisfies readonly Setting[];

export interface PingConfig extends ConfigOf<typeof pingSettings> {
	/** From `peer` or `peers`. Empty: the node only answers. */
	readonly peers: readonly string[];
}

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readPingConfig(given: PlainValue, lab?: LabContext): PingConfig {
	const { config, has, refuse } = readSettings("ping", pingSettings, given, lab);
	if (has("peer") && has("peers")) refuse("peer", "left out where peers is given");
	return { ...config, peers: config.peer ?? config.peers ?? [] };
}

/** @throws QuorateError `lab-invalid` if there is any setting */
export function readEchoConfig(config: PlainValue): null {
	readSettings("echo", [], config);
	return null;
}
