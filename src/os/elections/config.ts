/** Settings of `elections`. */
import type { PlainValue } from "../../shared/codec.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { readSettings } from "../common/config/read-settings.ts";
import { refuseIneffectiveMistake } from "../common/mistakes.ts";
import { type ElectionAlgorithm, type ElectionMistake, electionAlgorithms, electionMistakes } from "./election.ts";

export interface ElectionConfig {
	readonly algorithm: ElectionAlgorithm;
	/** Identities on the ring: numbered in the order of the lab, or random. */
	readonly identities: "order" | "drawn";
	/** Time between two checks whether the leader answers. */
	readonly checkPeriodUs: number;
	/** Longest time for a message and its answer, including disks. The bully algorithm is only correct if this holds. */
	readonly answerTimeoutUs: number;
	/** Longest time until the winner is known, after another member has continued the election. */
	readonly coordinatorTimeoutUs: number;
	readonly mistake: ElectionMistake;
}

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
	},
	{
		key: "checkPeriod",
		label: "Check the leader every",
		help: "The time between two checks whether the leader answers.",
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
	},
	{
		key: "coordinatorTimeout",
		label: "Election timeout",
		help: "The longest time until the winner is known.",
		type: { kind: "duration", from: "1us", to: "1h" },
		default: "1s",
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
] as const satisfies readonly Setting[];

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readElectionConfig(config: PlainValue, lab?: LabContext): ElectionConfig {
	const { values } = readSettings("elections", electionSettings, config);
	refuseIneffectiveMistake(lab, {
		service: "elections",
		mistake: values.mistake,
		key: "algorithm",
		algorithm: values.algorithm,
		appliesTo: { impatient: ["bully"] },
	});
	return {
		algorithm: values.algorithm,
		identities: values.identities,
		checkPeriodUs: values.checkPeriod,
		answerTimeoutUs: values.answerTimeout,
		coordinatorTimeoutUs: values.coordinatorTimeout,
		mistake: values.mistake,
	};
}
