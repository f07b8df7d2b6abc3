/** Shows the manual beside the screen, which stays usable, as does an open dialog. Loaded on demand. */

import { ArrowLeft, List, Maximize2, X } from "lucide-react";
import { type KeyboardEvent, type ReactElement, useEffect, useLayoutEffect, useMemo, useRef, useState } from "react";
import { createPortal } from "react-dom";
import { useApp } from "../../parts/context.ts";
import { enterHelp, leaveHelp } from "../../parts/focus.ts";
import { IconButton } from "../../parts/IconButton.tsx";
import { Scroll } from "../../parts/Scroll.tsx";
import { scrollIntoView } from "../../parts/scroll-into-view.ts";
import { type AppState, type HelpRequest, helpStorageKeys } from "../../shell/app-state.ts";
import { readStored, writeStored } from "../../state/session-storage.ts";
import { Store, useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { showsDesign } from "../lessons/state/step-view.ts";
import { ManualPage } from "./ManualPage.tsx";
import { contentsPage, type Manual, pageOf, sectionsOf } from "./manual.ts";
import { readEmbeddedText, readManual } from "./manual-files.ts";
import { createSearch } from "./search.ts";
import { keepsPlace, screenPages, type Visit } from "./visits.ts";
import "../run/panels/guide/guide.css";
import "./help.css";

const labels = strings.help;

/** Outlives the panel and a reload. `screenPage` is that of the screen on which Help was last opened. */
const reader = new Store<{ visits: readonly Visit[]; screenPage: string }>({ visits: [], screenPage: "" });
reader.set(JSON.parse(readStored(helpStorageKeys.reader) ?? "{}"));
const storeReader = (): void => writeStored(helpStorageKeys.reader, JSON.stringify(reader.get()));
reader.subscribe(storeReader);
const go = (visit: Visit): void => reader.set({ visits: [...reader.get().visits, visit] });

function findScreenPage({ workbenchRun, lesson, isExploring, current, page }: AppState): string {
	if (workbenchRun !== null) return screenPages.workbench;
	if (lesson !== null && !isExploring) return showsDesign(lesson.state.step) ? screenPages.design : screenPages.lesson;
	return current === null ? screenPages[page] : screenPages.run;
}

let loadedManual: Manual | undefined;

export function HelpPanel({ request }: { readonly request: HelpRequest }): ReactElement | null {
	const app = useApp();
	const [manual, setManual] = useState(loadedManual);
	useEffect(() => {
		const load = async (): Promise<Manual> => (loadedManual ??= await readManual());
		if (app.state.help === request) void app.attempt(load()).then(setManual);
	}, [app, request]);
	return manual === undefined ? null : <Panel manual={manual} request={request} />;
}

/** Other packages have the licences as a file beside the program. */
function Licences(): ReactElement | null {
	const text = useMemo(() => readEmbeddedText("THIRD-PARTY-NOTICES.txt"), []);
	if (text === undefined) return null;
	return (
		<details className="help-licences">
			<summary>{strings.host.licences}</summary>
			{text}
		</details>
	);
}

function Panel({ manual, request }: { readonly manual: Manual; readonly request: HelpRequest }): ReactElement {
	const app = useApp();
	const visits = useStore(reader, (state) => state.visits);
	const visit = visits.at(-1) ?? { target: contentsPage };
	const { target, query = "" } = visit;
	const hasDialog = useStore(app.store, (state) => state.dialog !== null);
	const [isWide, setWide] = useState(false);
	const body = useRef<HTMLElement>(null);
	const search = useMemo(() => createSearch(manual), [manual]);
	const results = useMemo(() => search(query), [search, query]);
	useEffect(() => {
		writeStored(helpStorageKeys.isOpen, "true");
		return () => writeStored(helpStorageKeys.isOpen, null);
	}, []);
	useLayoutEffect(() => {
		if (request.isRestored) return;
		const { visits, screenPage: last } = reader.get();
		const now = findScreenPage(app.state);
		const previous = visits.at(-1);
		const stays = previous !== undefined && keepsPlace(previous, { last, now });
		if (request.target !== undefined || !stays) go({ target: request.target ?? now });
		reader.set({ screenPage: now });
	}, [app, request]);
	useLayoutEffect(() => reveal(body.current as HTMLElement, manual, visit), [manual, visit]);
	useEffect(() => {
		if (!request.isRestored) enterHelp(body.current as HTMLElement);
	}, [request]);
	const follow = (target: string, passage = ""): void => {
		go({ target, passage });
		body.current?.focus();
	};
	const back = (): void => {
		reader.set({ visits: visits.slice(0, -1) });
		body.current?.focus();
	};
	const setQuery = (typed: string): void => {
		reader.set({ visits: query === "" ? visits : visits.slice(0, -1) });
		if (typed !== "") go({ target, query: typed });
	};
	const close = (): void => {
		app.store.set({ help: null });
		requestAnimationFrame(leaveHelp);
	};
	const showKeys = (): void => {
		setWide(false);
		app.openDialog({ kind: "keys" });
	};
	const onKeyDown = (event: KeyboardEvent): void => {
		// Keeps the keys from the screen's shortcuts.
		event.stopPropagation();
		if (event.key !== "Escape" && event.key !== "F1") return;
		event.preventDefault();
		if (event.key === "F1" && !isWide) leaveHelp();
		else close();
	};
	return createPortal(
		// A dialog traps the focus through events on the document, and hides all but live regions from screen readers.
		<aside
			className={isWide ? "help is-wide" : "help"}
			aria-label={labels.title}
			aria-live="off"
			onKeyDown={onKeyDown}
			onFocus={(event) => event.stopPropagation()}
			onBlur={(event) => event.stopPropagation()}
		>
			<div className="help-bar">
				<IconButton icon={ArrowLeft} label={labels.back} hasTooltip disabled={visits.length < 2} onClick={back} />
				<IconButton icon={List} label={labels.contents} hasTooltip onClick={() => follow(contentsPage)} />
				<input
					type="search"
					className="input"
					aria-label={labels.search}
					placeholder={labels.search}
					value={query}
					onChange={(event) => setQuery(event.target.value)}
					onKeyDown={({ key }) => key === "Enter" && results[0] && follow(results[0].target, results[0].passage)}
				/>
				<IconButton
					icon={Maximize2}
					label={labels.widen}
					hasTooltip
					aria-pressed={isWide}
					onClick={() => setWide(!isWide)}
				/>
				<IconButton icon={X} label={labels.close} hasTooltip onClick={close} />
			</div>
			<Scroll ref={body} className="scroll guide" label={labels.page}>
				<p role="status">{query === "" ? "" : labels.results(results.length)}</p>
				{query === "" && <ManualPage key={pageOf(target)} manual={manual} page={pageOf(target)} onFollow={follow} />}
				{query === "" && pageOf(target) === contentsPage && <Licences />}
				{results.map(({ target, pageTitle, heading, passage, excerpt }) => (
					<button key={target} type="button" className="help-result" onClick={() => follow(target, passage)}>
						<strong>{heading === pageTitle ? heading : `${pageTitle} › ${heading}`}</strong> {excerpt}
					</button>
				))}
			</Scroll>
			<div className="help-bar">
				<button type="button" className="button quiet" onClick={() => follow(findScreenPage(app.state))}>
					{labels.thisScreen}
				</button>
				<button type="button" className="button quiet" disabled={hasDialog} onClick={showKeys}>
					{strings.keys.title}
				</button>
			</div>
		</aside>,
		document.body,
	);
}

/** Scrolls to the visit's place, marks its passage and records further scrolling. */
function reveal(body: HTMLElement, manual: Manual, visit: Visit): () => void {
	const index = sectionsOf(manual, pageOf(visit.target)).findIndex(({ target }) => target === visit.target);
	const heading = body.querySelectorAll("h2, h3, h4, h5, h6")[index];
	const letters = (text: string | null): string => text?.replaceAll(/[\s·]/g, "") ?? "";
	const blocks = [...body.querySelectorAll("h2, h3, h4, h5, h6, p, li, tr, pre")];
	const following = heading === undefined || !visit.passage ? [] : blocks.slice(blocks.indexOf(heading) + 1);
	const found = following.find((block) => letters(block.textContent).startsWith(letters(visit.passage ?? "")));
	found?.classList.add("is-found");
	body.scrollTop = visit.scrollTop ?? 0;
	if (visit.scrollTop === undefined) {
		scrollIntoView(heading, "start");
		scrollIntoView(found);
	}
	body.onscroll = () => {
		visit.scrollTop = body.scrollTop;
		storeReader();
	};
	return () => found?.classList.remove("is-found");
}
