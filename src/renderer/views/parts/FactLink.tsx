/**
 * Links from a rendered fact to the event that published it, highlighted if that event is a cause or effect of the selected one.
 * Highlights use an outline, a marker and text, so they do not depend on colour. Each view provides the selection once, through
 * context.
 */
import { createContext, type KeyboardEvent, type ReactElement, type ReactNode, useContext } from "react";
import { ConeSign, coneSigns } from "../../parts/ConeSign.tsx";
import type { Causality } from "../../state/run-state.ts";
import { strings } from "../../strings.ts";
import { type Lit, litOf, type StatedBy, statedBy } from "./highlight.ts";

export interface Selected {
	/** Null if no event is selected. */
	readonly causality: Causality | null;
	/** Selects an event and opens it in the inspector. */
	show(index: number): void;
}

export const SelectedContext = createContext<Selected | null>(null);

function useSelection(): Selected {
	const selection = useContext(SelectedContext);
	if (selection === null) throw new Error("fact link rendered outside a service view");
	return selection;
}

/** Highlight for a container such as a row or card. Style it with `highlightClass`; a `FactLink` inside provides the accessible text. */
export function useLit(by: StatedBy): Lit | undefined {
	return litOf(useSelection().causality, by);
}

export const litClass = (highlight: Lit | undefined): string => (highlight === undefined ? "" : `cone-${highlight}`);

/** Suffix for an accessible name. */
const highlightSuffix = (highlight: Lit | undefined): string => (highlight === undefined ? "" : `, ${strings.workspace.causal[highlight]}`);

export interface StatedProps {
	/** The source events. A click selects the latest. */
	readonly by: StatedBy;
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
export function Stated({ by, className = "", label, title, onPress, isPressed, children }: StatedProps): ReactElement {
	const { show, causality } = useSelection();
	const events = statedBy(by);
	const highlight = litOf(causality, events);
	if (events.length === 0)
		return (
			<span className={className} title={title}>
				{label === undefined ? children : <LabelledText label={label}>{children}</LabelledText>}
			</span>
		);
	const press = (): void => {
		onPress?.();
		show(Math.max(...events));
	};
	return (
		<button
			type="button"
			className={`stated ${className} ${litClass(highlight)}`}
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

export interface StatedShapeProps {
	readonly by: StatedBy;
	readonly className?: string;
	readonly label: string;
	readonly transform?: string;
	/** Marker position in local coordinates. */
	readonly signAt: { readonly x: number; readonly y: number };
	readonly children: ReactNode;
}

/** SVG counterpart of `FactLink`. */
export function StatedShape({ by, className = "", label, transform, signAt, children }: StatedShapeProps): ReactElement {
	const { show, causality } = useSelection();
	const events = statedBy(by);
	const highlight = litOf(causality, events);
	if (events.length === 0)
		return (
			<g className={className} transform={transform}>
				{children}
			</g>
		);
	const press = (): void => show(Math.max(...events));
	const onKey = (event: KeyboardEvent): void => {
		if (event.key !== "Enter" && event.key !== " ") return;
		press();
		event.preventDefault();
		event.stopPropagation();
	};
	return (
		// biome-ignore lint/a11y/useSemanticElements: SVG has no button element
		<g
			className={`stated ${className} ${litClass(highlight)}`}
			transform={transform}
			role="button"
			tabIndex={0}
			aria-label={label + highlightSuffix(highlight)}
			data-events={events.join(" ")}
			onClick={press}
			onKeyDown={onKey}
		>
			{children}
			{highlight !== undefined && (
				<text className={`cone-sign ${highlight}`} x={signAt.x} y={signAt.y} textAnchor="middle">
					{coneSigns[highlight]}
				</text>
			)}
		</g>
	);
}
