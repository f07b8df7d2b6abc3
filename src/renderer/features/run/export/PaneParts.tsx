/** The layout and the controls that the export dialog's panes share. */
import type { ReactElement, ReactNode } from "react";
import { formatShortDuration } from "../../../../shared/time-text.ts";
import { useApp, useRun } from "../../../parts/context.ts";
import { strings } from "../../../strings.ts";
import type { RunController } from "../state/run-controller.ts";
import type { PaneProps, Part } from "./export-settings.ts";
import type { Scope } from "./scope.ts";
import type { Preview } from "./use-preview.ts";

const labels = strings.export;

export const paneFormId = "export-pane";

interface SaveAction {
	readonly label: string;
	/** The pane shows the progress, and closes the dialog itself. */
	readonly keepsDialog?: boolean;
	perform(): Promise<unknown>;
}

interface PaneLayout {
	/** The last one is the default, for Enter. */
	readonly actions: readonly SaveAction[];
	readonly isDisabled?: boolean;
	/** Shown before the buttons. */
	readonly aside?: ReactNode;
	readonly children: ReactNode;
}

export function Pane({ actions, isDisabled = false, aside, children }: PaneLayout): ReactElement {
	const app = useApp();
	const main = actions.at(-1);
	const start = (action: SaveAction): void => {
		if (action.keepsDialog !== true) app.openDialog(null);
		void app.attempt(action.perform());
	};
	return (
		<form
			id={paneFormId}
			className="export-pane"
			onSubmit={(event) => {
				event.preventDefault();
				if (main !== undefined) start(main);
			}}
		>
			{children}
			<div className="export-actions">
				<div className="export-aside">{aside}</div>
				{actions.slice(0, -1).map((action) => (
					<button
						key={action.label}
						type="button"
						className="button"
						disabled={isDisabled}
						onClick={() => start(action)}
					>
						{action.label}
					</button>
				))}
				<button type="submit" className="button primary" disabled={isDisabled}>
					{main?.label}
				</button>
			</div>
		</form>
	);
}

interface FrameProps<Value> {
	readonly preview: Preview<Value>;
	children(value: Value): ReactNode;
}

export function PreviewFrame<Value>({ preview: { status, value }, children }: FrameProps<Value>): ReactElement {
	return (
		// biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard
		<section className="export-preview" aria-label={labels.preview} aria-busy={status === "loading"} tabIndex={0}>
			{value === undefined ? (
				<p role="status">{status === "loading" ? labels.preparing : labels.previewFailed}</p>
			) : (
				children(value)
			)}
		</section>
	);
}

interface CheckboxProps {
	readonly label: string;
	readonly isChecked: boolean;
	readonly isDisabled?: boolean;
	onChange(isChecked: boolean): void;
}

export function Checkbox({ label, isChecked, isDisabled = false, onChange }: CheckboxProps): ReactElement {
	return (
		<label className="export-option">
			<input
				type="checkbox"
				checked={isChecked}
				disabled={isDisabled}
				onChange={(event) => onChange(event.target.checked)}
			/>
			{label}
		</label>
	);
}

function scopeText(scope: Scope, run: RunController): string {
	const time =
		scope.fromUs === null || scope.toUs === null
			? labels.fullTimeRange
			: labels.range(formatShortDuration(scope.fromUs), formatShortDuration(scope.toUs));
	const nodes = scope.nodes === null ? labels.allNodes : labels.someNodes(scope.nodes.length, run.plan.nodes.length);
	return [time, nodes, ...(scope.search === null ? [] : [labels.searchFilter(scope.search)])].join(", ");
}

export function PartChoice({
	settings,
	change,
	visible,
	hasRequest = false,
}: PaneProps & { readonly hasRequest?: boolean }): ReactElement {
	const run = useRun();
	const parts: readonly Part[] = hasRequest ? ["whole", "visible", "request"] : ["whole", "visible"];
	const chosen = parts.includes(settings.part) ? settings.part : "whole";
	return (
		<>
			<fieldset className="segmented" aria-label={labels.part}>
				{parts.map((part) => (
					<button key={part} type="button" aria-pressed={part === chosen} onClick={() => change({ part })}>
						{labels.parts[part]}
					</button>
				))}
			</fieldset>
			<small className="export-scope">{chosen === "visible" && scopeText(visible, run)}</small>
		</>
	);
}
