/**
 * Decides whether an assignment turns off the solvers (fault search, sweeps and causes) for a run, or hides its fault.
 * The rules go by the run's lab, so they also cover saved sessions, their copies and new runs. No rendering.
 */

import type { LabClient } from "../../../../contract/client.ts";
import type { AssignmentSummary } from "../../../../contract/progress-calls.ts";
import type { Assignment } from "../../../../teaching/assignment/assignment.ts";
import { hasPassed } from "../../../state/deadline-passed.ts";
import type { Learners } from "../../learners/state/learner.ts";
import { loadHandInStatuses } from "./hand-in-status.ts";

/** Counts from the last save. Otherwise, saving an empty hand-in would end the lock. */
const waitWithoutDeadlineMs = 7 * 24 * 60 * 60 * 1_000;

export interface AssignmentLockHost {
	readonly client: LabClient;
	readonly learners: Learners;
	readonly state: { readonly page: string; readonly assignment: Assignment | null };
}

/**
 * @returns the assignment's title; null if the solvers are on
 * @throws QuorateError
 */
export async function findSolverLock(host: AssignmentLockHost, labId: string): Promise<string | null> {
	const { page, assignment } = host.state;
	if (page === "assignment" && assignment?.areSolversOff === true) return assignment.title;
	if (page === "marking") return null;
	return findLock(host, ({ labsWithoutSolvers }) => labsWithoutSolvers.includes(labId));
}

/** Like `findSolverLock`, for "Find a failure", which an assignment can turn off alone. */
export async function findSearchLock(host: AssignmentLockHost, labId: string): Promise<string | null> {
	const { page, assignment } = host.state;
	if (page === "assignment" && (assignment?.areSolversOff || assignment?.isSearchOff)) return assignment.title;
	if (page === "marking") return null;
	return findLock(host, ({ labsWithoutSearch }) => labsWithoutSearch.includes(labId));
}

/**
 * An answer does not end this lock, because it can still be changed.
 * @returns the title of the assignment that asks for the lab's hidden fault; null if there is none
 * @throws QuorateError
 */
export function findBlockingAssignment(host: AssignmentLockHost, labId: string): Promise<string | null> {
	return findLock(host, ({ labsWithHiddenFaults }) => labsWithHiddenFaults.includes(labId));
}

/**
 * A lock lasts from the assignment's beginning until the work is saved for handing in and any deadline has passed.
 * While nobody is working, the assignments of all learners count.
 */
async function findLock(
	{ client, learners }: AssignmentLockHost,
	applies: (assignment: AssignmentSummary) => boolean,
): Promise<string | null> {
	const { assignments } = await client.call("progress.listAssignments", {});
	const candidates = assignments.filter(applies);
	if (candidates.length === 0) return null;
	await learners.load();
	const { current, all } = learners.store.get();
	for (const { id, title, deadline } of candidates) {
		for (const learner of current === null ? all : [current]) {
			const works = learner.works.filter(({ assignment }) => assignment === id);
			if (works.length === 0) continue;
			if (deadline !== undefined && !hasPassed(deadline)) return title;
			const statuses = await loadHandInStatuses(client, { ...learner, works });
			const active = works.find(({ isActive }) => isActive);
			const saved = active && statuses.get(active.work);
			if (saved === undefined || saved.hasChanged) return title;
			if (deadline === undefined && Date.now() < saved.savedMs + waitWithoutDeadlineMs) return title;
		}
	}
	return null;
}
