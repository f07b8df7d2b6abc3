/** The line below the drawing that explains its tokens, flows, gauges and timers. */
import type { ReactElement } from "react";
import { LegendSymbol } from "../../../drawing/LegendSymbol.tsx";
import { strings } from "../../../strings.ts";
import type { Overlay } from "./scene.ts";

export function Key({ overlay }: { readonly overlay: Overlay }): ReactElement {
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
			</div>
			{overlay.work.length > 0 && (
				<div className="hidden-visually topology-work" role="img" aria-label={overlay.work.join(". ")} />
			)}
		</>
	);
}
