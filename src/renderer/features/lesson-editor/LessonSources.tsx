/** The way into the lesson editor: lessons, labs and files to start from, and the teacher's lessons and drafts. */
import { type ReactElement, useEffect } from "react";
import { useApp } from "../../parts/context.ts";
import { NoticeRows } from "../../parts/Notices.tsx";
import { TopBar } from "../../parts/TopBar.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { SourceList } from "../lab-editor/BuildScreen.tsx";
import { OpenFileButton } from "../start/OpenFileButton.tsx";
import { DraftList } from "../start/OwnLabs.tsx";
import { useListedLessons } from "../start/use-listed-lessons.ts";
import { OwnLessons } from "./OwnLessons.tsx";
import { lessonEditorStrings as labels } from "./strings.ts";

export function LessonSources(): ReactElement {
	const app = useApp();
	const { lessonEditors: editors } = app;
	const lessons = useListedLessons();
	const labs = useStore(app.store, (state) => state.labs).toSorted((a, b) => a.title.localeCompare(b.title));
	const drafts = useStore(editors.store, (state) => state.drafts);
	useEffect(() => void editors.refreshDrafts(), [editors]);
	return (
		<div className="screen">
			<TopBar back={{ label: strings.teacher.title, onClick: () => app.goHome("teacher") }} title={labels.title} />
			<main className="labs-page" tabIndex={-1}>
				<NoticeRows />
				<div className="labs-body">
					<section className="build-others">
						<div className="section-head">
							<h2>{labels.sources}</h2>
						</div>
						<SourceList
							label={labels.fromLesson}
							action={labels.copyLesson}
							initialId={editors.suggestedId}
							options={lessons}
							onOpen={(id) => void editors.open({ kind: "copy", id })}
						/>
						<SourceList
							label={labels.fromLab}
							action={labels.useLab}
							options={labs}
							onOpen={(id) => void editors.open({ kind: "lab", id })}
						/>
						<OpenFileButton />
					</section>
					<div className="sessions-column">
						<DraftList
							drafts={drafts}
							onOpen={({ draft }) => void editors.restore({ draft, origin: null })}
							onDiscard={({ draft }) => void app.attempt(editors.discardDraft(draft))}
						/>
						<OwnLessons />
					</div>
				</div>
			</main>
		</div>
	);
}
