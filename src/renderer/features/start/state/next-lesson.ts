/** Chooses the lesson that the start page offers. Pure. */

/**
 * The lesson that was opened last, or else the next unfinished one. A release can insert lessons into the part of the
 * path that a student has done. Those are offered only when nothing else is left.
 */
export function chooseNextLesson<Lesson extends { readonly id: string }>(
	lessons: readonly Lesson[],
	{ lastOpened, isDone }: { readonly lastOpened: string | null | undefined; isDone(lesson: Lesson): boolean },
): Lesson | undefined {
	const ahead = lessons.slice(
		Math.max(
			0,
			lessons.findIndex(({ id }) => id === lastOpened),
		),
	);
	const isNext = (lesson: Lesson, index: number): boolean => {
		const following = ahead[index + 1];
		const isPassedOver = lesson.id !== lastOpened && following !== undefined && isDone(following);
		return !isDone(lesson) && !isPassedOver;
	};
	return ahead.find(isNext) ?? lessons.find((lesson) => !isDone(lesson));
}
