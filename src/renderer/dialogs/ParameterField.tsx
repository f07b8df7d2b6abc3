/** Input for one lab parameter, marked if the user or the variant overrides the lab's value. */
import { RotateCcw } from "lucide-react";
import type { ReactElement } from "react";
import { strings } from "../strings.ts";
import type { ShownParameter } from "./parameter-values.ts";

const labels = strings.parameters;

export function ParameterField({ shown, onChange }: { readonly shown: ShownParameter; readonly onChange: (text: string | null) => void }): ReactElement {
	const { parameter, text, usual, by } = shown;
	const id = `parameter-${parameter.name}`;
	const choices = parameter.type === "choice" ? parameter.choices : parameter.type === "boolean" ? ["true", "false"] : null;
	const common = { id, value: text, disabled: by === "unused", "aria-describedby": `${id}-note` };
	return (
		<div className={`field parameter by-${by}`}>
			<label htmlFor={id}>{parameter.title}</label>
			{choices === null || by === "unused" ? (
				<input {...common} className="input mono" placeholder={by === "unused" ? labels.unused : ""} onChange={(event) => onChange(event.target.value)} />
			) : (
				<select {...common} className="select" onChange={(event) => onChange(event.target.value)}>
					{/* Include a value preset by a guide, even if the lab will reject it. */}
					{[...new Set([...choices, text])].map((choice) => (
						<option key={choice}>{choice}</option>
					))}
				</select>
			)}
			<small id={`${id}-note`} className="parameter-note">
				{by === "user" && (
					<>
						{labels.changed(usual)}
						<button
							type="button"
							className="button quiet icon"
							aria-label={labels.reset(parameter.title)}
							title={labels.reset(parameter.title)}
							onClick={() => onChange(null)}
						>
							<RotateCcw size={14} aria-hidden="true" />
						</button>
					</>
				)}
				{by === "variant" && labels.byVariant(usual)}
				{by === "lab" && "min" in parameter && labels.range(parameter.min, parameter.max)}
			</small>
		</div>
	);
}
