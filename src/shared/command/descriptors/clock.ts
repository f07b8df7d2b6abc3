/** Faults of a node's clock. Pure. */

import { labDriftPpm } from "../../events/clock-steps.ts";
import { type HardwareView, unchangedHardware, uncorrectedStepUs } from "../../events/snapshot.ts";
import { driftPpmMax, driftPpmMin, tryParseDriftPpm } from "../../text/quantities.ts";
import { formatAccountTime, formatDurationText, formatPreciseDuration } from "../../time-text.ts";
import { formatDurationUs, tryParseDurationUs } from "../../units.ts";
import { checkRange, takeTargetsAndQuantity, verticesOf } from "../command-targets.ts";
import type { CommandDescriptor, FaultCondition, MenuItem, NodesContext, ResolvedTargets } from "../descriptor.ts";
import { driftAmountText, percentText } from "../wording.ts";

/** Fifty years: beyond any lab's clock error, yet small enough to format exactly. */
const clockStepUsMax = 18_250 * 86_400_000_000;

type Step = { readonly deltaUs: number };
type Drift = { readonly driftPpm: number };

const stepItems = ({ nodes, names }: NodesContext): readonly MenuItem<ResolvedTargets["nodes"] & Step>[] => [
	{ id: "clock", label: "Set clock 2 s ahead", icon: "clock", command: { nodes, deltaUs: 2_000_000 } },
	{ id: "clockBack", label: "Set clock 2 s back", icon: "clock", command: { nodes, deltaUs: -2_000_000 } },
	{ id: "clockBy", label: "Change clock by…", icon: "command", prompt: names },
];

/** In a run, the Clock tool changes the clock of a single node. */
const groupItems = ({ names }: NodesContext): readonly MenuItem<ResolvedTargets["nodes"] & Step>[] => [
	{ id: "clockBy", label: "Change clocks by…", icon: "clock", prompt: names },
];

function describeStep(deltaUs: number, ending: string): { readonly one: string; readonly many: string } {
	const step = `set ${formatPreciseDuration(Math.abs(deltaUs))} ${deltaUs < 0 ? "back" : "ahead"}${ending}`;
	return { one: `has its clock ${step}`, many: `have their clocks ${step}` };
}

function describeLastingStep(deltaUs: number): readonly FaultCondition<Step>[] {
	const button = { label: "Reset clock", icon: "clock" } as const;
	return deltaUs === 0 ? [] : [{ ...describeStep(deltaUs, ""), repair: { button, fault: { deltaUs } } }];
}

/** These have no repair: steps add up, so the end of the duration would set a repaired clock wrong again. */
function describeTimedSteps(steps: HardwareView["timedClockSteps"]): readonly FaultCondition<Step>[] {
	const totalUs = steps.reduce((sumUs, { deltaUs }) => sumUs + deltaUs, 0);
	if (totalUs === 0) return [];
	const nextChangeUs = steps.reduce((firstUs, { untilUs }) => Math.min(firstUs, untilUs), Number.POSITIVE_INFINITY);
	return [{ ...describeStep(totalUs, ` until ${formatAccountTime(nextChangeUs)}`), repair: null }];
}

const clockStep: CommandDescriptor<"nodes", Step, "clockStepped"> = {
	target: "nodes",
	help: "The clock of the node jumps forward or back.",
	verbPhrase: (target) => `give ${target} the wrong time`,
	grammar: {
		verb: "clock",
		examples: ["web-3 +2s"],
		parse(cursor, plan) {
			const expected = "a clock change such as +2s or -500ms";
			const { nodes, token, value } = takeTargetsAndQuantity(cursor, plan, tryParseDurationUs, expected);
			checkRange(cursor, token, value, { min: -clockStepUsMax, max: clockStepUsMax, rangeText: "at most 50 years" });
			return { nodes, deltaUs: value };
		},
		format: ({ deltaUs }) => `${deltaUs < 0 ? "" : "+"}${formatDurationUs(deltaUs)}`,
		complete: () => ["+1s", "-1s"],
	},
	inverse: { kind: "opposite", values: ({ deltaUs }) => ({ deltaUs: 0 - deltaUs }) },
	active: {
		node({ view }) {
			const hardware = view.hardware ?? unchangedHardware;
			const stepUs = uncorrectedStepUs(hardware);
			if (stepUs === 0) return [];
			if (hardware.correctedStepUs !== 0) return describeLastingStep(stepUs);
			return [...describeLastingStep(hardware.clockStepUs), ...describeTimedSteps(hardware.timedClockSteps)];
		},
	},
	describe: (subject, { deltaUs }) =>
		`the clock of ${subject} jumps ${formatPreciseDuration(Math.abs(deltaUs))} ${deltaUs < 0 ? "back" : "ahead"}`,
	events: {
		clockStepped: {
			role: "fault",
			order: 130,
			noun: ["clock change", "clock changes"],
			isMomentary: true,
			text(event) {
				const deltaUs = event.number("deltaUs");
				return `clock of ${event.self} set ${formatDurationText(Math.abs(deltaUs))} ${deltaUs < 0 ? "back" : "ahead"}`;
			},
			recount({ subject, agree, number, duration, isUndoing }) {
				if (isUndoing) {
					const text = `the ${agree("clock", "clocks")} of ${subject} ${agree("was", "were")} reset`;
					const detail = `, which undid a jump of ${duration(Math.abs(number("deltaUs")))}`;
					return { topic: "clock resets", text, detail, label: `${subject}: clock reset`, isRepair: true };
				}
				const jump = `${duration(Math.abs(number("deltaUs")))} ${number("deltaUs") < 0 ? "back" : "ahead"}`;
				const text = `the ${agree("clock", "clocks")} of ${subject} jumped ${jump}`;
				return { topic: "clock changes", text, label: `${subject}: clock ${jump}` };
			},
			mark: (name) => `${name} clock jumps`,
			repairMark: (name) => `${name} clock reset`,
		},
	},
	menu: { section: "clock", node: stepItems, group: groupItems },
};

const driftItems = ({ nodes, names }: NodesContext): readonly MenuItem<ResolvedTargets["nodes"] & Drift>[] => [
	{ id: "drift", label: "Drift 200 ppm fast", icon: "clock", hasSeparator: true, command: { nodes, driftPpm: 200 } },
	{ id: "driftBack", label: "Drift 200 ppm slow", icon: "clock", command: { nodes, driftPpm: -200 } },
	{ id: "steady", label: "No drift", icon: "clock", command: { nodes, driftPpm: 0 } },
	{ id: "driftBy", label: "Drift by…", icon: "command", prompt: names },
];

const clockDrift: CommandDescriptor<"nodes", Drift, "clockDriftChanged"> = {
	target: "nodes",
	help: "The clock of the node runs too fast or too slow, by ppm or percent.",
	verbPhrase: (target) => `give ${target} a clock that drifts`,
	grammar: {
		verb: "drift",
		examples: ["web-3 200ppm"],
		parse(cursor, plan) {
			const expected = "a drift such as 200ppm or -10%";
			const { nodes, token, value } = takeTargetsAndQuantity(cursor, plan, tryParseDriftPpm, expected);
			const rangeText = "more than -1000000ppm, at which a clock stops, and at most 1000000ppm";
			checkRange(cursor, token, value, { min: driftPpmMin, max: driftPpmMax, rangeText });
			return { nodes, driftPpm: value };
		},
		format: ({ driftPpm }) => `${driftPpm}ppm`,
		complete: () => ["200ppm", "-200ppm"],
	},
	inverse: {
		kind: "reset",
		label: "Reset drift",
		values: ({ nodes }, plan) => ({ driftPpm: labDriftPpm(nodes[0] as number, plan) }),
		rejectionReason({ nodes }, plan) {
			const varying = verticesOf(nodes)
				.map((node) => plan.nodes[node])
				.find((node) => node?.clock.kind === "periodic" || node?.clock.kind === "randomWalk");
			if (varying === undefined) return null;
			return `the drift of ${varying.name} varies by itself, so it cannot be restored; use a second drift command`;
		},
	},
	active: {
		node({ plan, node, view }) {
			const driftPpm = view.hardware?.driftPpm ?? null;
			if (driftPpm === null || driftPpm === labDriftPpm(node, plan)) return [];
			const repair = { button: { label: "Reset drift", icon: "clock" }, fault: { driftPpm } } as const;
			const drift = `${driftAmountText(driftPpm)}${driftPpm === 0 ? "" : driftPpm < 0 ? " slow" : " fast"}`;
			return [{ one: `has a clock that drifts ${drift}`, many: `have clocks that drift ${drift}`, repair }];
		},
	},
	describe(subject, { driftPpm }) {
		const amount = percentText(Math.abs(driftPpm) / 1_000_000);
		return `the clock of ${subject} runs ${amount} too ${driftPpm < 0 ? "slow" : "fast"}`;
	},
	events: {
		clockDriftChanged: {
			role: "fault",
			order: 140,
			noun: ["drift change", "drift changes"],
			text: (event) => `clock of ${event.self} now drifts by ${event.number("driftPpm")} ppm`,
			recount({ subject, agree, number }) {
				const driftPpm = number("driftPpm");
				const change =
					driftPpm === 0
						? "stopped drifting"
						: `began to run ${driftAmountText(driftPpm)} too ${driftPpm < 0 ? "slow" : "fast"}`;
				const text = `the ${agree("clock", "clocks")} of ${subject} ${change}`;
				const label = `${subject}: drift ${driftPpm < 0 ? "-" : ""}${driftAmountText(driftPpm)}`;
				return { topic: "drift changes", text, label, isRepair: driftPpm === 0 };
			},
			mark: (name) => `${name} drift changes`,
			repairMark: (name) => `${name} drift reset`,
		},
	},
	menu: { section: "clock", node: driftItems },
};

export const clockCommands = { clockStep, clockDrift };
