/** The library's copies of the assignments that were opened, so that students need each file only once. */
import { join } from "node:path";
import { type Assignment, assignmentId } from "../../../application/assignment/assignment.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { removeSync } from "../../files/held-file.ts";

const folderName = ".assignments";

const pathOf = (library: string, id: string): string => join(library, folderName, `${assignmentId.parse(id)}.json`);

/** Replaces an earlier copy with the same id, which may have another deadline. @throws QuorateError */
export function storeAssignment(library: string, assignment: Assignment): void {
	replaceFileSync(pathOf(library, assignment.id), JSON.stringify(assignment));
}

/** Work on the assignment stays on the start page, but asks for the file. */
export function removeStoredAssignment(library: string, id: string): void {
	removeSync(pathOf(library, id));
}
