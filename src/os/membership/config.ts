/** Settings of `membership`. */
import type { PlainValue } from "../../shared/codec.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { readSettings } from "../common/config/read-settings.ts";
import { refuseIneffectiveMistake } from "../common/mistakes.ts";
import { phiMax } from "./phi.ts";
import { type TargetChoice, targetChoices } from "./targets.ts";

/** Deliberate errors. `hearsay`: old news ends a suspicion, without a message from the suspect. */
const membershipMistakes = ["none", "hearsay"] as const;
export type MembershipMistake = (typeof membershipMistakes)[number];

const detectors = ["fixed", "phi", "swim"] as const;

export interface MembershipConfig {
	readonly detector: (typeof detectors)[number];
	/** Time between two heartbeats, or two pings, of a member. */
	readonly periodUs: number;
	/** Fixed: time without heartbeats after which a member is suspected. */
	readonly timeoutUs: number;
	/** Phi: a member is suspected when phi reaches this value. */
	readonly threshold: number;
	readonly samplesMax: number;
	readonly deviationUsMin: number;
	/** Swim: how long to wait for an answer before other members are asked to ping too. */
	readonly pingTimeoutUs: number;
	/** Swim: how many members are asked. */
	readonly indirect: number;
	/** Fixed, phi: time from suspected to dead. */
	readonly suspicionUs: number;
	/** Swim: the same, in periods times log2 of the size of the group; 0: at once. */
	readonly suspicionFactor: number;
	/** Swim: each piece of news is sent lambda log2 n times. */
	readonly lambda: number;
	/** Swim: maximum number of pieces of news in a message. */
	readonly piggyback: number;
	readonly targets: TargetChoice;
	readonly mistake: MembershipMistake;
}

export const membershipSettings = [
	{
		key: "detector",
		label: "Failure detector",
		help: "How a member finds out that another has failed.",
		type: {
			kind: "choice",
			choices: detectors,
			labels: { fixed: "heartbeats with a fixed timeout", phi: "heartbeats with phi-accrual" },
		},
		default: "swim",
		isBasic: true,
	},
	{
		key: "period",
		label: "Period",
		help: "The time between two heartbeats, or two pings, of a member.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "200ms",
		isBasic: true,
	},
	{
		key: "timeout",
		label: "Timeout",
		help: "The time without heartbeats until a member is suspected.",
		onlyWith: { key: "detector", choices: ["fixed"] },
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "1s",
		isBasic: true,
	},
	{
		key: "threshold",
		label: "Phi threshold",
		help: "A member is suspected when phi reaches this value.",
		onlyWith: { key: "detector", choices: ["phi"] },
		type: { kind: "number", from: 0.5, to: phiMax },
		default: 8,
	},
	{
		key: "samples",
		label: "Samples",
		help: "The number of stored intervals.",
		onlyWith: { key: "detector", choices: ["phi"] },
		type: { kind: "integer", from: 2, to: 1_000, unit: "intervals" },
		default: 100,
	},
	{
		key: "deviation",
		label: "Minimum deviation",
		help: "The minimum assumed deviation of the intervals.",
		onlyWith: { key: "detector", choices: ["phi"] },
		type: { kind: "duration", from: "1us", to: "1h" },
		default: "10ms",
	},
	{
		key: "pingTimeout",
		label: "Ping timeout",
		help: "How long to wait for an answer.",
		onlyWith: { key: "detector", choices: ["swim"] },
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "60ms",
	},
	{
		key: "indirect",
		label: "Indirect pings",
		help: "How many members are then asked to ping too.",
		onlyWith: { key: "detector", choices: ["swim"] },
		type: { kind: "integer", from: 0, to: 100, unit: "members" },
		default: 3,
	},
	{
		key: "suspicion",
		label: "Suspicion time",
		help: "The time from suspected to dead; 0us: at once.",
		onlyWith: { key: "detector", choices: ["fixed", "phi"] },
		type: { kind: "duration", from: "0us", to: "1h" },
		default: "1s",
	},
	{
		key: "suspicionFactor",
		label: "Suspicion factor",
		help: "The time from suspected to dead, in periods times log2 N; 0: at once.",
		onlyWith: { key: "detector", choices: ["swim"] },
		type: { kind: "number", from: 0, to: 1_000 },
		default: 3,
	},
	{
		key: "lambda",
		label: "Lambda",
		help: "Each piece of news is sent lambda log2 N times.",
		onlyWith: { key: "detector", choices: ["swim"] },
		type: { kind: "integer", from: 1, to: 100 },
		default: 3,
	},
	{
		key: "piggyback",
		label: "News per message",
		help: "The maximum number of pieces of news in a message.",
		onlyWith: { key: "detector", choices: ["swim"] },
		type: { kind: "integer", from: 1, to: 1_000 },
		default: 8,
	},
	{
		key: "targets",
		label: "Ping order",
		help: "How the next member to ping is chosen.",
		onlyWith: { key: "detector", choices: ["swim"] },
		type: { kind: "choice", choices: targetChoices },
		default: "round-robin",
	},
	{
		key: "mistake",
		label: "Mistake",
		help: "A deliberate error.",
		type: { kind: "choice", choices: membershipMistakes, labels: { hearsay: "old news ends a suspicion" } },
		default: "none",
	},
] as const satisfies readonly Setting[];

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readMembershipConfig(config: PlainValue, lab?: LabContext): MembershipConfig {
	const { values, refuse } = readSettings("membership", membershipSettings, config);
	refuseIneffectiveMistake(lab, {
		service: "membership",
		mistake: values.mistake,
		key: "detector",
		algorithm: values.detector,
		appliesTo: { hearsay: ["swim"] },
	});
	const membership: MembershipConfig = {
		detector: values.detector,
		periodUs: values.period,
		timeoutUs: values.timeout,
		threshold: values.threshold,
		samplesMax: values.samples,
		deviationUsMin: values.deviation,
		pingTimeoutUs: values.pingTimeout,
		indirect: values.indirect,
		suspicionUs: values.suspicion,
		suspicionFactor: values.suspicionFactor,
		lambda: values.lambda,
		piggyback: values.piggyback,
		targets: values.targets,
		mistake: values.mistake,
	};
	if (membership.detector === "swim" && membership.pingTimeoutUs >= membership.periodUs)
		refuse("pingTimeout", "shorter than period");
	return membership;
}
