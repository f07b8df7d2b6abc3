/** A field whose input is applied on Enter or on leaving it, because a half-typed value would be a different command. */
import { type KeyboardEvent, type ReactElement, useEffect, useId, useRef, useState } from "react";
import { strings } from "../../../strings.ts";
import { ProblemLine } from "../settings/FieldFrame.tsx";

interface CommittedFieldProps {
	readonly label: string;
	readonly value: string;
	/** Shown beside a bare number. */
	readonly unit?: string;
	readonly placeholder?: string;
	readonly suggestions?: readonly string[];
	readonly isDisabled?: boolean;
	readonly isWide?: boolean;
	/** @returns why the input was refused, or an empty text */
	onCommit(input: string): string;
	/** The Up and Down keys. */
	onStep?(direction: 1 | -1): void;
}

export function CommittedField(props: CommittedFieldProps): ReactElement {
	const { label, value, unit, placeholder, suggestions, isDisabled = false, isWide = false, onCommit, onStep } = props;
	const id = useId();
	// Refused input stays until it is corrected, or until the value changes in another way.
	const [typed, setTyped] = useState<{ input: string; replaces: string; refusal: string } | null>(null);
	const current = typed?.replaces === value ? typed : null;
	const commit = (): void => {
		if (current === null) return;
		const refusal = current.input === value ? "" : onCommit(current.input);
		setTyped(refusal === "" ? null : { ...current, refusal });
	};
	const field = useRef<HTMLInputElement>(null);
	useEffect(() => {
		// A press on the plan or the track can close the form before the field loses the focus, and its input with it.
		const leave = ({ target }: PointerEvent): void => {
			if (target !== field.current) field.current?.blur();
		};
		window.addEventListener("pointerdown", leave, { capture: true });
		return () => window.removeEventListener("pointerdown", leave, { capture: true });
	}, []);
	const onKeyDown = (event: KeyboardEvent): void => {
		const key = event.ctrlKey || event.metaKey ? `Ctrl ${event.key}` : event.key;
		if (key === "Enter" || key === "Ctrl Enter" || key === "Ctrl s") commit();
		else if (current !== null && (key === "Escape" || key === "Ctrl z")) {
			event.preventDefault();
			setTyped(null);
		} else if (current === null && onStep !== undefined && (key === "ArrowUp" || key === "ArrowDown")) {
			event.preventDefault();
			onStep(key === "ArrowUp" ? 1 : -1);
		}
	};
	const refusal = current?.refusal ?? "";
	const input = current?.input ?? value;
	const hasUnit = unit !== undefined && /^[\d\s.,]+$/.test(input);
	return (
		<div className={isWide ? "field fault-wide" : "field"}>
			<label htmlFor={id}>{label}</label>
			<input
				id={id}
				ref={field}
				className="input mono"
				value={input}
				placeholder={placeholder}
				disabled={isDisabled}
				list={suggestions === undefined ? undefined : `${id}-options`}
				autoComplete="off"
				spellCheck={false}
				aria-invalid={refusal !== ""}
				aria-describedby={refusal !== "" ? `${id}-problem` : hasUnit ? `${id}-unit` : undefined}
				onChange={(event) => setTyped({ input: event.target.value, replaces: value, refusal: "" })}
				onKeyDown={onKeyDown}
				onBlur={commit}
			/>
			{hasUnit && (
				<span id={`${id}-unit`} className="fault-unit">
					{unit}
				</span>
			)}
			{suggestions !== undefined && (
				<datalist id={`${id}-options`}>
					{suggestions.map((option) => (
						<option key={option} value={option} />
					))}
				</datalist>
			)}
			{refusal !== "" && <ProblemLine id={`${id}-problem`} problem={{ severity: "error", message: refusal }} />}
		</div>
	);
}

interface CountFieldProps {
	readonly label: string;
	readonly value: number;
	onCommit(count: number): string;
}

export function CountField({ label, value, onCommit }: CountFieldProps): ReactElement {
	const commit = (input: string): string =>
		/^\s*[1-9]\d{0,8}\s*$/.test(input) ? onCommit(Number(input)) : strings.scenarioTrack.notACount;
	return <CommittedField label={label} value={String(value)} onCommit={commit} />;
}
