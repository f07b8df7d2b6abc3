/** The teacher's courses and assignments, each with the buttons to edit, try, publish and mark it. */
import { BookOpen, ClipboardCheck, Ellipsis, FileText, GraduationCap, Pencil, Send } from "lucide-react";
import { type ReactElement, useCallback, useState } from "react";
import type { TeachingItem } from "../../../contract/teaching-calls.ts";
import { formatDeadline } from "../../../teaching/assignment/deadline.ts";
import { ConfirmDialog } from "../../parts/ConfirmDialog.tsx";
import { useApp } from "../../parts/context.ts";
import { Menu, MenuItem } from "../../parts/Menu.tsx";
import { useRefresh } from "../../parts/use-refresh.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { coursesWith } from "../course/state/course-titles.ts";
import { FileProblems } from "../start/Lessons.tsx";
import { hasEntries, noCorrection } from "./state/corrections.ts";
import { groupByCourse, type TeachingGroup } from "./state/teaching-groups.ts";

const labels = strings.teaching;

export function TeachingList(): ReactElement {
	const { teaching } = useApp();
	const { items, invalid, isLoaded } = useStore(teaching.store, (state) => state);
	useRefresh(useCallback(() => teaching.refresh(), [teaching]));
	return (
		<section className="teaching-list" aria-label={labels.title} aria-busy={!isLoaded}>
			<FileProblems summary={labels.invalid(invalid.length)} files={invalid} />
			{isLoaded && items.length === 0 && <p className="soft">{labels.empty}</p>}
			{items.length > 0 && (
				<ul className="rows">
					{groupByCourse(items).map((group) => (
						<Group key={group.item.id} {...group} />
					))}
				</ul>
			)}
		</section>
	);
}

function Group({ item, assignments }: TeachingGroup): ReactElement {
	const row = <Row item={item} />;
	if (assignments.length === 0) return row;
	return (
		<>
			{row}
			<li className="teaching-nested">
				<details open>
					<summary>{labels.assignmentCount(assignments.length)}</summary>
					<ul aria-label={labels.assignmentsOf(item.title || strings.coursePlan.untitled)}>
						{assignments.map((assignment) => (
							<Row key={assignment.id} item={assignment} course={item.id} />
						))}
					</ul>
				</details>
			</li>
		</>
	);
}

/** @param except a course to leave out */
function useCourseTitles(assignment: string, except?: string): readonly string[] {
	const items = useStore(useApp().teaching.store, (state) => state.items);
	return coursesWith(
		items.filter(({ id }) => id !== except),
		assignment,
	);
}

interface RowProps {
	readonly item: TeachingItem;
	/** The id of the course under which the assignment is listed. */
	readonly course?: string | undefined;
}

function Status({ item, course }: RowProps): ReactElement {
	const { teaching } = useApp();
	const { id, kind, edition, date, isPublished, assignments } = item;
	const hasChanged = useStore(teaching.store, ({ changedIds }) => item.isAhead || changedIds.includes(id));
	const hasInput = useStore(teaching.corrections.store, ({ pending }) =>
		assignments.some((assignment) => hasEntries(pending.get(assignment.id) ?? noCorrection)),
	);
	const otherCourses = useCourseTitles(id, course);
	const facts = [
		labels.kinds[kind],
		...(otherCourses.length === 0 ? [] : [labels.alsoIn(otherCourses)]),
		...(isPublished || edition > 1 ? [strings.course.edition(edition)] : []),
		...(date === undefined ? [] : [labels.dates[kind](formatDeadline(date))]),
	];
	const unpublished = item.isDraft ? labels.unpublished : labels.unpublishedHere;
	const warning = hasInput ? labels.unsaved : hasChanged ? labels.changed : null;
	return (
		<p className="soft">
			{facts.join(" · ")} {!isPublished && warning === null && <span className="chip">{unpublished}</span>}
			{warning !== null && <span className="chip warning">{warning}</span>}{" "}
			{item.lacksBackup && isPublished && (
				<button type="button" className="teaching-link" onClick={teaching.backupAction(id).perform}>
					{labels.saveBackup}
				</button>
			)}
		</p>
	);
}

function Row({ item, course }: RowProps): ReactElement {
	const app = useApp();
	const { teaching } = app;
	const { id, kind } = item;
	const title = item.title || strings.coursePlan.untitled;
	const Icon = kind === "course" ? BookOpen : FileText;
	const edit = (): void =>
		kind === "course" ? teaching.editCourse(id) : app.openDialog({ kind: "editAssignment", assignment: id });
	return (
		<li className="teaching-row" aria-label={title}>
			<Icon aria-hidden="true" />
			<div>
				<h3>{title}</h3>
				<Status item={item} course={course} />
			</div>
			<span className="teaching-actions">
				<button type="button" className="button" onClick={edit}>
					<Pencil aria-hidden="true" /> {labels.edit}
				</button>
				<button type="button" className="button" onClick={() => void app.attempt(teaching.request("try", id))}>
					<GraduationCap aria-hidden="true" /> {labels.try}
				</button>
				<button type="button" className="button" onClick={() => void teaching.openPublishDialog(id)}>
					<Send aria-hidden="true" /> {labels.publish}
				</button>
				<button type="button" className="button" onClick={() => void app.attempt(teaching.request("mark", id))}>
					<ClipboardCheck aria-hidden="true" /> {labels.mark}
				</button>
				<MoreMenu item={item} title={title} />
			</span>
		</li>
	);
}

function MoreMenu({ item, title }: { readonly item: TeachingItem; readonly title: string }): ReactElement {
	const app = useApp();
	const { teaching } = app;
	const [isDeleting, setDeleting] = useState(false);
	const courses = useCourseTitles(item.id);
	const deletion = labels.deletion[item.kind];
	return (
		<>
			<Menu
				button={<Ellipsis aria-hidden="true" />}
				label={labels.more}
				className="button quiet icon"
				hasChevron={false}
			>
				{item.kind === "course" ? (
					<MenuItem label={labels.copy.open} onSelect={() => app.openDialog({ kind: "copyCourse", item })} />
				) : (
					<MenuItem
						label={labels.saveBackup}
						hint={strings.merging.sharingHint}
						onSelect={teaching.backupAction(item.id).perform}
					/>
				)}
				{item.canUndoMerge && (
					<MenuItem label={strings.merging.undo} onSelect={teaching.merges.undoAction(item.id).perform} />
				)}
				{item.publication.form === "platform" && (
					<MenuItem label={strings.publishing.setup.open} onSelect={() => app.openDialog({ kind: "platformSetup" })} />
				)}
				<MenuItem label={`${deletion.label}…`} onSelect={() => setDeleting(true)} />
			</Menu>
			{isDeleting && (
				<ConfirmDialog
					title={labels.deleteTitle(title)}
					text={courses.length === 0 ? deletion.effect : `${labels.leavesCourses(courses)} ${deletion.effect}`}
					confirmLabel={deletion.label}
					onConfirm={() => void app.attempt(teaching.delete(item.id))}
					onClose={() => setDeleting(false)}
				/>
			)}
		</>
	);
}
