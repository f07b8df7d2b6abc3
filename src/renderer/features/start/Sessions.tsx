/** The session library: newest first, searchable and operable by keyboard. */
import { type KeyboardEvent, type ReactElement, useState } from "react";
import { useCapability } from "../../parts/capabilities.ts";
import { useApp } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { HiddenSessionsHint } from "../learners/HiddenSessionsHint.tsx";
import { LibraryUsage } from "./LibraryUsage.tsx";
import { OpenFileButton } from "./OpenFileButton.tsx";
import { SessionRow } from "./SessionRow.tsx";
import { useSessionSearch } from "./use-session-search.ts";

const labels = strings.start;
const pageSize = 30;

/** Moves the focus between sessions with the up and down arrow keys. */
function moveFocus(event: KeyboardEvent): void {
	if (event.key !== "ArrowDown" && event.key !== "ArrowUp") return;
	const row = (event.target as HTMLElement).closest(".session");
	const next = event.key === "ArrowDown" ? row?.nextElementSibling : row?.previousElementSibling;
	const button = next?.querySelector<HTMLElement>(".session-open");
	if (!button) return;
	button.focus();
	event.preventDefault();
}

export function Sessions(): ReactElement {
	const app = useApp();
	const sessions = useStore(app.store, (state) => state.sessions);
	const hasStorage = useCapability("storage");
	const [search, setSearch] = useState("");
	const [visibleCount, setVisibleCount] = useState(pageSize);
	const { found, hasAnswer } = useSessionSearch(search);
	const matches = hasAnswer ? found : sessions.map((view) => ({ view, hit: { session: view.session } }));
	return (
		<section aria-labelledby="sessions-title">
			<div className="section-head">
				<h2 id="sessions-title">{labels.sessions}</h2>
				<p>{hasStorage ? labels.sessionsHint : strings.host.nothingSaved}</p>
			</div>
			<HiddenSessionsHint />
			<LibraryUsage />
			<input
				className="input"
				type="search"
				aria-label={labels.searchSessions}
				placeholder={labels.searchSessions}
				maxLength={100}
				value={search}
				onChange={(event) => setSearch(event.target.value)}
			/>
			<ul className="sessions" aria-label={labels.sessions} onKeyDown={moveFocus}>
				{matches.slice(0, visibleCount).map((match) => (
					<SessionRow key={match.view.session} {...match} />
				))}
			</ul>
			{matches.length > visibleCount && (
				<button type="button" className="button quiet" onClick={() => setVisibleCount(visibleCount + pageSize)}>
					{labels.moreSessions(matches.length - visibleCount)}
				</button>
			)}
			{matches.length > 0 && <p className="soft session-keys">{labels.sessionKeys}</p>}
			{sessions.length === 0 && <p className="soft">{labels.noSessions}</p>}
			<div className="drop">
				<p>{labels.dropHere}</p>
				<OpenFileButton />
			</div>
		</section>
	);
}
