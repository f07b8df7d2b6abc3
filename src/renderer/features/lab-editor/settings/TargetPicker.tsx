/** A menu in which several nodes, groups or regions are ticked. */
import * as Menu from "@radix-ui/react-dropdown-menu";
import { ChevronDown, Square, SquareCheck } from "lucide-react";
import type { ReactElement } from "react";
import { type NodeTest, type TargetScope, targetOptions } from "../../../../lab-editor/forms/target-options.ts";
import { candidatesOf } from "../../../../shared/check/check-form.ts";
import { strings } from "../../../strings.ts";
import { useEditingState } from "../context.ts";

const labels = strings.settingControls;

interface TargetPickerProps {
	readonly id?: string;
	/** For a picker without a label element. */
	readonly label?: string;
	readonly scope: TargetScope;
	readonly isOffered?: NodeTest;
	/** A node that is not offered. */
	readonly except?: string | undefined;
	/** Offered first. Each excludes all other targets. */
	readonly leaders?: readonly string[];
	readonly targets: readonly string[];
	/** What an empty list means. Without it, the last target cannot be removed. */
	readonly emptyText?: string | undefined;
	onChange(targets: readonly string[]): void;
}

export function TargetPicker({
	id,
	label,
	scope,
	isOffered,
	except,
	leaders = [],
	targets,
	emptyText,
	onChange,
}: TargetPickerProps): ReactElement {
	const outline = useEditingState((state) => state.outline);
	const offered =
		outline === null ? [] : targetOptions(outline, scope, isOffered).filter((target) => target !== except);
	const options = [...leaders, ...targets.filter((target) => !offered.includes(target)), ...offered];
	const text = targets.length === 0 ? emptyText : targets.map(labels.targetName).join(", ");
	const toggle = (target: string): void => {
		const kept = [...targets, target].some((other) => candidatesOf(other) !== undefined) ? [] : targets;
		const next = targets.includes(target) ? targets.filter((other) => other !== target) : [...kept, target];
		if (next.length > 0 || emptyText !== undefined) onChange(next);
	};
	return (
		<Menu.Root modal={false}>
			<Menu.Trigger
				{...(id === undefined ? {} : { id })}
				className="select editor-targets"
				aria-label={label === undefined ? undefined : `${label}: ${text}`}
				title={text}
			>
				<span>{text}</span>
				<ChevronDown aria-hidden="true" />
			</Menu.Trigger>
			<Menu.Portal>
				<Menu.Content className="menu" align="start" collisionPadding={8}>
					{options.length === 0 && (
						<Menu.Item className="menu-item" disabled>
							{labels.noTargets}
						</Menu.Item>
					)}
					{[...new Set(options)].map((target) => (
						<Menu.CheckboxItem
							key={target}
							className="menu-item"
							checked={targets.includes(target)}
							onCheckedChange={() => toggle(target)}
							onSelect={(event) => event.preventDefault()}
						>
							{targets.includes(target) ? <SquareCheck aria-hidden="true" /> : <Square aria-hidden="true" />}
							{labels.targetName(target)}
						</Menu.CheckboxItem>
					))}
				</Menu.Content>
			</Menu.Portal>
		</Menu.Root>
	);
}
