/** The start page's search field, and the list that replaces the lesson path while it shows results or one kind. */
import {
	BookOpen,
	Check,
	Clock,
	Code,
	DraftingCompass,
	FlaskConical,
	ListChecks,
	Search,
	Siren,
	X,
} from "lucide-react";
import { type KeyboardEvent, type ReactElement, type ReactNode, useEffect, useRef, useState } from "react";
import { correctQuery, type SearchHit, searchItems } from "../../../shared/text/keyword-search.ts";
import type { AppController } from "../../app/app-controller.ts";
import { useApp } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { clockTool } from "../run/state/commands/tool.ts";
import { openFoundSession, SessionRow } from "./SessionRow.tsx";
import { findClosedItem } from "./state/course-path.ts";
import { type Entry, listEntries } from "./state/finder.ts";
import { lessonStatus } from "./state/lesson-status.ts";
import { type FoundSession, useSessionSearch } from "./use-session-search.ts";

const labels = strings.startPage;

export const entryIcons = {
	lesson: BookOpen,
	exercise: Code,
	design: DraftingCompass,
	practice: ListChecks,
	lab: FlaskConical,
	outage: Siren,
	tool: Clock,
};

export type ListKind = keyof typeof labels.lists;
/** With neither a query nor a list, the page shows the path. */
export interface Filter {
	readonly query: string;
	readonly list?: ListKind;
}
export const noFilter: Filter = { query: "" };

async function openClockTool(app: AppController, lab: string): Promise<void> {
	const run = await app.freePlay.openCard(lab);
	if (run !== undefined && app.state.current?.id === run.id) app.state.current.selection.arm(clockTool);
}

function openEntry(app: AppController, { kind, id, lesson }: Entry): void {
	const outage = kind === "outage" ? app.state.labs.find((lab) => lab.id === id) : undefined;
	if (lesson !== undefined) app.lessons.choose(id, kind === "practice" ? "extra" : "required");
	else if (kind === "tool") void openClockTool(app, id);
	else void (outage === undefined ? app.freePlay.openCard(id) : app.watchOutage(outage));
}

const listOpenEntries = (app: AppController): readonly Entry[] =>
	listEntries(app.state, (item) => findClosedItem(app, item) === undefined);

function findHits(app: AppController, { query, list }: Filter): readonly SearchHit<Entry>[] | undefined {
	if (list === undefined && query.trim() === "") return undefined;
	const entries = listOpenEntries(app);
	if (list === undefined) return searchItems(entries, query);
	return entries.filter(({ kind }) => kind === list).map((item) => ({ item, reason: undefined }));
}

interface FinderProps {
	readonly filter: Filter;
	onFilter(filter: Filter): void;
	/** Shown without a filter. */
	readonly children: ReactNode;
}

export function Finder({ filter, onFilter, children }: FinderProps): ReactElement {
	const app = useApp();
	// The results depend on these listings, and on the learner.
	useStore(app.store, (state) => state.lessons);
	useStore(app.store, (state) => state.labs);
	useStore(app.store, (state) => state.courses);
	useStore(app.learners.store, (state) => state.current);
	const hits = findHits(app, filter);
	const { found, isSearching } = useSessionSearch(filter.query);
	const count = (hits?.length ?? 0) + found.length;
	const summary = count === 0 && isSearching ? labels.searching : labels.found(count);
	const firstCount = found.length > 0 ? resultsAboveSessions : (hits?.length ?? 0);
	const openFirst = (): void => {
		if (hits?.[0] !== undefined) openEntry(app, hits[0].item);
		else if (found[0] !== undefined && !isSearching) void openFoundSession(app, found[0].hit);
	};
	const correction =
		hits?.length === 0 && found.length === 0 ? correctQuery(listOpenEntries(app), filter.query) : undefined;
	const fieldRef = useRef<HTMLInputElement>(null);
	const resultsRef = useRef<HTMLElement>(null);
	useEffect(() => {
		if (filter.list !== undefined) resultsRef.current?.querySelector("h1")?.focus();
	}, [filter]);
	const searchFor = (query: string): void => {
		onFilter({ query });
		fieldRef.current?.focus();
	};
	const onKeyDown = (event: KeyboardEvent): void => {
		if (hits === undefined || event.nativeEvent.isComposing) return;
		// A session's menu has keys of its own.
		if ((event.target as HTMLElement).closest("[role=menu], [aria-haspopup]") !== null) return;
		const rows = resultsRef.current?.querySelectorAll<HTMLElement>("li > button:first-child") ?? [];
		const stops = [fieldRef.current, ...rows];
		const index = Math.max(0, stops.indexOf(event.target as HTMLElement));
		if (event.key === "Escape") searchFor("");
		else if (event.key === "ArrowDown") stops[index + 1]?.focus();
		else if (event.key === "ArrowUp") stops[index - 1]?.focus();
		else if (event.key === "Enter" && event.target === fieldRef.current) openFirst();
		else return;
		event.preventDefault();
		event.stopPropagation();
	};
	const { title, about } =
		filter.list === undefined ? { title: labels.results, about: summary } : labels.lists[filter.list];
	return (
		<>
			<div className="start-intro">
				<p>{labels.about}</p>
				<search>
					<input
						ref={fieldRef}
						className="input"
						type="search"
						aria-label={labels.search}
						placeholder={labels.search}
						maxLength={100}
						value={filter.query}
						onChange={({ target }) => onFilter({ query: target.value })}
						onKeyDown={onKeyDown}
					/>
					<p className="hidden-visually" role="status">
						{hits !== undefined && summary}
					</p>
				</search>
			</div>
			{hits === undefined ? (
				children
			) : (
				<nav ref={resultsRef} className="found" aria-label={title} onKeyDown={onKeyDown}>
					<div className="chapter-head">
						<h1 tabIndex={-1}>{title}</h1>
						<button type="button" className="button quiet" onClick={() => searchFor("")}>
							<X aria-hidden="true" /> {labels.showPath}
						</button>
					</div>
					<p className="soft">{about}</p>
					{correction !== undefined && (
						<ul className="rows">
							<li>
								<button type="button" className="shelf-row" onClick={() => searchFor(correction)}>
									<Search aria-hidden="true" /> <strong>{labels.didYouMean(correction)}</strong>
								</button>
							</li>
						</ul>
					)}
					<ResultRows hits={hits.slice(0, firstCount)} />
					{found.length > 0 && <FoundSessions found={found} />}
					{hits.length > firstCount && <h2>{labels.otherResults}</h2>}
					<ResultRows hits={hits.slice(firstCount)} />
				</nav>
			)}
		</>
	);
}

/** Sessions arrive later, so the best of the other results come first. These few still leave the sessions in view. */
const resultsAboveSessions = 2;
const sessionsPageSize = 5;

function ResultRows({ hits }: { readonly hits: readonly SearchHit<Entry>[] }): ReactElement | null {
	if (hits.length === 0) return null;
	return (
		<ul className="rows">
			{hits.map((hit) => (
				<ResultRow key={`${hit.item.kind} ${hit.item.id}`} {...hit} />
			))}
		</ul>
	);
}

function FoundSessions({ found }: { readonly found: readonly FoundSession[] }): ReactElement {
	const [visibleCount, setVisibleCount] = useState(sessionsPageSize);
	return (
		<>
			<h2>{strings.start.sessions}</h2>
			<ul className="rows">
				{found.slice(0, visibleCount).map((match) => (
					<SessionRow key={match.view.session} {...match} isShort />
				))}
				{found.length > visibleCount && (
					<li>
						<button
							type="button"
							className="shelf-row"
							onClick={() => setVisibleCount(visibleCount + sessionsPageSize)}
						>
							{strings.start.moreSessions(found.length - visibleCount)}
						</button>
					</li>
				)}
			</ul>
		</>
	);
}

function ResultRow({ item, reason }: SearchHit<Entry>): ReactElement {
	const app = useApp();
	const { kind, id, title, summary, position, lesson, isOwn } = item;
	const progress = lesson === undefined || kind === "practice" ? undefined : app.learners.progressOf(id);
	const Icon = entryIcons[kind];
	const facts = [
		kind === "lesson" ? labels.lesson(position) : labels.kinds[kind],
		kind !== "lesson" && position > 0 && labels.afterLesson(position),
		lesson !== undefined && progress !== undefined && lessonStatus(progress, lesson),
		isOwn && strings.building.inLibrary,
	];
	return (
		<li>
			<button type="button" className="shelf-row" onClick={() => openEntry(app, item)}>
				{progress?.isDone ? <Check className="tone-good" aria-hidden="true" /> : <Icon aria-hidden="true" />}
				<span>
					<strong>{title}</strong> <small>{facts.filter(Boolean).join(" · ")}</small> <span>{summary}</span>{" "}
					{reason !== undefined && <small className="found-reason">{labels.reasons[reason.field](reason.text)}</small>}
				</span>
			</button>
		</li>
	);
}
