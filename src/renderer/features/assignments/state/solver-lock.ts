/**
 * Decides whether an assignment turns off the solvers (fault search, sweeps and causes) for a run. The rule goes by the
 * run's lab, so it also covers saved sessions, their copies and new runs. No rendering.
 */
import type { Assignment } from "../../../../application/assignment/assignment.ts";
import type { LabClient } from "../../../../application/contract/client.ts";
import { hasPassed } from "../../../state/deadline-passed.ts";
import type { Learners } from "../../learners/state/learner.ts";
import { loadHandInStatuses } from "./hand-in-status.ts";

/** Counts from the last save. Otherwise, saving an empty hand-in would turn the solvers on. */
const waitWithoutDeadlineMs = 7 * 24 * 60 * 60 * 1_000;

interface SolverLockHost {
	readonly client: LabClient;
	readonly learners: Learners;
	readonly state: { readonly page: string; readonly assignment: Assignment | null };
}

/**
 * Outside the assignment, the lock lasts from its beginning until the work is saved for handing in and any deadline has
 * passed. While nobody is working, the assignments of all learners count.
 * @returns the assignment's title; null if the solvers are on
 * @throws QuorateError
 */
export async function findSolverLock(
	{ client, learners, state }: SolverLockHost,
	labId: string,
): Promise<string | null> {
	if (state.page === "assignment" && state.assignment?.areSolversOff === true) return state.assignment.title;
	if (state.page === "marking") return null;
	const { assignments } = await client.call("progress.listAssignments", {});
	const candidates = assignments.filter(({ labsWithoutSolvers }) => labsWithoutSolvers.includes(labId));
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
