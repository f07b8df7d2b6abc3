/** The line below the drawing that explains its tokens, flows, gauges and timers. */
import type { ReactElement } from "react";
import { LegendSymbol } from "../../../drawing/LegendSymbol.tsx";
import { strings } from "../../../strings.ts";
import type { Overlay } from "./scene.ts";

interface KeyProps {
	readonly overlay: Overlay;
	/** Comes last, and is hidden if there is no room. */
	readonly hint?: string | undefined;
}

export function Key({ overlay, hint }: KeyProps): ReactElement {
	return (
		<>
			<div className="topology-key" aria-hidden="true">
				{overlay.isOversized && <span>{strings.topology.panHint}</span>}
				{overlay.legend.key.map((entry) => (
					<span key={entry.text}>
						<LegendSymbol entry={entry} />
						{entry.text}
					</span>
				))}
				{hint !== undefined && <span>{hint}</span>}
			</div>
			{overlay.work.length > 0 && (
				<div className="hidden-visually topology-work" role="img" aria-label={overlay.work.join(". ")} />
			)}
		</>
	);
}
