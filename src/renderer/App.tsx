/** Root component: renders the current screen, the open dialog and the overlays. */
import { LoaderCircle } from "lucide-react";
import { lazy, type ReactElement, Suspense, useEffect } from "react";
import { runWindowAction } from "./actions/window-actions.ts";
import { AnswerKeyCorrectionDialog } from "./dialogs/AnswerKeyCorrectionDialog.tsx";
import { CommandPalette } from "./dialogs/CommandPalette.tsx";
import { CreateAssignmentDialog } from "./dialogs/CreateAssignmentDialog.tsx";
import { EmptyTrashDialog } from "./dialogs/EmptyTrashDialog.tsx";
import { ExportDialog } from "./dialogs/ExportDialog.tsx";
import { FillGradebookDialog } from "./dialogs/FillGradebookDialog.tsx";
import { Glossary } from "./dialogs/Glossary.tsx";
import { KeyboardShortcuts } from "./dialogs/KeyboardShortcuts.tsx";
import { LearnerDialog, ResetProgressDialog, SaveAndRemoveLearnerDialog } from "./dialogs/LearnerDialogs.tsx";
import { NewRunDialog } from "./dialogs/NewRunDialog.tsx";
import { RenameSessionDialog, RunUntilDialog } from "./dialogs/PromptDialogs.tsx";
import { SubmissionMatchingDialog } from "./dialogs/SubmissionMatchingDialog.tsx";
import { onWindowKey } from "./keys.ts";
import { LessonScreen } from "./lesson/LessonScreen.tsx";
import { AppContext, RunContext, useApp } from "./parts/context.ts";
import { DropZone } from "./parts/DropZone.tsx";
import { watchFocus } from "./parts/focus.ts";
import { InlineNotice } from "./parts/InlineNotice.tsx";
import { Logo } from "./parts/Logo.tsx";
import { useConfirmUnload } from "./parts/use-confirm-unload.ts";
import { AssignmentScreen } from "./screens/AssignmentScreen.tsx";
import { ConnectionLostScreen } from "./screens/ConnectionLostScreen.tsx";
import { ExploreScreen } from "./screens/ExploreScreen.tsx";
import { LabsScreen } from "./screens/LabsScreen.tsx";
import { MarkingScreen } from "./screens/MarkingScreen.tsx";
import { StartScreen } from "./screens/StartScreen.tsx";
import { TeacherScreen } from "./screens/TeacherScreen.tsx";
import type { AppController } from "./state/app-controller.ts";
import { isUnfinished } from "./state/assignment-maker.ts";
import { useStore } from "./state/store.ts";
import { strings } from "./strings.ts";

const SweepDialog = lazy(async () => ({ default: (await import("./dialogs/batch/SweepDialog.tsx")).SweepDialog }));
const SearchDialog = lazy(async () => ({ default: (await import("./dialogs/batch/SearchDialog.tsx")).SearchDialog }));
const BuildScreen = lazy(async () => ({ default: (await import("./screens/BuildScreen.tsx")).BuildScreen }));
const EditorScreen = lazy(async () => ({ default: (await import("./editor/EditorScreen.tsx")).EditorScreen }));

export function App({ app }: { readonly app: AppController }): ReactElement {
	const connection = useStore(app.store, (state) => state.connection);
	useEffect(() => {
		if (connection === "lost") return;
		const onKey = (event: KeyboardEvent): void => onWindowKey(app, event);
		window.addEventListener("keydown", onKey);
		return () => window.removeEventListener("keydown", onKey);
	}, [app, connection]);
	useEffect(() => watchFocus(), []);
	useConfirmUnload(useStore(app.assignmentMaker.store, isUnfinished));
	useEffect(() => app.onMenu((action) => void runWindowAction(app, action)), [app]);
	if (connection === "connecting") return <Splash />;
	if (connection === "lost") return <ConnectionLostScreen app={app} />;
	return (
		<AppContext value={app}>
			<Suspense fallback={null}>
				<Screen />
			</Suspense>
			<Dialogs />
			<OpeningIndicator />
			<InlineNotice />
			<DropZone />
		</AppContext>
	);
}

function Screen(): ReactElement {
	const { store, editors } = useApp();
	const editor = useStore(editors.store, (state) => state.current);
	const run = useStore(store, (state) => state.current);
	const lesson = useStore(store, (state) => state.lesson);
	const isExploring = useStore(store, (state) => state.isExploring);
	const page = useStore(store, (state) => state.page);
	if (lesson !== null && !isExploring) return <LessonScreen key={lesson.id} lesson={lesson} />;
	if (run !== null) return <ExploreScreen key={run.id} run={run} />;
	if (page === "editor" && editor !== null) return <EditorScreen editor={editor} />;
	if (page === "build") return <BuildScreen />;
	if (page === "teacher") return <TeacherScreen />;
	if (page === "assignment") return <AssignmentScreen />;
	if (page === "marking") return <MarkingScreen />;
	return page === "labs" ? <LabsScreen /> : <StartScreen />;
}

function Splash(): ReactElement {
	return (
		<main className="splash">
			<Logo />
			<h1>{strings.app.name}</h1>
			<p role="status">{strings.app.connecting}</p>
		</main>
	);
}

function Dialogs(): ReactElement | null {
	const app = useApp();
	const dialog = useStore(app.store, (state) => state.dialog);
	const run = useStore(app.store, (state) => state.current ?? state.workbenchRun);
	if (dialog === null) return null;
	if (dialog.kind === "keys") return <KeyboardShortcuts />;
	if (dialog.kind === "glossary") return <Glossary />;
	if (dialog.kind === "emptyTrash") return <EmptyTrashDialog {...dialog} />;
	if (dialog.kind === "newRun") return <NewRunDialog {...dialog} />;
	if (dialog.kind === "rename") return <RenameSessionDialog session={dialog.session} />;
	if (dialog.kind === "learner") return <LearnerDialog {...dialog} />;
	if (dialog.kind === "resetProgress") return <ResetProgressDialog />;
	if (dialog.kind === "finish") return <SaveAndRemoveLearnerDialog />;
	if (dialog.kind === "makeAssignment") return <CreateAssignmentDialog />;
	if (dialog.kind === "correctKey") return <AnswerKeyCorrectionDialog />;
	if (dialog.kind === "reconciliation") return <SubmissionMatchingDialog />;
	if (dialog.kind === "fillGradebook") return <FillGradebookDialog gradebook={dialog.gradebook} />;
	if (run === null) return null;
	return (
		<RunContext value={run}>
			{dialog.kind === "palette" && <CommandPalette line={dialog.line} />}
			{dialog.kind === "export" && <ExportDialog />}
			{dialog.kind === "untilTime" && <RunUntilDialog />}
			<Suspense fallback={null}>
				{dialog.kind === "sweep" && <SweepDialog key={run.id} />}
				{dialog.kind === "search" && <SearchDialog key={run.id} />}
			</Suspense>
		</RunContext>
	);
}

/** Busy indicator shown while a run opens. */
function OpeningIndicator(): ReactElement | null {
	const isOpening = useStore(useApp().store, (state) => state.isOpening);
	if (!isOpening) return null;
	return (
		<div className="opening" role="status">
			<p className="notice">
				<LoaderCircle size={18} className="turning" aria-hidden="true" /> {strings.run.opening}
			</p>
		</div>
	);
}
