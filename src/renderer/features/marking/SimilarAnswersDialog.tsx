/** Dialog that lists the pairs of similar answers, and shows the selected pair side by side. */
import { LoaderCircle } from "lucide-react";
import { type ReactElement, useState } from "react";
import {
	type ShownAnswer,
	type SimilarityReport,
	type SimilarPair,
	similarityText,
	splitAtMatches,
} from "../../../teaching/marking/similarity/report.ts";
import { Dialog } from "../../parts/Dialog.tsx";
import { Scroll } from "../../parts/Scroll.tsx";
import { strings } from "../../strings.ts";

const labels = strings.similarAnswers;

export type Comparison = { readonly report: SimilarityReport } | { readonly failure: string };

interface SimilarAnswersDialogProps {
	/** Null while it is in progress. */
	readonly comparison: Comparison | null;
	onClose(): void;
}

export function SimilarAnswersDialog({ comparison, onClose }: SimilarAnswersDialogProps): ReactElement {
	const report = comparison !== null && "report" in comparison ? comparison.report : null;
	const hasPairs = report !== null && report.pairs.length > 0;
	return (
		<Dialog title={similarityText.title} className={hasPairs ? "similar-dialog" : ""} onClose={onClose}>
			<div role="status">
				{comparison === null && (
					<p>
						<LoaderCircle className="turning" aria-hidden="true" /> {labels.comparing}
					</p>
				)}
				{comparison !== null && "failure" in comparison && (
					<p className="tone-warning">{labels.failed(comparison.failure)}</p>
				)}
				{report !== null && <p>{hasPairs ? similarityText.caution : similarityText.none}</p>}
			</div>
			{report !== null && report.notes.length > 0 && (
				<Scroll label={labels.notes} className="scroll similar-notes">
					{report.notes.map((note) => (
						<p key={note}>{note}</p>
					))}
				</Scroll>
			)}
			{hasPairs && <Pairs pairs={report.pairs} />}
		</Dialog>
	);
}

function Pairs({ pairs }: { readonly pairs: readonly SimilarPair[] }): ReactElement {
	const [selected, setSelected] = useState(0);
	const index = Math.min(selected, pairs.length - 1);
	const pair = pairs[index] as SimilarPair;
	const byQuestion = Map.groupBy(pairs.entries(), ([, { question }]) => question);
	return (
		<>
			<div className="similar-choice">
				<select
					className="select"
					aria-label={labels.pair}
					value={index}
					onChange={(event) => setSelected(Number(event.target.value))}
				>
					{Array.from(byQuestion, ([question, entries]) => (
						<optgroup key={question} label={question}>
							{entries.map(([position, listed]) => (
								<option key={position} value={position}>
									{labels.option(position + 1, pairs.length, similarityText.students(listed))}
								</option>
							))}
						</optgroup>
					))}
				</select>
				{pairs.length > 1 && (
					<>
						<button
							type="button"
							className="button"
							onClick={() => setSelected((index + pairs.length - 1) % pairs.length)}
						>
							{labels.previous}
						</button>
						<button type="button" className="button" onClick={() => setSelected((index + 1) % pairs.length)}>
							{labels.next}
						</button>
					</>
				)}
				<p aria-live="polite">{similarityText.finding(pair)}</p>
			</div>
			<div key={index} className="similar-sides">
				<Side answer={pair.left} kind={pair.kind} />
				<Side answer={pair.right} kind={pair.kind} />
			</div>
			<p className="similar-legend">{similarityText.legend}</p>
		</>
	);
}

/** Each side scrolls on its own, because a copy can have its passages in another order. */
function Side({ answer, kind }: { readonly answer: ShownAnswer; readonly kind: SimilarPair["kind"] }): ReactElement {
	const heading = similarityText.side(answer);
	return (
		<>
			<h3>{heading}</h3>
			<Scroll label={heading} className={kind === "program" ? "scroll similar-text is-code" : "scroll similar-text"}>
				{splitAtMatches(answer).map(({ from, text, isMatch }) => (isMatch ? <mark key={from}>{text}</mark> : text))}
			</Scroll>
		</>
	);
}
