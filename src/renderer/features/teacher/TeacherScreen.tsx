/**
 * The teachers' screen: an answer page and question exports for each lesson, and links to creating and marking
 * assignments.
 */
import { BookOpen, ClipboardCheck, FilePenLine, FilePlus2, Pencil } from "lucide-react";
import type { ReactElement } from "react";
import { useCapability } from "../../parts/capabilities.ts";
import { useApp } from "../../parts/context.ts";
import { NoticeRows } from "../../parts/Notices.tsx";
import { TopBar } from "../../parts/TopBar.tsx";
import { strings } from "../../strings.ts";
import { LessonPages } from "./LessonPages.tsx";

export function TeacherScreen(): ReactElement {
	const app = useApp();
	const canMark = useCapability("marking");
	const mark = (): void => (canMark ? app.goHome("marking") : app.notify("warning", strings.host.markElsewhere));
	return (
		<div className="screen">
			<TopBar back={{ label: strings.startPage.toStart, onClick: () => app.goHome() }} title={strings.teacher.title} />
			<main className="teacher-page" tabIndex={-1}>
				<div>
					<NoticeRows />
					<div className="teacher-bar">
						<button type="button" className="button" onClick={() => app.goHome("write")}>
							<Pencil aria-hidden="true" /> {strings.lessonEditor.title}
						</button>
						<button type="button" className="button" onClick={() => app.openDialog({ kind: "makeAssignment" })}>
							<FilePlus2 aria-hidden="true" /> {strings.making.title}
						</button>
						<button type="button" className="button" onClick={() => app.openDialog({ kind: "correctAssignment" })}>
							<FilePenLine aria-hidden="true" /> {strings.correcting.title}
						</button>
						<button type="button" className="button" onClick={() => app.goHome("course")}>
							<BookOpen aria-hidden="true" /> {strings.coursePlan.title}
						</button>
						<button type="button" className="button" onClick={mark}>
							<ClipboardCheck aria-hidden="true" /> {strings.marking.title}
						</button>
					</div>
				</div>
				<LessonPages />
			</main>
		</div>
	);
}
