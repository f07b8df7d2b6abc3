/** A list of labels and values. */
import type { ReactElement, ReactNode } from "react";
import { NoWrapUnits } from "../../parts/NoWrapUnits.tsx";

export interface KeyValueItem {
	readonly key: string;
	readonly value: ReactNode;
}

export function KeyValue({ items }: { readonly items: readonly KeyValueItem[] }): ReactElement {
	return (
		<dl className="view-facts">
			{items.map(({ key, value }) => (
				<div key={key}>
					<dt>{key}</dt>
					<dd>{typeof value === "string" ? <NoWrapUnits text={value} /> : value}</dd>
				</div>
			))}
		</dl>
	);
}
