/** The symbol of an entry in a topology's legend. */
import type { ReactElement } from "react";
import { pagePalette } from "../../drawing/palette.ts";
import { type LegendEntry, legendSymbolHeightPx } from "../../drawing/topology/legend.ts";
import { Painted } from "./Painted.tsx";

export function LegendSymbol({ entry: { widthPx, paint } }: { readonly entry: LegendEntry }): ReactElement {
	const viewBox = `${-widthPx / 2} ${-legendSymbolHeightPx / 2} ${widthPx} ${legendSymbolHeightPx}`;
	const style = { inlineSize: `${widthPx / legendSymbolHeightPx}rem`, blockSize: "1rem", overflow: "visible" };
	return (
		<svg viewBox={viewBox} style={style} aria-hidden="true">
			<Painted paint={(surface) => paint(surface, pagePalette)} />
		</svg>
	);
}
