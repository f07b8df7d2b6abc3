/** Root component: renders the current screen, the open dialog and the overlays. */

import { LoaderCircle } from "lucide-react";
import { lazy, type ReactElement, Suspense, useEffect } from "react";
import type { AppController } from "./app/app-controller.ts";
import { AssignmentScreen } from "./features/assignments/AssignmentScreen.tsx";
import { ConnectionLostScreen } from "./features/connection-lost/ConnectionLostScreen.tsx";
import { ConnectionStatus } from "./features/connection-lost/ConnectionStatus.tsx";
import { CourseScreen } from "./features/course/CourseScreen.tsx";
import { Courses } from "./features/course/Courses.tsx";
import { KeyboardShortcuts } from "./features/help/KeyboardShortcuts.tsx";
import { FinishDialog } from "./features/learners/FinishDialog.tsx";
import { HandInDialog } from "./features/learners/HandInDialog.tsx";
import { LearnerDialog, ResetProgressDialog } from "./features/learners/LearnerDialogs.tsx";
import { LessonScreen } from "./features/lessons/LessonScreen.tsx";
import { AnswerKeyCorrectionDialog } from "./features/marking/AnswerKeyCorrectionDialog.tsx";
import { FillGradebookDialog } from "./features/marking/FillGradebookDialog.tsx";
import { MarkingScreen } from "./features/marking/MarkingScreen.tsx";
import { RulesDialog } from "./features/marking/RulesDialog.tsx";
import { SubmissionMatchingDialog } from "./features/marking/SubmissionMatchingDialog.tsx";
import { UntilFinished } from "./features/platform/UntilFinished.tsx";
import { CommandPalette } from "./features/run/CommandPalette.tsx";
import { ExportDialog } from "./features/run/export/ExportDialog.tsx";
import { RunScreen } from "./features/run/RunScreen.tsx";
import { RunUntilDialog } from "./features/run/RunUntilDialog.tsx";
import { EarlierWorkDialog } from "./features/start/EarlierWorkDialog.tsx";
import { EmptyTrashDialog } from "./features/start/EmptyTrashDialog.tsx";
import { LabsScreen } from "./features/start/LabsScreen.tsx";
import { NewRunDialog } from "./features/start/NewRunDialog.tsx";
import { OldRunsDialog } from "./features/start/OldRunsDialog.tsx";
import { RenameSessionDialog } from "./features/start/RenameSessionDialog.tsx";
import { StartScreen } from "./features/start/StartScreen.tsx";
import { TeacherScreen } from "./features/teacher/TeacherScreen.tsx";
import { TeachingDialogs } from "./features/teacher/TeachingDialogs.tsx";
import { TermScreen } from "./features/term/TermScreen.tsx";
import { onWindowKey } from "./keys.ts";
import { AppContext, RunContext, useApp } from "./parts/context.ts";
import { DropZone } from "./parts/DropZone.tsx";
import { watchFocus } from "./parts/focus.ts";
import { InlineNotice } from "./parts/InlineNotice.tsx";
import { Logo } from "./parts/Logo.tsx";
import { SolverGate } from "./parts/SolverGate.tsx";
import { useStore } from "./state/store.ts";
import { strings } from "./strings.ts";

const MeasureDialog = lazy(async () => ({
	default: (await import("./features/batches/MeasureDialog.tsx")).MeasureDialog,
}));
const SweepDialog = lazy(async () => ({ default: (await import("./features/batches/SweepDialog.tsx")).SweepDialog }));
const SearchDialog = lazy(async () => ({
	default: (await import("./features/batches/SearchDialog.tsx")).SearchDialog,
}));
const BuildScreen = lazy(async () => ({
	default: (await import("./features/lab-editor/BuildScreen.tsx")).BuildScreen,
}));
const EditorScreen = lazy(async () => ({
	default: (await import("./features/lab-editor/EditorScreen.tsx")).EditorScreen,
}));
const LessonEditorScreen = lazy(async () => ({
	default: (await import("./features/lesson-editor/LessonEditorScreen.tsx")).LessonEditorScreen,
}));
const HelpPanel = lazy(async () => ({ default: (await import("./features/help/HelpPanel.tsx")).HelpPanel }));

export function App({ app }: { readonly app: AppController }): ReactElement {
	const connection = useStore(app.store, (state) => state.connection);
	useEffect(() => {
		if (connection === "lost") return;
		const onKey = (event: KeyboardEvent): void => {
			if (app.state.reachability !== "unreachable") onWindowKey(app, event);
		};
		window.addEventListener("keydown", onKey);
		return () => window.removeEventListener("keydown", onKey);
	}, [app, connection]);
	useEffect(() => watchFocus(), []);
	if (connection === "connecting") return <Splash />;
	if (connection === "lost") return <ConnectionLostScreen app={app} />;
	const content = (
		<AppContext value={app}>
			<Suspense fallback={null}>
				<Screen />
			</Suspense>
			<Dialogs />
			<TeachingDialogs />
			<Help />
			<OpeningIndicator />
			<InlineNotice />
			<DropZone />
			<ConnectionStatus />
		</AppContext>
	);
	return app.platform === null ? content : <UntilFinished platform={app.platform}>{content}</UntilFinished>;
}

function Screen(): ReactElement {
	const { store, editors } = useApp();
	const editor = useStore(editors.store, (state) => state.current);
	const run = useStore(store, (state) => state.current);
	const lesson = useStore(store, (state) => state.lesson);
	const isExploring = useStore(store, (state) => state.isExploring);
	const page = useStore(store, (state) => state.page);
	const course = useStore(store, (state) => state.course);
	if (lesson !== null && !isExploring) return <LessonScreen key={lesson.id} lesson={lesson} />;
	if (run !== null) return <RunScreen key={run.id} run={run} />;
	if (page === "editor" && editor !== null) return <EditorScreen editor={editor} />;
	if (page === "write" || page === "lessonEditor") return <LessonEditorScreen />;
	if (page === "build") return <BuildScreen />;
	if (page === "teacher") return <TeacherScreen />;
	if (page === "course" && course !== null) return <CourseScreen key={course} course={course} />;
	if (page === "assignment") return <AssignmentScreen />;
	if (page === "marking") return <MarkingScreen />;
	if (page === "term" && course !== null) return <TermScreen key={course} course={course} />;
	return page === "labs" ? (
		<LabsScreen />
	) : (
		<StartScreen>
			<Courses />
		</StartScreen>
	);
}

function Help(): ReactElement {
	const request = useStore(useApp().store, (state) => state.help);
	return <Suspense fallback={null}>{request !== null && <HelpPanel request={request} />}</Suspense>;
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
	if (dialog.kind === "oldRuns") return <OldRunsDialog />;
	if (dialog.kind === "emptyTrash") return <EmptyTrashDialog {...dialog} />;
	if (dialog.kind === "newRun") return <NewRunDialog {...dialog} />;
	if (dialog.kind === "rename") return <RenameSessionDialog session={dialog.session} />;
	if (dialog.kind === "learner") return <LearnerDialog {...dialog} />;
	if (dialog.kind === "handIn") return <HandInDialog {...dialog} />;
	if (dialog.kind === "earlierWork") return <EarlierWorkDialog {...dialog} />;
	if (dialog.kind === "resetProgress") return <ResetProgressDialog />;
	if (dialog.kind === "finish") return <FinishDialog />;
	if (dialog.kind === "markingRules") return <RulesDialog />;
	if (dialog.kind === "correctKey") return <AnswerKeyCorrectionDialog />;
	if (dialog.kind === "reconciliation") return <SubmissionMatchingDialog />;
	if (dialog.kind === "fillGradebook") return <FillGradebookDialog />;
	if (run === null) return null;
	return (
		<RunContext value={run}>
			{dialog.kind === "palette" && <CommandPalette line={dialog.line} />}
			{dialog.kind === "export" && <ExportDialog />}
			{dialog.kind === "untilTime" && <RunUntilDialog />}
			<Suspense fallback={null}>
				{dialog.kind === "measure" && (
					<SolverGate key={run.id} tool="sweep">
						<MeasureDialog line={dialog.line} />
					</SolverGate>
				)}
				{dialog.kind === "sweep" && (
					<SolverGate key={run.id} tool="sweep">
						<SweepDialog varied={dialog.varied} />
					</SolverGate>
				)}
				{dialog.kind === "search" && (
					<SolverGate key={run.id} tool="search">
						<SearchDialog />
					</SolverGate>
				)}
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
