/** Shows the student's prediction next to the actual outcome. */
import { Circle, CircleCheck, CircleX } from "lucide-react";
import type { ReactElement } from "react";
import type { BlockOf } from "../../../../teaching/lesson/lesson.ts";
import { strings } from "../../../strings.ts";
import { useLessonState } from "../context.ts";
import { LessonText } from "../LessonText.tsx";
import { VoteResults } from "./Options.tsx";

const labels = strings.lesson.result;

export function Result({ block, index }: { readonly block: BlockOf<"result">; readonly index: number }): ReactElement {
	const prediction = useLessonState(({ progress }) =>
		progress.flatMap(({ blocks }) => blocks).find(({ key }) => key === block.of),
	);
	const hasClassVotes = useLessonState(({ isClassView, work }) => isClassView && work.votes.has(block.of));
	const question = prediction?.block.kind === "predict" ? prediction.block : undefined;
	const option = question?.options[prediction?.answer?.chosen[0] ?? -1];
	const isAssigned = useLessonState((state) => state.isAssigned);
	const Icon = isAssigned ? Circle : option?.isRight === true ? CircleCheck : CircleX;
	return (
		<>
			<dl className="result">
				{option !== undefined && (
					<div className={option.isRight ? "result-part is-right" : "result-part"}>
						<Icon className="result-sign" aria-hidden="true" />
						<dt>{labels.expected}</dt>
						<dd>
							<LessonText text={option.text} blockIndex={index} isInline />
							{option.feedback !== "" && <LessonText text={option.feedback} blockIndex={index} />}
						</dd>
					</div>
				)}
				<div className="result-part is-happened">
					<CircleCheck className="result-sign" aria-hidden="true" />
					<dt>{labels.happened}</dt>
					<dd>
						<LessonText text={block.happened} blockIndex={index} isInline />
					</dd>
				</div>
			</dl>
			{hasClassVotes && question !== undefined && <Votes question={question} index={index} />}
		</>
	);
}

/** The class's votes for each option. */
function Votes({ question, index }: { readonly question: BlockOf<"predict">; readonly index: number }): ReactElement {
	return (
		<ul className="votes" aria-label={strings.lesson.class.votes}>
			{question.options.map(({ text }, option) => (
				<li key={text}>
					<LessonText text={text} blockIndex={index} isInline />
					<VoteResults question={question} option={option} />
				</li>
			))}
		</ul>
	);
}
