/** The one order of lessons, exercises and design tasks, and the numbers of the lessons. Pure. */

interface OrderedLesson {
	readonly id: string;
	readonly number: number | null;
	readonly follows?: string | undefined;
	readonly isOwn?: true | undefined;
	readonly isExercise?: true | undefined;
}

/** Lessons, then exercises. In both groups, those from the library come last, so that the others keep their numbers. */
function sortByNumber<Listed extends OrderedLesson>(lessons: readonly Listed[]): readonly Listed[] {
	return lessons.toSorted(
		(a, b) =>
			Number(a.isExercise ?? false) - Number(b.isExercise ?? false) ||
			Number(a.isOwn ?? false) - Number(b.isOwn ?? false) ||
			(a.number ?? Number.MAX_SAFE_INTEGER) - (b.number ?? Number.MAX_SAFE_INTEGER) ||
			(a.id < b.id ? -1 : 1),
	);
}

/**
 * By number, except that each entry comes directly after the one that it `follows`, exercises before lessons. An entry
 * stays in place if that one is missing, or if they form a cycle.
 */
export function readingOrder<Listed extends OrderedLesson>(lessons: readonly Listed[]): readonly Listed[] {
	const sorted = sortByNumber(lessons);
	const byId = new Map<string | undefined, Listed>(sorted.map((lesson) => [lesson.id, lesson]));
	const predecessorOf = (lesson: Listed): Listed | undefined => {
		const earlier = new Set<Listed>();
		for (let next = byId.get(lesson.follows); next && !earlier.has(next); next = byId.get(next.follows))
			earlier.add(next);
		return earlier.has(lesson) ? undefined : byId.get(lesson.follows);
	};
	const followers = Map.groupBy(sorted, predecessorOf);
	const withFollowers = (lesson: Listed): readonly Listed[] => [
		lesson,
		...(followers.get(lesson) ?? [])
			.toSorted((a, b) => Number(b.isExercise ?? false) - Number(a.isExercise ?? false))
			.flatMap(withFollowers),
	];
	return (followers.get(undefined) ?? []).flatMap(withFollowers);
}

/** The lessons without the exercises, in the order of their displayed numbers, which have no gaps. */
export const numberedLessons = <Listed extends OrderedLesson>(lessons: readonly Listed[]): readonly Listed[] =>
	sortByNumber(lessons).filter(({ isExercise }) => !isExercise);

/**
 * The displayed lesson number, from 1. 0 for an exercise, and for an unlisted lesson. A course numbers its own path,
 * with its exercises.
 */
export const positionOnPath = (
	lessons: readonly OrderedLesson[],
	lesson: string,
	inCourse?: readonly OrderedLesson[],
): number => (inCourse ?? numberedLessons(lessons)).findIndex(({ id }) => id === lesson) + 1;

/** Moves the library's lessons or labs before the built-in ones. */
export function ownFirst<Item extends { readonly isOwn?: true | undefined }>(items: readonly Item[]): readonly Item[] {
	return items.toSorted((a, b) => Number(b.isOwn ?? false) - Number(a.isOwn ?? false));
}
