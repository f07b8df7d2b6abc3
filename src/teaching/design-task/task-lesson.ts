/** The files of the lesson that poses a derived design task. Pure. */
import { designLevels } from "../../shared/design/levels.ts";
import { formatLab } from "../../shared/design/task.ts";
import { QuorateError } from "../../shared/errors.ts";
import { normaliseText } from "../../shared/text/typed-text.ts";
import { escapeMarkdown } from "../lesson/text/lesson-text.ts";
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

type Wording = Pick<DerivedTask, "title" | "goal">;

/**
 * Changes only the title and the goal, where the form has changed them, and the weights of the levels that the starting
 * design now passes. Hints, questions and all else that the teacher has written stay.
 * @throws QuorateError `usage` if the teacher has changed the same text in the lesson
 */
export function updatedLessonText(
	text: string,
	{ before, after }: { readonly before: Wording; readonly after: Wording },
	startLevelCount: number,
): string {
	let result = text.replaceAll("\r\n", "\n");
	const replace = (write: (wording: Wording) => string, name?: keyof Wording): void => {
		const [former, current] = [`\n${write(before)}`, `\n${write(after)}`];
		if (name !== undefined && former !== current && !result.includes(former))
			throw new QuorateError(
				"usage",
				`You have changed the ${name} both here and in lesson.md, so nothing was saved.`,
				{
					advice: `Change it only in lesson.md, and restore it here: ${before[name]}`,
				},
			);
		result = result.replace(former, () => current);
	};
	replace(({ title }) => formatLab({ title }), "title");
	replace(({ goal }) => formatLab({ summary: goal }));
	replace(({ goal }) => `${asMarkdown(goal)}\n`, "goal");
	return result.replace(/(?<=^:::design\{.*\bweights=")[^"]*/m, (weights) => {
		const written = weights.trim().split(/\s+/);
		return written.map((weight, index) => (index < startLevelCount ? 0 : weight)).join(" ");
	});
}
