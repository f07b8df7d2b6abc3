/** The scrubber's marks as plain data, their descriptions, and the time that a slider position stands for. Pure. */
import { shortDuration } from "../../../../application/drawing/time-scale.ts";
import { toBarMarks } from "../../../parts/fault-marks.ts";
import { type BarMark, describeKind, phraseKeyOf, withoutConsequences } from "../../../parts/fault-wording.ts";
import { strings } from "../../../strings.ts";
import type { RunState } from "../state/run-state.ts";

const labels = strings.transport;
const linesMax = 8;
/** Up to this many nodes are listed by name. */
const namedMax = 3;

/** The faults and repairs that have happened, followed by the planned ones. */
export function listBarMarks(
	{ marks, plannedFaults, plan }: Pick<RunState, "marks" | "plannedFaults" | "plan">,
	{ showsPlanned }: { readonly showsPlanned: boolean },
): readonly BarMark[] {
	const planned = showsPlanned ? plannedFaults.map((fault) => ({ ...fault, isPlanned: true })) : [];
	return [...toBarMarks(marks, plan), ...planned].filter(({ mark }) => mark !== "start");
}

/** One line per time and kind, such as "4 s: server-1 crashes (planned)". */
export function describeMarks(marks: readonly BarMark[]): readonly string[] {
	const groups = Map.groupBy(withoutConsequences(marks), (mark) => `${mark.atUs} ${phraseKeyOf(mark)}`);
	const lines = [...groups.values()].slice(0, linesMax).flatMap((group) => {
		const { atUs, isPlanned = false } = group[0] as BarMark;
		const each = new Set(group.map((mark) => describeKind([mark])));
		const texts = each.size === group.length && each.size <= namedMax ? [...each] : [describeKind(group)];
		return texts.map((text) => labels.mark(shortDuration(atUs), text, isPlanned));
	});
	return groups.size > linesMax ? [...lines, labels.moreMarks(groups.size - linesMax)] : lines;
}

export interface SliderMove {
	/** The slider's new value, a multiple of `stepUs`. */
	readonly valueUs: number;
	readonly stepUs: number;
	/** The time before the move. */
	readonly fromUs: number;
	/** How precisely a pointer can aim; null for a key. */
	readonly pointerUs: number | null;
}

/** The present and the end lie between the slider's steps, so a move that comes close to one of them goes there. */
export function snapSliderMove(
	{ valueUs, stepUs, fromUs, pointerUs }: SliderMove,
	{ virtualUs, untilUs }: Pick<RunState["run"], "virtualUs" | "untilUs">,
): number {
	if (valueUs === 0) return 0;
	if (valueUs + stepUs > untilUs) return untilUs;
	const distanceUs = Math.abs(valueUs - virtualUs);
	if (pointerUs !== null) return distanceUs <= pointerUs ? virtualUs : valueUs;
	// A key must be able to leave the present.
	const isArriving = fromUs < virtualUs && valueUs > fromUs;
	return isArriving && distanceUs < stepUs ? virtualUs : valueUs;
}
