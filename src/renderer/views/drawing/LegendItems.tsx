/** The items of the legend below a lesson's drawing. */
import type { ReactElement } from "react";
import type { LegendEntry } from "../../../drawing/topology/legend.ts";
import { LegendSymbol } from "../../drawing/LegendSymbol.tsx";

export function LegendItems({ entries }: { readonly entries: readonly LegendEntry[] }): ReactElement {
	const items = entries.map((entry, index) => (
		// biome-ignore lint/suspicious/noArrayIndexKey: a token and a message can have the same text, such as "lost"
		<li key={index}>
			<LegendSymbol entry={entry} />
			{entry.text}
		</li>
	));
	return <>{items}</>;
}
