/** Input for one lab parameter, marked if the user or the variant overrides the lab's value. */
import { RotateCcw } from "lucide-react";
import type { ReactElement } from "react";
import { IconButton } from "../../parts/IconButton.tsx";
import { strings } from "../../strings.ts";
import type { ResolvedParameter } from "./state/parameter-values.ts";

const labels = strings.parameters;

export function ParameterField({
	field,
	onChange,
}: {
	readonly field: ResolvedParameter;
	readonly onChange: (text: string | null) => void;
}): ReactElement {
	const { parameter, text, defaultText, source } = field;
	const id = `parameter-${parameter.name}`;
	const choices =
		parameter.type === "choice" ? parameter.choices : parameter.type === "boolean" ? ["true", "false"] : null;
	const common = { id, value: text, disabled: source === "unused", "aria-describedby": `${id}-note` };
	return (
		<div className={`field parameter by-${source}`}>
			<label htmlFor={id}>{parameter.title}</label>
			{choices === null || source === "unused" ? (
				<input
					{...common}
					className="input mono"
					placeholder={source === "unused" ? labels.unused : ""}
					onChange={(event) => onChange(event.target.value)}
				/>
			) : (
				<select {...common} className="select" onChange={(event) => onChange(event.target.value)}>
					{/* Include a value preset by a guide, even if the lab will reject it. */}
					{[...new Set([...choices, text])].map((choice) => (
						<option key={choice}>{choice}</option>
					))}
				</select>
			)}
			<small id={`${id}-note`} className="parameter-note">
				{source === "user" && (
					<>
						{labels.changed(defaultText)}
						<IconButton
							icon={RotateCcw}
							label={labels.reset(parameter.title)}
							hasTooltip
							onClick={() => onChange(null)}
						/>
					</>
				)}
				{source === "variant" && labels.byVariant(defaultText)}
				{source === "lab" && "min" in parameter && labels.range(parameter.min, parameter.max)}
			</small>
		</div>
	);
}
