/** Shows the changes that an assignment has not taken yet, asks for the decisions, and says what they mean. */
import { LoaderCircle } from "lucide-react";
import { type ReactElement, useCallback } from "react";
import type { TeachingItem } from "../../../contract/teaching-calls.ts";
import { ChangeDecisions } from "../../parts/ChangeDecisions.tsx";
import { useApp } from "../../parts/context.ts";
import { useIsTestingSeeds } from "../../parts/SeedTestProgress.tsx";
import { useRefresh } from "../../parts/use-refresh.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { coursesWith } from "../course/state/course-titles.ts";
import {
	hasChanges,
	hasEntries,
	isUndecided,
	noCorrection,
	type PendingCorrection,
	takesLesson,
	toggleLesson,
	toggleQuestion,
} from "./state/corrections.ts";

const labels = strings.correcting;

/** Reviews the assignment at first, and when the teacher returns from editing one of its lessons elsewhere. */
export function usePendingCorrection(assignment: string): PendingCorrection {
	const { corrections } = useApp().teaching;
	useRefresh(useCallback(() => corrections.review(assignment), [corrections, assignment]));
	return useStore(corrections.store, ({ pending }) => pending.get(assignment) ?? noCorrection);
}

export function Reviewing(): ReactElement {
	return (
		<p className="soft" role="status">
			<LoaderCircle className="turning" aria-hidden="true" /> {labels.reviewing}
		</p>
	);
}

interface ChangesProps {
	readonly assignment: string;
	readonly correction: PendingCorrection;
}

export function Changes({ assignment, correction }: ChangesProps): ReactElement {
	const { corrections } = useApp().teaching;
	const { form, reviewed, problem } = correction;
	const { effects = [], warnings = [], answers = [], rewordings = [] } = reviewed?.review ?? {};
	const sentences = problem === null && !isUndecided(correction) ? [...effects, ...warnings] : [];
	return (
		<fieldset className="pending-changes" disabled={useIsTestingSeeds()}>
			{reviewed?.lessons.map(
				(lesson, part) =>
					lesson.hasChanges && (
						// biome-ignore lint/suspicious/noArrayIndexKey: the lessons of an assignment keep their positions
						<div key={part}>
							<label>
								<input
									type="checkbox"
									checked={takesLesson(correction, part)}
									onChange={() => corrections.edit(assignment, toggleLesson(correction, part))}
								/>{" "}
								{labels.takeChanges(lesson.title)}
							</label>
							{lesson.isForOthers && <Sharers sharers={lesson.sharers} />}
							{lesson.problem !== null && takesLesson(correction, part) && <Problem text={lesson.problem} />}
						</div>
					),
			)}
			<ChangeDecisions
				answers={answers}
				rewordings={rewordings}
				isDraft={reviewed?.isDraft === true}
				decisions={form.choices}
				onChange={(decisions) => corrections.choose(assignment, decisions)}
			/>
			{problem !== null && <Problem text={problem} />}
			<div role="status">
				{sentences.length > 0 && (
					<>
						<strong>{reviewed?.isDraft === true ? labels.draftEffects : labels.effects}</strong>
						<ul className="correction-effects">
							{sentences.map((sentence) => (
								<li key={sentence}>{sentence}</li>
							))}
						</ul>
					</>
				)}
			</div>
		</fieldset>
	);
}

function Sharers({ sharers }: { readonly sharers: readonly string[] }): ReactElement {
	const items = useStore(useApp().teaching.store, (state) => state.items);
	const names = items.flatMap(({ id, title }) =>
		sharers.includes(id) ? labels.sharer(title, coursesWith(items, id)) : [],
	);
	return <p className="soft">{labels.sharedLesson(names)}</p>;
}

/** What the students' file will lack: questions that were never added, and those that are withdrawn. */
function Omissions({ assignment, correction: { form, reviewed } }: ChangesProps): ReactElement {
	const { corrections } = useApp().teaching;
	const leftOut = reviewed?.review.questions.filter(({ state }) => state === "leftOut") ?? [];
	const leaving = reviewed?.leaving ?? [];
	return (
		<fieldset className="pending-changes" disabled={useIsTestingSeeds()}>
			{leftOut.length > 0 && <strong>{labels.leftOut(leftOut.length)}</strong>}
			{leftOut.map((question) => (
				<label key={question.name}>
					<input
						type="checkbox"
						checked={form.choices.add.includes(question.name)}
						onChange={() => corrections.choose(assignment, toggleQuestion(question, form.choices))}
					/>{" "}
					{labels.addQuestion(question.text)}
				</label>
			))}
			{leaving.length > 0 && <p>{labels.leaving(leaving)}</p>}
		</fieldset>
	);
}

function Problem({ text }: { readonly text: string }): ReactElement {
	return (
		<p className="correction-problem tone-bad" role="alert">
			{text}
		</p>
	);
}

function AssignmentChanges({
	id,
	title,
	isPublishing,
}: TeachingItem["assignments"][number] & { readonly isPublishing: boolean }): ReactElement | null {
	const { corrections } = useApp().teaching;
	const correction = usePendingCorrection(id);
	const discard = (): void => {
		corrections.reset(id);
		void corrections.review(id);
	};
	const { lessons = [], leaving = [], review } = correction.reviewed ?? {};
	const hasOmissions = leaving.length > 0 || review?.questions.some(({ state }) => state === "leftOut") === true;
	const isEdited = hasChanges(correction) || lessons.some((lesson) => lesson.hasChanges);
	if (!isEdited && !(isPublishing && hasOmissions)) return correction.isReviewing ? <Reviewing /> : null;
	return (
		<section className="teaching-section">
			<h3>{labels.changesTo(title)}</h3>
			{hasEntries(correction) && (
				<p>
					{labels.withEntries}{" "}
					<button type="button" className="teaching-link" onClick={discard}>
						{labels.discardEntries}
					</button>
				</p>
			)}
			{isPublishing && hasOmissions && <Omissions assignment={id} correction={correction} />}
			<Changes assignment={id} correction={correction} />
		</section>
	);
}

export function PendingChanges({
	item,
	isPublishing = false,
}: {
	readonly item: TeachingItem;
	readonly isPublishing?: boolean;
}): ReactElement {
	return (
		<>
			{item.assignments.map((assignment) => (
				<AssignmentChanges key={assignment.id} {...assignment} isPublishing={isPublishing} />
			))}
		</>
	);
}
