/** A list of labels and values. */
import type { ReactElement, ReactNode } from "react";
import { NoWrapUnits } from "../../parts/NoWrapUnits.tsx";

export interface KeyValueItem {
	readonly key: string;
	readonly value: ReactNode;
	/** Marks the value as changed. */
	readonly isChanged?: boolean;
}

export function KeyValue({ items }: { readonly items: readonly KeyValueItem[] }): ReactElement {
	return (
		<dl className="view-facts">
			{items.map(({ key, value, isChanged }) => (
				<div key={key} className={isChanged ? "is-changed" : ""}>
					<dt>{key}</dt>
					<dd>{typeof value === "string" ? <NoWrapUnits text={value} /> : value}</dd>
				</div>
			))}
		</dl>
	);
}
