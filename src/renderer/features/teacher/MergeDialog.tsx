/** Shows what an opened file will change, and asks about whatever both sides have changed. */
import { type FormEvent, type ReactElement, useEffect, useId, useMemo, useState } from "react";
import { type Side, sides } from "../../../teaching/assignment/replaced-values.ts";
import type { Difference, MergeChoices, MergeReview } from "../../../teaching/marking/merge/merge-review.ts";
import { useApp } from "../../parts/context.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import type { Dialog as DialogState } from "../../shell/app-state.ts";
import { LatestRequest } from "../../state/latest-request.ts";
import { strings } from "../../strings.ts";

const labels = strings.merging;
/** A longer list starts folded, so that the points stay in view. */
const openRowsMax = 6;

function Conflict(props: {
	readonly difference: Difference;
	readonly choice: Side | undefined;
	choose(side: Side): void;
}): ReactElement {
	const { difference, choice, choose } = props;
	return (
		<fieldset className="change-decision">
			<legend>{difference.subject}</legend>
			{difference.answer !== undefined && <blockquote dir="auto">{difference.answer}</blockquote>}
			<div className="teaching-choices">
				{sides.map((side) => (
					<label key={side} className="choice">
						<input type="radio" name={difference.id} required checked={choice === side} onChange={() => choose(side)} />
						<span>
							{labels.sides[side]}
							<small dir="auto">{difference[side]}</small>
						</span>
					</label>
				))}
			</div>
		</fieldset>
	);
}

function DifferenceTable(props: {
	readonly later: Side;
	readonly differences: readonly Difference[];
}): ReactElement | null {
	const rows = props.differences.filter(({ later }) => later === props.later);
	if (rows.length === 0) return null;
	return (
		<details className="teaching-section teaching-table" open={props.later === "theirs" && rows.length <= openRowsMax}>
			<summary>{labels.later[props.later](rows.length)}</summary>
			<table>
				<thead>
					<tr>
						<td />
						{sides.map((side) => (
							<th key={side} scope="col">
								{labels.sides[side]}
							</th>
						))}
					</tr>
				</thead>
				<tbody>
					{rows.map(({ id, subject, mine, theirs }) => (
						<tr key={id}>
							<th scope="row">{subject}</th>
							<td dir="auto">{mine}</td>
							<td dir="auto">{theirs}</td>
						</tr>
					))}
				</tbody>
			</table>
		</details>
	);
}

function Totals({ totals, isCurrent }: Pick<MergeReview, "totals"> & { readonly isCurrent: boolean }): ReactElement {
	return (
		<section className="teaching-section" aria-busy={!isCurrent}>
			<strong role="status">{isCurrent ? labels.totals(totals.length) : labels.working}</strong>
			{totals.length > 0 && (
				<ul className="merge-totals">
					{totals.map((change) => (
						<li key={change.student}>{labels.total(change)}</li>
					))}
				</ul>
			)}
		</section>
	);
}

export function MergeDialog({ file, title, review: first }: Extract<DialogState, { kind: "merge" }>): ReactElement {
	const app = useApp();
	const formId = useId();
	const [choices, setChoices] = useState<MergeChoices>({});
	const [shown, setShown] = useState({ choices, review: first });
	const [isSaving, setIsSaving] = useState(false);
	const reviews = useMemo(
		() =>
			new LatestRequest<MergeChoices>({
				async run(chosen) {
					const { review } = await app.teaching.merges.review(file, chosen);
					setShown({ choices: chosen, review });
				},
				fail: (error) => app.fail(error, { isOfDialog: true }),
			}),
		[app, file],
	);
	useEffect(() => () => reviews.abort(), [reviews]);
	const { review } = shown;
	const isCurrent = shown.choices === choices;
	const conflicts = review.differences.filter(({ later }) => later === null);
	const choose = (side: Side, ids: readonly string[]): void => {
		const next = { ...choices, ...Object.fromEntries(ids.map((id) => [id, side])) };
		setChoices(next);
		reviews.request(next);
	};
	const submit = async (event: FormEvent): Promise<void> => {
		event.preventDefault();
		setIsSaving(true);
		try {
			const changed = await app.teaching.merges.confirm(file, choices, review);
			if (changed !== null) setShown({ choices, review: { ...changed, notes: [labels.changed, ...changed.notes] } });
		} catch (error) {
			app.fail(error, { isOfDialog: true });
		} finally {
			setIsSaving(false);
		}
	};
	return (
		<Dialog
			title={labels.title(title)}
			className="merge-dialog"
			ignoresBackdrop={Object.keys(choices).length > 0}
			onClose={() => app.openDialog(null)}
		>
			<form id={formId} className="teaching-form" onSubmit={submit}>
				<p>{labels.about(file.name)}</p>
				{review.notes.map((note) => (
					<p key={note}>{note}</p>
				))}
				{conflicts.length > 0 && (
					<section className="teaching-section">
						<div className="merge-conflicts-head">
							<strong>{labels.conflicts(conflicts.length)}</strong>
							{conflicts.length > 1 &&
								sides.map((side) => (
									<button
										key={side}
										type="button"
										className="button quiet"
										onClick={() =>
											choose(
												side,
												conflicts.map(({ id }) => id),
											)
										}
									>
										{labels.chooseAll[side]}
									</button>
								))}
						</div>
						{conflicts.map((each) => (
							<Conflict
								key={each.id}
								difference={each}
								choice={choices[each.id]}
								choose={(side) => choose(side, [each.id])}
							/>
						))}
					</section>
				)}
				<Totals totals={review.totals} isCurrent={isCurrent} />
				<DifferenceTable later="theirs" differences={review.differences} />
				<DifferenceTable later="mine" differences={review.differences} />
			</form>
			<div className="dialog-foot">
				<button type="button" className="button" onClick={() => app.openDialog(null)}>
					{labels.cancel}
				</button>
				<button type="submit" form={formId} className="button primary" disabled={!isCurrent || isSaving}>
					{isSaving ? labels.merging : labels.confirm}
				</button>
			</div>
		</Dialog>
	);
}
