/** A legend of symbols and their meanings. */
import type { ReactElement, ReactNode } from "react";

export interface LegendItem {
	readonly id: string;
	/** The symbol as drawn in the view. Hidden from screen readers. */
	readonly sign: ReactNode;
	readonly text: string;
}

export function Legend({ items }: { readonly items: readonly LegendItem[] }): ReactElement {
	return (
		<ul className="view-legend">
			{items.map(({ id, sign, text }) => (
				<li key={id}>
					<span className="view-sign" aria-hidden="true">
						{sign}
					</span>
					{text}
				</li>
			))}
		</ul>
	);
}
