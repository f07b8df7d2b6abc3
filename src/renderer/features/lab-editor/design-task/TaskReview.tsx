/** Shows which neighbours of the teacher's lab pass the task, and the result of a search for a fault. */
import type { ReactElement } from "react";
import type { CallReply } from "../../../../contract/calls.ts";
import { type TaskEdits, taskLimits } from "../../../../teaching/design-task/task-edits.ts";
import { defaultsId } from "../../../../teaching/design-task/task-form.ts";
import { strings } from "../../../strings.ts";
import { type FieldsProps, Group, inputProps, StartValues } from "./TaskFields.tsx";

const labels = strings.makeTask;

export interface Review extends Pick<CallReply<"editor.tryTask">, "neighbours" | "startPasses"> {
	/** The results hold while `testInputsOf` the form is this. */
	readonly inputs: string;
	/** The sentences of the faults that the test has cleared. */
	readonly clearedFaults: readonly string[];
	/** By the neighbour's id. */
	readonly searches: { readonly [id: string]: CallReply<"editor.findTaskFault"> };
}

interface ReviewProps extends FieldsProps {
	readonly review: Review;
	/** The neighbour for which a search is running. */
	readonly marked: string | null;
	search(neighbour: string): void;
	/** Applies the changes, and tests the neighbours again. */
	retest(changes: TaskEdits): void;
}

export function TaskReview(props: ReviewProps): ReactElement {
	const { form, review, edit } = props;
	const withOutcome = (wanted: string) => review.neighbours.filter(({ outcome }) => outcome === wanted);
	const passing = withOutcome("passed");
	return (
		<>
			<div>
				{/* The focus scrolls the result into view, and makes a screen reader say it. */}
				<h3 ref={focus} tabIndex={-1} className={passing.length > 0 ? "make-task-warning" : undefined}>
					{labels.passing(passing.length)}
				</h3>
				<p className="soft">{labels.sample(passing.length > 0)}</p>
				{(form.hasDefaults || passing.some(({ id }) => id === defaultsId)) && (
					<p className="make-task-warning">
						<strong>{labels.defaultsPass}</strong> {labels.defaultsAdvice}
					</p>
				)}
				{review.startPasses && (
					<p className="make-task-warning">
						<strong>{labels.startPasses}</strong> {labels.startAdvice}
					</p>
				)}
				{passing.map(({ id, label }) => (
					<PassingDesign key={id} {...props} id={id} label={label} />
				))}
			</div>
			<div>
				{(["failed", "invalid", "untested"] as const)
					.filter((outcome) => withOutcome(outcome).length > 0)
					.map((outcome) => (
						<Group key={outcome} title={labels.outcomes[outcome]}>
							{withOutcome(outcome).map(({ id, label }) => (
								<p key={id}>{label}</p>
							))}
						</Group>
					))}
				{review.clearedFaults.length > 0 && (
					<Group title={labels.clearedFaults}>
						{review.clearedFaults.map((sentence) => (
							<p key={sentence}>{sentence}</p>
						))}
					</Group>
				)}
				<StartValues form={form} edit={edit} />
			</div>
		</>
	);
}

type NeighbourProps = ReviewProps & Record<"id" | "label", string>;

const focus = (element: HTMLElement | null): void => element?.focus();

function PassingDesign({ id, label, form, review, marked, ...actions }: NeighbourProps): ReactElement {
	const result = review.searches[id];
	const fault = form.faults.find((candidate) => candidate.id === result?.found?.fault);
	return (
		<section className="make-task-passing" aria-label={label}>
			<strong className={marked === id ? "make-task-warning" : undefined}>{label}</strong>
			{result === undefined && (
				<button type="button" className="button" onClick={() => actions.search(id)}>
					{marked === id ? labels.marked : labels.markWrong}
				</button>
			)}
			{fault !== undefined && (
				<>
					<button
						type="button"
						className="button primary"
						onClick={() => actions.retest({ [fault.key]: true, [fault.sentence.key]: fault.sentence.value })}
					>
						{labels.addFault}
					</button>
					<label className="field">
						<span>{labels.sentence}</span>
						<textarea {...inputProps(fault.sentence, actions.edit)} maxLength={taskLimits.goalChars} rows={2} />
					</label>
				</>
			)}
			{result !== undefined && (
				<p ref={focus} tabIndex={-1}>
					{result.found === null ? labels.noFault(result.triedCount) : labels.faultFound(result.found.evidence)}
				</p>
			)}
		</section>
	);
}
