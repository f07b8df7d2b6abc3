/**
 * Turns the actions of the time track into edits of the lab's text. Each new line is parsed first and compared with what
 * was picked, so an action can be refused but cannot write a wrong line. Pure.
 */

import { selectNodes } from "../../shared/check/check-nodes.ts";
import { descriptors } from "../../shared/command/command.ts";
import { formatTarget } from "../../shared/command/command-format.ts";
import { targetsOf } from "../../shared/command/command-resolution.ts";
import { commandHead, joinWords } from "../../shared/command/command-verbs.ts";
import type { LineMeaning, LineTiming } from "../../shared/command/line-parts.ts";
import { plainHead } from "../../shared/command/written-line.ts";
import { required } from "../../shared/errors.ts";
import { formatLabDuration } from "../../shared/time-text.ts";
import { Refusal, refuse } from "../edits/refusal.ts";
import type { Catalogue, LabEdit } from "../model.ts";
import { offeredConditions } from "./conditions.ts";
import { hasStanding, isRepairing } from "./dry-run.ts";
import { capitalise, commandLabel, type FaultOffer, resetValues } from "./fault-offers.ts";
import { formatPickedTarget, isSameTarget, type PickedTarget, pickedTargetOf } from "./picked-target.ts";
import { findDueFaults, findRepairable, type RepairableFault } from "./repairs.ts";
import type { Scenario, ScenarioLine } from "./scenario.ts";
import { hasParameter, joinParts, type LineParts, type PartName, readLine } from "./scenario-line.ts";
import { canEditPart, isOnce, type Track, type TrackRow } from "./track.ts";

export type TrackAction =
	| { readonly kind: "add"; readonly offer: FaultOffer; readonly target: PickedTarget }
	| { readonly kind: "move"; readonly row: TrackRow; readonly atUs: number }
	/** Null lets the fault last. */
	| { readonly kind: "setDuration"; readonly row: TrackRow; readonly durationUs: number | null }
	/** Gives the line another kind of timing, with values that suit the run. */
	| { readonly kind: "switchTiming"; readonly row: TrackRow; readonly timing: LineTiming["kind"] }
	/** Changes the values of the line's timing. */
	| { readonly kind: "setTiming"; readonly row: TrackRow; readonly timing: LineTiming }
	| { readonly kind: "setTarget"; readonly row: TrackRow; readonly target: PickedTarget }
	| { readonly kind: "setValues"; readonly row: TrackRow; readonly values: string }
	| { readonly kind: "delete"; readonly row: TrackRow };

/** The edits are one undo step. The refusal is a sentence for the user. */
export type TrackEdits = { readonly edits: readonly LabEdit[] } | { readonly refusal: string };

const clockUnits = [
	["d", 86_400_000_000],
	["h", 3_600_000_000],
	["min", 60_000_000],
] as const;
const decimalSteps = [1, 10, 100, 1_000, 10_000, 100_000, 1_000_000, 10_000_000];
/** A lab has at least this many steps. */
const stepCountMin = 60;
/** As fractions of the run: a new fault leaves time for the cluster to start before it, and to recover after it. */
const newFault = { start: 0.3, duration: 0.25, gap: 0.1, endMax: 0.85 } as const;
const newRepetitionCount = 3;

/** The round step to which a drag snaps, and by which an arrow key moves. */
export function snapStepUs(untilUs: number): number {
	const steps = [...decimalSteps, ...clockUnits.map(([, scale]) => scale).toReversed()];
	return steps.findLast((step) => step * stepCountMin <= untilUs) ?? 1;
}

/** At least one step. */
function snap(us: number, { untilUs }: Track): number {
	const stepUs = snapStepUs(untilUs);
	return Math.max(stepUs, Math.round(us / stepUs) * stepUs);
}

/** After the other commands if there is room, so that faults do not overlap by accident. */
function placeNewFault(track: Track): { readonly atUs: number; readonly durationUs: number } {
	const { rows, untilUs } = track;
	const busyUntilUs = rows.reduce((lastUs, row) => Math.max(lastUs, (row.startUs ?? 0) + (row.durationUs ?? 0)), 0);
	const freeUs = Math.max(newFault.start * untilUs, busyUntilUs + newFault.gap * untilUs);
	const roomUs = newFault.endMax * untilUs - freeUs;
	if (roomUs >= newFault.gap * untilUs)
		return { atUs: snap(freeUs, track), durationUs: snap(Math.min(roomUs, newFault.duration * untilUs), track) };
	// Not at the instant of another command, which may just have crashed the target.
	let atUs = snap(newFault.start * untilUs, track);
	const isTaken = (): boolean => rows.some(({ firings }) => firings.some((firing) => firing.atUs === atUs));
	while (isTaken() && atUs < (newFault.endMax - newFault.gap) * untilUs) atUs += snap(newFault.gap * untilUs, track);
	return { atUs, durationUs: snap(newFault.duration * untilUs, track) };
}

/** Where the fault ends now, if the repair can take the place of its duration; else in its middle. */
function placeRepair({ startUs, endUs, isWhole }: RepairableFault, track: Track): number {
	if (isWhole && endUs < track.untilUs) return endUs;
	return startUs + snap((Math.min(endUs, track.untilUs) - startUs) / 2, track);
}

const durationText = (us: number | null): string => (us === null ? "" : `for ${formatLabDuration(us)}`);

function timingParts(atUs: number, timing: LineTiming): Pick<LineParts, "time" | "timing"> {
	const time = formatLabDuration(atUs);
	switch (timing.kind) {
		case "once":
			return { time, timing: "" };
		case "every":
			return { time, timing: `every ${formatLabDuration(timing.periodUs)} ${timing.count} times` };
		case "hidden":
			return { time, timing: `to ${formatLabDuration(atUs + timing.windowUs)}` };
		case "trigger": {
			const wait = timing.delayUs === null ? "" : `wait ${formatLabDuration(timing.delayUs)}`;
			const clause = joinWords(timing.isRepeated ? "whenever" : "when", timing.condition, wait, "then");
			return { time: atUs === 0 ? "" : time, timing: clause };
		}
	}
}

function targetText(target: PickedTarget, scenario: Scenario, preferred: readonly string[] = []): string {
	if (target.kind === "nodes" && target.members.length === 0)
		refuse("invalid-value", "A fault needs at least one node. Select another node first.");
	if (target.kind === "groups" && target.groups.length < 2)
		refuse("invalid-value", "A partition needs at least two groups. Leave some nodes on the other side.");
	return formatPickedTarget(target, scenario, preferred);
}

/** @param expected what the line must mean; words that the grammar reserves, such as a node `for`, could change it */
function checkedLine(
	parts: LineParts,
	scenario: Scenario,
	expected: { readonly kind: FaultOffer["kind"]; readonly target: PickedTarget },
): string {
	const line = joinParts(parts);
	const { meaning, complaint, parts: parsed } = readLine(line, scenario);
	if (meaning === null) refuse("invalid-value", `${capitalise(complaint).replace(/[^?]$/, "$&.")}`);
	const { template } = meaning;
	if (parsed?.values !== parts.values || parsed.duration !== parts.duration)
		refuse("invalid-value", `This is not a value for "${commandLabel(expected.kind)}".`);
	if (template.kind !== expected.kind || !isSameTarget(pickedTargetOf(template, scenario.plan), expected.target))
		refuse("unsupported", "A name of these nodes is also a word of the command. Rename the node first.");
	return line;
}

function changeLine(
	line: ScenarioLine,
	scenario: Scenario,
	changes: Partial<LineParts>,
	target?: PickedTarget,
): LabEdit {
	const { meaning, parts } = line;
	const isLocked = Object.keys(changes).some((name) => !canEditPart(line, name as PartName));
	if (meaning === null || parts === null || isLocked) refuse("parameterised", "Change this line as text.");
	const { template } = meaning;
	const expected = { kind: template.kind, target: target ?? pickedTargetOf(template, scenario.plan) };
	return { kind: "set", path: line.path, value: checkedLine({ ...parts, ...changes }, scenario, expected) };
}

/**
 * Takes the durations from the faults that a repair ends, because they would end the faults before it.
 * @param own the repair's line, if it has one yet
 */
function yieldToRepair(track: Track, repair: LineMeaning, own?: ScenarioLine): readonly LabEdit[] {
	if (repair.timing.kind !== "once" || !isRepairing(repair.template, track.scenario.plan)) return [];
	const faults = findRepairable(track, repair);
	const isOfLeader = ({ row: { line } }: RepairableFault): boolean =>
		line.meaning !== null && hasStanding(line.meaning.template);
	if (!hasStanding(repair.template))
		return findDueFaults(faults, repair.atUs)
			.filter(({ row }) => row.endedBy.every((line) => line === own))
			.map(({ row }) => changeLine(row.line, track.scenario, { duration: "" }));
	if (faults.some(isOfLeader))
		refuse("unsupported", "Another node can be the leader by then. Set the duration of the fault instead.");
	return [];
}

function add(track: Track, { kind, values, isReset }: FaultOffer, target: PickedTarget): readonly LabEdit[] {
	const { scenario } = track;
	const { plan, variant } = scenario;
	const { atUs, durationUs } = placeNewFault(track);
	const [node = 0] = target.kind === "nodes" ? target.members.flatMap((member) => selectNodes(plan, member)) : [];
	const lasting = {
		...timingParts(atUs, { kind: "once" }),
		head: descriptors[kind].grammar.alias ?? commandHead(kind, plan),
		target: targetText(target, scenario),
		values: isReset ? resetValues(kind, node, plan) : values,
		duration: "",
	};
	const addition = (parts: LineParts): LabEdit => ({
		kind: "addScenario",
		lines: [checkedLine(parts, scenario, { kind, target })],
		variant,
	});
	const { meaning } = readLine(joinParts(lasting), scenario);
	if (meaning === null || !isRepairing(meaning.template, plan)) {
		const timed = { ...lasting, duration: durationText(durationUs) };
		const canEnd = descriptors[kind].inverse !== null && readLine(joinParts(timed), scenario).meaning !== null;
		return [addition(canEnd ? timed : lasting)];
	}
	const fault = findRepairable(track, meaning).findLast(({ row }) => row.endedBy.length === 0);
	const repair = { ...meaning, atUs: fault === undefined ? atUs : placeRepair(fault, track) };
	return [...yieldToRepair(track, repair), addition({ ...lasting, time: formatLabDuration(repair.atUs) })];
}

/** Keeps the line's start and duration where they suit the new timing. */
function proposeTiming(
	{ startUs, durationUs }: TrackRow,
	track: Track,
	kind: LineTiming["kind"],
	catalogue: Catalogue,
): Omit<LineMeaning, "template"> {
	const { untilUs, scenario } = track;
	const atUs = startUs || snap(newFault.start * untilUs, track);
	const stepUs = snap((untilUs - atUs) / newRepetitionCount, track);
	switch (kind) {
		case "once":
			return { atUs, durationUs, timing: { kind } };
		case "hidden":
			return { atUs, durationUs, timing: { kind, windowUs: stepUs } };
		case "every": {
			// A fault that is still in force cannot begin again.
			const timing = { kind, periodUs: stepUs, fromUs: null, toUs: null, count: newRepetitionCount };
			return { atUs, durationUs: durationUs && Math.min(durationUs, snap(stepUs / 2, track)), timing };
		}
		case "trigger": {
			const { condition } = required(offeredConditions(scenario.plan, catalogue)[0], "a condition");
			// Events before the line's time would not count.
			return { atUs: 0, durationUs, timing: { kind, condition, isRepeated: false, delayUs: null } };
		}
	}
}

/** A repair cannot follow a fault whose time varies, so it becomes the fault's duration. */
function switchTiming(row: TrackRow, track: Track, kind: LineTiming["kind"], catalogue: Catalogue): readonly LabEdit[] {
	const { line, ending } = row;
	const { atUs, timing, durationUs } = proposeTiming(row, track, kind, catalogue);
	const head = plainHead(line.parts?.head ?? "");
	const edit = changeLine(line, track.scenario, {
		...timingParts(atUs, timing),
		head: kind === "hidden" ? `${head} one of` : head,
		...(row.canChangeDuration && { duration: durationText(durationUs) }),
	});
	return ending === null ? [edit] : [edit, { kind: "remove", path: ending.path }];
}

function setTime(line: ScenarioLine, scenario: Scenario, atUs: number): readonly LabEdit[] {
	return atUs === line.meaning?.atUs ? [] : [changeLine(line, scenario, { time: formatLabDuration(atUs) })];
}

function move(row: TrackRow, scenario: Scenario, atUs: number): readonly LabEdit[] {
	const { line, ending, durationUs, timing } = row;
	if (!row.canMove || timing === null) refuse("parameterised", "Change the time of this line as text.");
	if (!isOnce(line)) return [changeLine(line, scenario, timingParts(atUs, timing))];
	const ofEnding = ending === null ? [] : setTime(ending, scenario, atUs + required(durationUs, "an ended duration"));
	return [...setTime(line, scenario, atUs), ...ofEnding];
}

function setDuration(row: TrackRow, scenario: Scenario, durationUs: number | null): readonly LabEdit[] {
	const { line, ending, startUs } = row;
	if (durationUs === row.durationUs) return [];
	if (durationUs !== null && durationUs <= 0) refuse("invalid-value", "A duration must be more than 0.");
	if (ending === null) return [changeLine(line, scenario, { duration: durationText(durationUs) })];
	if (durationUs === null) return [{ kind: "remove", path: ending.path }];
	return setTime(ending, scenario, required(startUs, "the start of an ended fault") + durationUs);
}

function setTarget({ line, ending }: TrackRow, track: Track, target: PickedTarget): readonly LabEdit[] {
	const { scenario } = track;
	const written = line.meaning === null ? [] : targetsOf(line.meaning.template).map(formatTarget);
	const changes = { target: targetText(target, scenario, written) };
	const edit = changeLine(line, scenario, changes, target);
	const changed = readLine(joinParts({ ...required(line.parts, "the parts of a line"), ...changes }), scenario);
	const meaning = required(changed.meaning, "the meaning of a checked line");
	if (ending === null || ending.parts?.target === "") return [edit, ...yieldToRepair(track, meaning, line)];
	// A later line would look for the leader again, so only a duration ends the fault on the same node.
	if (!hasStanding(meaning.template)) return [edit, changeLine(ending, scenario, changes, target)];
	const duration = durationText(required(ending.meaning, "the meaning of a repair").atUs - meaning.atUs);
	return [changeLine(line, scenario, { ...changes, duration }, target), { kind: "remove", path: ending.path }];
}

function perform(track: Track, action: TrackAction, catalogue: Catalogue): readonly LabEdit[] {
	const { scenario } = track;
	if (action.kind !== "add" && action.row.line.isInherited)
		refuse("unsupported", "This line belongs to the lab. Change it in the lab’s scenario.");
	switch (action.kind) {
		case "add":
			return add(track, action.offer, action.target);
		case "move":
			return move(action.row, scenario, action.atUs);
		case "setDuration":
			return setDuration(action.row, scenario, action.durationUs);
		case "switchTiming":
			return switchTiming(action.row, track, action.timing, catalogue);
		case "setTiming":
			return [changeLine(action.row.line, scenario, timingParts(action.row.startUs ?? 0, action.timing))];
		case "setTarget":
			return setTarget(action.row, track, action.target);
		case "setValues":
			if (hasParameter(action.values)) refuse("parameterised", "Write a parameter in the text of the line.");
			return [changeLine(action.row.line, scenario, { values: action.values.trim() })];
		case "delete":
			// The ending comes later in the file, so removing it first keeps the fault's path valid.
			return [action.row.ending, action.row.line].flatMap((line) =>
				line === null ? [] : [{ kind: "remove", path: line.path }],
			);
	}
}

export function editsFor(track: Track, action: TrackAction, catalogue: Catalogue): TrackEdits {
	try {
		return { edits: perform(track, action, catalogue) };
	} catch (error) {
		if (!(error instanceof Refusal)) throw error;
		return { refusal: error.message };
	}
}
