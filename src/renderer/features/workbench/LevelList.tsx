/** The levels in the result of a test. Selecting one shows its details, and its failing run. */
import { CircleCheck, CircleQuestionMark, CircleX, LoaderCircle, type LucideIcon } from "lucide-react";
import type { ReactElement } from "react";
import type { TestVerdict } from "../../../shared/batch/test-verdict.ts";
import { levelShareText } from "../../../teaching/assignment/level-credit.ts";
import { describeLevels } from "../../../teaching/assignment/program-verdict.ts";
import { strings } from "../../strings.ts";
import type { RunningTest, TestReport } from "./state/code-test.ts";

const labels = strings.workbench.test;

export const statusLooks: { readonly [status in TestVerdict["status"]]: readonly [icon: LucideIcon, tone: string] } = {
	passed: [CircleCheck, "good"],
	failed: [CircleX, "bad"],
	overLimit: [CircleX, "bad"],
	undecided: [CircleQuestionMark, "warning"],
	incomplete: [CircleQuestionMark, "warning"],
};

export function LevelList({
	test: { levels, shownLevel },
	running,
	onSelect,
}: {
	readonly test: TestReport;
	readonly running: RunningTest | undefined;
	onSelect(level: string): void;
}): ReactElement | null {
	if (levels.length === 0) return null;
	return (
		<div className="workbench-levels">
			{running === undefined && <p>{describeLevels(levels)}</p>}
			{running?.level !== undefined && <p>{labels.testingLevel(running.level.title)}</p>}
			<ol aria-label={labels.levels}>
				{levels.map((level) => {
					const [Icon, tone] = statusLooks[level.status];
					const isPending = running !== undefined && level.status === "incomplete";
					return (
						<li key={level.id}>
							<button
								type="button"
								className="button quiet"
								aria-pressed={level.id === shownLevel}
								disabled={isPending}
								onClick={() => onSelect(level.id)}
							>
								{isPending ? (
									<LoaderCircle className="turning" role="img" aria-label={labels.levelPending} />
								) : (
									<Icon className={`tone-${tone}`} role="img" aria-label={labels.levelStatus[level.status]} />
								)}{" "}
								{level.title} <span className="soft number">{levelShareText(level, levels)}</span>
							</button>
						</li>
					);
				})}
			</ol>
		</div>
	);
}
