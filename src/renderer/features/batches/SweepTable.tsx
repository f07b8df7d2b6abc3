/** The plot's alternative: for each combination, how often each check fails, and the spread of the shown value. */
import type { ReactElement } from "react";
import { inconclusiveResults } from "../../../shared/batch/sweep-row.ts";
import { formatShare } from "../../../shared/batch/sweep-summary.ts";
import { formatThousands } from "../../../shared/units.ts";
import { useApp } from "../../parts/context.ts";
import { Scroll } from "../../parts/Scroll.tsx";
import { strings } from "../../strings.ts";
import { combinationText } from "./state/sweep-axes.ts";
import { countRuns, type Distribution, measureText, nextFailedRun } from "./state/sweep-distribution.ts";

const labels = strings.sweep;

const rateText = (count: number, runs: number): string =>
	runs === 0 ? "–" : count === 0 ? "0" : `${formatThousands(count)} (${formatShare(count, runs)})`;

export function SweepTable({ distribution }: { readonly distribution: Distribution }): ReactElement {
	const { batches } = useApp();
	const { layout, axes, unit, columns } = distribution;
	const hasMissing = columns.some(({ missing }) => missing > 0);
	const valueHeadings = hasMissing ? [labels.spread, labels.missing] : [labels.spread];
	const others = inconclusiveResults.filter((result) => distribution.results.includes(result));
	const resultHeadings = [labels.failed, ...others.map((result) => labels.otherResults[result])];
	const headings = [labels.runs, ...resultHeadings, ...valueHeadings, ...layout.checks.map(labels.checkFailed)];
	return (
		<Scroll className="scroll sweep-table" label={labels.table}>
			<table className="grid number">
				<thead>
					<tr>
						<th scope="col">{axes.map(({ title }) => title).join(", ") || strings.newRun.parameters}</th>
						{headings.map((heading) => (
							<th key={heading} scope="col" className="right">
								{heading}
							</th>
						))}
					</tr>
				</thead>
				<tbody>
					{columns.map((column, combination) => {
						const { missing, spread } = column;
						const runs = column.rows.length;
						const failed = countRuns(column, "failed");
						const name = combinationText(axes, combination) || labels.allRuns;
						const openFailed = (): void =>
							void batches.openSweepRun(nextFailedRun(distribution, combination * layout.grid.seeds - 1));
						return (
							<tr key={name}>
								<th scope="row">{axes.map((axis) => axis.textAt(combination)).join(", ") || name}</th>
								<td className="right">{formatThousands(runs)}</td>
								<td className="right">
									{failed === 0 ? (
										rateText(failed, runs)
									) : (
										<button
											type="button"
											className="row-name tone-bad"
											title={labels.openFailed(name)}
											onClick={openFailed}
										>
											{rateText(failed, runs)}
										</button>
									)}
								</td>
								{others.map((result) => (
									<td key={result} className="right">
										{rateText(countRuns(column, result), runs)}
									</td>
								))}
								<td className="right sweep-spread">
									{spread === null
										? "–"
										: labels.range(
												measureText(spread.median, unit),
												measureText(spread.min, unit),
												measureText(spread.max, unit),
											)}
								</td>
								{hasMissing && <td className="right">{rateText(missing, runs)}</td>}
								{layout.checks.map((id, check) => (
									<td key={id} className="right">
										{rateText(countRuns(column, "failed", check), runs)}
									</td>
								))}
							</tr>
						);
					})}
				</tbody>
			</table>
		</Scroll>
	);
}
