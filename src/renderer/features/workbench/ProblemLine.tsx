/**
 * The line below the editor: one problem at a time, or why the code did not start, or the last note about the files.
 */
import { ChevronRight, CircleAlert, CircleCheck, Info } from "lucide-react";
import { type ReactElement, useState } from "react";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { useWorkbench, useWorkbenchState } from "./context.ts";

const labels = strings.workbench;

export function ProblemLine(): ReactElement {
	const workbench = useWorkbench();
	const problems = useWorkbenchState((state) => state.problems);
	const note = useWorkbenchState((state) => state.note);
	const startError = useStore(workbench.runs.store, (state) => state.startError);
	const [page, setPage] = useState({ index: 0, count: 0 });
	// Start again with the first problem when one was corrected or added.
	const index = page.count === problems.length ? page.index : 0;
	const problem = startError === "" || problems[index]?.kind === "compile" ? problems[index] : undefined;
	const error = problem === undefined ? startError : labels.problem(problem);
	const line = problem !== undefined && workbench.files.state.texts.has(problem.path) ? problem.line : null;
	return (
		<div className="workbench-problem">
			<div role="status" tabIndex={error === "" ? undefined : 0}>
				{note !== "" && (
					<p>
						<Info aria-hidden="true" /> <span>{note}</span>
					</p>
				)}
				{error !== "" && (
					<p className="tone-bad">
						<CircleAlert aria-hidden="true" /> <span>{error}</span>
					</p>
				)}
				{error === "" && note === "" && (
					<p className="soft">
						<CircleCheck aria-hidden="true" /> <span>{labels.noProblems}</span>
					</p>
				)}
			</div>
			{problem !== undefined && line !== null && (
				<button type="button" className="button" onClick={() => workbench.goTo(problem.path, line)}>
					{labels.goToLine}
				</button>
			)}
			{problem !== undefined && problems.length > 1 && (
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
	);
}
