/** The problems that the last check found, one at a time, below the plan. */
import { ChevronRight, CircleAlert, CircleCheck, TriangleAlert } from "lucide-react";
import { type ReactElement, useState } from "react";
import { strings } from "../../strings.ts";
import { useEditing, useEditingState } from "./context.ts";
import { isError } from "./state/editing-state.ts";

const labels = strings.editor;

export function ProblemBar(): ReactElement {
	const editing = useEditing();
	const problems = useEditingState((state) => state.problems);
	const [page, setPage] = useState({ index: 0, count: 0 });
	// Start again with the first problem when one was corrected or added.
	const index = page.count === problems.length ? page.index : 0;
	const problem = problems[index];
	const Icon = problem === undefined ? CircleCheck : isError(problem) ? CircleAlert : TriangleAlert;
	const tone = problem === undefined ? "tone-good" : isError(problem) ? "tone-bad" : "tone-warning";
	return (
		<div className="editor-problem-bar">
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
							editing.showText(true);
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
