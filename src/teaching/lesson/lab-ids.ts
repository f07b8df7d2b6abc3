/** A lesson names a lab of its own after the file or folder, and a run after the id in the lab's text. Pure. */
import type { Lesson } from "./lesson.ts";

const unindentedId = /^["']?id["']?\s*:\s*["']?([a-z0-9-]+)/im;
/** For other layouts, such as JSON. Also matches the ids of checks and variants. */
const anyId = /\bid["']?\s*:\s*["']?([a-z0-9-]+)/gi;

/** The ids that runs of one of the lesson's labs can have. Does not parse the lab, so it may list too many. */
export function runLabIds({ labs = {} }: Pick<Lesson, "labs">, lab: string): readonly string[] {
	const text = Object.hasOwn(labs, lab) ? (labs[lab] ?? "") : "";
	const match = unindentedId.exec(text);
	const matches = match === null ? [...text.matchAll(anyId)] : [match];
	return [lab, ...matches.flatMap(([, id]) => id ?? [])];
}
