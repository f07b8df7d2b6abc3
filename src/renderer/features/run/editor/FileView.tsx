/** The tab with the editor of one file on the one computer. */
import { type ReactElement, useEffect, useRef } from "react";
import { routeTaken } from "../../../../os/shell/fact-names.ts";
import { selectFacts } from "../../../../shared/view/members.ts";
import { useApp, useRun } from "../../../parts/context.ts";
import { isFocusLost } from "../../../parts/focus.ts";
import { useEditorKey } from "../../../state/editor-keys.ts";
import { useStore } from "../../../state/store.ts";
import { formatShortcut } from "../../../strings/key-names.ts";
import { strings } from "../../../strings.ts";
import { useRunFacts } from "../../../views/drawing/use-run-facts.ts";
import { NoticeRow } from "../../workbench/NoticeRow.tsx";
import { TabRowMenu } from "../actions/TabRowMenu.tsx";
import { unfoldTerminal } from "../frame/use-prompt-focus.ts";
import { isModified, type OpenFile, type OpenFileState } from "../state/editor/open-file.ts";
import { isMissing } from "./editor-files.ts";
import { mountFileView } from "./file-code-view.ts";
import { canSave, saveFile } from "./save-file.ts";

const labels = strings.fileEditor;
const routeFacts = [routeTaken];

interface FileProps {
	readonly file: OpenFile;
}

export function FileView({ path }: { readonly path: string }): ReactElement | null {
	const { editor } = useRun();
	const file = useStore(editor.store, () => editor.find(path));
	return file === undefined ? null : <Editor file={file} />;
}

function Editor({ file }: FileProps): ReactElement {
	const absence = useStore(file.store, (state) =>
		typeof state.shown === "string" && !isModified(state) ? state.shown : null,
	);
	useSaveKey(file);
	useClusterForTasks();
	return (
		<section className="file-view" aria-label={labels.label(file.path)}>
			<TabRowMenu>{absence === null && <SaveControls file={file} />}</TabRowMenu>
			<div className="file-notices" role="alert">
				<Notice file={file} />
			</div>
			{absence === null ? (
				<Code file={file} />
			) : (
				<p className="file-absent soft">{absence === "unopened" && labels.unopened(file.path)}</p>
			)}
			<p className="file-keys soft">
				<span>
					<kbd>{formatShortcut("Ctrl S")}</kbd> {labels.saveKey}
				</span>
				<span>
					<kbd>{formatShortcut("Esc")}</kbd> {labels.escapeKey}
				</span>
			</p>
		</section>
	);
}

const requestFocus = (file: OpenFile): void =>
	file.store.set({ cursorRequest: file.state.cursorRequest ?? { line: undefined } });

function Code({ file }: FileProps): ReactElement {
	const run = useRun();
	const hostRef = useRef<HTMLDivElement>(null);
	useEffect(() => {
		if (hostRef.current === null) return;
		const onEscape = (): void => {
			unfoldTerminal(run);
			run.terminal.open();
		};
		const unmount = mountFileView(hostRef.current, file, { onEscape });
		// After a click on the tab, or in a new branch, the next letters must not be shortcuts. A click focuses the tab first.
		const frame = requestAnimationFrame(() => {
			const { isActive, isPointerLed } = run.terminal.store.get();
			const isOnTab = document.activeElement?.matches("[role=tab]") === true;
			if ((isPointerLed && isOnTab) || (!isActive && (isPointerLed || isFocusLost()))) requestFocus(file);
		});
		return () => {
			cancelAnimationFrame(frame);
			unmount();
		};
	}, [run, file]);
	useEffect(() => {
		const listening = new AbortController();
		// An active terminal would take the focus back.
		const release = (): void => run.terminal.setActive(false);
		if (document.activeElement === hostRef.current) release();
		hostRef.current?.addEventListener("focusin", release, { signal: listening.signal });
		return () => listening.abort();
	}, [run]);
	return <div className="file-code" ref={hostRef} />;
}

function statusOf(state: OpenFileState): string {
	if (state.pending !== null) return labels.saving;
	if (isModified(state)) return labels.unsaved;
	return isMissing(state.base) ? labels.missing : labels.saved;
}

function SaveControls({ file }: FileProps): ReactElement {
	const run = useRun();
	const status = useStore(file.store, statusOf);
	const isEnabled = useStore(file.store, canSave);
	const save = (): void => {
		requestFocus(file);
		void saveFile(run, file);
	};
	return (
		<>
			<span className="file-status soft" role="status">
				{status}
			</span>
			<button
				type="button"
				className={isEnabled ? "button primary" : "button"}
				aria-disabled={!isEnabled}
				onClick={save}
			>
				{labels.save}
			</button>
		</>
	);
}

function Notice({ file }: FileProps): ReactElement | null {
	const run = useRun();
	const notice = useStore(file.store, (state) => state.notice);
	const answer = (perform: () => unknown) => (): void => {
		perform();
		requestFocus(file);
	};
	const dismiss = answer(() => file.store.set({ notice: null }));
	switch (notice?.kind) {
		case undefined:
			return null;
		case "conflict": {
			const buttons = {
				[labels.replace]: answer(() => saveFile(run, file, notice.version)),
				[labels.takeOther]: answer(() => file.takeShown()),
				[strings.app.cancel]: dismiss,
			};
			return (
				<NoticeRow tone="warning" buttons={buttons}>
					<p>{labels.conflict(file.path, isMissing(notice))}</p>
				</NoticeRow>
			);
		}
		case "failed":
			return (
				<NoticeRow tone="fault" buttons={{ [strings.app.dismiss]: dismiss }}>
					<p>{labels.failed(file.path)}</p>
					<p className="soft">{notice.reason}</p>
				</NoticeRow>
			);
		case "closing":
			return (
				<NoticeRow
					tone="warning"
					buttons={{ [labels.discard]: () => run.editor.discard(file.path), [labels.keepEditing]: dismiss }}
				>
					<p>{labels.closing(file.path)}</p>
				</NoticeRow>
			);
	}
}

function useSaveKey(file: OpenFile): void {
	const app = useApp();
	const run = useRun();
	useEditorKey("save");
	useEffect(() => {
		const onKey = (event: KeyboardEvent): void => {
			const hasCtrl = (event.ctrlKey || event.metaKey) && !event.altKey && !event.shiftKey;
			if (!hasCtrl || event.key.toLowerCase() !== "s" || app.state.dialog !== null) return;
			event.preventDefault();
			void saveFile(run, file);
		};
		// Captured, so that the run screen, where this key saves the session, sees that it was handled.
		window.addEventListener("keydown", onKey, true);
		return () => window.removeEventListener("keydown", onKey, true);
	}, [app, run, file]);
}

/** Selects Cluster when a line starts tasks, unless the user is typing in the editor. */
function useClusterForTasks(): void {
	const run = useRun();
	const seenUs = useRef(run.state.run.virtualUs);
	const routes = selectFacts({ facts: useRunFacts(run, routeFacts), nameOf: () => routeTaken }, routeTaken);
	const startedUs = routes.findLast(({ value }) => value.kind === "tasks")?.atUs ?? 0;
	useEffect(() => {
		if (startedUs <= seenUs.current) return;
		seenUs.current = startedUs;
		if (run.state.cursorUs === null && document.activeElement?.closest(".file-view") === null) run.panels.showCluster();
	}, [run, startedUs]);
}
