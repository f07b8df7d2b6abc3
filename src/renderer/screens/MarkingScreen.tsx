/** Marks the hand-ins of a class: a table of all, and the answer that waits for the teacher beside it. */
import { KeyRound, LoaderCircle } from "lucide-react";
import { type ReactElement, useEffect, useState } from "react";
import { assignmentLimits } from "../../shared/assignment/assignment.ts";
import type { CallReply } from "../../shared/contract/calls.ts";
import { useApp } from "../parts/context.ts";
import { NoticeRows } from "../parts/Notices.tsx";
import { PickButton } from "../parts/PickButton.tsx";
import { Scroll } from "../parts/Scroll.tsx";
import { TopBar } from "../parts/TopBar.tsx";
import { readFileText } from "../state/file-text.ts";
import { useStore } from "../state/store.ts";
import { strings } from "../strings.ts";
import { AnswerPanel } from "./marking/AnswerPanel.tsx";
import { MarkTable } from "./marking/MarkTable.tsx";

const says = strings.marking;

export function MarkingScreen(): ReactElement {
	const app = useApp();
	const { marking } = app;
	const state = useStore(marking.store, ({ opened }) => opened);
	useEffect(() => {
		const save = (): void => void marking.save();
		// While a page is left, it is too late to send anything.
		window.addEventListener("beforeunload", save);
		return () => {
			window.removeEventListener("beforeunload", save);
			save();
		};
	}, [marking]);
	const isIdle = state !== null && state.progress === null;
	useEffect(() => {
		// Another tab or process may have changed the marks or the key.
		const refresh = (): void => void app.attempt(marking.refresh());
		if (isIdle) window.addEventListener("focus", refresh);
		return () => window.removeEventListener("focus", refresh);
	}, [app, marking, isIdle]);
	const openKey = async ([file]: readonly File[]): Promise<void> => {
		// The refusal of an earlier file must not stay above the class of this one.
		for (const { id, tone } of app.state.notices) if (tone === "fault") app.messages.dismiss(id);
		if (file !== undefined) await app.attempt(readFileText(file, assignmentLimits.fileBytes).then((key) => marking.openKey(key)));
	};
	const add = (files: readonly File[]): void => void app.attempt(marking.add(files));
	const leave = (): void => {
		marking.close();
		app.goHome("teacher");
	};
	return (
		<div className="screen">
			<TopBar back={{ label: strings.teacher.title, onClick: leave }} title={says.title}>
				{state !== null && (
					<>
						<PickButton label={says.openFiles} pick={add} />
						<PickButton label={says.openFolder} isFolder pick={add} />
					</>
				)}
			</TopBar>
			<main className={state === null || state.records.files.length === 0 ? "marking is-empty" : "marking"} tabIndex={-1}>
				<div>
					<NoticeRows />
					{state !== null && <Warnings warnings={state.warnings} dismiss={() => marking.setWarnings([])} />}
					{state?.progress != null && (
						<p className="marking-progress" role="status">
							<LoaderCircle className="turning" aria-hidden="true" />{" "}
							{says[state.progress.kind === "reading" ? "reading" : "progress"](state.progress.done, state.progress.total)}
						</p>
					)}
				</div>
				{state === null ? (
					<div className="marking-begin">
						<p>{says.first}</p>
						<PickButton label={says.openKey} accept=".json" isSingle icon={KeyRound} pick={(files) => void openKey(files)} />
						<Begun />
					</div>
				) : state.records.files.length === 0 ? (
					state.progress === null && (
						<div className="marking-begin">
							<h2>{state.title}</h2>
							<p>{says.second}</p>
							<PickButton label={says.openFolder} isFolder pick={add} />
							<PickButton label={says.openFiles} pick={add} />
						</div>
					)
				) : (
					<>
						<MarkTable marking={marking} state={state} />
						<AnswerPanel marking={marking} state={state} />
					</>
				)}
			</main>
		</div>
	);
}

function Warnings({ warnings, dismiss }: { readonly warnings: readonly string[]; dismiss(): void }): ReactElement | null {
	if (warnings.length === 0) return null;
	return (
		<div className="marking-warnings" role="alert">
			<Scroll label={says.warnings} className="scroll">
				{warnings.map((warning) => (
					<p key={warning} className="marking-flag">
						{warning}
					</p>
				))}
			</Scroll>
			<button type="button" className="button quiet" onClick={dismiss}>
				{strings.app.close}
			</button>
		</div>
	);
}

/** Assignments that were marked before. */
function Begun(): ReactElement | null {
	const app = useApp();
	const [begun, setBegun] = useState<CallReply<"marking.list">["assignments"]>([]);
	useEffect(() => {
		void app.attempt(app.marking.begun()).then((found) => setBegun(found ?? []));
	}, [app]);
	if (begun.length === 0) return null;
	return (
		<>
			<p>{says.begun}</p>
			<ul className="rows">
				{begun.map(({ assignment, title }) => (
					<li key={assignment}>
						<button type="button" className="shelf-row" onClick={() => void app.attempt(app.marking.continue(assignment))}>
							{title}
						</button>
					</li>
				))}
			</ul>
		</>
	);
}
