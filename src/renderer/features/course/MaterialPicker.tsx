/** The lessons, labs and assignments that a teacher can put into a course, with the teacher's own first. */

import { type ReactElement, useState } from "react";
import { type CourseItem, hasItem } from "../../../application/course/course.ts";
import { ownFirst } from "../../../application/lesson/lesson-order.ts";
import { useApp } from "../../parts/context.ts";
import { PickButton } from "../../parts/PickButton.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { formatDate } from "../start/SessionRow.tsx";
import type { PlanProps } from "./PlanPanel.tsx";
import { coursesWith } from "./state/course-titles.ts";

const labels = strings.coursePlan;

interface Offer {
	readonly item: CourseItem;
	readonly remark: string;
}

type Listed = Pick<CourseItem, "id" | "title"> & { readonly isOwn?: true | undefined };

function offersOf(kind: "lesson" | "lab", listed: readonly Listed[]): readonly Offer[] {
	return ownFirst(listed).map(({ id, title, isOwn }) => ({
		item: { kind, id, title },
		remark: isOwn ? `${id} · ${strings.building.inLibrary}` : "",
	}));
}

export function MaterialPicker({ planner, plan }: PlanProps): ReactElement {
	const app = useApp();
	const lessons = useStore(app.store, (state) => state.lessons);
	const labs = useStore(app.store, (state) => state.labs);
	const items = useStore(app.teaching.store, (state) => state.items);
	const assignments = useStore(planner.store, (state) => state.assignments).map(({ item, addedMs }) => {
		const courses = coursesWith(items, item.id);
		return { item, remark: courses.length > 0 ? labels.inCourses(courses) : labels.addedOn(formatDate(addedMs)) };
	});
	const [search, setSearch] = useState("");
	const matches = ({ item }: Offer): boolean =>
		`${item.id} ${item.title}`.toLowerCase().includes(search.trim().toLowerCase());
	const renderGroup = (kind: CourseItem["kind"], offers: readonly Offer[]): ReactElement => (
		<fieldset>
			<legend>{labels.offered[kind]}</legend>
			{offers.filter(matches).map(({ item, remark }) => (
				<label key={item.id}>
					<input
						type="checkbox"
						checked={hasItem(plan.items, item)}
						onChange={({ target }) => void app.attempt(planner.edit({ kind: target.checked ? "add" : "remove", item }))}
					/>
					<span>
						{item.title} <small className="soft">{remark}</small>
					</span>
				</label>
			))}
		</fieldset>
	);
	return (
		<div className="course-material">
			<input
				className="input"
				type="search"
				aria-label={labels.search}
				placeholder={labels.search}
				value={search}
				onChange={({ target }) => setSearch(target.value)}
			/>
			{renderGroup("assignment", assignments)}
			{assignments.length === 0 && <p className="soft">{labels.assignmentsHint}</p>}
			<PickButton
				label={labels.addAssignment}
				accept=".json"
				onPick={(files) => void app.attempt(planner.addAssignments(files))}
			/>
			{renderGroup("lesson", offersOf("lesson", lessons))}
			{renderGroup("lab", offersOf("lab", labs))}
		</div>
	);
}
