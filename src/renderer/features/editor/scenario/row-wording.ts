/** The words for a row of the time track. Pure. */
import { descriptors } from "../../../../shared/command/command.ts";
import { labFileWordOf } from "../../../../shared/command/link-properties.ts";
import { hasStanding } from "../../../../shared/lab-editor/scenario/dry-run.ts";
import { commandLabel } from "../../../../shared/lab-editor/scenario/fault-offers.ts";
import { type Members, pickedTargetOf, wordsFor } from "../../../../shared/lab-editor/scenario/picked-target.ts";
import type { Scenario } from "../../../../shared/lab-editor/scenario/scenario.ts";
import { hasParameter, type LineMeaning } from "../../../../shared/lab-editor/scenario/scenario-line.ts";
import type { Track, TrackRow } from "../../../../shared/lab-editor/scenario/track.ts";
import { formatTime } from "../../../../shared/lab-editor/scenario/track-edits.ts";
import { strings } from "../../../strings.ts";

const labels = strings.scenarioTrack;
const namedEndingsMax = 3;

/** The exact time: `2.5 s`, `3 min`. */
export const exactTimeText = (us: number): string =>
	formatTime(us)
		.replace(/[a-z]+$/, " $&")
		.replace("us", "µs");

/** "The leader" if the lab has only one, else "The leader of db-*". Other words stay, except a region's `@`. */
export function targetWordText(word: string, { leaderTargets }: Scenario): string {
	const [standing, , pattern] = word.split(" ");
	if (pattern === undefined) return word.startsWith("@") ? labels.regionTarget(word.slice(1)) : word;
	const text = standing === "leader" ? labels.standings.leader : labels.standings.followers;
	const isOnlyCluster = leaderTargets.length > 0 && leaderTargets.every((target) => target.pattern === pattern);
	return isOnlyCluster ? text : labels.standingAmong(text, pattern);
}

function targetText({ template }: LineMeaning, scenario: Scenario): string {
	const inSentence = (word: string): string =>
		word.includes(" ") ? targetWordText(word, scenario).replace(/^T/, "t") : word.replace(/^@/, "");
	const list = (members: Members): string => wordsFor(members, scenario).map(inSentence).join(", ");
	const target = pickedTargetOf(template, scenario.plan);
	switch (target.kind) {
		case "nodes":
			return list(target.members);
		case "node":
			return inSentence(target.node);
		case "groups":
			return target.groups.map(list).join(" | ");
		case "link":
			return target.ends.map(inSentence).join(target.isOneWay ? " → " : " – ");
		case "message":
			return `${target.sender}#${target.sequence}`;
		case "none":
			return "";
	}
}

/** What the line does, with its parameters at their values: "Slow disk web-3 100x". */
export function rowLabel({ line: { meaning, written } }: TrackRow, scenario: Scenario): string {
	if (meaning === null) return written;
	const { template, timing } = meaning;
	const targets = targetText(meaning, scenario);
	const values = descriptors[template.kind].grammar.format(template, scenario.plan).replace(/^\S+/, labFileWordOf);
	return [commandLabel(template.kind), timing.kind === "hidden" ? labels.oneOf(targets) : targets, values]
		.filter((part) => part !== "")
		.join(" ");
}

/** When the line does it: "at 5 s for 2 s". */
export function rowTiming({ line: { meaning }, startUs, durationUs }: TrackRow): string {
	if (meaning === null || startUs === null) return labels.unreadableLine;
	const { timing } = meaning;
	if (timing.kind === "trigger") return timing.text.replace(/\s+then$/, "");
	if (timing.kind === "hidden") return labels.hiddenBetween(exactTimeText(startUs), exactTimeText(timing.toUs));
	const start = exactTimeText(startUs);
	const first = durationUs === null ? labels.at(start) : labels.atFor(start, exactTimeText(durationUs));
	return timing.kind === "once" ? first : `${first}, ${labels.repeated(exactTimeText(timing.periodUs), timing.count)}`;
}

export const isLate = ({ startUs }: TrackRow, { untilUs }: Track): boolean => startUs !== null && startUs >= untilUs;

export const isRefused = ({ firings }: TrackRow): boolean =>
	firings.length > 0 && firings.every(({ acceptance }) => acceptance === "no");

/** Sentences that explain the row's bar, and what cannot be changed by pointing. */
export function rowNotes(row: TrackRow, track: Track): readonly string[] {
	const { line, ending, endedBy, spans, firings } = row;
	if (line.meaning === null) return [];
	const { timing, template, durationUs } = line.meaning;
	const { notes } = labels;
	const end = exactTimeText(track.untilUs);
	const isLeader = hasStanding(template);
	const lastUs = firings.at(-1)?.atUs;
	const isUndoneLate = durationUs !== null && lastUs !== undefined && lastUs + durationUs >= track.untilUs;
	const endings = endedBy.slice(0, namedEndingsMax).map(({ written }) => written);
	const candidates: readonly (readonly [isTrue: boolean, note: string])[] = [
		[line.isInherited, notes.inherited],
		[isLate(row, track), notes.late(end)],
		[isRefused(row), notes.refused],
		[!isRefused(row) && firings.some(({ acceptance }) => acceptance === "no"), notes.sometimesRefused],
		[isUndoneLate && spans.at(-1)?.toUs === track.untilUs, notes.outlasts(end)],
		[timing.kind === "trigger", notes.trigger],
		[timing.kind === "hidden", notes.hidden],
		[timing.kind === "every", notes.repetition],
		[hasParameter(line.written), notes.parameter],
		[isLeader, notes.leader],
		["sequence" in template, notes.message],
		[ending !== null, notes.ending(ending?.written ?? "")],
		[ending === null && endedBy.length > 0, notes.endedBy(endings)],
		[spans.some(({ extent }) => extent === "some"), notes.some],
		[!isLeader && spans.some(({ extent }) => extent === "maybe"), notes.maybe],
	];
	return candidates.flatMap(([isTrue, note]) => (isTrue ? [note] : []));
}
