/** An input for an amount with its unit beside it. Its value is the text of a lab file, such as `200ms` or `10%`. */
import { type InputHTMLAttributes, type ReactElement, useState } from "react";
import { joinQuantity, type QuantityKind, quantityUnits, splitQuantity } from "../../shared/text/quantity-input.ts";
import { quantityStrings } from "../strings/quantity.ts";
import { SelectOptions } from "./SelectOptions.tsx";
import "./quantity-input.css";

const labels = quantityStrings;

interface QuantityInputProps extends Omit<InputHTMLAttributes<HTMLInputElement>, "onChange"> {
	readonly kind: QuantityKind;
	readonly value: string;
	/** The value that applies while the input is empty. */
	readonly placeholder?: string;
	/** Shown after a plain number, such as "bytes". */
	readonly suffix?: string | undefined;
	onChange(value: string): void;
}

export function QuantityInput({
	kind,
	value,
	placeholder = "",
	suffix = "",
	onChange,
	...inputProps
}: QuantityInputProps): ReactElement {
	// The value may spell the amount differently, and an empty value has no unit.
	const [draft, setDraft] = useState<{ readonly amount: string; readonly unit: string; readonly value: string }>();
	const { units, usual } = quantityUnits[kind];
	const written = splitQuantity(value, kind);
	const fallback = splitQuantity(placeholder, kind);
	const typed = draft?.value === value ? draft : undefined;
	const amount = typed?.amount ?? written.amount;
	const lacksUnit = typed === undefined && written.unit === "" && /^[\d.]+$/.test(amount) && units.length > 1;
	const unit = lacksUnit ? "" : written.unit || typed?.unit || fallback.unit || usual;
	const change = (next: { readonly amount: string; readonly unit: string }): void => {
		const nextValue = joinQuantity(next);
		setDraft({ ...next, value: nextValue });
		if (nextValue !== value) onChange(nextValue);
	};
	const isWord = /^\s*[^\d\s.+-]/.test(amount || fallback.amount);
	return (
		<span className="quantity">
			<input
				{...inputProps}
				className="input mono"
				autoComplete="off"
				spellCheck={false}
				value={amount}
				placeholder={fallback.amount}
				onChange={(event) => change({ amount: event.target.value, unit })}
				onBlur={(event) => {
					if (written.unit !== "") setDraft(undefined);
					inputProps.onBlur?.(event);
				}}
			/>
			{units.length > 1 ? (
				<select
					className="select"
					aria-label={labels.unit}
					value={unit}
					disabled={inputProps.disabled}
					onChange={(event) => change({ amount: written.amount, unit: event.target.value })}
				>
					{lacksUnit && <option value="" />}
					<SelectOptions choices={units.map((choice) => [choice, labels.unitName(choice)])} />
				</select>
			) : (
				!isWord && (unit || suffix) !== "" && <span className="soft">{unit || suffix}</span>
			)}
		</span>
	);
}
