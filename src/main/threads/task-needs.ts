/**
 * What a background task needs. Node's threads share the file system and memory, but the workers of the one-file page
 * share neither, so that host places each task by its declaration.
 */
import type { TaskTable } from "./serve-requests.ts";

export type TaskNeeds =
	/** Reads or writes the library, or another file that its caller names. Built-in labs and lessons do not count. */
	| { readonly needsFiles: true }
	| {
			readonly needsFiles: false;
			/** Ends sooner than a new worker would start. */
			readonly isBrief?: true;
			/** The shared word that the caller sets to cancel the task. */
			readonly cancelFlag?: Int32Array;
	  };

export const withFiles: TaskNeeds = { needsFiles: true };
export const withoutFiles: TaskNeeds = { needsFiles: false };
export const briefWithoutFiles: TaskNeeds = { needsFiles: false, isBrief: true };

/** A function if the needs depend on the task's input. */
export type TaskDeclaration<Input> = TaskNeeds | ((input: Input) => TaskNeeds);

/** One declaration for each task of the table, so a task without one fails the type check. */
export type TaskDeclarations<Tasks extends TaskTable> = {
	readonly [Name in keyof Tasks]: TaskDeclaration<Parameters<Tasks[Name]>[0]>;
};
