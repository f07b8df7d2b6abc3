/** The assignments on the start page, each with its state for the learner and a way to continue it. */
import { ArrowRight, CircleCheck, CircleDashed, ClipboardList, Download, TriangleAlert } from "lucide-react";
import type { ReactElement } from "react";
import { isDesktop } from "../../connection/transport.ts";
import { useApp } from "../../parts/context.ts";
import { describeDeadline } from "../../parts/DeadlineField.tsx";
import { hasPassed } from "../../state/deadline-passed.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { displayName } from "../learners/LearnerList.tsx";
import type { Learner } from "../learners/state/learner.ts";
import { useHandInStatuses } from "../learners/use-hand-in-statuses.ts";
import { OpenFileButton } from "../start/OpenFileButton.tsx";
import { type ListedAssignment, listAssignments } from "./state/assignment-list.ts";
import { describeHandIn } from "./state/hand-in-status.ts";

const labels = strings.assignmentCards;
const icons = { due: ClipboardList, begun: CircleDashed, saved: CircleCheck, changed: TriangleAlert };

export function useListedAssignments(): {
	readonly listed: readonly ListedAssignment[];
	readonly learner: Learner | undefined;
	readonly isLoading: boolean;
} {
	const app = useApp();
	const stored = useStore(app.store, (state) => state.storedAssignments);
	const hasListings = useStore(app.store, (state) => state.hasListings);
	// After a restart nobody is working yet. The cards then show, and name, the learner who worked last.
	const learner = useStore(app.learners.store, ({ current, all }) => current ?? all[0]);
	const handIns = useHandInStatuses(learner);
	const listed = listAssignments({ stored, works: learner?.works ?? [], handIns: handIns ?? new Map() });
	return { listed: hasListings ? listed : [], learner, isLoading: handIns === null };
}

/** @param except ids of the assignments that a course shows */
export function AssignmentCards({ except }: { readonly except: readonly string[] }): ReactElement | null {
	const { listed: all, learner, isLoading } = useListedAssignments();
	const listed = all.filter(({ id }) => !except.includes(id));
	if (listed.length === 0) return null;
	return (
		<section className="assignment-cards" aria-labelledby="assignments-title" aria-busy={isLoading}>
			<h2 id="assignments-title">{labels.title}</h2>
			<ul className="rows">
				{listed.map((assignment) => (
					<AssignmentCard key={assignment.id} assignment={assignment} learner={learner} />
				))}
			</ul>
		</section>
	);
}

function describeState({ summary, work, handIn }: ListedAssignment): string {
	if (handIn !== undefined) return describeHandIn(handIn);
	if (work === undefined) return summary?.deadline && hasPassed(summary.deadline) ? labels.overdue : labels.due;
	if (summary === undefined) return labels.begunWithoutFile;
	return labels.begun(work.lessons.filter(({ isDone }) => isDone).length, summary.lessonCount);
}

interface AssignmentCardProps {
	readonly assignment: ListedAssignment;
	readonly learner: Learner | undefined;
}

export function AssignmentCard({ assignment, learner }: AssignmentCardProps): ReactElement {
	const app = useApp();
	const isLearnerKnown = useStore(app.learners.store, ({ current }) => current !== null);
	const { id, summary, work, state } = assignment;
	const offered = isLearnerKnown || work === undefined ? undefined : learner;
	const lessonTitles = (work?.lessons ?? []).map(
		({ lesson }) => app.state.lessons.find((listed) => listed.id === lesson)?.title ?? lesson,
	);
	const offer = offered && labels.openAs(displayName({ learner: offered }));
	const chooseLearner = (): void => {
		if (offered !== undefined) app.learners.choose(offered.id);
	};
	const open = (): void => {
		chooseLearner();
		void app.lessons.reopenAssignment(id);
	};
	const Icon = state === "saved" && !isDesktop() ? Download : icons[state];
	return (
		<li data-state={state}>
			<Icon aria-hidden="true" />
			<div id={`assignment-${id}`}>
				<h3>{summary?.title ?? labels.untitled(lessonTitles)}</h3>
				<p>{describeState(assignment)}</p>
				{summary === undefined && <p className="soft">{strings.app.reopenAssignment}</p>}
				{work !== undefined && summary?.edition !== undefined && <p>{labels.corrected(summary.edition)}</p>}
				{summary?.deadline !== undefined && <p className="soft">{describeDeadline(summary.deadline)}</p>}
			</div>
			{summary === undefined ? (
				<OpenFileButton label={`${offer ?? labels.openFile}…`} onClick={chooseLearner} />
			) : (
				<button type="button" className="button" aria-describedby={`assignment-${id}`} onClick={open}>
					{offer ?? labels.actions[state]}
					<ArrowRight aria-hidden="true" />
				</button>
			)}
		</li>
	);
}
