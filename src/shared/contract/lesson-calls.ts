/** Lessons, and values of a run for their texts. Pure. */
import { lesson, lessonSummary } from "../lesson/lesson.ts";
import { lessonFormats } from "../lesson/lesson-formats.ts";
import { simulationRequest, simulationResult } from "../lesson/simulation.ts";
import { list, runId, text, timeUs, z } from "./schema.ts";

const lessonId = z.string().regex(/^[a-z][a-z0-9-]{0,62}$/);
const language = text(35);
/** With the lab of its head, which may be empty. */
const listedLesson = z.strictObject({ ...lessonSummary.shape, lab: text(63) });

export const lessonCalls = {
	/** Each in this language if there is a file for it, otherwise in English. `invalid`: lesson files that cannot be used, and why. */
	"lessons.list": {
		request: z.strictObject({ language }),
		reply: z.strictObject({ lessons: list(listedLesson, 1_000), invalid: list(z.strictObject({ file: text(1_024), problem: text(4_096) }), 100) }),
	},
	"lessons.read": { request: z.strictObject({ lesson: lessonId, language }), reply: z.strictObject({ lesson }) },
	/** For teachers. The file can be saved with its ticket; `page` is its text if the window can show it, otherwise empty. */
	"lessons.export": {
		request: z.strictObject({ lesson: lessonId, language, format: z.enum(lessonFormats) }),
		reply: z.strictObject({ ticket: text(64), page: text(1_048_576) }),
	},
	/** Answers a query of the lesson engine. */
	"lessons.simulate": { request: simulationRequest, reply: simulationResult },
	/**
	 * Values for a chart: each expression over `points` periods of equal length from `fromUs` on. What is counted is
	 * counted in each period; null where there is nothing yet. The last period may not be complete: the log ends at `reachUs`.
	 */
	"log.chart": {
		request: z.strictObject({ run: runId, fromUs: timeUs, toUs: timeUs, points: z.int().min(1).max(200), expressions: list(text(4_096), 6) }),
		reply: z.strictObject({
			stepUs: z.number().min(0),
			reachUs: timeUs,
			series: list(
				z.strictObject({ unit: z.enum(["count", "ratio", "us", "perSecond", "number"]), numbers: list(z.number().nullable(), 200), problem: text(4_096) }),
				6,
			),
		}),
	},
} as const;
