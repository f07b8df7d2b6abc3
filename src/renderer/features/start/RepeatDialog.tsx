/** Asks before a lesson is begun again, which clears the student's answers. */
import type { ReactElement } from "react";
import type { LessonSummary } from "../../../teaching/lesson/lesson.ts";
import { ConfirmDialog } from "../../parts/ConfirmDialog.tsx";
import { useApp } from "../../parts/context.ts";
import { strings } from "../../strings.ts";

interface RepeatDialogProps {
	readonly lesson: Pick<LessonSummary, "id" | "title">;
	onClose(): void;
}

export function RepeatDialog({ lesson, onClose }: RepeatDialogProps): ReactElement {
	const app = useApp();
	return (
		<ConfirmDialog
			title={strings.lesson.repeatLesson(lesson.title)}
			text={strings.lesson.repeatEffect}
			confirmLabel={strings.lesson.confirmRepeat}
			onConfirm={() => void app.lessons.repeat(lesson.id)}
			onClose={onClose}
		/>
	);
}
