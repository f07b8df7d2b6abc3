/** The parameters and settings that a sweep varies, each with its values, and the menu that adds one. */
import * as Menu from "@radix-ui/react-dropdown-menu";
import { ChevronRight, Plus, X } from "lucide-react";
import { type ReactElement, useId, useRef } from "react";
import { flushSync } from "react-dom";
import { shortLabel } from "../../../lab-editor/edits/parameter-edits.ts";
import type { SweepSetting } from "../../../lab-editor/forms/sweep-settings.ts";
import type { ParameterDescription } from "../../../shared/lab/describe.ts";
import { IconButton } from "../../parts/IconButton.tsx";
import { QuantityInput } from "../../parts/QuantityInput.tsx";
import { SelectOptions } from "../../parts/SelectOptions.tsx";
import { strings } from "../../strings.ts";
import { parameterValueText } from "./state/sweep-axes.ts";
import type { SweepForm } from "./state/sweep-form.ts";
import type { SweepLab } from "./state/sweep-lab.ts";
import { choicesOf, proposeVariation, quantityOf, type Variation } from "./state/variations.ts";

const labels = strings.sweep;

interface VariationFieldsProps {
	readonly lab: SweepLab;
	readonly form: SweepForm;
	onChange(variations: readonly Variation[]): void;
}

export function VariationFields({ lab, form, onChange }: VariationFieldsProps): ReactElement {
	const { variations, variant } = form;
	const unused = lab.description.variants.find(({ id }) => id === variant)?.unused ?? [];
	const group = useRef<HTMLDivElement>(null);
	const remove = (position: number): void => {
		group.current?.querySelector<HTMLElement>("[aria-haspopup=menu]")?.focus();
		onChange(variations.toSpliced(position, 1));
	};
	// The form outlives edits of the lab, which may remove a setting.
	const cards = variations.flatMap((variation, position) => {
		const parameter = lab.parameters.find(({ name }) => name === variation.name);
		if (parameter === undefined) return [];
		return (
			<VariationCard
				key={variation.name}
				parameter={parameter}
				variation={variation}
				isUnused={unused.includes(variation.name)}
				onChange={(changes) => onChange(variations.with(position, { ...variation, ...changes }))}
				onRemove={() => remove(position)}
			/>
		);
	});
	return (
		<div className="sweep-group" ref={group}>
			{cards}
			<VaryMenu
				lab={lab}
				excluded={[...variations.map(({ name }) => name), ...unused]}
				onAdd={(parameter) => onChange([...variations, proposeVariation(parameter)])}
			/>
			{cards.length === 0 && <small className="soft">{labels.onlySeeds}</small>}
		</div>
	);
}

/** Each node has a submenu, and the other entries share one for their kind. */
function ownerOf({ entry, shared }: SweepSetting): string {
	if (shared !== undefined) return shared.owner;
	if (entry?.kind === "node") return shortLabel(entry);
	const kind = entry?.kind;
	return labels.ownerKinds[kind === "link" || kind === "region" || kind === "check" ? kind : "lab"];
}

interface VaryMenuProps {
	readonly lab: SweepLab;
	/** Names of the parameters that cannot be added. */
	readonly excluded: readonly string[];
	onAdd(parameter: ParameterDescription): void;
}

function VaryMenu({ lab, excluded, onAdd }: VaryMenuProps): ReactElement {
	const { parameters } = lab.description;
	const sharedFirst = lab.settings.toSorted((a, b) => Number(a.shared === undefined) - Number(b.shared === undefined));
	const item = (parameter: ParameterDescription): ReactElement => (
		<Menu.Item
			key={parameter.name}
			className="menu-item"
			disabled={excluded.includes(parameter.name)}
			onSelect={() => onAdd(parameter)}
		>
			{parameter.title}
		</Menu.Item>
	);
	return (
		<Menu.Root modal={false}>
			<Menu.Trigger className="button">
				<Plus aria-hidden="true" /> {labels.vary}
			</Menu.Trigger>
			<Menu.Portal>
				<Menu.Content className="menu sweep-menu" align="start" collisionPadding={8}>
					{parameters.length > 0 && <Menu.Label className="menu-label soft">{labels.parameters}</Menu.Label>}
					{parameters.map(item)}
					<Menu.Label className="menu-label soft">{labels.labSettings}</Menu.Label>
					{[...Map.groupBy(sharedFirst, ownerOf)].map(([owner, settings]) => (
						<Menu.Sub key={owner}>
							<Menu.SubTrigger className="menu-item">
								{owner} <ChevronRight className="sweep-submenu" aria-hidden="true" />
							</Menu.SubTrigger>
							<Menu.Portal>
								<Menu.SubContent className="menu sweep-menu" collisionPadding={8}>
									{settings.map(({ parameter }) => item(parameter))}
								</Menu.SubContent>
							</Menu.Portal>
						</Menu.Sub>
					))}
				</Menu.Content>
			</Menu.Portal>
		</Menu.Root>
	);
}

interface ValuesProps {
	readonly parameter: ParameterDescription;
	readonly variation: Variation;
	onChange(changes: Partial<Variation>): void;
}

function VariationCard(props: ValuesProps & { readonly isUnused: boolean; onRemove(): void }): ReactElement {
	const { parameter, variation, isUnused, onChange, onRemove } = props;
	const id = useId();
	const choices = choicesOf(parameter);
	const Values = choices !== undefined ? ChoiceValues : variation.mode === "range" ? RangeValues : ListValues;
	return (
		<fieldset className="sweep-group sweep-variation" aria-labelledby={id}>
			<div className="sweep-item">
				<strong id={id}>{parameter.title}</strong>
				{choices === undefined && !isUnused && (
					<select
						className="select"
						aria-label={labels.mode}
						value={variation.mode}
						onChange={(event) => onChange({ mode: event.target.value as Variation["mode"] })}
					>
						<SelectOptions choices={Object.entries(labels.modes)} />
					</select>
				)}
				<IconButton icon={X} label={labels.remove(parameter.title)} onClick={onRemove} />
			</div>
			{isUnused ? <small className="soft">{strings.parameters.unused}</small> : <Values {...props} />}
		</fieldset>
	);
}

function ChoiceValues({ parameter, variation: { values }, onChange }: ValuesProps): ReactElement {
	const choices = choicesOf(parameter) ?? [];
	const toggle = (choice: string): void =>
		onChange({ values: choices.filter((other) => values.includes(other) !== (other === choice)) });
	return (
		<div>
			{choices.map((choice) => (
				<label key={choice} className="batch-choice">
					<input type="checkbox" checked={values.includes(choice)} onChange={() => toggle(choice)} />
					{parameterValueText(parameter, choice)}
				</label>
			))}
		</div>
	);
}

function RangeValues({ parameter, variation, onChange }: ValuesProps): ReactElement {
	const id = useId();
	return (
		<div className="sweep-range">
			{(["first", "last", "step"] as const).map((key) => (
				<div key={key} className="field">
					<label htmlFor={`${id}-${key}`}>{labels.rangeFields[key]}</label>
					<QuantityInput
						id={`${id}-${key}`}
						kind={quantityOf(parameter)}
						value={variation[key]}
						placeholder={key === "step" && parameter.type === "integer" ? "1" : ""}
						onChange={(text) => onChange({ [key]: text })}
					/>
				</div>
			))}
		</div>
	);
}

/** An empty field is left out of the sweep. */
function ListValues({ parameter, variation: { values }, onChange }: ValuesProps): ReactElement {
	const addButton = useRef<HTMLButtonElement>(null);
	const remove = (position: number): void => {
		addButton.current?.focus();
		onChange({ values: values.toSpliced(position, 1) });
	};
	const add = (): void => {
		flushSync(() => onChange({ values: [...values, ""] }));
		addButton.current?.previousElementSibling?.querySelector("input")?.focus();
	};
	return (
		<>
			{[...values.entries()].map(([position, value]) => (
				<div key={position} className="sweep-item">
					<QuantityInput
						aria-label={labels.listValue(position + 1)}
						kind={quantityOf(parameter)}
						value={value}
						onChange={(text) => onChange({ values: values.with(position, text) })}
					/>
					<IconButton icon={X} label={labels.remove(labels.listValue(position + 1))} onClick={() => remove(position)} />
				</div>
			))}
			<button ref={addButton} type="button" className="button quiet" onClick={add}>
				<Plus aria-hidden="true" /> {labels.addValue}
			</button>
		</>
	);
}
