/** A slider for a value of the run. It shows the run's value, except while it is moved, and commits once per release. */
import { type CSSProperties, type KeyboardEvent, type ReactElement, useEffect, useId, useRef, useState } from "react";
import { pageDirections } from "../../../../parts/page-keys.ts";
import { nextStop, positionOf, type SliderScale, sliderStops } from "./slider-scale.ts";
import "./slider.css";

export interface SliderProps {
	readonly label: string;
	/** The value in the run. The scale widens to hold it. */
	readonly value: number;
	readonly scale: SliderScale;
	/** Gets a mark and a stop. Any other value is highlighted. */
	readonly normal?: number | undefined;
	readonly help?: string | undefined;
	readonly isDisabled?: boolean | undefined;
	/** The value in words: "2 s ahead". */
	format(value: number): string;
	/** Called only with a changed value. Resolves to whether the run accepted it, like `RunController.command`. */
	onCommit(value: number): Promise<boolean>;
}

/** A value that the run does not have yet. Its stops stay fixed, so that the scale does not move under the pointer. */
interface Draft {
	readonly value: number;
	readonly stops: readonly number[];
	readonly phase: "moving" | "sent" | "accepted";
	/** The value that the move began at. */
	readonly from: number;
}

/** Key presses that follow each other within this time are one move. */
const keyPauseMs = 600;
/** The run's state can arrive after the reply. A command that is planned for later changes nothing for longer. */
const acceptedHoldMs = 1_000;

const keyDirections: { readonly [key: string]: 1 | -1 } = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 };

function valueAfterKey(key: string, stops: readonly number[], value: number): number | undefined {
	if (key === "Home" || key === "End") return stops.at(key === "Home" ? 0 : -1);
	const direction = keyDirections[key];
	return direction === undefined ? undefined : nextStop(stops, value, direction);
}

export function Slider({ label, value, scale, normal, help, isDisabled, format, onCommit }: SliderProps): ReactElement {
	const id = useId();
	const [draft, setDraft] = useState<Draft | null>(null);
	/** Handlers and timers read this, because several can run before the next render. */
	const latest = useRef({ draft, onCommit });
	latest.current.onCommit = onCommit;
	const heldBy = useRef<"pointer" | "pageKey" | null>(null);
	const timer = useRef<number>(undefined);
	useEffect(() => () => window.clearTimeout(timer.current), []);

	const update = (next: Draft | null): void => {
		window.clearTimeout(timer.current);
		latest.current.draft = next;
		setDraft(next);
	};
	const hasArrived = draft?.phase === "accepted" && (value === draft.value || value !== draft.from);
	useEffect(() => {
		if (hasArrived && latest.current.draft === draft) update(null);
	});
	const stops = draft?.stops ?? sliderStops(scale, { value, normal });
	const shown = draft?.value ?? value;

	const move = (to: number): void => {
		const current = latest.current.draft;
		update({ value: to, stops, phase: "moving", from: current?.phase === "moving" ? current.from : shown });
	};
	const commit = async (): Promise<void> => {
		const moved = latest.current.draft;
		if (moved?.phase !== "moving") return;
		if (moved.value === moved.from) return update(null);
		const sent: Draft = { ...moved, phase: "sent" };
		update(sent);
		const isAccepted = await latest.current.onCommit(moved.value);
		if (latest.current.draft !== sent) return;
		update(isAccepted ? { ...sent, phase: "accepted" } : null);
		if (isAccepted) timer.current = window.setTimeout(() => update(null), acceptedHoldMs);
	};
	const commitAfterPause = (): void => {
		if (latest.current.draft?.phase !== "moving") return;
		window.clearTimeout(timer.current);
		timer.current = window.setTimeout(() => void commit(), keyPauseMs);
	};
	const cancel = (): void => {
		heldBy.current = null;
		if (latest.current.draft?.phase === "moving") update(null);
	};
	const release = (): void => {
		heldBy.current = null;
		void commit();
	};
	const onKeyDown = (event: KeyboardEvent): void => {
		const { key } = event;
		const isPlain = !event.altKey && !event.ctrlKey && !event.metaKey;
		const next = isPlain ? valueAfterKey(key, stops, latest.current.draft?.value ?? value) : undefined;
		const isMoving = latest.current.draft?.phase === "moving";
		// The window's shortcuts ignore a key whose default is prevented.
		if (next !== undefined || (isMoving && (key === "Escape" || key === "Enter"))) event.preventDefault();
		if (next !== undefined) move(next);
		else if (key === "Escape") cancel();
		// Another key may play the run or undo, which must come after the move.
		else if (heldBy.current !== "pointer") void commit();
		// These belong to a presenter's clicker.
		if (key in pageDirections) heldBy.current = "pageKey";
	};
	const onKeyUp = (): void => {
		if (heldBy.current === "pointer") return;
		heldBy.current = null;
		commitAfterPause();
	};
	const onChange = (position: number): void => {
		if (heldBy.current === "pageKey") return;
		const nearest = stops[Math.round(position)] ?? shown;
		if (heldBy.current === "pointer") {
			move(nearest);
			return;
		}
		// Assistive technology moves the thumb without a pointer or a key, and by less than a stop.
		move(nearest === shown ? nextStop(stops, shown, position > positionOf(stops, shown) ? 1 : -1) : nearest);
		commitAfterPause();
	};

	const last = Math.max(1, stops.length - 1);
	const [thumbRatio, markRatio] = [positionOf(stops, shown) / last, positionOf(stops, normal ?? shown) / last];
	const ratios = {
		"--from": Math.min(thumbRatio, markRatio),
		"--to": Math.max(thumbRatio, markRatio),
		"--mark": markRatio,
	};
	return (
		<div className={normal === undefined || shown === normal ? "slider" : "slider is-changed"}>
			<label htmlFor={id}>{label}</label>
			<span className="slider-value" aria-hidden="true">
				{format(shown)}
			</span>
			<div className="slider-track" style={ratios as CSSProperties}>
				{normal !== undefined && <span className="slider-mark" />}
				<input
					id={id}
					type="range"
					min={0}
					max={last}
					step="any"
					value={positionOf(stops, shown)}
					disabled={isDisabled}
					aria-valuetext={format(shown)}
					aria-describedby={help === undefined ? undefined : `${id}-help`}
					onPointerDown={() => {
						heldBy.current = "pointer";
					}}
					onPointerUp={release}
					onPointerCancel={cancel}
					onBlur={() => void commit()}
					onKeyDown={onKeyDown}
					onKeyUp={onKeyUp}
					onChange={(event) => onChange(event.target.valueAsNumber)}
				/>
			</div>
			{help !== undefined && (
				<p id={`${id}-help`} className="slider-help">
					{help}
				</p>
			)}
		</div>
	);
}
