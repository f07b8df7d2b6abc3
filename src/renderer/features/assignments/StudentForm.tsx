/** Asks for the student's name and number. If either is known, offers to continue the earlier work. */
import { Play } from "lucide-react";
import { type ReactElement, useState } from "react";
import { findKnownStudents, hasWork, isSameName, type LearnerChoice } from "../../../contract/learner-names.ts";
import type { Assignment } from "../../../teaching/assignment/assignment.ts";
import { describeGroupSize, exceedsGroupSize, fullNamesIn } from "../../../teaching/assignment/student.ts";
import { useApp } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { ContinueOffer, displayName } from "../learners/LearnerList.tsx";
import { ProgressFileButton } from "../learners/ProgressFileButton.tsx";

const labels = strings.assignment;

export function StudentForm({ assignment }: { readonly assignment: Assignment }): ReactElement {
	const app = useApp();
	const { learners } = app;
	const currentLearner = useStore(learners.store, (state) => state.current);
	// After "Correct the name…", the learner's work is inactive.
	const previousStudent = currentLearner?.works.findLast(
		(work) => work.assignment === assignment.id && work.lessons.length > 0,
	)?.student;
	// After a restart nobody is working yet. As on the start page, only the learner who worked last is offered.
	const lastLearner = useStore(learners.store, ({ current, all }) => (current === null ? all[0] : undefined));
	const lastWork = lastLearner?.works.find((work) => work.assignment === assignment.id && work.isActive);
	const [edits, setEdits] = useState<{ readonly name?: string; readonly number?: string }>({});
	const [resumeChoices, setResumeChoices] = useState<readonly LearnerChoice[]>([]);
	const { groupSize } = assignment;
	const allowsGroups = (groupSize ?? 1) > 1;
	const people = currentLearner?.people ?? [];
	const {
		name = previousStudent?.name ?? (people.length > (groupSize ?? Infinity) ? "" : people.join(", ")),
		number = previousStudent?.number ?? "",
	} = edits;
	const student = { name: name.trim(), number: number.trim() };
	const hasTooManyNames = groupSize !== undefined && exceedsGroupSize(student, groupSize);
	const mayBeTwoPeople = groupSize === 1 && !hasTooManyNames && fullNamesIn(name).length > 1;
	const canBegin = student.name !== "" && !hasTooManyNames;
	const edit = (change: typeof edits): void => {
		setEdits({ ...edits, ...change });
		setResumeChoices([]);
	};
	// On a learning platform, other names, such as those of partners, belong to the work and make no new learner.
	const isCurrentName = (): boolean => learners.isRestricted || isSameName(learners.current?.people ?? [], [name]);
	const begin = (): void => {
		if (!isCurrentName()) learners.begin(groupSize === 1 ? [name] : name.split(","));
		void learners.beginAssignedWork(assignment.id, student);
	};
	const resume = ({ learner, work }: LearnerChoice): void => {
		learners.choose(learner.id);
		void learners.beginAssignedWork(assignment.id, work?.student ?? student);
	};
	const submit = async (): Promise<void> => {
		await app.attempt(learners.load());
		if (hasWork(learners.current, assignment.id, student)) return learners.beginAssignedWork(assignment.id, student);
		const matches = findKnownStudents(learners.store.get().all, assignment.id, student).filter(
			({ work }) => work !== undefined || !isCurrentName(),
		);
		if (matches.length > 0) setResumeChoices(matches);
		else begin();
	};
	return (
		<form
			className="assignment-who"
			onSubmit={(event) => {
				event.preventDefault();
				if (canBegin) void submit();
			}}
		>
			{lastLearner !== undefined && lastWork !== undefined && resumeChoices.length === 0 && (
				<button type="button" className="button" onClick={() => learners.choose(lastLearner.id)}>
					{strings.assignmentCards.openAs(displayName({ learner: lastLearner }))}
				</button>
			)}
			<label className="field">
				<span>{labels.name}</span>
				<input
					className="input"
					autoComplete="off"
					spellCheck={false}
					maxLength={180}
					aria-invalid={hasTooManyNames}
					value={name}
					onChange={(event) => edit({ name: event.target.value })}
				/>
				<small className={hasTooManyNames || mayBeTwoPeople ? "tone-bad" : "soft"} aria-live="polite">
					{hasTooManyNames && `${labels.tooManyNames} `}
					{groupSize === undefined ? labels.nameHint : describeGroupSize(groupSize)}
					{mayBeTwoPeople && ` ${labels.oneName}`}
				</small>
			</label>
			<label className="field">
				<span>{labels.number}</span>
				<input
					className="input"
					autoComplete="off"
					spellCheck={false}
					maxLength={60}
					value={number}
					onChange={(event) => edit({ number: event.target.value })}
				/>
				<small className="soft">{allowsGroups ? labels.groupNumberHint : labels.numberHint}</small>
			</label>
			{allowsGroups && <p>{labels.groupHint}</p>}
			{previousStudent !== undefined && (
				<p>{previousStudent.number === "" ? labels.answersFollowName : labels.answersFollowNumber}</p>
			)}
			{resumeChoices.length > 0 ? (
				<ContinueOffer choices={resumeChoices} onChoose={resume} onSeparate={begin} />
			) : (
				<button type="submit" className="button primary" aria-disabled={!canBegin}>
					<Play aria-hidden="true" /> {labels.begin}
				</button>
			)}
			{!learners.isRestricted && <p className="soft">{labels.otherComputer}</p>}
			<ProgressFileButton className="button" />
		</form>
	);
}
