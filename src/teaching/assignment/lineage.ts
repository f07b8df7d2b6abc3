/**
 * Identifies the editions of an assignment and the revisions of its key by content. A number alone cannot, because two
 * computers can each make an "edition 2". Pure.
 */
import { canonicalJson } from "../../shared/encoding/canonical-json.ts";
import { contentIdOf } from "../lesson/editions/layout.ts";
import {
	type Assignment,
	type AssignmentChange,
	type AssignmentKey,
	assignmentLimits,
	assignmentVersion,
	editionOf,
	lineageVersion,
} from "./assignment.ts";
import { readKeyValues } from "./correction/key-values.ts";
import { rescheduledMsOf, withLatestDeadline } from "./deadline-order.ts";
import { editionIdIn, numberedId } from "./edition-id.ts";
import type { HandInEdition } from "./hand-in.ts";
import { currentId } from "./replaced-values.ts";

export const editionIdOf = (handIn: HandInEdition): string => handIn.editionId ?? numberedId(editionOf(handIn));

export function lastSharedEdition(one: Assignment, other: Assignment): number {
	let edition = Math.min(editionOf(one), editionOf(other));
	while (edition > 1 && editionIdIn(one, edition) !== editionIdIn(other, edition)) edition--;
	return edition;
}

/** `diverged`: neither was made from the other. */
export type Relation = "same" | "newer" | "older" | "diverged";

/** The deadline is no part of an edition, so `same` assignments can differ in it. */
export function compareAssignments(opened: Assignment, { to: known }: { readonly to: Assignment }): Relation {
	const shared = lastSharedEdition(opened, known);
	if (shared === editionOf(known)) return shared === editionOf(opened) ? "same" : "newer";
	return shared === editionOf(opened) ? "older" : "diverged";
}

/** The opened assignment replaces the known one, unless that was made from it or has the later deadline change. */
export function newerAssignment(opened: Assignment, known: Assignment | null | undefined): Assignment {
	if (known == null) return opened;
	const relation = compareAssignments(opened, { to: known });
	const isOutdated = relation === "same" && rescheduledMsOf(opened) < rescheduledMsOf(known);
	return relation === "older" || isOutdated ? known : opened;
}

export interface NextEdition extends Pick<Assignment, "title" | "parts" | "quorate"> {
	readonly changes: readonly Omit<AssignmentChange, "edition">[];
}

export function nextEdition(former: Assignment, { changes, title, parts, quorate }: NextEdition): Assignment {
	const edition = editionOf(former) + 1;
	const id = contentIdOf({ former: editionIdIn(former, edition - 1), title, parts });
	return {
		...former,
		edition,
		editionIds: [...(former.editionIds ?? []), id],
		changes: [...(former.changes ?? []), ...changes.map((change) => ({ edition, ...change }))],
		title,
		quorate,
		parts,
	};
}

/** The last edition that the hand-in shares with the key; undefined if the key does not know the hand-in's edition. */
export function findSharedEdition(key: AssignmentKey, handIn: HandInEdition): number | undefined {
	const id = editionIdOf(handIn);
	if (editionIdIn(key.assignment, editionOf(handIn)) === id) return editionOf(handIn);
	return key.parts[0]?.parallel?.find(({ editionIds }) => editionIds.includes(id))?.sharedEdition;
}

function listReplacedIds(former: AssignmentKey, { by: next }: { readonly by: AssignmentKey }): readonly string[] {
	const replaced = new Set(former.revisions);
	const nextValues = readKeyValues(next);
	return [...readKeyValues(former)].flatMap(([subject, { value }]) =>
		(nextValues.get(subject)?.value ?? value) === value ? [] : currentId(subject, { value, replaced }),
	);
}

/**
 * Completes a change of a key: records that it was made from the former keys, and which of their values it replaces.
 * Returns the first of them if nothing has changed. Otherwise the key gets the newest format, and so does its
 * assignment if that has changed. A format is part of the content id, so nothing else may raise it.
 */
export function reviseKey(next: AssignmentKey, ...formerKeys: readonly AssignmentKey[]): AssignmentKey {
	const [only, ...others] = formerKeys;
	if (only !== undefined && others.length === 0 && canonicalJson(next) === canonicalJson(only)) return only;
	const revisions = new Set(
		formerKeys.flatMap((key) => [...(key.revisions ?? []), ...listReplacedIds(key, { by: next }), contentIdOf(key)]),
	);
	const revised = withLatestDeadline(
		{ ...next, version: assignmentVersion, revisions: [...revisions].slice(-assignmentLimits.revisions) },
		formerKeys,
	);
	const assignmentJson = canonicalJson(revised.assignment);
	const isKnown = formerKeys.some(({ assignment }) => canonicalJson(assignment) === assignmentJson);
	return isKnown ? revised : { ...revised, assignment: { ...revised.assignment, version: assignmentVersion } };
}

export function compareKeys(opened: AssignmentKey, { to: known }: { readonly to: AssignmentKey }): Relation {
	const [openedId, knownId] = [contentIdOf(opened), contentIdOf(known)];
	if (openedId === knownId) return "same";
	if (opened.revisions?.includes(knownId)) return "newer";
	if (known.revisions?.includes(openedId)) return "older";
	// Keys from before format 11 have no revisions, so their editions decide.
	const relation = compareAssignments(opened.assignment, { to: known.assignment });
	if (relation === "older" && opened.version < lineageVersion) return "older";
	return relation === "newer" && known.version < lineageVersion ? "newer" : "diverged";
}
