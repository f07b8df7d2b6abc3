/** The lab editor: palette, plan, forms and the lab file, which all show and change one text. */
import * as Menu from "@radix-ui/react-dropdown-menu";
import { ChevronDown, Code, Play, Redo2, Save, Undo2 } from "lucide-react";
import type { ReactElement } from "react";
import type { AppController } from "../../app/app-controller.ts";
import { useApp } from "../../parts/context.ts";
import { IconButton } from "../../parts/IconButton.tsx";
import { NoticeRows } from "../../parts/Notices.tsx";
import { TopBar } from "../../parts/TopBar.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { Workbench } from "../workbench/Workbench.tsx";
import { EditingContext, useEditingState } from "./context.ts";
import { MakeTaskDialog } from "./design-task/MakeTaskDialog.tsx";
import { Palette } from "./Palette.tsx";
import { PlanPane } from "./PlanPane.tsx";
import { SettingsPane } from "./SettingsPane.tsx";
import { FaultForm } from "./scenario/FaultForm.tsx";
import { ScenarioTrack } from "./scenario/ScenarioTrack.tsx";
import { useEditorShortcuts } from "./shortcuts.ts";
import { isError, labTitle } from "./state/editing-state.ts";
import type { EditorController } from "./state/editor-controller.ts";
import { TextPane } from "./TextPane.tsx";
import "./editor.css";

const labels = strings.editor;

interface EditorProps {
	readonly editor: EditorController;
}

export function EditorScreen({ editor }: EditorProps): ReactElement {
	const code = useStore(editor.store, (state) => state.code);
	if (code === null) return <LabScreen editor={editor} />;
	return (
		<div className="screen editor">
			<TopBar back={{ label: labels.toLab, onClick: () => editor.closeProgram() }} title={code.title} />
			<div>
				<NoticeRows />
				<Conflict editor={editor} />
			</div>
			<main className="editor-program" tabIndex={-1}>
				<Workbench source={code} />
			</main>
		</div>
	);
}

function LabScreen({ editor }: EditorProps): ReactElement {
	const app = useApp();
	const status = useStore(editor.store, ({ hasFile, hasUnsavedChanges }) =>
		hasUnsavedChanges ? "unsaved" : hasFile ? "saved" : "fresh",
	);
	useEditorShortcuts({ editing: editor.editing, save: () => editor.save(), run: () => app.editors.run() });
	return (
		<EditingContext value={editor.editing}>
			<div className="screen editor">
				<Header editor={editor} />
				<div>
					<NoticeRows />
					<Conflict editor={editor} />
				</div>
				<main className="editor-body" tabIndex={-1}>
					<Palette />
					<div className="editor-middle">
						<PlanPane />
						<div className="editor-track">
							<ScenarioTrack />
						</div>
					</div>
					<div className="editor-side">
						<FaultForm>
							<SettingsPane />
						</FaultForm>
						<TextPane>
							<span className="soft">{labels.status[status]}</span>
						</TextPane>
					</div>
				</main>
			</div>
			<MakeTaskDialog />
		</EditingContext>
	);
}

/** The dialog needs a valid lab, and the last edit may not have been checked yet. */
async function makeTask(app: AppController, editor: EditorController): Promise<void> {
	const { text } = editor.editing.state;
	if ((await editor.runRequest()) === undefined) app.notify("note", strings.makeTask.finishFirst);
	else if (text === editor.editing.state.text) app.openDialog({ kind: "makeTask" });
}

function Header({ editor }: EditorProps): ReactElement {
	const app = useApp();
	const { document } = editor.editing;
	const title = useEditingState(labTitle) || labels.untitled;
	const canUndo = useEditingState((state) => state.canUndo);
	const canRedo = useEditingState((state) => state.canRedo);
	const hasPrograms = useStore(editor.store, (state) => state.hasPrograms);
	const errorCount = useEditingState(({ problems }) => problems.filter(isError).length);
	const isUnfinished = useEditingState(({ unfinished }) => unfinished.length > 0);
	const canRun = errorCount === 0 && !isUnfinished;
	// Measure takes its lab from a run.
	const measure = async (): Promise<void> => {
		if (await app.editors.run({ startPaused: true })) app.openDialog({ kind: "measure" });
	};
	return (
		<TopBar back={{ label: labels.back, onClick: () => app.goHome("build") }} title={title}>
			<button
				type="button"
				className="button quiet"
				aria-disabled={!canUndo}
				title={labels.withKey(labels.undo, "Z")}
				onClick={() => document.undo()}
			>
				<Undo2 aria-hidden="true" /> <span className="word">{labels.undo}</span>
			</button>
			<IconButton
				icon={Redo2}
				label={labels.redo}
				aria-disabled={!canRedo}
				title={labels.withKey(labels.redo, "Y")}
				onClick={() => document.redo()}
			/>
			<SaveButtons editor={editor} />
			{hasPrograms && (
				<button type="button" className="button" onClick={() => void editor.openProgram()}>
					<Code aria-hidden="true" /> {labels.editProgram}
				</button>
			)}
			{canRun && !hasPrograms && (
				<button type="button" className="button quiet make-task-button" onClick={() => void makeTask(app, editor)}>
					{strings.makeTask.open}
				</button>
			)}
			{canRun && (
				<button type="button" className="button quiet" onClick={() => void measure()}>
					{strings.measure.title}…
				</button>
			)}
			<button
				type="button"
				className={canRun ? "button primary" : "button"}
				aria-disabled={!canRun}
				aria-describedby={canRun ? undefined : "editor-run-hint editor-advice"}
				title={labels.withKey(labels.run, "Enter")}
				onClick={() => void app.editors.run()}
			>
				<Play aria-hidden="true" /> {labels.run}
			</button>
			{!canRun && (
				<span id="editor-run-hint" className={errorCount > 0 ? "editor-run-hint tone-bad" : "editor-run-hint soft"}>
					{errorCount > 0 ? labels.correctFirst(errorCount) : labels.notReady}
				</span>
			)}
		</TopBar>
	);
}

function SaveButtons({ editor }: EditorProps): ReactElement {
	const app = useApp();
	const exportFile = async (): Promise<void> => {
		const ticket = await editor.export();
		if (ticket !== undefined) await app.save(ticket);
	};
	return (
		<span className="editor-save">
			<button
				type="button"
				className="button quiet"
				title={labels.withKey(labels.save, "S")}
				onClick={() => void editor.save()}
			>
				<Save aria-hidden="true" /> {labels.save}
			</button>
			<Menu.Root modal={false}>
				<Menu.Trigger className="button quiet icon" aria-label={labels.more} title={labels.more}>
					<ChevronDown aria-hidden="true" />
				</Menu.Trigger>
				<Menu.Portal>
					<Menu.Content className="menu" align="end">
						<Menu.Item className="menu-item" onSelect={() => void editor.save({ asCopy: true })}>
							{labels.saveCopy}
						</Menu.Item>
						<Menu.Item className="menu-item" onSelect={() => void exportFile()}>
							{labels.exportFile}
						</Menu.Item>
						<Menu.Item className="menu-item" onSelect={() => void makeTask(app, editor)}>
							{strings.makeTask.open}
						</Menu.Item>
					</Menu.Content>
				</Menu.Portal>
			</Menu.Root>
		</span>
	);
}

function Conflict({ editor }: EditorProps): ReactElement {
	const conflict = useStore(editor.store, (state) => state.conflict);
	const changedPrograms = useStore(editor.store, (state) => state.changedPrograms);
	return (
		<div className="told-rows" role="alert">
			{(conflict !== null || changedPrograms.length > 0) && (
				<div className="notice warning">
					<div>
						{conflict !== null && <p>{conflict.current === null ? labels.deletedOutside : labels.changedOutside}</p>}
						{changedPrograms.length > 0 && <p>{labels.programChangedOutside(changedPrograms)}</p>}
						<p>{labels.conflictAdvice}</p>
					</div>
					{conflict?.current !== null && (
						<>
							<button type="button" className="button" onClick={() => editor.loadTheirs()}>
								{labels.loadTheirs}
							</button>
							<button type="button" className="button" onClick={() => void editor.save({ asCopy: true })}>
								{labels.saveCopy}
							</button>
						</>
					)}
					<button type="button" className="button" onClick={() => void editor.keepMine()}>
						{labels.keepMine}
					</button>
				</div>
			)}
		</div>
	);
}
