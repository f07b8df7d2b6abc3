/** A course's title and ordered material, the findings of its check, and the button that saves it. */
import { ArrowDown, ArrowUp, CalendarClock, Download, OctagonX, TriangleAlert, X } from "lucide-react";
import { type MouseEvent, type ReactElement, useEffect, useState } from "react";
import { formatDeadline } from "../../../application/assignment/deadline.ts";
import { type CourseItem, courseLimits, itemKey } from "../../../application/course/course.ts";
import type { CoursePlan } from "../../../application/course/course-plan.ts";
import { isDesktop } from "../../connection/transport.ts";
import { ConfirmDialog } from "../../parts/ConfirmDialog.tsx";
import { useApp } from "../../parts/context.ts";
import { DeadlineField } from "../../parts/DeadlineField.tsx";
import { RewordingList } from "../../parts/RewordingList.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { PlatformSetupDialog } from "./PlatformSetupDialog.tsx";
import { type PageTarget, SavePageDialog } from "./SavePageDialog.tsx";
import type { CoursePlanner } from "./state/course-planner.ts";
import { LessonTests } from "./state/lesson-tests.ts";

const labels = strings.coursePlan;
const itemButtons = [
	{ kind: "up", Icon: ArrowUp },
	{ kind: "down", Icon: ArrowDown },
	{ kind: "remove", Icon: X },
] as const;

/** Points the teacher to an incomplete opening date, which saving or closing its field would lose. */
const reportValidity = (event: MouseEvent<HTMLButtonElement>): boolean =>
	event.currentTarget.form?.reportValidity() === true;

export interface PlanProps {
	readonly planner: CoursePlanner;
	readonly plan: CoursePlan;
}

export function PlanPanel({ planner, plan }: PlanProps): ReactElement {
	const app = useApp();
	const others = useStore(planner.store, ({ plans }) => plans).filter(({ id }) => id !== plan.id);
	return (
		<form className="course-plan" onSubmit={(event) => event.preventDefault()}>
			<div className="course-line">
				<label className="field">
					<span>{labels.name}</span>
					<input
						className="input"
						maxLength={courseLimits.titleChars}
						value={plan.title}
						onChange={({ target }) => void app.attempt(planner.edit({ kind: "rename", title: target.value }))}
					/>
				</label>
				{others.length > 0 && (
					<label className="field">
						<span>{labels.courses}</span>
						<select className="select" value={plan.id} onChange={({ target }) => void planner.show(target.value)}>
							{[plan, ...others]
								.sort((a, b) => a.title.localeCompare(b.title))
								.map(({ id, title }) => (
									<option key={id} value={id}>
										{title || labels.untitled}
									</option>
								))}
						</select>
					</label>
				)}
			</div>
			{plan.items.length === 0 ? (
				<p className="soft">{labels.empty}</p>
			) : (
				<Items key={plan.id} planner={planner} plan={plan} />
			)}
			<SaveBar planner={planner} plan={plan} />
		</form>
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
					<button
						type="button"
						className="button quiet icon"
						aria-label={labels.schedule(item.title)}
						title={labels.schedule(item.title)}
						aria-expanded={scheduledKey === itemKey(item)}
						onClick={(event) =>
							reportValidity(event) && setScheduledKey(scheduledKey === itemKey(item) ? null : itemKey(item))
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

/** Tests the teacher's own lessons after each check of the course that finds no error. */
function useLessonTests({ planner, plan }: PlanProps): {
	readonly problems: readonly string[];
	readonly running: string | null;
} {
	const app = useApp();
	const [tests] = useState(() => new LessonTests(app.client));
	const check = useStore(planner.store, (state) => state.check);
	const { problems, running } = useStore(tests.store, (state) => state);
	const lessons = plan.items.filter(({ kind }) => kind === "lesson");
	useEffect(() => () => tests.requests.abort(), [tests]);
	useEffect(() => {
		if (check === null || check.findings.some(({ severity }) => severity === "error")) return;
		const isOwn = ({ kind, id }: CourseItem): boolean =>
			kind === "lesson" && app.state.lessons.some((lesson) => lesson.id === id && lesson.isOwn);
		tests.requests.request(plan.items.filter(isOwn));
	}, [app, tests, check, plan.items]);
	return { problems: lessons.flatMap(({ id }) => problems.get(id) ?? []), running };
}

function SaveBar({ planner, plan }: PlanProps): ReactElement {
	const app = useApp();
	const { check, confirmed, isSaving, downloaded, showsSetup } = useStore(planner.store, (state) => state);
	const [isDeleting, setDeleting] = useState(false);
	const [pageTarget, setPageTarget] = useState<PageTarget | null>(null);
	const { problems, running } = useLessonTests({ planner, plan });
	const findings = [
		...(check?.findings ?? []),
		...[...new Set(problems)].map((message) => ({ severity: "warning", message })),
	];
	// Saving waits for the check, so that its warnings are seen first.
	const canSave = check?.findings.every(({ severity }) => severity !== "error") === true && !isSaving;
	return (
		<>
			<div className="course-findings">
				<ul aria-live="polite">
					{findings.map(({ severity, message }) => (
						<li key={message} className={severity === "error" ? "course-line tone-bad" : "course-line"}>
							{severity === "error" ? <OctagonX aria-hidden="true" /> : <TriangleAlert aria-hidden="true" />}
							<span>{message}</span>
						</li>
					))}
				</ul>
				<RewordingList
					rewordings={check?.rewordings ?? []}
					confirmed={confirmed}
					onChange={(ids) => planner.store.set({ confirmed: ids })}
				/>
				{running !== null && <p className="soft">{labels.testing(running)}</p>}
			</div>
			<div className="course-line course-buttons">
				<button
					type="button"
					className={canSave ? "button primary" : "button"}
					aria-disabled={!canSave}
					onClick={(event) => canSave && reportValidity(event) && void planner.save(plan.id)}
				>
					<Download aria-hidden="true" /> {labels.save}
				</button>
				{(["page", "platform"] as const).map((target) => (
					<button
						key={target}
						type="button"
						className="button"
						aria-disabled={!canSave}
						onClick={(event) => canSave && reportValidity(event) && setPageTarget(target)}
					>
						{labels[target].open}
					</button>
				))}
				<span className="soft">
					{check === null ? labels.checking : labels.lastEdition(check.lastEdition, isDesktop())}
				</span>
				<button type="button" className="button quiet" onClick={() => setDeleting(true)}>
					{labels.delete}
				</button>
			</div>
			{downloaded !== null && (
				<div className="course-line">
					<span role="status">{labels.downloaded(downloaded.edition)}</span>
					<button type="button" className="button" onClick={() => void planner.takeBack(downloaded)}>
						{labels.takeBack}
					</button>
				</div>
			)}
			{pageTarget !== null && (
				<SavePageDialog target={pageTarget} planner={planner} course={plan.id} onClose={() => setPageTarget(null)} />
			)}
			{showsSetup && <PlatformSetupDialog onClose={() => planner.store.set({ showsSetup: false })} />}
			{isDeleting && (
				<ConfirmDialog
					title={labels.delete}
					text={labels.deleteEffect}
					confirmLabel={labels.delete}
					onConfirm={() => void app.attempt(planner.delete(plan.id))}
					onClose={() => setDeleting(false)}
				/>
			)}
		</>
	);
}
