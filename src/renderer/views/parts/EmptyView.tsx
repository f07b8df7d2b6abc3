/** Placeholder for a view that has no data yet. */
import { createContext, type ReactElement, useContext } from "react";
import { formatShortDuration } from "../../../shared/time-text.ts";
import { viewStrings } from "./strings.ts";

/** While the facts for the displayed time are loading: the time up to which they have been read. Otherwise null. */
export const LoadingContext = createContext<number | null>(null);

export function EmptyView(): ReactElement {
	const readUs = useContext(LoadingContext);
	const isLoading = readUs !== null;
	const loadingHint = isLoading && readUs > 0 ? viewStrings.noDataUntil(formatShortDuration(readUs)) : "";
	return (
		<div className="empty">
			<p className="empty-title">{isLoading ? viewStrings.loading : viewStrings.noData}</p>
			<p>{isLoading ? loadingHint : viewStrings.noDataHint}</p>
		</div>
	);
}
