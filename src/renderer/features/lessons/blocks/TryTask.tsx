/**
 * A task for which the student tries values of a parameter. Each value starts a run, and is listed with what the run
 * showed.
 */
import { CircleCheck, CircleDashed, CircleX } from "lucide-react";
import type { ReactElement } from "react";
import { inflectNoun } from "../../../../teaching/lesson/text/noun-after-number.ts";
import { strings } from "../../../strings.ts";
import { useLessonState } from "../context.ts";
import { LessonText } from "../LessonText.tsx";
import { remarkText } from "../task-feedback.ts";
import type { BlockProps } from "./block-props.ts";
import { Feedback } from "./Feedback.tsx";
import { Hints } from "./Hints.tsx";
import { NumberField } from "./NumberField.tsx";
import { TrySlider } from "./TrySlider.tsx";

const labels = strings.lesson;
const icons = { failed: CircleX, notLimit: CircleDashed, solved: CircleCheck } as const;

export function TryTask(props: BlockProps<"try">): ReactElement {
	const { block, progress, index } = props;
	const { key, status, trials } = progress;
	const { lesson, values } = useLessonState((state) => state);
	const remark = useLessonState(remarkText);
	return (
		<div className="question">
			<NumberField {...props} />
			{status === "open" && <TrySlider {...props} />}
			{trials.length > 0 && (
				<ul className="tried" aria-label={labels.trialsHeading} aria-live="polite">
					{trials.map(({ value, outcome }, position) => {
						const Icon = icons[outcome];
						return (
							<li key={value} className={outcome === "solved" ? "is-right" : ""}>
								<Icon className="choice-sign" aria-label={labels.trial[outcome]} />
								<strong>
									{value} {inflectNoun(String(value), block.unit, lesson)}
								</strong>
								<LessonText
									text={values.trials.get(key)?.[position] || labels.trial[outcome]}
									blockIndex={index}
									isInline
								/>
							</li>
						);
					})}
				</ul>
			)}
			{status === "open" && trials.at(-1)?.outcome === "notLimit" && (
				<Feedback tone="neutral" title={labels.findLimit} />
			)}
			{status === "open" && remark !== undefined && (
				<div role="status">
					<LessonText text={remark} blockIndex={index + 1} />
				</div>
			)}
			{status === "open" ? (
				<Hints hints={block.hints} index={index + 1} />
			) : (
				<Feedback tone={status === "skipped" ? "neutral" : "right"} title={labels.status[status]}>
					<LessonText text={block.feedback} blockIndex={index + 1} />
				</Feedback>
			)}
		</div>
	);
}
