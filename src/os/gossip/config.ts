/** Settings of `gossip`. */

import type { PlainValue } from "../../shared/codec.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { endlessSetting } from "../common/config/endless.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { gossipModes } from "./spreading.ts";

export const gossipSettings = [
	{
		key: "mode",
		label: "Mode",
		help: "Who calls whom.",
		type: {
			kind: "choice",
			choices: gossipModes,
			labels: {
				push: "members that know the rumour send it",
				pull: "members that do not know it ask",
				"push-pull": "both",
			},
		},
		default: "push-pull",
		isBasic: true,
	},
	{
		key: "round",
		label: "Round",
		help: "The time between two calls.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "100ms",
		isBasic: true,
	},
	{
		key: "rounds",
		label: "Rounds",
		help: "The number of rounds.",
		type: { kind: "integer", from: 1, to: 100_000, unit: "rounds" },
		default: 40,
		isBasic: true,
	},
	{
		key: "interest",
		label: "Lose interest after",
		help: "A member stops after this many calls in a row to informed members; 0: never.",
		type: { kind: "integer", from: 0, to: 100, unit: "calls" },
		default: 0,
	},
	endlessSetting("Members take turns to start a new rumour, and never stop calling."),
] as const satisfies readonly Setting[];

export type GossipConfig = ConfigOf<typeof gossipSettings>;

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readGossipConfig(given: PlainValue): GossipConfig {
	return readSettings("gossip", gossipSettings, given).config;
}
