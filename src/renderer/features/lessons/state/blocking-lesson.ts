/** Finds the practice lesson that still hides the fault in a lab's runs. No rendering. */
import type { LabClient } from "../../../../contract/client.ts";
import { resolveWork } from "../../../../teaching/lesson/editions/resolve-work.ts";
import {
	hasOpenFaultQuestion,
	hiddenFaultLabIds,
	untilLastFaultQuestion,
} from "../../../../teaching/lesson/fault-questions.ts";
import { deriveProgress } from "../../../../teaching/lesson/progress/engine.ts";
import { defaultLessonSeed } from "../../../../teaching/lesson/progress/simulation.ts";
import { reportUnless } from "../../../state/ignore-rejection.ts";
import { userLanguage } from "../../../state/user-language.ts";
import type { Learners } from "../../learners/state/learner.ts";
import { SimulationClient } from "./simulation-client.ts";

/**
 * Only lessons that were begun count. While nobody is working, those of all learners do.
 * @returns the lesson's title; null if there is none
 * @throws QuorateError
 */
export async function findBlockingLesson(
	{ client, learners }: { readonly client: LabClient; readonly learners: Learners },
	labId: string,
): Promise<string | null> {
	// A file can be opened at startup, before the learners are loaded.
	await learners.load();
	const { current, all } = learners.store.get();
	const logKeys = (current === null ? all : [current]).flatMap(({ id, lessons }) =>
		lessons.map(({ lesson }) => ({ learner: id, work: null, lesson })),
	);
	for (const [id, keys] of Map.groupBy(logKeys, (key) => key.lesson)) {
		const lesson = await client.call("lessons.read", { lesson: id, language: userLanguage() }).then(
			(reply) => reply.lesson,
			reportUnless("lab-not-found"), // the lesson is not installed
		);
		if (lesson === undefined || !hiddenFaultLabIds(lesson).includes(labId)) continue;
		const simulation = new SimulationClient(client, lesson);
		const lessonCase = { lesson: untilLastFaultQuestion(lesson), seed: defaultLessonSeed, isAssigned: false };
		for (const key of keys) {
			const work = resolveWork(lesson, await learners.readLog(key));
			const progress = await simulation.run(deriveProgress(lessonCase, work));
			if (hasOpenFaultQuestion(lesson, progress)) return lesson.title;
		}
	}
	return null;
}
