/** The summary's note for the lecture: the standard names, the assumptions, the rule and a reference. */
import type { ReactElement } from "react";
import type { Lesson } from "../../../teaching/lesson/lesson.ts";
import { CodeText } from "../../parts/CodeText.tsx";
import { strings } from "../../strings.ts";
import { LessonText } from "./LessonText.tsx";

const labels = strings.lesson.summary.lecture;

export function LectureNote({ lecture }: { readonly lecture: NonNullable<Lesson["lecture"]> }): ReactElement {
	const entry = (title: string, text: string): ReactElement => (
		<div>
			<dt>{title}</dt>
			<dd>
				<LessonText text={text} blockIndex={0} isInline />
			</dd>
		</div>
	);
	return (
		<section className="summary-lecture">
			<h3>{labels.title}</h3>
			<dl>
				{entry(labels.names, lecture.names)}
				{entry(labels.assumes, lecture.assumes)}
				<div>
					<dt>{labels.rule}</dt>
					<dd>
						<CodeText code={lecture.rule} />
					</dd>
				</div>
				{entry(labels.reference, lecture.reference)}
			</dl>
		</section>
	);
}
