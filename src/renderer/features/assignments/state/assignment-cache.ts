/**
 * The assignments that were opened in this tab, for Back, Forward and reload. They are too large for history entries.
 */
import { type Assignment, readAssignment } from "../../../../application/assignment/assignment.ts";

const storageKey = (id: string): string => `quorate.assignment.${id}`;

export class AssignmentCache {
	readonly #opened = new Map<string, Assignment>();

	add(assignment: Assignment): void {
		this.#opened.set(assignment.id, assignment);
		try {
			sessionStorage.setItem(storageKey(assignment.id), JSON.stringify(assignment));
		} catch {
			// Storage is disabled or full. After a reload, the student is asked for the file.
		}
	}

	get(id: string): Assignment | null {
		try {
			return this.#opened.get(id) ?? readAssignment(sessionStorage.getItem(storageKey(id)) ?? "", id);
		} catch {
			return null;
		}
	}
}
