/** Marker for an item in the selected event's causal cone: its causes (past) and its effects (future). */
import type { ReactElement } from "react";
import type { ConeSide } from "../../shared/projection/causal-cone.ts";
import { strings } from "../strings.ts";

/** `self` marks the selected event itself. */
export type MarkerSide = ConeSide | "self";

export const coneSigns: { readonly [side in MarkerSide]: string } = { past: "◀", future: "▶", both: "◀▶", self: "●" };

export function ConeSign({ side }: { readonly side: MarkerSide }): ReactElement {
	const label = strings.workspace.causal[side];
	return (
		<>
			<span className={`cone-sign ${side}`} aria-hidden="true" title={label}>
				{coneSigns[side]}
			</span>
			<span className="hidden-visually">{label}</span>
		</>
	);
}
