/**
 * Renders notices without covering content: the latest brief one in a toolbar, the others in rows of their own, and
 * those raised during a dialog inside it.
 */
import { X } from "lucide-react";
import { type KeyboardEvent, type ReactElement, useRef } from "react";
import { isBrief, type Notice, withoutDialogNotices } from "../state/notices.ts";
import { useStore } from "../state/store.ts";
import { strings } from "../strings.ts";
import { useApp } from "./context.ts";
import { focusWorkplace, isFocusLost } from "./focus.ts";
import { Jobs } from "./Jobs.tsx";
import { ManualButton } from "./ManualButton.tsx";
import { OpeningRows } from "./OpeningRows.tsx";
import { OwnLabRows } from "./OwnLabRows.tsx";
import { SeedTestRow } from "./SeedTestProgress.tsx";

/** The latest brief notice, with a button that expands the earlier ones. */
export function NoteLine(): ReactElement {
	const app = useApp();
	const notices = useStore(app.store, (state) => state.notices);
	const isOpen = useStore(app.store, (state) => state.areNotesOpen);
	const notes = notices.filter(isBrief);
	const last = notes.at(-1);
	const moreLabel = strings.app.earlierNotes(notes.length - 1);
	return (
		<div className="note-line">
			{notes.length > 1 && (
				<button
					type="button"
					className="button quiet note-more"
					aria-expanded={isOpen}
					aria-label={moreLabel}
					title={moreLabel}
					onClick={() => app.messages.setNotesOpen(!isOpen)}
				>
					+{notes.length - 1}
				</button>
			)}
			<div className="notices" role="status">
				{last !== undefined && <NoticeRow key={last.id} notice={last} />}
			</div>
		</div>
	);
}

/** Persistent notices, user lab banners and jobs. Takes no space when empty. */
export function NoticeRows(): ReactElement {
	const app = useApp();
	const notices = useStore(app.store, (state) => state.notices);
	const isOpen = useStore(app.store, (state) => state.areNotesOpen);
	const last = notices.findLast(isBrief);
	return (
		<div className="told-rows">
			<div className="notices" role="status">
				{withoutDialogNotices(notices).map((notice) =>
					isBrief(notice) && (!isOpen || notice === last) ? null : <NoticeRow key={notice.id} notice={notice} />,
				)}
			</div>
			<OwnLabRows />
			<SeedTestRow />
			<OpeningRows />
			<Jobs />
		</div>
	);
}

/** Notices raised since the dialog opened, because the page behind it is inert. */
export function DialogNotices(): ReactElement {
	const notices = useStore(useApp().store, (state) => state.notices);
	const lastIdAtOpen = useRef(notices.at(-1)?.id ?? 0);
	const newNotices = notices.filter(({ id }) => id > lastIdAtOpen.current);
	return (
		<div className={newNotices.length === 0 ? "hidden-visually" : "told-rows in-dialog notices"} role="status">
			{newNotices.map((notice) => (
				<NoticeRow key={notice.id} notice={notice} />
			))}
		</div>
	);
}

function NoticeRow({ notice }: { readonly notice: Notice }): ReactElement {
	const { id, tone, text, kept, advice, action, manualPage } = notice;
	const app = useApp();
	const dismiss = (): void => {
		app.messages.dismiss(id);
		// The focused button is gone. Dialogs restore the focus themselves.
		requestAnimationFrame(() => isFocusLost() && focusWorkplace());
	};
	const onKeyDown = (event: KeyboardEvent): void => {
		if (event.key !== "Escape" || (event.target as HTMLElement).closest("[role=dialog]") !== null) return;
		event.preventDefault();
		event.stopPropagation();
		dismiss();
	};
	return (
		// biome-ignore lint/a11y/noStaticElementInteractions: Escape is a shortcut for the dismiss button
		<div className={`notice ${tone}`} onKeyDown={onKeyDown}>
			<div>
				<p>{text}</p>
				{(kept !== "" || advice !== "") && <p>{[kept, advice].filter((part) => part !== "").join(" ")}</p>}
				{manualPage !== undefined && <ManualButton page={manualPage} />}
				{action !== undefined && (
					<button
						type="button"
						className="button notice-action"
						onClick={() => {
							dismiss();
							action.perform();
						}}
					>
						{action.label}
					</button>
				)}
			</div>
			<button type="button" className="button quiet icon" aria-label={strings.app.dismiss} onClick={dismiss}>
				<X size={15} aria-hidden="true" />
			</button>
		</div>
	);
}
