/** The button that counts the pairs of similar answers, and opens them side by side. */
import { type ReactElement, useEffect, useMemo, useState } from "react";
import { type ClassResults, studentLabel } from "../../../teaching/marking/class-results.ts";
import type { SimilarityReport } from "../../../teaching/marking/similarity/report.ts";
import { useApp } from "../../parts/context.ts";
import { ignoreRejection } from "../../state/ignore-rejection.ts";
import { strings } from "../../strings.ts";
import { type Comparison, SimilarAnswersDialog } from "./SimilarAnswersDialog.tsx";
import type { MarkingState } from "./state/marking.ts";

const labels = strings.similarAnswers;

/** Everything that the comparison depends on. Points and comments are no part of it, so typing them starts none. */
const inputIdOf = ({ students }: ClassResults): string =>
	JSON.stringify(
		students.map((result) => [studentLabel(result), result.attempts.map(({ id, marks }) => [id, marks.length])]),
	);

/** Compares in the background while `isEnabled`. @returns null until the current hand-ins are compared */
function useComparison({ assignment, results }: MarkingState, isEnabled: boolean): Comparison | null {
	const { client, marking } = useApp();
	const inputId = useMemo(() => inputIdOf(results), [results]);
	const [finished, setFinished] = useState<{ readonly inputId: string; readonly comparison: Comparison } | null>(null);
	useEffect(() => {
		if (!isEnabled) return;
		const controller = new AbortController();
		const { signal } = controller;
		const compare = async (): Promise<SimilarityReport> => {
			// The lab service must know the teacher's latest decisions about authors.
			await marking.save();
			return client.call("marking.similarAnswers", { assignment }, { signal });
		};
		compare().then(
			(report) => setFinished({ inputId, comparison: { report } }),
			(error: Error) => {
				if (!signal.aborted) setFinished({ inputId, comparison: { failure: error.message } });
				ignoreRejection(error);
			},
		);
		return () => controller.abort();
	}, [client, marking, assignment, inputId, isEnabled]);
	return finished?.inputId === inputId ? finished.comparison : null;
}

export function SimilarAnswers({ state }: { readonly state: MarkingState }): ReactElement | null {
	const [isOpen, setOpen] = useState(false);
	const isComparable = state.results.questions.some(
		({ kind, isDesign }) => kind === "write" || (kind === "program" && !isDesign),
	);
	const comparison = useComparison(state, isComparable && state.progress === null);
	if (!isComparable) return null;
	const pairCount = comparison !== null && "report" in comparison ? comparison.report.pairs.length : null;
	return (
		<>
			<button type="button" className="button" aria-haspopup="dialog" onClick={() => setOpen(true)}>
				{pairCount === null ? labels.open : `${labels.open} (${pairCount})`}
			</button>
			{isOpen && <SimilarAnswersDialog comparison={comparison} onClose={() => setOpen(false)} />}
		</>
	);
}
