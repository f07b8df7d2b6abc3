/**
 * The interface between the window and a service's view. Each `NAME.view.tsx` exports `view`; `registry.ts` discovers it, and the
 * window shows it if a node of the lab runs that service. A view renders the facts published (`ctx.fact`) up to the displayed time,
 * so it looks the same live, in a replay and in a reopened session.
 *
 * Use `raft.view.tsx` as a template:
 * - A pure, tested `model.ts` derives the view model from the facts.
 * - Styles are in the adjacent `.css`, strings in strings/views, shared pieces in parts/ and style/views.css.
 * - Repeated rows use `memoRow` (parts/memo-row.ts) and receive only the props they display.
 * - `FactLink` and `useHighlight` (parts/FactLink.tsx) link a fact to its event and highlight causes and effects of the selection.
 */
import type { ComponentType } from "react";
import type { Plan } from "../../shared/plan.ts";
import type { FactEntry } from "../../shared/projection/latest-facts.ts";

export interface ViewProps {
	readonly plan: Plan;
	/** Displayed simulation time. */
	readonly atUs: number;
	/** The latest entry per node, fact name and key, oldest first. Limited to the view's `factNames`. */
	readonly facts: readonly FactEntry[];
	/** Node status at `atUs`. */
	statusOf(node: number): "down" | "booting" | "up" | "paused";
	nameOf(entry: FactEntry): string;
	/** Sends a command in palette syntax, e.g. `ask laptop "ls"`. Creates a branch if the displayed time is in the past. */
	command(line: string): void;
}

export interface ServiceView {
	/** Service names as used in lab files. */
	readonly services: readonly string[];
	readonly title: string;
	/** One line shown above the view, even while it is empty. */
	readonly description: string;
	/** Full names of the facts to subscribe to. */
	readonly factNames: readonly string[];
	readonly Component: ComponentType<ViewProps>;
}
