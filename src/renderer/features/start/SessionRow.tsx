/** One row of the session library: thumbnail, status, and actions by menu or shortcut. */
import * as Menu from "@radix-ui/react-dropdown-menu";
import { Check, CirclePause, CirclePlay, CircleQuestionMark, MoreHorizontal, TriangleAlert } from "lucide-react";
import type { KeyboardEvent, ReactElement } from "react";
import type { SessionHit } from "../../../contract/session-calls.ts";
import { formatShortDuration } from "../../../shared/time-text.ts";
import type { AppController } from "../../app/app-controller.ts";
import { useApp } from "../../parts/context.ts";
import { NoWrapUnits } from "../../parts/NoWrapUnits.tsx";
import type { SessionView } from "../../state/contract-types.ts";
import { useStore } from "../../state/store.ts";
import { formatShortcut } from "../../strings/key-names.ts";
import { strings } from "../../strings.ts";
import { canAdvance } from "../run/state/commands/run-commands.ts";
import { Thumbnail } from "./Thumbnail.tsx";

async function saveCopy(app: AppController, session: string): Promise<void> {
	const { ticket } = await app.client.call("files.session", { session });
	await app.sessionFile.announceAttachments(session);
	await app.save(ticket);
}

const labels = strings.start;

interface SessionAction {
	readonly label: string;
	readonly key?: string;
	readonly perform: () => void;
}

function sessionActions(app: AppController, { session, content, problem }: SessionView): readonly SessionAction[] {
	const run = app.state.runs.find((candidate) => candidate.session === session && canAdvance(candidate));
	const canContinue = content !== null && problem === null && !content.finished && run === undefined;
	const refreshAfter = (operation: Promise<unknown>): void =>
		void app.attempt(operation).then(() => app.listings.refreshSessions());
	return [
		...(canContinue ? [{ label: labels.continue, perform: () => void app.continueSession(session) }] : []),
		...(run === undefined
			? []
			: [{ label: labels.endRunAction, perform: () => void app.endRun(run).then(() => app.listings.refreshRuns()) }]),
		{ label: labels.verify, perform: () => void app.jobs.verify(session) },
		{ label: labels.download, perform: () => void app.attempt(saveCopy(app, session)) },
		{ label: labels.rename, key: "F2", perform: () => app.openDialog({ kind: "rename", session }) },
		{
			label: labels.duplicate,
			key: "Ctrl D",
			perform: () => refreshAfter(app.client.call("sessions.duplicate", { session })),
		},
		{
			label: labels.trash,
			key: "Delete",
			perform: () =>
				refreshAfter(
					app.client.call("sessions.trash", { session }).then(({ lacksSystemTrash }) => {
						app.noteDrafts.moveSession(session, null);
						app.notify("note", lacksSystemTrash ? labels.trashedInLibrary(session) : labels.trashed(session));
					}),
				),
		},
	];
}

/** Formats a wall-clock time in the local time zone. */
export function formatDate(ms: number): string {
	return new Date(ms).toLocaleString("en", {
		month: "short",
		day: "numeric",
		hour: "2-digit",
		minute: "2-digit",
		hour12: false,
	});
}

/** The time and the thumbnail are those of the longest branch, which need not be the one that opens. */
function progressText({ branches, finished, untilUs }: NonNullable<SessionView["content"]>): string {
	if (branches > 1) return strings.startPage.longestBranch(branches, formatShortDuration(untilUs));
	return finished ? strings.startPage.complete : strings.startPage.stoppedAt(formatShortDuration(untilUs));
}

/** Opens a session at the note that the search has found, if any. */
export async function openFoundSession(app: AppController, { session, note }: SessionHit): Promise<void> {
	await app.openSession(session, note?.branch);
	const { current } = app.state;
	if (note === undefined || current?.state.run.session !== session) return;
	if (note.atUs !== null) current.seek(note.atUs);
	current.panels.setSide("notes");
}

/**
 * @param isShort show only that the run is live, or else the date and how far it got
 * @param hit why a search has found it
 */
export function SessionRow({
	view,
	isShort = false,
	hit = { session: view.session },
}: {
	readonly view: SessionView;
	readonly isShort?: boolean;
	readonly hit?: SessionHit;
}): ReactElement {
	const app = useApp();
	const { session, content, problem } = view;
	const mode = useStore(app.store, ({ runs }) => runs.find((run) => run.session === session && canAdvance(run))?.mode);
	const date = formatDate(view.viewedMs ?? view.changedMs);
	const actions = sessionActions(app, view);
	const onKey = (event: KeyboardEvent): void => {
		const key = event.ctrlKey || event.metaKey ? `Ctrl ${event.key.toUpperCase()}` : event.key;
		const action = actions.find((candidate) => candidate.key === key);
		if (action === undefined) return;
		event.preventDefault();
		event.stopPropagation();
		action.perform();
	};
	const { checksFailed: failed = 0, checksUndecided: undecided = 0 } = content ?? {};
	const isUnfinished = content?.finished === false && content.isEndless !== true && mode === undefined;
	const StatusIcon = failed > 0 ? TriangleAlert : undecided > 0 ? CircleQuestionMark : Check;
	const tone = failed > 0 ? "tone-bad" : undecided > 0 ? "tone-warning" : "tone-good";
	return (
		<li className="session">
			<button
				type="button"
				className="session-open"
				onClick={() => void openFoundSession(app, hit)}
				title={content !== null && content.branches > 1 ? strings.startPage.opensLastViewed : undefined}
				onKeyDown={onKey}
				aria-keyshortcuts="F2 Delete Control+D Meta+D"
			>
				<Thumbnail content={content} />
				<span className="session-text">
					<span className="session-name" title={isShort ? session : undefined}>
						{session}
					</span>
					{content === null ? (
						<span className="session-facts">
							<span className="tone-bad">{problem?.message}</span>
							{!isShort && <span>{strings.library.size(view.bytes)}</span>}
						</span>
					) : isShort ? (
						<span className="session-facts">
							{mode !== undefined && <LiveChip isPaused={mode === "paused"} />}
							{mode === undefined && (
								<span>
									<NoWrapUnits text={`${date}, ${progressText(content)}`} />
								</span>
							)}
						</span>
					) : (
						<span className="session-facts">
							{mode !== undefined && <LiveChip isPaused={mode === "paused"} />}
							{problem !== null ? (
								<span className="chip bad" title={problem.message}>
									{labels.incomplete}
								</span>
							) : (
								isUnfinished && <span className="chip warning">{labels.unfinished}</span>
							)}
							{content.isEndless && <span className="chip">{labels.freePlay}</span>}
							<span>{date}</span>
							<span>{strings.library.size(view.bytes)}</span>
							<span>{labels.events(content.events)}</span>
							<span>{content.branches > 1 ? progressText(content) : formatShortDuration(content.untilUs)}</span>
							{!content.isFromLesson && (failed > 0 || content.finished) && (
								<span className={`state ${tone}`}>
									<StatusIcon size={13} aria-hidden="true" />
									{labels.checkResults(failed, undecided)}
									{content.branches > 1 && failed + undecided > 0 && ` (${strings.run.branch(content.checksBranch)})`}
								</span>
							)}
						</span>
					)}
					{hit.fileName !== undefined && <Reason label={strings.startPage.savedAs} text={hit.fileName} />}
					{hit.note !== undefined && <Reason label={strings.startPage.note} text={hit.note.text} />}
				</span>
			</button>
			<SessionMenu session={session} actions={actions} />
		</li>
	);
}

function Reason({ label, text }: { readonly label: string; readonly text: string }): ReactElement {
	return (
		<small className="found-reason">
			{label} <bdi>{text}</bdi>
		</small>
	);
}

/** Status of the session's live run, with the same labels as the list of runs. */
function LiveChip({ isPaused }: { readonly isPaused: boolean }): ReactElement {
	const Icon = isPaused ? CirclePause : CirclePlay;
	return (
		<span className="chip accent">
			<Icon size={13} aria-hidden="true" /> {isPaused ? labels.paused : labels.running}
		</span>
	);
}

function SessionMenu({
	session,
	actions,
}: {
	readonly session: string;
	readonly actions: readonly SessionAction[];
}): ReactElement {
	return (
		<Menu.Root modal={false}>
			<Menu.Trigger className="button quiet icon" aria-label={labels.actions(session)}>
				<MoreHorizontal size={18} aria-hidden="true" />
			</Menu.Trigger>
			<Menu.Portal>
				<Menu.Content className="menu" align="end">
					{actions.map(({ label, key, perform }) => (
						<Menu.Item key={label} className="menu-item" onSelect={perform}>
							{label}
							{key !== undefined && <kbd>{formatShortcut(key)}</kbd>}
						</Menu.Item>
					))}
				</Menu.Content>
			</Menu.Portal>
		</Menu.Root>
	);
}
