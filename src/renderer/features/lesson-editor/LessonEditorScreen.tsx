/** The lesson editor: the Markdown beside a preview of the step under the cursor. */

import { Download, ListChecks, Save, Undo2 } from "lucide-react";
import { type ReactElement, useEffect } from "react";
import { titleOf } from "../../../teaching/lesson-editor/lesson-document.ts";
import { useApp } from "../../parts/context.ts";
import { NoticeRows } from "../../parts/Notices.tsx";
import { TopBar } from "../../parts/TopBar.tsx";
import { useEditorKey } from "../../state/editor-keys.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { newDraft } from "../lab-editor/state/draft-keeper.ts";
import { LessonSources } from "./LessonSources.tsx";
import { PreviewPane } from "./PreviewPane.tsx";
import { SourcePane } from "./SourcePane.tsx";
import type { LessonEditor } from "./state/lesson-editor.ts";
import { lessonEditorStrings as labels } from "./strings.ts";
import "../lab-editor/editor.css";
import "./lesson-editor.css";

export function LessonEditorScreen(): ReactElement {
	const editor = useStore(useApp().lessonEditors.store, (state) => state.current);
	return editor === null ? <LessonSources /> : <Editor editor={editor} />;
}

function Editor({ editor }: { readonly editor: LessonEditor }): ReactElement {
	const app = useApp();
	const title = useStore(editor.store, ({ text }) => titleOf(text));
	const returnsToTeacher = useStore(app.lessonEditors.store, ({ route }) => route?.returnsToTeacher === true);
	useEditorKey("save");
	useEffect(() => {
		const onKey = (event: KeyboardEvent): void => {
			if (!(event.ctrlKey || event.metaKey) || event.altKey || event.key.toLowerCase() !== "s") return;
			event.preventDefault();
			void editor.save();
		};
		window.addEventListener("keydown", onKey, true);
		return () => window.removeEventListener("keydown", onKey, true);
	}, [editor]);
	const exportLesson = async (): Promise<void> => {
		await app.save((await app.client.call("lessonEditor.export", editor.document)).ticket);
	};
	const save = async (): Promise<void> => {
		await editor.save();
		const isOpen = app.lessonEditors.store.get().current === editor;
		if (returnsToTeacher && isOpen && !editor.state.hasUnsavedChanges) app.goHome("teacher");
	};
	const back = returnsToTeacher
		? { label: strings.teacher.title, onClick: () => app.goHome("teacher") }
		: { label: strings.teacher.lessons, onClick: () => app.goHome("write") };
	return (
		<div className="screen editor">
			<TopBar back={back} title={title}>
				<button
					type="button"
					className="button quiet icon"
					aria-label={strings.editor.undo}
					title={strings.editor.undo}
					onClick={() => editor.textOf(editor.state.shownFile).undo()}
				>
					<Undo2 aria-hidden="true" />
				</button>
				<button type="button" className="button" onClick={() => void app.attempt(exportLesson())}>
					<Download aria-hidden="true" /> {labels.exportFile}
				</button>
				<button type="button" className="button" onClick={() => editor.test()}>
					<ListChecks aria-hidden="true" /> {labels.test}
				</button>
				<button type="button" className="button primary" onClick={() => void save()}>
					<Save aria-hidden="true" /> {returnsToTeacher ? labels.saveAndClose : strings.editor.save}
				</button>
			</TopBar>
			<div>
				<NoticeRows />
				<Conflict editor={editor} />
			</div>
			<div className="lesson-editor">
				<SourcePane editor={editor} />
				<PreviewPane editor={editor} />
			</div>
		</div>
	);
}

function Conflict({ editor }: { readonly editor: LessonEditor }): ReactElement | null {
	const { lessonEditors } = useApp();
	const conflict = useStore(editor.store, (state) => state.conflict);
	if (conflict === null) return null;
	const { base, conflicts } = conflict;
	const openTheirs = (): void =>
		void lessonEditors.restore({
			...lessonEditors.store.get().route,
			draft: newDraft().draft,
			origin: { kind: "library", id: base.lesson },
		});
	return (
		<div className="told-rows" role="alert">
			<div className="notice warning">
				<div>{labels.conflict(conflicts)}</div>
				<button type="button" className="button" onClick={openTheirs}>
					{labels.openTheirs}
				</button>
				<button type="button" className="button" onClick={() => void editor.save({ base: null })}>
					{strings.editor.saveCopy}
				</button>
				<button type="button" className="button" onClick={() => void editor.save({ base })}>
					{labels.replaceTheirs}
				</button>
			</div>
		</div>
	);
}
