/** Locates and reads the plans of a teacher's courses. */
import { join } from "node:path";
import { QuorateError } from "../../shared/errors.ts";
import { type CoursePlan, coursePlan } from "../../teaching/course/course-plan.ts";
import { readTextFile } from "../files/text-file.ts";

const planBytesMax = 2_097_152;

export const plansFolderOf = (library: string): string => join(library, ".course-plans");

/** @throws QuorateError */
export function readPlanFile(path: string): CoursePlan {
	const json = readTextFile(path, { fileName: path, bytesMax: planBytesMax });
	try {
		return coursePlan.parse(JSON.parse(json));
	} catch (cause) {
		throw new QuorateError("usage", `${path} is damaged`, { advice: "Delete it, and reopen the course file.", cause });
	}
}
