/** Looks up the id of an assignment's edition. Pure. */
import { type Assignment, editionOf } from "./assignment.ts";

/** Stands for the first edition, and for those that a release before format 11 made. */
export const numberedId = (edition: number): string => `edition-${edition}`;

/** Undefined for an edition after this one. */
export function editionIdIn(assignment: Assignment, edition: number): string | undefined {
	const stepsBack = editionOf(assignment) - edition;
	return stepsBack < 0 ? undefined : (assignment.editionIds?.at(-1 - stepsBack) ?? numberedId(edition));
}
