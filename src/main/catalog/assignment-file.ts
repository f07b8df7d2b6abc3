/** Reads an assignment from disk. */
import { type Assignment, assignmentLimits, readAssignment } from "../../teaching/assignment/assignment.ts";
import { readTextFile } from "../files/text-file.ts";

/** @throws QuorateError, also for a key */
export function readAssignmentFile({
	path,
	name = path,
}: {
	readonly path: string;
	readonly name?: string;
}): Assignment {
	return readAssignment(
		readTextFile(path, { fileName: name, bytesMax: assignmentLimits.fileBytes, expected: "assignment" }),
		name,
	);
}
