/** The bars of one line of the scenario, and the grips by which the pointer moves them. */
import { type CSSProperties, type PointerEvent, type ReactElement, useEffect, useState } from "react";
import type { Extent } from "../../../../lab-editor/scenario/dry-run.ts";
import type { Track, TrackRow } from "../../../../lab-editor/scenario/track.ts";
import { type Grip, gripTimes, hasGrip, runShare, shareOf, shiftGrip } from "./bar-geometry.ts";
import { useScenarioEditing } from "./context.ts";
import { isLate, rowRemark, rowTiming } from "./row-wording.ts";

/** A shorter movement is a click. */
const dragPxMin = 3;
/** The lane's drawing is stretched from a square of this size. */
const boxSize = 1_000;
const barEdges: { readonly [extent in Extent]: readonly [top: number, bottom: number] } = {
	all: [200, 800],
	some: [400, 600],
	maybe: [230, 770],
};

interface LaneProps {
	readonly row: TrackRow;
	readonly track: Track;
}

interface Drag {
	readonly grip: Grip;
	readonly startPx: number;
	readonly usPerPx: number;
	/** Undefined until the pointer has moved. */
	readonly action: ReturnType<typeof shiftGrip>;
}

export const percent = (share: number): string => `${(share * 100).toFixed(3)}%`;

function Bars({ row, track }: LaneProps): ReactElement {
	const x = (atUs: number): string => (shareOf(atUs, track) * boxSize).toFixed(1);
	const box = (extent: Extent, fromUs: number, toUs: number): string =>
		`M${x(fromUs)} ${barEdges[extent][0]}H${x(toUs)}V${barEdges[extent][1]}H${x(fromUs)}Z`;
	const bars = (extent: Extent): string =>
		row.spans.flatMap((span) => (span.extent === extent ? box(extent, span.fromUs, span.toUs) : [])).join("");
	const tick = (atUs: number): string => `M${x(atUs)} 120V880`;
	const ticks = (hasEffect: boolean): string =>
		row.firings.flatMap(({ atUs, noEffect }) => ((noEffect === null) === hasEffect ? tick(atUs) : [])).join("");
	const { timing } = row;
	const startUs = row.startUs ?? 0;
	const isOpen = (timing?.kind === "trigger" || timing?.kind === "hidden") && !isLate(row, track);
	const lastStartUs = timing?.kind === "hidden" ? startUs + timing.windowUs : track.untilUs;
	return (
		<svg viewBox={`0 0 ${boxSize} ${boxSize}`} preserveAspectRatio="none" aria-hidden="true">
			{isOpen && <path className="track-window" d={`M${x(startUs)} 880H${x(lastStartUs)}`} />}
			<path className="track-bar" d={bars("all") + bars("some")} />
			<path className="track-bar is-maybe" d={bars("maybe")} />
			<path className="track-tick" d={ticks(true)} />
			<path className="track-tick is-void" d={ticks(false) + (isLate(row, track) ? tick(startUs) : "")} />
		</svg>
	);
}

/** The row as it is if the drag ends here. */
function draggedRow(row: TrackRow, action: Drag["action"]): TrackRow {
	if (action === undefined) return row;
	return action.kind === "move" ? { ...row, startUs: action.atUs } : { ...row, durationUs: action.durationUs };
}

export function TrackLane({ row, track }: LaneProps): ReactElement {
	const scenario = useScenarioEditing();
	const [drag, setDrag] = useState<Drag | null>(null);
	const isDragging = drag !== null;
	useEffect(() => {
		if (!isDragging) return;
		const cancel = ({ key }: KeyboardEvent): void => void (key === "Escape" && setDrag(null));
		window.addEventListener("keydown", cancel);
		return () => window.removeEventListener("keydown", cancel);
	}, [isDragging]);

	const begin = (event: PointerEvent, grip: Grip): void => {
		const lane = event.currentTarget.closest(".track-lane");
		if (event.button !== 0 || lane === null) return;
		lane.setPointerCapture(event.pointerId);
		const usPerPx = track.untilUs / (lane.getBoundingClientRect().width * runShare);
		setDrag({ grip, startPx: event.clientX, usPerPx, action: undefined });
	};
	const follow = ({ clientX }: PointerEvent): void => {
		if (drag === null || (drag.action === undefined && Math.abs(clientX - drag.startPx) < dragPxMin)) return;
		const byUs = (clientX - drag.startPx) * drag.usPerPx;
		setDrag({ ...drag, action: shiftGrip(row, track, { grip: drag.grip, byUs, isAsDrawn: true }) });
	};
	const finish = (): void => {
		setDrag(null);
		if (drag?.action !== undefined) scenario.apply(drag.action);
	};

	const shown = draggedRow(row, drag?.action);
	const times = gripTimes(shown);
	const from = shareOf(times?.fromUs ?? 0, track);
	const to = Math.max(from, shareOf(times?.toUs ?? 0, track));
	const remark = drag?.action === undefined ? rowRemark(row, track) : rowTiming(shown);
	const end = isDragging ? to : Math.max(to, shareOf(row.spans.at(-1)?.toUs ?? 0, track));
	const remarkPlace: CSSProperties =
		times === undefined ? { left: 0 } : from > 1 - end ? { right: percent(1 - from) } : { left: percent(end) };
	return (
		<div className="track-lane" onPointerMove={follow} onPointerUp={finish} onPointerCancel={() => setDrag(null)}>
			<Bars row={row} track={track} />
			{times !== undefined && row.canMove && (
				<div
					className={drag?.action === undefined ? "track-grip" : "track-grip is-dragged"}
					style={{ left: percent(from), width: percent(to - from) }}
					onPointerDown={(event) => begin(event, "body")}
				/>
			)}
			{times !== undefined && hasGrip(row, "end") && (to > from || !isLate(row, track)) && (
				<div className="track-end-grip" style={{ left: percent(to) }} onPointerDown={(event) => begin(event, "end")} />
			)}
			<span className="track-remark" style={remarkPlace} data-text={remark} />
		</div>
	);
}
