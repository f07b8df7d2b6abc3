/** The summary line at the top of a view. A live region, so screen readers announce changes. */
import { type ReactElement, type ReactNode, useContext } from "react";
import { MutedContext, OutageContext } from "./outage-context.ts";

interface StatusLineProps {
	/** The view knows that the service is held up, which the run's health shows only once work is late. */
	readonly isHeldUp?: boolean;
	readonly children: ReactNode;
}

export function StatusLine({ isHeldUp = false, children }: StatusLineProps): ReactElement {
	const isMuted = useContext(OutageContext) || isHeldUp;
	return (
		<p className="view-verdicts" role="status">
			<MutedContext value={isMuted}>{children}</MutedContext>
		</p>
	);
}
