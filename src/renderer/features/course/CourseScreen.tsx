/** The screen on which a teacher selects and orders the material of a course, and saves its file. */
import { Plus } from "lucide-react";
import { type ReactElement, useEffect, useState } from "react";
import { useApp } from "../../parts/context.ts";
import { NoticeRows } from "../../parts/Notices.tsx";
import { PickButton } from "../../parts/PickButton.tsx";
import { TopBar } from "../../parts/TopBar.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { FileProblems } from "../library/Lessons.tsx";
import { MaterialPicker } from "./MaterialPicker.tsx";
import { PlanPanel } from "./PlanPanel.tsx";
import { CoursePlanner } from "./state/course-planner.ts";

const labels = strings.coursePlan;

export function CourseScreen(): ReactElement {
	const app = useApp();
	const [planner] = useState(() => new CoursePlanner(app));
	const { plan, invalid } = useStore(planner.store, (state) => state);
	useEffect(() => {
		// Another window may have changed the plan, or a lesson in it.
		const load = (): void => void planner.load();
		load();
		window.addEventListener("focus", load);
		return () => window.removeEventListener("focus", load);
	}, [planner]);
	return (
		<div className="screen">
			<TopBar back={{ label: strings.teacher.title, onClick: () => app.goHome("teacher") }} title={labels.title}>
				<button type="button" className="button" onClick={() => void planner.show()}>
					<Plus aria-hidden="true" /> {labels.create}
				</button>
				<PickButton
					label={labels.reopen}
					accept=".json"
					isSingle
					onPick={([file]) => file !== undefined && void app.attempt(planner.reopen(file))}
				/>
			</TopBar>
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
