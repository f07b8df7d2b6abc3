/** The test result of a student's program or design: its levels, or the one verdict of an exercise without levels. */
import type { ReactElement } from "react";
import { levelShareText, levelsSummary } from "../../../teaching/assignment/level-credit.ts";
import type { ProgramTest } from "../../../teaching/assignment/points.ts";
import { describeFailingSeed, designLevelRule } from "../../../teaching/marking/feedback-text.ts";
import { CodeText } from "../../parts/CodeText.tsx";
import { Explanation } from "../../parts/Evidence.tsx";
import { strings } from "../../strings.ts";
import { LevelHeading, LevelResults } from "./LevelResults.tsx";

const labels = strings.marking;

interface ProgramResultProps {
	readonly test: ProgramTest;
	readonly id: string;
	openFailingRun(level?: string): void;
}

export function ProgramResult({ test, id, openFailingRun }: ProgramResultProps): ReactElement {
	if (test.levels !== undefined)
		return (
			<div id={id} className="marking-expected">
				<LevelResults levels={test.levels} openFailingRun={openFailingRun} />
			</div>
		);
	return (
		<div id={id} className="marking-expected marking-test">
			<strong>{labels.test}</strong>
			<Outcome test={test} />
		</div>
	);
}

/** One test decides all levels of a design, so its outcome is shown once. */
export function DesignResult({ test, id }: Pick<ProgramResultProps, "test" | "id">): ReactElement {
	const { levels = [] } = test;
	const diagnosis = test.failure === null ? "" : test.explanation;
	return (
		<div id={id} className="marking-expected marking-test">
			<strong>{levels.length === 0 ? labels.test : levelsSummary(levels)}</strong>
			{test.design !== undefined && (
				<ol className="design-marked-levels">
					{levels.map((level) => (
						<li key={level.id}>
							<LevelHeading level={level} share={levelShareText(level, levels)} />
						</li>
					))}
				</ol>
			)}
			{diagnosis !== "" && <strong>{diagnosis}</strong>}
			<Outcome test={diagnosis === "" ? test : { ...test, explanation: "" }} />
			{test.failure !== null && <p>{describeFailingSeed(test.failure.seed)}</p>}
			{test.failure !== null && <p className="soft">{designLevelRule}</p>}
		</div>
	);
}

function Outcome({ test }: Pick<ProgramResultProps, "test">): ReactElement {
	const faults = test.cause?.faults ?? test.failure?.commands ?? [];
	return (
		<>
			<p>{test.summary}</p>
			<Explanation text={test.explanation} />
			{faults.length > 0 && <strong>{labels.faults}</strong>}
			{faults.length > 0 && <CodeText code={faults.join("\n")} />}
			{test.cause?.notes.map((note) => (
				<p key={note}>{note}</p>
			))}
		</>
	);
}
