/** The lessons, labs and assignments that a teacher can put into a course, with the teacher's own first. */

import { type ReactElement, useState } from "react";
import { type CourseItem, hasItem } from "../../../teaching/course/course.ts";
import { useApp } from "../../parts/context.ts";
import { PickButton } from "../../parts/PickButton.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { formatDate } from "../start/SessionRow.tsx";
import { labOffers, lessonOffers, type Offer, OfferList, OfferSearch } from "./OfferList.tsx";
import type { PlanProps } from "./PlanPanel.tsx";
import { coursesWith } from "./state/course-titles.ts";

const labels = strings.coursePlan;

export function MaterialPicker({ planner, plan }: PlanProps): ReactElement {
	const app = useApp();
	const lessons = useStore(app.store, (state) => state.lessons);
	const labs = useStore(app.store, (state) => state.labs);
	const items = useStore(app.teaching.store, (state) => state.items);
	const assignments = useStore(planner.store, (state) => state.assignments).map(({ item, addedMs }) => {
		const courses = coursesWith(items, item.id);
		return { item, remark: courses.length > 0 ? labels.inCourses(courses) : labels.changedOn(formatDate(addedMs)) };
	});
	const [search, setSearch] = useState("");
	const renderGroup = (kind: CourseItem["kind"], offers: readonly Offer[]): ReactElement => (
		<fieldset>
			<legend>{labels.offered[kind]}</legend>
			<OfferList
				offers={offers}
				query={search}
				isTicked={(item) => hasItem(plan.items, item)}
				onTick={(item, isTicked) => void app.attempt(planner.edit({ kind: isTicked ? "add" : "remove", item }))}
			/>
		</fieldset>
	);
	return (
		<div className="course-material">
			<OfferSearch query={search} onChange={setSearch} />
			{renderGroup("assignment", assignments)}
			{assignments.length === 0 && <p className="soft">{labels.assignmentsHint}</p>}
			<PickButton
				label={labels.addAssignment}
				accept=".json"
				onPick={(files) => void app.attempt(planner.addAssignments(files))}
			/>
			{renderGroup("lesson", lessonOffers(lessons))}
			{renderGroup("lab", labOffers(labs))}
		</div>
	);
}
