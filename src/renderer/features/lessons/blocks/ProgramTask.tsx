/**
 * The text of a `program` block beside the editor: the task, its hints, and the earlier versions of the student's code.
 */

import { CircleCheck } from "lucide-react";
import type { ReactElement } from "react";
import { levelShareText } from "../../../../teaching/assignment/level-credit.ts";
import { inLanguage, isDesign, isTestCurrent } from "../../../../teaching/lesson/exercise.ts";
import type { Level } from "../../../../teaching/lesson/level.ts";
import { CodeText } from "../../../parts/CodeText.tsx";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { useLesson, useLessonState } from "../context.ts";
import { useChosenLanguage } from "../LanguageChoice.tsx";
import { LessonText } from "../LessonText.tsx";
import type { ExerciseSource } from "../state/exercise-source.ts";
import type { BlockProps } from "./block-props.ts";
import { DesignRules } from "./DesignRules.tsx";

const labels = strings.lesson.program;

export function ProgramTask({ block, progress: { status }, index }: BlockProps<"program">): ReactElement {
	const { hints } = inLanguage(block, useChosenLanguage(block));
	const source = useLesson().codeSourceOf(block);
	const isAssigned = useLessonState((state) => state.isAssigned);
	const isSaveFailed = useLessonState((state) => state.saveError !== null);
	const isCurrent = useLessonState(
		({ lesson, work }) => status !== "done" || isTestCurrent(lesson, block, work.blocks.get(block.id)),
	);
	const wording = isDesign(block) ? strings.design : labels;
	return (
		<>
			<LessonText text={block.text} blockIndex={index} />
			{isDesign(block) && <DesignRules block={block} />}
			{status === "done" && isAssigned && !isSaveFailed && <p className="soft">{wording.marked}</p>}
			{status === "done" && !isAssigned && (
				<div className="goal is-done" role="status">
					<CircleCheck className="goal-sign" aria-hidden="true" />
					<div className="goal-body">
						<strong className="tone-good">{isCurrent ? wording.passed : wording.passedEarlier}</strong>
						<LessonText text={block.feedback} blockIndex={index + 1} />
					</div>
				</div>
			)}
			{hints.map((hint, position) => (
				<details key={hint} className="lesson-fold">
					<summary>{labels.hint(position + 1)}</summary>
					<LessonText text={hint} blockIndex={index} />
				</details>
			))}
			{block.levels !== undefined && <Levels about={wording.aboutLevels} levels={block.levels} blockIndex={index} />}
			{!isDesign(block) && <EarlierVersions source={source} />}
		</>
	);
}

function Levels({
	about,
	levels,
	blockIndex,
}: {
	readonly about: string;
	readonly levels: readonly Level[];
	readonly blockIndex: number;
}): ReactElement {
	return (
		<>
			<h3>{labels.levels}</h3>
			<p>{about}</p>
			<dl className="lesson-levels">
				{levels.map((level) => (
					<div key={level.id}>
						<dt>{labels.level(level.title, levelShareText(level, levels))}</dt>
						<dd>
							<LessonText text={level.text} blockIndex={blockIndex} />
						</dd>
					</div>
				))}
			</dl>
		</>
	);
}

function EarlierVersions({ source }: { readonly source: ExerciseSource }): ReactElement | null {
	const versions = useStore(source.store, (state) => state.earlierVersions);
	if (versions.length === 0) return null;
	return (
		<>
			<h3>{labels.earlierVersions}</h3>
			{versions.map((code, position) => (
				<details key={code} className="lesson-fold">
					<summary>{labels.version(versions.length - position, code.trimEnd().split("\n").length)}</summary>
					<CodeText code={code} />
					<button type="button" className="button" onClick={() => void source.restore(code)}>
						{labels.useVersion}
					</button>
				</details>
			))}
		</>
	);
}
