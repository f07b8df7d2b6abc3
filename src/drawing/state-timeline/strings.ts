/** The texts of a state timeline. */

import { nodeNounOf } from "../../shared/plan/node-noun.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { pluralise } from "../../shared/plural.ts";
import { formatAccountDuration, formatAccountTime } from "../../shared/time-text.ts";
import { formatThousands } from "../../shared/units.ts";

export const stateTimelineStrings = {
	/** For bands whose service has no words. */
	looks: {
		plain: "up",
		leading: "in charge",
		troubled: "in trouble",
		leadingTroubled: "in charge, in trouble",
		down: "down",
		paused: "paused",
		off: "off",
		shade1: "changing",
		shade2: "changing",
		shade3: "changing",
		network: "network fault",
		command: "command",
		task: "running tasks",
		takeover: "task taken over",
	},
	/** Replaces "up" where bars show what the nodes are busy with. */
	idle: "idle",
	actions: {
		down: (target: string) => `You crash ${target}`,
		paused: (target: string) => `You pause ${target}`,
		slow: (target: string) => `You slow down ${target}`,
		repair: (target: string) => `You repair ${target}`,
		sameTarget: (nodeCount: number, isGroup: boolean) => (nodeCount === 1 || isGroup ? "it" : "them"),
		other: (label: string) => `You: ${label}`,
	},
	overloaded: "overloaded",
	cluster: "cluster",
	someOf: (count: number, total: number, state: string) => `${count} of ${total} ${state}`,
	nodeCount: (count: number, plan: Plan) => pluralise(count, nodeNounOf(plan).one),
	withoutProgramStates: "The states that the programs show are left out, because this run computes too much.",
	cutOff: (names: string) => `${names} cut off`,
	partition: (detail: string) => `partition: ${detail}`,
	groupCount: (count: number) => pluralise(count, "group"),
	links: (count: number, state: string) => `${count} links: ${state}`,
	work: {
		title: "Work",
		served: "served",
		waiting: "kept waiting",
		failed: "failed",
		counted: (count: number, word: string) => `${formatThousands(count)} ${word}`,
		outage: "outage",
		outageOf: (us: number) => `outage, ${formatAccountDuration(us)}`,
		openOutage: "outage, not over",
		checks: (count: number) => (count === 1 ? "check failed" : `${count} checks failed`),
	},
	notToScale: "not to scale",
	narrowBands: "Narrow bands:",
	upThroughout: (names: string) => `Up throughout: ${names}.`,
	withoutLane: (names: string) => `No lane for ${names}.`,
	pins: "The numbered pins mark the session's notes.",
	unlistedFaults: (count: number) => `${pluralise(count, "more fault is", "more faults are")} not listed.`,
	undrawnFaults: (count: number) => `${pluralise(count, "fault is", "faults are")} not drawn.`,
	quietEnd: (endUs: number) => `Nothing more changes until the end at ${formatAccountTime(endUs)}.`,
	afterEnd: (endUs: number) => `The run ended at ${formatAccountTime(endUs)}, before this period.`,
	period: (text: string, range: string) => `${text} from ${range}`,
	moment: (text: string, atUs: number) => `${text} at ${formatAccountTime(atUs)}`,
	more: (count: number) => `and ${formatThousands(count)} more`,
	message: (label: string, ends: { readonly from: string; readonly to: string }) =>
		`“${label}” from ${ends.from} to ${ends.to}`,
	fates: { delivered: "", lostOnTheWay: ", lost", lostAtReceiver: ", lost", inTransit: ", still in transit" },
	selectedTime: (atUs: number) => `The thick vertical line marks ${formatAccountTime(atUs)}.`,
} as const;
