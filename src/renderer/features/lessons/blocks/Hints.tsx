/** The hints revealed so far, followed by the "Show me" button. */
import { Lightbulb } from "lucide-react";
import type { ReactElement } from "react";
import { strings } from "../../../strings.ts";
import { useLesson, useLessonState } from "../context.ts";
import { LessonText } from "../LessonText.tsx";

const labels = strings.lesson;

interface HintsProps {
	readonly hints: readonly string[];
	/** Indices for `LessonText`: of the values in `hints`, and of those in a hint about the latest attempt. */
	readonly index: number;
	readonly attemptIndex?: number;
}

export function Hints({ hints, index, attemptIndex = index }: HintsProps): ReactElement {
	const lesson = useLesson();
	const shownCount = useLessonState((state) => state.shownHintCount);
	const canShowSolution = useLessonState((state) => state.canShowSolution);
	const attemptHint = useLessonState(({ values }) => values.remarks.find(({ isHint }) => isHint)?.text);
	return (
		<div className="goal-body" aria-live="polite">
			{(attemptHint === undefined ? hints : [attemptHint]).slice(0, shownCount).map((hint) => (
				<div key={hint} className="hint">
					<Lightbulb aria-hidden="true" />
					<div>
						<strong className="hidden-visually">{labels.hint}</strong>
						<LessonText text={hint} blockIndex={attemptHint === undefined ? index : attemptIndex} />
					</div>
				</div>
			))}
			{canShowSolution && (
				<button type="button" className="button" onClick={() => void lesson.revealSolution()}>
					{labels.showMe}
				</button>
			)}
		</div>
	);
}
