/** The search box of the event lists. The timeline marks its matches too. */
import { Search, X } from "lucide-react";
import { type ReactElement, useEffect, useMemo, useRef, useState } from "react";
import {
	completeSearch,
	isSearchError,
	parseSearch,
	type SearchError,
	type SearchQuery,
} from "../../../../../shared/events/search-query.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { IconButton } from "../../../../parts/IconButton.tsx";
import { strings } from "../../../../strings.ts";
import { useLeadingRun } from "../use-leading-run.ts";
import "./events.css";

const labels = strings.events;
const searchDelayMs = 200;

/** The search as of the last pause in typing. */
export function useSearchQuery(): SearchQuery | SearchError {
	const { plan } = useRun();
	const search = useRunState((state) => state.search);
	const [debouncedSearch, setDebouncedSearch] = useState(search);
	useEffect(() => {
		const timer = setTimeout(() => setDebouncedSearch(search), searchDelayMs);
		return () => clearTimeout(timer);
	}, [search]);
	return useMemo(() => parseSearch(debouncedSearch, plan), [debouncedSearch, plan]);
}

/** @param onType called before the text changes */
export function EventSearch({ onType }: { onType?(): void }): ReactElement {
	const run = useRun();
	const leadingRun = useLeadingRun();
	const { panels } = leadingRun;
	const search = useRunState((state) => state.search);
	const query = useSearchQuery();
	const field = useRef<HTMLInputElement>(null);
	// Each of two compared runs has a search box.
	const id = run === leadingRun ? "event-search" : "other-event-search";
	const clear = (): void => {
		panels.setSearch("");
		field.current?.focus();
	};
	return (
		<search className="event-search">
			<div className="input">
				<Search aria-hidden="true" />
				<input
					ref={field}
					id={id}
					type="search"
					list={`${id}-options`}
					aria-label={labels.search}
					placeholder={labels.search}
					title={labels.searchExample}
					spellCheck={false}
					value={search}
					onChange={({ target: { value } }) => {
						if (value !== "") onType?.();
						panels.setSearch(value);
					}}
				/>
				{search !== "" && <IconButton icon={X} label={labels.clearSearch} hasTooltip onClick={clear} />}
			</div>
			<datalist id={`${id}-options`}>
				{completeSearch(search, run.plan).map((option) => (
					<option key={option} value={option} />
				))}
			</datalist>
			{isSearchError(query) && (
				<span className="search-said" role="status">
					{query.message}
				</span>
			)}
		</search>
	);
}
