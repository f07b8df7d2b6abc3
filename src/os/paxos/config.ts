/** The settings of the Paxos services in a lab file. */

import type { PlainValue } from "../../shared/codec.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { acceptorService, proposerService } from "./fact-names.ts";

export const valueCharsMax = 20;

export const acceptorSettings = [
	{
		key: "promises",
		label: "Promises are kept",
		help: "Where the acceptor keeps its promise. What it has accepted is always on disk.",
		type: { kind: "choice", choices: ["disk", "memory"], labels: { memory: "a crash erases the promise" } },
		default: "disk",
		isBasic: true,
	},
] as const satisfies readonly Setting[];

export type AcceptorConfig = ConfigOf<typeof acceptorSettings>;

/** @throws QuorateError `lab-invalid`, with the key and what was expected */
export function readAcceptorConfig(given: PlainValue): AcceptorConfig {
	return readSettings(acceptorService, acceptorSettings, given).config;
}

export const proposerSettings = [
	{
		key: "value",
		label: "Value",
		help: `The value that the proposer wants, with at most ${valueCharsMax} characters.`,
		type: { kind: "text" },
		defaultText: "the node's name",
		isBasic: true,
	},
	{
		key: "proposes",
		label: "Proposes",
		help: "When the proposer begins by itself. It then tries until a majority accepts.",
		type: { kind: "choice", choices: ["repeatedly", "once", "on-request"] },
		default: "repeatedly",
		isBasic: true,
	},
	{
		key: "start",
		label: "First proposal after",
		help: "The time from the node's boot to its first unrequested proposal.",
		type: { kind: "duration", from: "0s" },
		default: "1s",
	},
	{
		key: "period",
		label: "Time between proposals",
		help: "The time from the end of one proposal to the next.",
		onlyWith: { key: "proposes", choices: ["repeatedly"] },
		type: { kind: "duration", from: "1ms" },
		default: "1s",
	},
	{
		key: "pause",
		label: "Pause between the phases",
		help: "How long the proposer waits between its promises and sending accept.",
		type: { kind: "duration", from: "0s" },
		default: "0s",
	},
	{
		key: "timeout",
		label: "Timeout",
		help: "How long the proposer waits for an acceptor's answer.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "500ms",
		isTimeout: true,
	},
	{
		key: "backoff",
		label: "Longest wait before a retry",
		help: "The longest random wait after a failed ballot.",
		type: { kind: "duration", from: "0s", to: "1h" },
		default: "500ms",
		isBasic: true,
	},
	{
		key: "mistake",
		label: "Mistake",
		help: "A deliberate error.",
		type: {
			kind: "choice",
			choices: ["none", "own-value"],
			labels: { "own-value": "it ignores the values in the promises" },
		},
		default: "none",
	},
] as const satisfies readonly Setting[];

export type ProposerConfig = ConfigOf<typeof proposerSettings>;

/** @throws QuorateError `lab-invalid`, with the key and what was expected */
export function readProposerConfig(given: PlainValue): ProposerConfig {
	const { config, refuse } = readSettings(proposerService, proposerSettings, given);
	if (config.value === "" || (config.value?.length ?? 0) > valueCharsMax)
		refuse("value", `1 to ${valueCharsMax} characters`);
	return config;
}
