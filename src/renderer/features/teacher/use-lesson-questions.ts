/** Loads the questions of the lessons that a teacher has selected for a new assignment. */

import { useEffect, useState } from "react";
import type { CallReply, CallRequest } from "../../../contract/calls.ts";
import { useApp } from "../../parts/context.ts";

type LessonQuestions = CallReply<"assignments.questions">["lessons"];

interface LoadOptions {
	readonly isWanted: boolean;
	/** Off while the teacher may still be picking a lesson's files. Making the assignment reports the same errors. */
	readonly reportsErrors: boolean;
}

/** Keeps the previous result until the next one arrives. */
export function useLessonQuestions(
	lessons: CallRequest<"assignments.questions">["lessons"],
	{ isWanted, reportsErrors }: LoadOptions,
): LessonQuestions {
	const app = useApp();
	const [loadedLessons, setLoadedLessons] = useState<LessonQuestions>([]);
	const lessonsJson = JSON.stringify(lessons.map(({ pictureFiles: _, ...lesson }) => lesson));
	useEffect(() => {
		if (!isWanted) return;
		let isCurrent = true;
		app.client.call("assignments.questions", { lessons: JSON.parse(lessonsJson) }).then(
			(reply) => isCurrent && setLoadedLessons(reply.lessons),
			(error: unknown) => isCurrent && reportsErrors && app.fail(error, { isOfDialog: true }),
		);
		return () => {
			isCurrent = false;
		};
	}, [app, isWanted, reportsErrors, lessonsJson]);
	return loadedLessons;
}
