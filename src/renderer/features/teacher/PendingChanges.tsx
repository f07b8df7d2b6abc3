/** Shows the changes that an assignment has not taken yet, asks for the decisions, and says what they mean. */
import { LoaderCircle } from "lucide-react";
import { type ReactElement, useCallback } from "react";
import type { TeachingItem } from "../../../application/contract/teaching-calls.ts";
import { ChangeDecisions } from "../../parts/ChangeDecisions.tsx";
import { useApp } from "../../parts/context.ts";
import { useIsTestingSeeds } from "../../parts/SeedTestProgress.tsx";
import { useRefresh } from "../../parts/use-refresh.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { hasChanges, hasEntries, isUndecided, noCorrection, type PendingCorrection } from "./state/corrections.ts";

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
	const toggleSkipped = (part: number): void =>
		corrections.edit(assignment, {
			skipped: form.skipped.includes(part) ? form.skipped.filter((other) => other !== part) : [...form.skipped, part],
		});
	return (
		<fieldset className="pending-changes" disabled={useIsTestingSeeds()}>
			{reviewed?.lessons.map(
				(lesson, part) =>
					lesson.hasChanges && (
						// biome-ignore lint/suspicious/noArrayIndexKey: the lessons of an assignment keep their positions
						<div key={part}>
							<label>
								<input type="checkbox" checked={!form.skipped.includes(part)} onChange={() => toggleSkipped(part)} />{" "}
								{labels.takeChanges(lesson.title)}
							</label>
							{lesson.problem !== null && !form.skipped.includes(part) && <Problem text={lesson.problem} />}
						</div>
					),
			)}
			<ChangeDecisions
				answers={answers}
				rewordings={rewordings}
				decisions={form.choices}
				onChange={(decisions) => corrections.choose(assignment, decisions)}
			/>
			{problem !== null && <Problem text={problem} />}
			<div role="status">
				{sentences.length > 0 && (
					<>
						<strong>{labels.effects}</strong>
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

function Problem({ text }: { readonly text: string }): ReactElement {
	return (
		<p className="correction-problem tone-bad" role="alert">
			{text}
		</p>
	);
}

function AssignmentChanges({ id, title }: TeachingItem["assignments"][number]): ReactElement | null {
	const { corrections } = useApp().teaching;
	const correction = usePendingCorrection(id);
	const discard = (): void => {
		corrections.reset(id);
		void corrections.review(id);
	};
	if (!hasChanges(correction)) return correction.isReviewing ? <Reviewing /> : null;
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
			<Changes assignment={id} correction={correction} />
		</section>
	);
}

export function PendingChanges({ item }: { readonly item: TeachingItem }): ReactElement {
	return (
		<>
			{item.assignments.map((assignment) => (
				<AssignmentChanges key={assignment.id} {...assignment} />
			))}
		</>
	);
}
