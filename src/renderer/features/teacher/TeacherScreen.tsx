/** The teachers' screen: their courses and assignments, and below them a page with the answers of each lesson. */
import { Pencil, Plus } from "lucide-react";
import type { ReactElement } from "react";
import { useApp } from "../../parts/context.ts";
import { NoticeRows } from "../../parts/Notices.tsx";
import { TopBar } from "../../parts/TopBar.tsx";
import { strings } from "../../strings.ts";
import { OpenFileButton } from "../start/OpenFileButton.tsx";
import { LessonPages } from "./LessonPages.tsx";
import { TeachingList } from "./TeachingList.tsx";

const labels = strings.teaching;

export function TeacherScreen(): ReactElement {
	const app = useApp();
	return (
		<div className="screen">
			<TopBar back={{ label: strings.startPage.toStart, onClick: () => app.goHome() }} title={strings.teacher.title} />
			<main className="teacher-page" tabIndex={-1}>
				<div className="teacher-work">
					<NoticeRows />
					<div className="teacher-bar">
						<button type="button" className="button" onClick={() => app.openDialog({ kind: "makeAssignment" })}>
							<Plus aria-hidden="true" /> {strings.making.title}
						</button>
						<button type="button" className="button" onClick={() => app.teaching.editCourse()}>
							<Plus aria-hidden="true" /> {labels.makeCourse}
						</button>
						<button type="button" className="button" onClick={() => app.goHome("write")}>
							<Pencil aria-hidden="true" /> {strings.lessonEditor.title}
						</button>
						<OpenFileButton className="button quiet" label={labels.openFile} />
					</div>
					<TeachingList />
				</div>
				<LessonPages />
			</main>
		</div>
	);
}
