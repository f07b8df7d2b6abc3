/** The top bar of the run screen: the way back, the lab, its branch, Undo, Export and the main menu. */

import { ArrowLeft, Download, Menu as MenuIcon, Redo2, Undo2 } from "lucide-react";
import type { ReactElement } from "react";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { FullScreenButton } from "../../../parts/FullScreenButton.tsx";
import { IconButton } from "../../../parts/IconButton.tsx";
import { Menu } from "../../../parts/Menu.tsx";
import { NoteLine } from "../../../parts/Notices.tsx";
import { useWindowTitle } from "../../../parts/window-title.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { showsDesign } from "../../lessons/state/step-view.ts";
import { variantName } from "../../start/state/contrasts.ts";
import { RunMenu } from "../actions/RunMenu.tsx";
import { mainMenu } from "../actions/run-menus.ts";
import { ComparisonButtons } from "../panels/comparison/ComparisonButtons.tsx";
import { BranchMenu } from "./BranchMenu.tsx";
import { NewNoteButton } from "./WatchButtons.tsx";

const labels = strings.explore;

export function RunHeader(): ReactElement {
	const app = useApp();
	const run = useRun();
	const variant = useRunState((state) => state.run.variant);
	const file = useStore(app.sessionFile.store, (state) => state.file);
	const comparison = useStore(app.store, ({ beside }) => beside);
	useWindowTitle(
		file?.hasUnsavedChanges === true ? strings.sessionFile.unsavedTitle(file.name) : file?.name,
		run.plan.title,
	);
	return (
		<header className="lab-head">
			<BackButton />
			<h1 title={run.plan.title}>{run.plan.title}</h1>
			{variant !== "" && (
				<span className="chip warning variant" title={variant}>
					{variantName(run.plan)}
				</span>
			)}
			{comparison !== null ? (
				<>
					<NoteLine />
					<ComparisonButtons comparison={comparison} />
				</>
			) : (
				<RunButtons />
			)}
			<button type="button" className="button quiet export-button" onClick={() => app.openDialog({ kind: "export" })}>
				<Download aria-hidden="true" /> {strings.export.button}
			</button>
			<Menu
				button={
					<>
						<MenuIcon aria-hidden="true" /> {labels.menu}
					</>
				}
				hasChevron={false}
			>
				<RunMenu menu={mainMenu} />
			</Menu>
			<FullScreenButton />
		</header>
	);
}

function RunButtons(): ReactElement {
	const app = useApp();
	const run = useRun();
	const isWatching = useRunState((state) => state.mode === "watching");
	const fileName = useStore(app.sessionFile.store, ({ file }) => file?.name);
	const namesBranch = useRunState((state) => state.run.branch > 0 || state.branches.length > 1);
	return (
		<>
			{isWatching && <span className="watched-file">{fileName}</span>}
			{namesBranch && <BranchMenu />}
			<span className="lab-head-gap" />
			{!isWatching && (
				<>
					<RedoButton />
					<button
						type="button"
						className="button quiet"
						title={`${strings.run.undoHint} (u)`}
						onClick={() => void run.commands.undo()}
					>
						<Undo2 aria-hidden="true" /> {strings.run.undo}
					</button>
					<NewNoteButton />
				</>
			)}
		</>
	);
}

/** It stands before Undo, so that Undo does not move between two clicks. */
function RedoButton(): ReactElement | null {
	const run = useRun();
	const canRedo = useRunState((state) => state.undone.length > 0);
	if (!canRedo) return null;
	return (
		<IconButton
			icon={Redo2}
			label={strings.run.redo}
			title={`${strings.run.redoHint} (U)`}
			onClick={() => void run.commands.redo()}
		/>
	);
}

function BackButton(): ReactElement {
	const app = useApp();
	const lesson = useStore(app.store, (state) => state.lesson);
	const page = useStore(app.store, (state) => state.page);
	const renderButton = (text: string, onClick: () => void, className = "home", label?: string): ReactElement => (
		<button type="button" className={`button quiet ${className}`} aria-label={label} title={label} onClick={onClick}>
			<ArrowLeft aria-hidden="true" /> {text}
		</button>
	);
	if (lesson !== null) {
		const text = showsDesign(lesson.state.step) ? strings.design.back : labels.toLesson;
		return renderButton(text, () => app.lessons.returnToLesson(), "to-lesson");
	}
	if (page === "lessonEditor") return renderButton(strings.editor.toEditor, () => app.goHome(page));
	if (page === "editor") return renderButton(strings.editor.toEditor, () => app.editors.show());
	if (page === "marking") return renderButton(strings.marking.title, () => app.goHome("marking"));
	return renderButton(labels.toLabs, () => app.goHome("labs"), "home", strings.app.home);
}
