/** A course's title and ordered material, and the findings of its check. */
import { ArrowDown, ArrowUp, CalendarClock, Pencil, Send, X } from "lucide-react";
import { type MouseEvent, type ReactElement, useState } from "react";
import { formatDeadline } from "../../../teaching/assignment/deadline.ts";
import { type CourseItem, courseLimits, itemKey } from "../../../teaching/course/course.ts";
import type { CoursePlan } from "../../../teaching/course/course-plan.ts";
import { useApp } from "../../parts/context.ts";
import { DeadlineField } from "../../parts/DeadlineField.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { CourseFindings } from "./CourseFindings.tsx";
import type { CoursePlanner } from "./state/course-planner.ts";

const labels = strings.coursePlan;
const itemButtons = [
	{ kind: "up", Icon: ArrowUp },
	{ kind: "down", Icon: ArrowDown },
	{ kind: "remove", Icon: X },
] as const;

/** Points the teacher to an incomplete opening date, which publishing or closing its field would lose. */
const reportDateValidity = ({ currentTarget: { form } }: MouseEvent<HTMLButtonElement>): boolean =>
	form?.querySelector<HTMLInputElement>("[type=datetime-local]")?.reportValidity() !== false;

export interface PlanProps {
	readonly planner: CoursePlanner;
	readonly plan: CoursePlan;
}

export function PlanPanel({ planner, plan }: PlanProps): ReactElement {
	const app = useApp();
	const check = useStore(planner.store, (state) => state.check);
	const isEmpty = plan.items.length === 0;
	return (
		<form className="course-plan" onSubmit={(event) => event.preventDefault()}>
			<label className="field">
				<span>{labels.name}</span>
				<input
					className="input"
					required
					maxLength={courseLimits.titleChars}
					value={plan.title}
					onChange={({ target }) => void app.attempt(planner.edit({ kind: "rename", title: target.value }))}
				/>
			</label>
			{isEmpty ? <p className="soft">{labels.empty}</p> : <Items planner={planner} plan={plan} />}
			<CourseFindings check={check} />
			{!isEmpty && (
				<div className="course-line">
					<button
						type="button"
						className="button primary"
						onClick={(event) =>
							event.currentTarget.form?.reportValidity() && void app.teaching.openPublishDialog(plan.id)
						}
					>
						<Send aria-hidden="true" /> {strings.teaching.publish}
					</button>
				</div>
			)}
		</form>
	);
}

/** Only the teacher's own lessons, and the assignments whose keys the library has, can be edited. */
function EditButton({ item: { kind, id, title } }: { readonly item: CourseItem }): ReactElement | null {
	const app = useApp();
	const isOwnLesson = useStore(
		app.store,
		({ lessons }) => kind === "lesson" && lessons.some((lesson) => lesson.id === id && lesson.isOwn),
	);
	const hasKey = useStore(
		app.teaching.store,
		({ items }) => kind === "assignment" && items.some((item) => item.id === id),
	);
	if (!isOwnLesson && !hasKey) return null;
	const label = hasKey ? strings.teaching.editAssignmentOf(title) : strings.teaching.editLessonOf(title);
	const edit = (): void =>
		hasKey
			? app.openDialog({ kind: "editAssignment", assignment: id })
			: void app.lessonEditors.open({ kind: "library", id }, { returnsToTeacher: true });
	return (
		<button type="button" className="button quiet icon" aria-label={label} title={label} onClick={edit}>
			<Pencil aria-hidden="true" />
		</button>
	);
}

function Items({ planner, plan }: PlanProps): ReactElement {
	const app = useApp();
	const [scheduledKey, setScheduledKey] = useState<string | null>(null);
	return (
		<ol className="rows" aria-label={labels.selected}>
			{plan.items.map((item) => (
				<li key={itemKey(item)} className="course-line">
					<div>
						<strong>{item.title}</strong> <small className="soft">{strings.course.kinds[item.kind]}</small>
						{scheduledKey === itemKey(item) ? (
							<DeadlineField
								deadline={item.opens ?? null}
								autoFocus
								wording={labels.opening}
								change={(opens) =>
									void app.attempt(planner.edit({ kind: "schedule", item: { ...item, opens: opens ?? undefined } }))
								}
							/>
						) : (
							item.opens && <p className="soft">{strings.course.opens(formatDeadline(item.opens))}</p>
						)}
					</div>
					<EditButton item={item} />
					<button
						type="button"
						className="button quiet icon"
						aria-label={labels.schedule(item.title)}
						title={labels.schedule(item.title)}
						aria-expanded={scheduledKey === itemKey(item)}
						onClick={(event) =>
							reportDateValidity(event) && setScheduledKey(scheduledKey === itemKey(item) ? null : itemKey(item))
						}
					>
						<CalendarClock aria-hidden="true" />
					</button>
					{itemButtons.map(({ kind, Icon }) => (
						<button
							key={kind}
							type="button"
							className="button quiet icon"
							aria-label={labels.edits[kind](item.title)}
							onClick={() => void app.attempt(planner.edit({ kind, item }))}
						>
							<Icon aria-hidden="true" />
						</button>
					))}
				</li>
			))}
		</ol>
	);
}
