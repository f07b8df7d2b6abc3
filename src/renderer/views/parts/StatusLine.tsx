/** The summary line at the top of a view. A live region, so screen readers announce changes. */
import type { ReactElement, ReactNode } from "react";

export function StatusLine({ children }: { readonly children: ReactNode }): ReactElement {
	return (
		<p className="view-verdicts" role="status">
			{children}
		</p>
	);
}
