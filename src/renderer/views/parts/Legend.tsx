/** A legend of symbols and their meanings. */
import type { ReactElement, ReactNode } from "react";

export interface LegendItem {
	readonly id: string;
	/** The symbol as drawn in the view. Hidden from screen readers. */
	readonly symbol: ReactNode;
	readonly text: string;
}

export function Legend({ items }: { readonly items: readonly LegendItem[] }): ReactElement {
	return (
		<ul className="view-legend">
			{items.map(({ id, symbol, text }) => (
				<li key={id}>
					<span className="view-sign" aria-hidden="true">
						{symbol}
					</span>
					{text}
				</li>
			))}
		</ul>
	);
}
