/** The lab file beside the plan, and below it the problems that the last check found. */
import { ChevronRight, CircleAlert, CircleCheck, TriangleAlert } from "lucide-react";
import { type ReactElement, type ReactNode, useEffect, useRef, useState } from "react";
import { strings } from "../../strings.ts";
import { useEditing, useEditingState } from "./context.ts";
import { isError } from "./state/editing-state.ts";
import { focusTextView, mountTextView } from "./text-view.ts";

const labels = strings.editor;

/** @param children shown in the pane's heading row */
export function TextPane({ children }: { readonly children: ReactNode }): ReactElement {
	const editing = useEditing();
	const host = useRef<HTMLDivElement>(null);
	useEffect(() => (host.current === null ? undefined : mountTextView(host.current, editing)), [editing]);
	return (
		<section className="editor-file" aria-labelledby="editor-file-title">
			<div className="pane-head">
				<h2 id="editor-file-title">{labels.fileName}</h2>
				{children}
			</div>
			<div className="editor-text" ref={host} />
			<ProblemFooter focusText={() => focusTextView(host.current)} />
		</section>
	);
}

function ProblemFooter({ focusText }: { readonly focusText: () => void }): ReactElement {
	const editing = useEditing();
	const problems = useEditingState((state) => state.problems);
	const [page, setPage] = useState({ index: 0, count: 0 });
	// Start again with the first problem when one was corrected or added.
	const index = page.count === problems.length ? page.index : 0;
	const problem = problems[index];
	const Icon = problem === undefined ? CircleCheck : isError(problem) ? CircleAlert : TriangleAlert;
	const tone = problem === undefined ? "tone-good" : isError(problem) ? "tone-bad" : "tone-warning";
	return (
		<div className="editor-file-foot">
			<p className={`editor-problem ${tone}`} role="status">
				<Icon aria-hidden="true" />
				<span>{problem === undefined ? labels.noProblems : labels.problem(problem)}</span>
			</p>
			{problem !== undefined && (
				<div className="editor-problem-buttons">
					<button
						type="button"
						className="button"
						onClick={() => {
							focusText();
							editing.goTo(problem);
						}}
					>
						{labels.goToProblem}
					</button>
					{problems.length > 1 && (
						<button
							type="button"
							className="button quiet"
							title={labels.nextProblem}
							onClick={() => setPage({ index: (index + 1) % problems.length, count: problems.length })}
						>
							<span className="hidden-visually">{labels.nextProblem}</span>{" "}
							{labels.problemNumber(index + 1, problems.length)}
							<ChevronRight aria-hidden="true" />
						</button>
					)}
				</div>
			)}
		</div>
	);
}
