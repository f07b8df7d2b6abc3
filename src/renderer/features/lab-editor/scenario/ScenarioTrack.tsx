/** The time track below the plan: one row for each line of the scenario of the lab or of a variant. */
import { CircleAlert } from "lucide-react";
import { type KeyboardEvent, type ReactElement, useEffect, useRef } from "react";
import { tickStepsUs } from "../../../../drawing/time-scale.ts";
import { asText, mapsAt } from "../../../../lab-editor/raw-data.ts";
import type { Track, TrackRow } from "../../../../lab-editor/scenario/track.ts";
import { snapStepUs } from "../../../../lab-editor/scenario/track-edits.ts";
import { formatLabDurationText } from "../../../../shared/time-text.ts";
import { strings } from "../../../strings.ts";
import { useEditingState } from "../context.ts";
import { pathKey } from "../state/editing-state.ts";
import { selectedRow } from "../state/scenario-editing.ts";
import { runShare, shareOf, shiftGrip } from "./bar-geometry.ts";
import { useScenarioEditing, useScenarioState } from "./context.ts";
import { FaultMenu } from "./FaultMenu.tsx";
import { rowLabel, rowRemark, rowTiming } from "./row-wording.ts";
import { percent, TrackLane } from "./TrackLane.tsx";
import "./scenario.css";

const labels = strings.scenarioTrack;
const tickCountMax = 5;
/** A later tick's label would collide with that of the end. */
const lastTickShare = 0.8;

export function ScenarioTrack(): ReactElement | null {
	const track = useScenarioState((state) => state.track);
	const isReadable = useEditingState((state) => state.isReadable);
	if (track === null) return null;
	return (
		<section className="track" aria-labelledby="track-title" inert={!isReadable}>
			<div className="pane-head">
				<h2 id="track-title">{labels.title}</h2>
				<VariantChoice track={track} />
				<FaultMenu track={track} />
			</div>
			{track.rows.length === 0 ? <p className="track-note">{labels.noFaults}</p> : <Rows track={track} />}
			{track.scenario.variant !== "" && <p className="track-note">{labels.variantIsNotRun}</p>}
			{track.knownUntilUs < track.untilUs && (
				<p className="track-note">{labels.tooMany(formatLabDurationText(track.knownUntilUs))}</p>
			)}
		</section>
	);
}

function VariantChoice({ track }: { readonly track: Track }): ReactElement | null {
	const scenario = useScenarioEditing();
	const data = useEditingState((state) => state.outline?.data ?? null);
	const variants = mapsAt(data, ["variants"]).filter(({ value }) => typeof value.id === "string");
	if (variants.length === 0) return null;
	return (
		<select
			className="select"
			aria-label={labels.scenarioOf}
			value={track.scenario.variant}
			onChange={(event) => scenario.showVariant(event.target.value)}
		>
			<option value="">{labels.ownScenario}</option>
			{variants.map(({ value, path }) => (
				<option key={pathKey(path)} value={asText(value.id)}>
					{labels.variantScenario(asText(value.title ?? value.id))}
				</option>
			))}
		</select>
	);
}

function Axis({ track }: { readonly track: Track }): ReactElement {
	const { untilUs } = track;
	const stepUs = tickStepsUs.find((step) => step * tickCountMax >= untilUs) ?? untilUs;
	const times = Array.from({ length: tickCountMax }, (_, index) => index * stepUs).filter(
		(atUs) => atUs <= lastTickShare * untilUs,
	);
	return (
		<div className="track-axis" aria-hidden="true">
			<div>
				{times.map((atUs) => (
					<span key={atUs} style={{ left: percent(shareOf(atUs, track)) }}>
						{formatLabDurationText(atUs)}
					</span>
				))}
				{track.scenario.untilUs !== undefined && (
					<span title={labels.runEnd} style={{ left: percent(runShare) }}>
						{formatLabDurationText(untilUs)}
					</span>
				)}
			</div>
		</div>
	);
}

function Rows({ track }: { readonly track: Track }): ReactElement {
	const scenario = useScenarioEditing();
	const selected = useScenarioState(selectedRow);
	const isPicking = useScenarioState((state) => state.isPicking);
	const list = useRef<HTMLDivElement>(null);
	const { rows } = track;
	const selectedIndex = selected === undefined ? -1 : rows.indexOf(selected);
	useEffect(() => void list.current?.children[selectedIndex]?.scrollIntoView({ block: "nearest" }), [selectedIndex]);
	useEffect(() => {
		// When picking ends, Delete and the arrow keys must act on the command, not on the part that was picked last.
		if (!isPicking && document.activeElement?.matches("body, main, .editor-handle"))
			(list.current?.children[selectedIndex] as HTMLElement | undefined)?.focus();
	}, [isPicking, selectedIndex]);

	const goTo = (index: number): void => {
		const row = rows[index];
		if (row === undefined) return;
		scenario.select(row.line.path);
		(list.current?.children[index] as HTMLElement | undefined)?.focus();
	};
	const remove = (index: number): void => {
		const neighbour = index > 0 ? list.current?.children[index - 1] : document.getElementById("add-fault");
		goTo(index);
		scenario.removeSelection();
		if (scenario.state.selected === null) (neighbour as HTMLElement | null | undefined)?.focus();
	};
	/** @returns false if the key has no meaning here */
	const handleKey = ({ key, shiftKey }: KeyboardEvent, row: TrackRow, index: number): boolean => {
		if (key === "ArrowUp" || key === "ArrowDown") goTo(index + (key === "ArrowUp" ? -1 : 1));
		else if (key === "Home" || key === "End") goTo(key === "Home" ? 0 : rows.length - 1);
		else if (key === "Enter" || key === " ") goTo(index);
		else if (key === "Delete" || key === "Backspace") remove(index);
		else if (key === "ArrowLeft" || key === "ArrowRight") {
			const byUs = snapStepUs(track.untilUs) * (key === "ArrowLeft" ? -1 : 1);
			const action = shiftGrip(row, track, { grip: shiftKey ? "end" : "body", byUs, isAsDrawn: false });
			goTo(index);
			if (action !== undefined) scenario.apply(action);
		} else return false;
		return true;
	};

	return (
		<div className="track-body">
			<Axis track={track} />
			<div ref={list} role="listbox" aria-labelledby="track-title" aria-describedby="track-keys">
				{rows.map((row, index) => {
					const { meaning, path, written, isInherited } = row.line;
					const label = rowLabel(row, track.scenario);
					const tone = row.isRepair ? "is-repair" : "";
					return (
						<div
							key={pathKey(path)}
							className={`track-row ${tone} ${isInherited ? "is-inherited" : ""}`}
							role="option"
							aria-label={`${label}, ${rowTiming(row)}`}
							aria-description={rowRemark(row, track)}
							aria-selected={row === selected}
							tabIndex={index === Math.max(0, selectedIndex) ? 0 : -1}
							title={written}
							onPointerDown={() => scenario.select(path)}
							onKeyDown={(event) => {
								if (event.ctrlKey || event.metaKey || event.altKey || !handleKey(event, row, index)) return;
								event.preventDefault();
							}}
						>
							<span className="track-label">
								{meaning === null && <CircleAlert className="tone-bad" aria-hidden="true" />} {label}
							</span>
							<TrackLane row={row} track={track} />
						</div>
					);
				})}
			</div>
			<p id="track-keys" className="hidden-visually">
				{labels.trackKeys}
			</p>
		</div>
	);
}
