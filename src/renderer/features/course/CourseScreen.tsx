/** The screen on which a teacher selects and orders the material of a course. */
import { type ReactElement, useCallback, useState } from "react";
import { useApp } from "../../parts/context.ts";
import { NoticeRows } from "../../parts/Notices.tsx";
import { TopBar } from "../../parts/TopBar.tsx";
import { useRefresh } from "../../parts/use-refresh.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { FileProblems } from "../start/Lessons.tsx";
import { MaterialPicker } from "./MaterialPicker.tsx";
import { PlanPanel } from "./PlanPanel.tsx";
import { CoursePlanner } from "./state/course-planner.ts";

export function CourseScreen({ course }: { readonly course: string }): ReactElement {
	const app = useApp();
	const [planner] = useState(() => new CoursePlanner(app, course));
	const { plan, invalid } = useStore(planner.store, (state) => state);
	useRefresh(useCallback(() => Promise.all([planner.load(), app.teaching.refresh()]), [app, planner]));
	return (
		<div className="screen">
			<TopBar
				back={{ label: strings.teacher.title, onClick: () => app.goHome("teacher") }}
				title={strings.coursePlan.title}
			/>
			<main className="course-page" tabIndex={-1}>
				<NoticeRows />
				<FileProblems summary={strings.course.invalid(invalid.length)} files={invalid} />
				{plan !== null && (
					<div className="course-columns">
						<MaterialPicker planner={planner} plan={plan} />
						<PlanPanel planner={planner} plan={plan} />
					</div>
				)}
			</main>
		</div>
	);
}
