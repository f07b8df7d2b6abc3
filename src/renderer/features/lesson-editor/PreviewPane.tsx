/** The students' page for the step under the cursor, and the button that records a task's solution. */
import { type ReactElement, useState } from "react";
import { recordedSolution } from "../../../teaching/lesson-editor/solutions.ts";
import { useStore } from "../../state/store.ts";
import { LessonScreen } from "../lessons/LessonScreen.tsx";
import type { LessonController } from "../lessons/state/lesson-controller.ts";
import { insertSolution } from "./state/insertions.ts";
import type { LessonEditor } from "./state/lesson-editor.ts";
import { lessonEditorStrings as labels } from "./strings.ts";

export function PreviewPane({ editor }: { readonly editor: LessonEditor }): ReactElement {
	const { controller, generation } = useStore(editor.preview.store, (state) => state);
	const isOutdated = useStore(
		editor.store,
		({ outline, problems }) => outline === null && problems.some(({ severity }) => severity === "error"),
	);
	const [isWide, setWide] = useState(false);
	return (
		<section className={isWide ? "lesson-preview is-wide" : "lesson-preview"} aria-label={labels.preview}>
			<div className="pane-head">
				<h2>{labels.preview}</h2>
				<p role="status">
					{isOutdated ? labels.outdated : controller !== null && <Recorder editor={editor} controller={controller} />}
				</p>
				<button type="button" className="button quiet" aria-pressed={isWide} onClick={() => setWide(!isWide)}>
					{labels.widePreview}
				</button>
			</div>
			<div className="lesson-preview-page">
				{controller !== null && <LessonScreen key={generation} lesson={controller} />}
			</div>
		</section>
	);
}

const recordableKinds = ["task", "wait", "try", "program"];

function Recorder({
	editor,
	controller,
}: {
	readonly editor: LessonEditor;
	readonly controller: LessonController;
}): ReactElement | null {
	const { lesson, work, step, isOnSummary } = useStore(controller.store, (state) => state);
	const outline = useStore(editor.store, (state) => state.outline);
	if (isOnSummary || !step.blocks.some(({ block }) => recordableKinds.includes(block.kind))) return null;
	const solutions = step.blocks.map((progress) => recordedSolution(lesson, work, progress));
	const index = solutions.findLastIndex((candidate) => candidate !== null);
	const solution = solutions[index];
	// The lines are only valid for the edition that the preview shows.
	const line = outline?.lesson.steps === lesson.steps ? outline.lines[step.index]?.[index] : undefined;
	if (solution == null || line === undefined) return <span className="soft">{labels.solveToRecord}</span>;
	return (
		<>
			<button type="button" className="button primary" onClick={() => insertSolution(editor, line, solution)}>
				{labels.useSolution}
			</button>
			{solution.kind === "file" && <span className="soft"> {labels.codeNotKept}</span>}
		</>
	);
}
