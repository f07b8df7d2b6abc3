/** The values that a sweep records for each run: chosen in words, or typed as expressions. */

import * as Menu from "@radix-ui/react-dropdown-menu";
import { Plus, X } from "lucide-react";
import { type ReactElement, useMemo, useRef } from "react";
import { serviceProfiles } from "../../../os/profiles.ts";
import { valueTitle } from "../../../shared/check/check-sentence.ts";
import { contentLines } from "../../../shared/text/typed-text.ts";
import { useRun } from "../../parts/context.ts";
import { IconButton } from "../../parts/IconButton.tsx";
import { strings } from "../../strings.ts";
import { suggestMeasures } from "./state/sweep-form.ts";

const labels = strings.sweep;

interface MeasureProps {
	/** One expression on each line. */
	readonly text: string;
	onChange(text: string): void;
}

export function MeasureFields({
	text,
	commands,
	onChange,
}: MeasureProps & { readonly commands: string }): ReactElement {
	const { plan } = useRun();
	const suggestions = useMemo(() => suggestMeasures(plan, contentLines(commands)), [plan, commands]);
	const trigger = useRef<HTMLButtonElement>(null);
	const measures = contentLines(text);
	const remove = (position: number): void => {
		trigger.current?.focus();
		onChange(measures.toSpliced(position, 1).join("\n"));
	};
	return (
		<fieldset className="sweep-group">
			<legend>{labels.measures}</legend>
			{[...measures.map((measure) => valueTitle(measure, serviceProfiles)).entries()].map(([position, title]) => (
				<div key={position} className="sweep-item">
					<span>{title}</span>
					<IconButton icon={X} label={labels.remove(title)} onClick={() => remove(position)} />
				</div>
			))}
			<Menu.Root modal={false}>
				<Menu.Trigger ref={trigger} className="button">
					<Plus aria-hidden="true" /> {labels.addMeasure}
				</Menu.Trigger>
				<Menu.Portal>
					<Menu.Content className="menu sweep-menu" side="right" collisionPadding={8}>
						{suggestions.map((measure) => (
							<Menu.Item
								key={measure}
								className="menu-item"
								disabled={measures.includes(measure)}
								onSelect={() => onChange([...measures, measure].join("\n"))}
							>
								{valueTitle(measure, serviceProfiles)}
							</Menu.Item>
						))}
					</Menu.Content>
				</Menu.Portal>
			</Menu.Root>
		</fieldset>
	);
}

export function MeasureText({ text, onChange }: MeasureProps): ReactElement {
	return (
		<label className="field">
			<span>{labels.measuresAsText}</span>
			<textarea
				className="input mono"
				rows={3}
				spellCheck={false}
				value={text}
				onChange={(event) => onChange(event.target.value)}
			/>
		</label>
	);
}
