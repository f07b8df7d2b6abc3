/** The words for a row of the time track. Pure. */

import { conditionText } from "../../../../lab-editor/scenario/conditions.ts";
import { hasStanding, noEffectOf } from "../../../../lab-editor/scenario/dry-run.ts";
import { capitalise, commandLabel } from "../../../../lab-editor/scenario/fault-offers.ts";
import type { Scenario } from "../../../../lab-editor/scenario/scenario.ts";
import { hasParameter, waitUsOf } from "../../../../lab-editor/scenario/scenario-line.ts";
import type { Track, TrackRow } from "../../../../lab-editor/scenario/track.ts";
import { valueFieldOf } from "../../../../lab-editor/scenario/value-field.ts";
import { serviceProfiles } from "../../../../os/profiles.ts";
import { selectNodes } from "../../../../shared/check/check-nodes.ts";
import type { Target } from "../../../../shared/command/addresses.ts";
import { formatTarget, splitTarget } from "../../../../shared/command/command-format.ts";
import { targetsOf } from "../../../../shared/command/command-resolution.ts";
import { nodeName, verticesOf } from "../../../../shared/command/command-targets.ts";
import { isRest } from "../../../../shared/command/descriptors/partition.ts";
import type { LineMeaning } from "../../../../shared/command/line-parts.ts";
import { abbreviateList } from "../../../../shared/text/nearest.ts";
import { formatLabDurationText } from "../../../../shared/time-text.ts";
import { strings } from "../../../strings.ts";

const labels = strings.scenarioTrack;
const namedEndingsMax = 3;

/** "The leader" if the lab has only one, else "The leader of db-*". Names and their patterns stay. */
export function targetWordText(word: string, { leaderTargets, plan }: Scenario): string {
	const { standing, pattern } = splitTarget(word);
	if (word.startsWith("role:")) return strings.settingControls.targetName(word);
	if (standing === null) return word.startsWith("@") ? labels.regionTarget(word.slice(1)) : word;
	const text = standing === "leader" ? labels.standings.leader : labels.standings.followers;
	const nodesOf = (target: string): string => selectNodes(plan, target).join();
	const isOnlyCluster =
		leaderTargets.length > 0 && leaderTargets.every((target) => nodesOf(target.pattern) === nodesOf(pattern));
	return isOnlyCluster ? text : labels.standingAmong(text, pattern);
}

function targetText({ template }: LineMeaning, scenario: Scenario): string {
	const inSentence = (word: string): string =>
		/[ :]/.test(word)
			? targetWordText(word, scenario).replace(/^./, (initial) => initial.toLowerCase())
			: word.replace(/^@/, "");
	const list = (targets: readonly Target[]): string => targets.map(formatTarget).map(inSentence).join(", ");
	const groupText = (group: readonly Target[]): string =>
		group.map((target) => (isRest(target) ? labels.restInRow : list([target]))).join(", ");
	if ("groups" in template) return template.groups.map(groupText).join(" | ");
	if ("isOneWay" in template) return `${list([template.from])} ${template.isOneWay ? "→" : "–"} ${list([template.to])}`;
	if ("sequence" in template) return `${nodeName(template.from, scenario.plan)}#${template.sequence}`;
	return list(targetsOf(template));
}

const isSwitchOn = ({ firings }: TrackRow): boolean =>
	firings.length > 0 && firings.every((firing) => firing.isSwitchOn);

/** What the line does, with its parameters at their values: "Slow disk web-3 100x". */
export function rowLabel(row: TrackRow, scenario: Scenario): string {
	const { meaning, written } = row.line;
	if (meaning === null) return written;
	const { template, timing } = meaning;
	const targets = targetText(meaning, scenario);
	const field = valueFieldOf(template, scenario.plan);
	const values = field?.toValues(field.input) ?? "";
	// "Set link" says nothing, and a narrow row would cut off the setting.
	if (template.kind === "setLink") return `${capitalise(values)}: ${targets}`;
	const verb = isSwitchOn(row) ? labels.switchOn : commandLabel(template.kind);
	return [verb, timing.kind === "hidden" ? labels.oneOf(targets) : targets, values]
		.filter((part) => part !== "")
		.join(" ");
}

/** When the line does it: "at 5 s for 2 s". */
export function rowTiming({ timing, startUs, durationUs }: TrackRow): string {
	if (timing === null || startUs === null) return labels.unreadableLine;
	const withDuration = (text: string): string =>
		durationUs === null ? text : labels.withDuration(text, formatLabDurationText(durationUs));
	if (timing.kind === "trigger") {
		const wait = timing.delayUs === null ? "" : labels.later(formatLabDurationText(timing.delayUs));
		return withDuration(
			`${labels.waiting(conditionText(timing.condition, serviceProfiles), timing.isRepeated)}${wait}${durationUs === null ? "" : ","}`,
		);
	}
	const start = formatLabDurationText(startUs);
	if (timing.kind === "hidden")
		return withDuration(labels.hiddenBetween(start, formatLabDurationText(startUs + timing.windowUs)));
	const first = withDuration(labels.at(start));
	return timing.kind === "once"
		? first
		: `${first}, ${labels.repeated(formatLabDurationText(timing.periodUs), timing.count)}`;
}

export const isLate = ({ startUs, timing }: TrackRow, { untilUs }: Track): boolean =>
	startUs !== null && startUs + waitUsOf(timing) >= untilUs;

/** The text inside a lane: how long the fault lasts, or what its bar cannot show. */
export function rowRemark(row: TrackRow, track: Track): string {
	const { timing, durationUs, spans, startUs } = row;
	if (isLate(row, track)) return `${rowTiming(row)}, ${labels.afterEnd}`;
	if (noEffectOf(row) !== null) return labels.noEffect;
	if (timing === null || startUs === null || timing.kind === "trigger") return rowTiming(row);
	const endUs = spans.at(-1)?.toUs;
	if (timing.kind !== "once") return durationUs === null ? "" : labels.lasts(formatLabDurationText(durationUs));
	if (endUs === undefined) return "";
	// Another line can end the fault before its own duration does.
	if (endUs < track.knownUntilUs) return labels.lasts(formatLabDurationText(endUs - startUs));
	return durationUs === null ? labels.lasting : labels.lasts(formatLabDurationText(durationUs));
}

function ungroupedNodes({ template }: LineMeaning, { plan }: Scenario): readonly string[] {
	if (!("groups" in template)) return [];
	const grouped = new Set(verticesOf(template.groups.flat()));
	return plan.nodes.flatMap(({ name }, node) => (grouped.has(node) ? [] : [name]));
}

/** Sentences that explain the row's bar, and what cannot be changed by pointing. */
export function rowNotes(row: TrackRow, track: Track): readonly string[] {
	const { line, ending, endedBy, spans, firings } = row;
	if (line.meaning === null) return [];
	const { timing, template, durationUs } = line.meaning;
	const { notes } = labels;
	const end = formatLabDurationText(track.untilUs);
	const noEffect = noEffectOf(row);
	const endsFault = track.rows.some((other) => other.endedBy.includes(line));
	const isReboot = template.kind === "restart" && noEffect === null && !endsFault && !isSwitchOn(row);
	const isLeader = hasStanding(template);
	const lastUs = firings.at(-1)?.atUs;
	const isUndoneLate = durationUs !== null && lastUs !== undefined && lastUs + durationUs >= track.untilUs;
	const endings = endedBy.slice(0, namedEndingsMax).map(({ written }) => written);
	const ungrouped = ungroupedNodes(line.meaning, track.scenario);
	const candidates: readonly (readonly [isTrue: boolean, note: string])[] = [
		[line.isInherited, notes.inherited],
		[isLate(row, track), notes.late(end)],
		[noEffect !== null, noEffect === null ? "" : notes.noEffect[noEffect]],
		[noEffect === null && firings.some((firing) => firing.noEffect !== null), notes.sometimesNoEffect],
		[isReboot, notes.reboot],
		[isUndoneLate && spans.at(-1)?.toUs === track.untilUs, notes.outlasts(end)],
		[timing.kind === "trigger" && !isLate(row, track), notes.trigger],
		[timing.kind === "hidden", notes.hidden],
		[hasParameter(line.written), notes.parameter],
		[isLeader, notes.leader],
		[isLeader && "nodes" in template, notes.cannotHide],
		[ungrouped.length > 0, notes.ungrouped(abbreviateList(ungrouped))],
		["sequence" in template, notes.message],
		[ending !== null, notes.ending(ending?.written ?? "")],
		[ending === null && endedBy.length > 0, notes.endedBy(endings)],
		[spans.some(({ extent }) => extent === "some"), notes.some],
		[!isLeader && spans.some(({ extent }) => extent === "maybe"), notes.maybe],
	];
	return candidates.flatMap(([isTrue, note]) => (isTrue ? [note] : []));
}
