/** What a design task demands: its checks, and the faults to survive. */
import { Fragment, type ReactElement, useMemo } from "react";
import { asText, mapsAt } from "../../../../lab-editor/raw-data.ts";
import { readTask } from "../../../../shared/design/task.ts";
import { labTextOf, type ProgramBlock } from "../../../../teaching/lesson/exercise.ts";
import { strings } from "../../../strings.ts";
import { useLessonState } from "../context.ts";

export function DesignRules({ block }: { readonly block: ProgramBlock }): readonly ReactElement[] {
	const taskText = useLessonState(({ lesson }) => labTextOf(lesson, block));
	const { rules, data } = useMemo(() => readTask(taskText), [taskText]);
	const lists = [
		{ title: strings.design.checks, lines: mapsAt(data, ["checks"]).map(({ value }) => asText(value.shows)) },
		{ title: strings.design.faults, lines: rules.faults.map(({ shows }) => shows) },
	];
	return lists.map(({ title, lines }) => (
		<Fragment key={title}>
			<h3>{title}</h3>
			<ul className="lesson-design-rules" aria-label={title}>
				{[...new Set(lines)].map((line) => (
					<li key={line}>{line}</li>
				))}
			</ul>
		</Fragment>
	));
}
