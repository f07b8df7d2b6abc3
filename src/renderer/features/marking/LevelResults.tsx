/** The levels of a marked program, for the teacher: the result of each, and why a failed one failed. */
import { ChevronDown, CircleCheck, CircleX } from "lucide-react";
import type { ReactElement } from "react";
import { levelShareText, levelsSummary } from "../../../teaching/assignment/level-credit.ts";
import type { MarkedLevel } from "../../../teaching/assignment/points.ts";
import { CodeText } from "../../parts/CodeText.tsx";
import { Explanation } from "../../parts/Evidence.tsx";
import { strings } from "../../strings.ts";

const labels = strings.marking;

interface LevelResultsProps {
	readonly levels: readonly MarkedLevel[];
	openFailingRun(levelId: string): void;
}

export function LevelResults({ levels, openFailingRun }: LevelResultsProps): ReactElement {
	return (
		<div className="level-results">
			<strong>{levelsSummary(levels)}</strong>
			<ol>
				{levels.map((level) => {
					const heading = <LevelHeading level={level} share={levelShareText(level, levels)} />;
					return (
						<li key={level.id}>
							{level.isPassed ? (
								heading
							) : (
								<details>
									<summary>
										{heading} <ChevronDown className="level-toggle" aria-hidden="true" />
									</summary>
									<LevelFailure level={level} openFailingRun={openFailingRun} />
								</details>
							)}
						</li>
					);
				})}
			</ol>
		</div>
	);
}

export function LevelHeading({ level, share }: { readonly level: MarkedLevel; readonly share: string }): ReactElement {
	const Icon = level.isPassed ? CircleCheck : CircleX;
	return (
		<span className="level-heading">
			<Icon className={level.isPassed ? "tone-good" : "tone-bad"} aria-hidden="true" />
			{labels.level(level.title, share, level.isPassed)}
		</span>
	);
}

function LevelFailure({
	level: { id, summary, explanation, failure, cause },
	openFailingRun,
}: { readonly level: MarkedLevel } & Pick<LevelResultsProps, "openFailingRun">): ReactElement {
	const faults = cause?.faults ?? failure?.commands ?? [];
	return (
		<div className="level-failure">
			<p>{summary}</p>
			<Explanation text={explanation} />
			{faults.length > 0 && <CodeText code={faults.join("\n")} />}
			{cause?.notes.map((note) => (
				<p key={note} className="soft">
					{note}
				</p>
			))}
			{failure !== null && (
				<button type="button" className="button" onClick={() => openFailingRun(id)}>
					{labels.openFailingRun}
				</button>
			)}
		</div>
	);
}
