/**
 * Links from a rendered fact to the event that published it, highlighted if that event is a cause or effect of the
 * selected one. Highlights use an outline, a marker and text, so they do not depend on colour. Each view provides the
 * selection once, through context.
 */
import { createContext, type ReactElement, type ReactNode, useContext } from "react";
import type { Causality } from "../../features/run/state/run-state.ts";
import { ConeSign } from "../../parts/ConeSign.tsx";
import { strings } from "../../strings.ts";
import { computeHighlight, type Highlight, type SourceEvents, toEventIndexes } from "./highlight.ts";

export interface EventSelection {
	/** Null if no event is selected. */
	readonly causality: Causality | null;
	/** Selects an event. */
	select(index: number): void;
}

export const SelectionContext = createContext<EventSelection | null>(null);

function useSelection(): EventSelection {
	const selection = useContext(SelectionContext);
	if (selection === null) throw new Error("fact link rendered outside a service view");
	return selection;
}

/**
 * Highlight for a container such as a row or card. Style it with `highlightClass`; a `FactLink` inside provides the
 * accessible text.
 */
export function useHighlight(sourceEvents: SourceEvents): Highlight | undefined {
	return computeHighlight(useSelection().causality, sourceEvents);
}

export const highlightClass = (highlight: Highlight | undefined): string =>
	highlight === undefined ? "" : `cone-${highlight}`;

/** Suffix for an accessible name. */
const highlightSuffix = (highlight: Highlight | undefined): string =>
	highlight === undefined ? "" : `, ${strings.workspace.causal[highlight]}`;

export interface FactLinkProps {
	/** A click selects the latest of these events. */
	readonly sourceEvents: SourceEvents;
	readonly className?: string;
	/** Accessible name; replaces the children for screen readers. */
	readonly label?: string;
	/** Tooltip. */
	readonly title?: string;
	/** Called before the event is selected. */
	readonly onPress?: () => void;
	readonly isPressed?: boolean;
	readonly children?: ReactNode;
}

/** A button that selects the source event, or plain text if there is none. */
export function FactLink({
	sourceEvents,
	className = "",
	label,
	title,
	onPress,
	isPressed,
	children,
}: FactLinkProps): ReactElement {
	const { select, causality } = useSelection();
	const events = toEventIndexes(sourceEvents);
	const highlight = computeHighlight(causality, events);
	if (events.length === 0)
		return (
			<span className={className} title={title}>
				{label === undefined ? children : <LabelledText label={label}>{children}</LabelledText>}
			</span>
		);
	const press = (): void => {
		onPress?.();
		select(Math.max(...events));
	};
	return (
		<button
			type="button"
			className={`stated ${className} ${highlightClass(highlight)}`}
			title={title}
			aria-label={label === undefined ? undefined : label + highlightSuffix(highlight)}
			aria-pressed={isPressed}
			data-events={events.join(" ")}
			onClick={press}
		>
			{children}
			{highlight !== undefined && <ConeSign side={highlight} />}
		</button>
	);
}

function LabelledText({ label, children }: { readonly label: string; readonly children: ReactNode }): ReactElement {
	return (
		<>
			<span aria-hidden="true">{children}</span>
			<span className="hidden-visually">{label}</span>
		</>
	);
}
