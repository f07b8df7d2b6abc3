/** The hints revealed so far, followed by the "Show me" button. */
import { Lightbulb } from "lucide-react";
import type { ReactElement } from "react";
import { strings } from "../../../strings.ts";
import { useLesson, useLessonState } from "../context.ts";
import { LessonText } from "../LessonText.tsx";

const labels = strings.lesson;

export function Hints({ hints, index }: { readonly hints: readonly string[]; readonly index: number }): ReactElement {
	const lesson = useLesson();
	const shownCount = useLessonState((state) => state.shownHintCount);
	const canShowSolution = useLessonState((state) => state.canShowSolution);
	return (
		<div className="goal-body" aria-live="polite">
			{hints.slice(0, shownCount).map((hint) => (
				<div key={hint} className="hint">
					<Lightbulb aria-hidden="true" />
					<div>
						<strong className="hidden-visually">{labels.hint}</strong>
						<LessonText text={hint} blockIndex={index} />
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
