/** The test result of a student's program: its levels, or the one verdict of an exercise without levels. */
import type { ReactElement } from "react";
import type { ProgramTest } from "../../../application/assignment/points.ts";
import { CodeText } from "../../parts/CodeText.tsx";
import { strings } from "../../strings.ts";
import { LevelResults } from "./LevelResults.tsx";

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
	const faults = test.cause?.faults ?? test.failure?.commands ?? [];
	return (
		<div id={id} className="marking-expected marking-test">
			<strong>{labels.test}</strong>
			<p>{test.summary}</p>
			{test.explanation !== "" && <p>{test.explanation}</p>}
			{faults.length > 0 && <strong>{labels.faults}</strong>}
			{faults.length > 0 && <CodeText code={faults.join("\n")} />}
			{test.cause?.notes.map((note) => (
				<p key={note}>{note}</p>
			))}
		</div>
	);
}
