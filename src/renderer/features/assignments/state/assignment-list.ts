/** Joins the library's assignments with one learner's work, for the start page. Pure. */
import type { AssignmentSummary } from "../../../../contract/progress-calls.ts";
import type { AssignedWork } from "../../learners/state/learner.ts";
import type { HandInStatus } from "./hand-in-status.ts";

export interface ListedAssignment {
	readonly id: string;
	/** Undefined if the library lacks the file: the work comes from an earlier release or another computer. */
	readonly summary: AssignmentSummary | undefined;
	readonly work: AssignedWork | undefined;
	readonly handIn: HandInStatus | undefined;
	readonly state: "due" | "begun" | "saved" | "changed";
}

interface ListSources {
	readonly stored: readonly AssignmentSummary[];
	readonly works: readonly AssignedWork[];
	readonly handIns: ReadonlyMap<string, HandInStatus>;
}

function stateOf(work: AssignedWork | undefined, handIn: HandInStatus | undefined): ListedAssignment["state"] {
	if (handIn !== undefined) return handIn.hasChanged ? "changed" : "saved";
	return work === undefined ? "due" : "begun";
}

const deadlineMs = ({ deadline }: AssignmentSummary): number =>
	deadline === undefined ? Number.MAX_SAFE_INTEGER : Date.parse(deadline);

/** By deadline, except that saved assignments come last. */
export function listAssignments({ stored, works, handIns }: ListSources): readonly ListedAssignment[] {
	const byDeadline = stored.toSorted(
		(a, b) => deadlineMs(a) - deadlineMs(b) || a.title.localeCompare(b.title, "en", { numeric: true }),
	);
	const ids = new Set([...byDeadline.map(({ id }) => id), ...works.map(({ assignment }) => assignment)]);
	const listed = [...ids].flatMap((id) => {
		const summary = stored.find((candidate) => candidate.id === id);
		const own = works.filter(({ assignment }) => assignment === id);
		// No work is active while the student corrects their name.
		const work = own.find(({ isActive }) => isActive) ?? own.findLast(({ lessons }) => lessons.length > 0);
		if (summary === undefined && !work?.lessons.length) return [];
		const handIn = work && handIns.get(work.work);
		return [{ id, summary, work, handIn, state: stateOf(work, handIn) }];
	});
	return listed.sort((a, b) => Number(a.state === "saved") - Number(b.state === "saved"));
}
