/** The format of the attempts at a task, and helpers that build their inputs. */
export type Inputs = readonly string[];

export interface TaskCase {
	/** Input sequences that solve the task. The first is the solution that the lesson intends. */
	readonly solutions: readonly [Inputs, ...Inputs[]];
	/** Input sequences that must leave the task unsolved, without being reported as a dead end. */
	readonly mistakes: readonly [Inputs, ...Inputs[]];
	/** Input sequences that must be reported as a dead end. The task's solutions must not succeed after them. */
	readonly deadEnds?: readonly Inputs[];
	/**
	 * By default, the first solution is also tested after waiting past the end of the lab's duration. This field skips
	 * that test and gives the reason. `expires`: the task can only be solved early in the run, so waiting must be
	 * reported as a dead end. `costly`: the simulation takes too long. `completes`: the goal is the end of work that is
	 * under way, so waiting must solve the task.
	 */
	readonly lateSolutionSkipReason?: "expires" | "costly" | "completes";
	/** Replaces the first solution after such a wait, if the lesson then gives other advice. */
	readonly lateSolution?: Inputs;
}

export const laptopCommand = (line: string): string => `ask laptop "${line}"`;
export const waits = (count: number): Inputs => Array.from({ length: count }, () => "wait");

/** Keyed by lesson id, then by block key. */
export type TaskCases = { readonly [lesson: string]: { readonly [task: string]: TaskCase } };
