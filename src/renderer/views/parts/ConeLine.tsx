/**
 * Footer of a view while an event is selected: counts the facts in the event's causal past and future, and explains
 * their markers.
 */
import type { ReactElement } from "react";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { type Causality, coneSideOfEvent } from "../../features/run/state/run-state.ts";
import { coneSigns } from "../../parts/ConeSign.tsx";
import { viewStrings } from "./strings.ts";

const labels = viewStrings.cone;

export function ConeLine({
	facts,
	causality,
}: {
	readonly facts: readonly FactEntry[];
	readonly causality: Causality;
}): ReactElement {
	const counts = { self: 0, past: 0, future: 0 };
	for (const { index } of facts) {
		const side = coneSideOfEvent(causality, index);
		if (side !== undefined) counts[side]++;
	}
	const { self, past, future } = counts;
	return (
		<p className="view-cone" role="status">
			{self + past + future === 0 ? (
				causality.truncated ? (
					labels.noneTruncated
				) : (
					labels.none
				)
			) : (
				<>
					{self > 0 && <Part side="self" text={labels.self} />}
					{past > 0 && <Part side="past" text={labels.past(past)} />}
					{future > 0 && <Part side="future" text={labels.future(future)} />}
					<span>{unmarkedText(causality)}</span>
				</>
			)}
		</p>
	);
}

function unmarkedText({ isInjected, truncated }: Causality): string {
	if (isInjected) return truncated ? labels.unrelatedTruncated : labels.unrelated;
	return truncated ? labels.unmarkedTruncated : labels.unmarked;
}

function Part({ side, text }: { readonly side: "self" | "past" | "future"; readonly text: string }): ReactElement {
	return (
		<span>
			<span className={`cone-sign ${side}`} aria-hidden="true">
				{coneSigns[side]}
			</span>{" "}
			<strong>{text}</strong>
		</span>
	);
}
