/** Calls that list, read, export and simulate lessons, and fetch their chart data. Pure. */

import { list, runId, text, timeUs, z } from "../shared/encoding/schema.ts";
import { lesson } from "../teaching/lesson/lesson.ts";
import { lessonFormats } from "../teaching/lesson/lesson-formats.ts";
import { lessonListing } from "../teaching/lesson/lesson-listing.ts";
import { simulationRequest, simulationResult } from "../teaching/lesson/progress/simulation.ts";
import { scalesRequest, tryScales } from "../teaching/lesson/progress/try-scales.ts";

const lessonId = z.string().regex(/^[a-z][a-z0-9-]{0,62}$/);
const language = text(35);
/** `lab` comes from the lesson's front matter and may be empty. `isOwn` is set for a lesson from the user's library. */
const listedLesson = z.strictObject({
	...lessonListing.shape,
	lab: text(63),
	follows: lessonId.optional(),
	isOwn: z.literal(true).optional(),
});

/** `lesson` is set if the lesson editor can open it. */
const invalidLesson = z.strictObject({ file: text(1_024), problem: text(4_096), lesson: lessonId.optional() });

export const lessonCalls = {
	/** In reading order, and in the requested language or else English. `invalid` lists unusable files with the reason. */
	"lessons.list": {
		request: z.strictObject({ language }),
		reply: z.strictObject({
			lessons: list(listedLesson, 1_000),
			invalid: list(invalidLesson, 100),
		}),
	},
	"lessons.read": { request: z.strictObject({ lesson: lessonId, language }), reply: z.strictObject({ lesson }) },
	/**
	 * Exports for teachers. `ticket` downloads the file; `page` is its content if the window can display it, otherwise
	 * empty.
	 */
	"lessons.export": {
		request: z.strictObject({ lesson: lessonId, language, format: z.enum(lessonFormats) }),
		reply: z.strictObject({ ticket: text(64), page: text(1_048_576) }),
	},
	/** Answers a query of the lesson engine. */
	"lessons.simulate": { request: simulationRequest, reply: simulationResult },
	"lessons.tryScales": { request: scalesRequest, reply: tryScales },
	/**
	 * Chart data: each expression over `points` equal intervals starting at `fromUs`. Counts are per interval; null means
	 * no data yet. `reachUs` is the time that the run has reached, so the last interval may be partial.
	 */
	"log.chart": {
		request: z.strictObject({
			runId,
			fromUs: timeUs,
			toUs: timeUs,
			points: z.int().min(1).max(200),
			expressions: list(text(4_096), 6),
		}),
		reply: z.strictObject({
			stepUs: z.number().min(0),
			reachUs: timeUs,
			series: list(
				z.strictObject({
					unit: z.enum(["count", "ratio", "us", "perSecond", "number"]),
					numbers: list(z.number().nullable(), 200),
					problem: text(4_096),
				}),
				6,
			),
		}),
	},
} as const;
