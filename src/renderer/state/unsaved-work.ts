/**
 * Collects the input that has not reached the lab service, so that the window can still offer it after the connection
 * is lost.
 */

export interface UnsavedItem {
	/** The lesson, lab or assignment. */
	readonly place: string;
	/** The file, question or kind of input. */
	readonly name: string;
	/** Null for input that is not text, such as a selected option. */
	readonly text: string | null;
	/** The name of a download; by default that of a text file. */
	readonly fileName?: string;
}

export interface UnsavedInput {
	listUnsaved(): readonly UnsavedItem[];
}

/** Writers that have unsaved input. They stay here after their screen is closed, until the input is stored. */
export const unsavedWriters = new Set<UnsavedInput>();

export const listUnsavedWrites = (): readonly UnsavedItem[] =>
	[...unsavedWriters].flatMap((writer) => writer.listUnsaved());
