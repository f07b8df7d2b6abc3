/** The files of the lesson that poses a derived design task. Pure. */
import { designLevels } from "../../shared/design/levels.ts";
import { formatLab } from "../../shared/design/task.ts";
import { normaliseText } from "../../shared/text/typed-text.ts";
import { escapeMarkdown } from "../lesson/lesson-text.ts";
import type { DerivedTask } from "./derive-task.ts";

/** Each line becomes a paragraph that begins no directive, list or code block. */
function asMarkdown(text: string): string {
	const lines = normaliseText(text).text.split(/[\r\n]/);
	return lines
		.map((line) => escapeMarkdown(line.trim()).replace(/^:|(?<=^\d+)\./, "\\$&"))
		.filter((line) => line !== "")
		.join("\n\n");
}

/** @param startLevelCount how many levels the starting design passes; these give no points */
export function taskLessonFiles(
	{ title, goal, task, model }: DerivedTask,
	startLevelCount: number,
): Record<"task.yaml" | "model.yaml" | "lesson.md", string> {
	const weights = designLevels.map((_, index) => (index < startLevelCount ? 0 : 1));
	const lesson = `---
${formatLab({ title, summary: goal, minutes: 20, lab: "task.yaml" })}---

## Your design

:::design{#design solution=model.yaml weights="${weights.join(" ")}"}
${asMarkdown(goal)}
:::
`;
	return { "task.yaml": task, "model.yaml": model, "lesson.md": lesson };
}
