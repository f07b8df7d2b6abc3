/**
 * Finds the lesson with an unanswered question about a run's hidden fault. Until it is answered, the run cannot be
 * opened outside of the lesson.
 */
import type { LearnerView, LogKey } from "../../../../application/contract/progress-calls.ts";
import type { ActionLog } from "../../../../application/lesson/action-log.ts";
import { runLabIds } from "../../../../application/lesson/lab-ids.ts";
import type { Lesson } from "../../../../application/lesson/lesson.ts";
import { emptyBlockWork, foldLog } from "../../../../application/lesson/lesson-work.ts";
import { asksForHiddenFault } from "../../../../application/lesson/selection.ts";
import type { RunView } from "../../../state/contract-types.ts";

export interface BlockingLesson {
	/** Null for a lesson that exists only in an assignment. */
	readonly title: string | null;
}

interface Sources {
	/** @returns undefined if there is no such lesson */
	readLesson(lesson: string): Promise<Lesson | undefined>;
	readLog(key: LogKey): Promise<ActionLog>;
}

/** @param learners the current learner; all learners if there is none */
export async function findBlockingLesson(
	{ hasHiddenFault, labId }: Pick<RunView, "hasHiddenFault" | "labId">,
	learners: readonly Pick<LearnerView, "id" | "lessons" | "works">[],
	{ readLesson, readLog }: Sources,
): Promise<BlockingLesson | null> {
	if (!hasHiddenFault) return null;
	const startedLogs = learners.flatMap(({ id, lessons, works }) =>
		[{ work: null, lessons }, ...works.filter(({ isActive }) => isActive)].flatMap(({ work, lessons }) =>
			lessons.map(({ lesson, isDone }) => ({ key: { learner: id, work, lesson }, isDone })),
		),
	);
	for (const [id, logs] of Map.groupBy(startedLogs, ({ key }) => key.lesson)) {
		const lesson = await readLesson(id);
		if (lesson === undefined) {
			if (logs.some(({ key, isDone }) => key.work !== null && !isDone)) return { title: null };
		} else if (
			lesson.steps.some(({ blocks }) =>
				blocks.some((block) => "lab" in block && runLabIds(lesson, block.lab).includes(labId)),
			)
		) {
			for (const { key } of logs) if (hasOpenFaultQuestion(lesson, await readLog(key))) return lesson;
		}
	}
	return null;
}

function hasOpenFaultQuestion({ steps }: Lesson, log: ActionLog): boolean {
	const work = foldLog(log);
	const isOpen = (id: string): boolean => {
		const { attempts, closedBy } = work.blocks.get(id) ?? emptyBlockWork;
		return attempts.length === 0 && closedBy === null;
	};
	return steps.some(({ blocks }) =>
		blocks.some((block) => "id" in block && asksForHiddenFault(block) && isOpen(block.id)),
	);
}
