/** Settings of `elections`. */

import type { PlainValue } from "../../shared/codec.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { endlessSetting } from "../common/config/endless.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { refuseIneffectiveMistake } from "../common/mistakes.ts";
import { electionAlgorithms, electionMistakes } from "./election.ts";

export const electionSettings = [
	{
		key: "algorithm",
		label: "Algorithm",
		help: "How the leader is elected.",
		type: {
			kind: "choice",
			choices: electionAlgorithms,
			labels: { bully: "Garcia-Molina 1982", ring: "Chang and Roberts 1979" },
		},
		default: "bully",
		isBasic: true,
	},
	{
		key: "identities",
		label: "Identities",
		help: "The identities of the members.",
		onlyWith: { key: "algorithm", choices: ["ring"] },
		type: { kind: "choice", choices: ["order", "drawn"], labels: { order: "numbered as in the lab", drawn: "random" } },
		default: "order",
		neverCures: "all",
	},
	{
		key: "checkPeriod",
		label: "Check the leader every",
		help: "The time between two checks of the leader.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "500ms",
		isBasic: true,
	},
	{
		key: "answerTimeout",
		label: "Answer timeout",
		help: "The longest time for a message and its answer, including disks.",
		type: { kind: "duration", from: "1us", to: "1h" },
		default: "100ms",
		isBasic: true,
		isTimeout: true,
	},
	{
		key: "coordinatorTimeout",
		label: "Election timeout",
		help: "The longest time until the winner is known.",
		type: { kind: "duration", from: "1us", to: "1h" },
		default: "1s",
		isTimeout: true,
	},
	{
		key: "mistake",
		label: "Mistake",
		help: "A deliberate error.",
		type: {
			kind: "choice",
			choices: electionMistakes,
			labels: {
				impatient: "a member wins without waiting for answers",
				"same-identity": "two members have the same identity",
			},
		},
		default: "none",
	},
	endlessSetting("A leader keeps looking for another leader, and users can call an election."),
] as const satisfies readonly Setting[];

export type ElectionConfig = ConfigOf<typeof electionSettings>;

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readElectionConfig(given: PlainValue, lab?: LabContext): ElectionConfig {
	const { config } = readSettings("elections", electionSettings, given);
	refuseIneffectiveMistake(lab, {
		service: "elections",
		mistake: config.mistake,
		key: "algorithm",
		algorithm: config.algorithm,
		appliesTo: { impatient: ["bully"] },
	});
	return config;
}
