/**
 * Decides which of two computers has the later value of one subject, such as a question's points or the comment on an
 * answer. Each side keeps the ids of the values that it has replaced. These sets only grow and merge by union, so the
 * order of merges does not matter. An id depends only on content, so equal changes on two computers are one change. Pure.
 */
import { contentIdOf } from "../lesson/editions/layout.ts";

export interface TrackedValue {
	/** Canonical JSON. */
	readonly value: string;
	/** May also have the ids of other subjects. */
	readonly replaced: ReadonlySet<string>;
}

const idOf = (subject: string, value: string, occurrence: number): string => contentIdOf([subject, value, occurrence]);

/** A value that returns gets a new id, so that taking a change back is a change too. */
export function currentId(subject: string, { value, replaced }: TrackedValue): string {
	for (let occurrence = 0; ; occurrence++) {
		const id = idOf(subject, value, occurrence);
		if (!replaced.has(id)) return id;
	}
}

export const wasEverReplaced = (subject: string, { value, replaced }: TrackedValue): boolean =>
	replaced.has(idOf(subject, value, 0));

/** `mine` is this computer, and `theirs` the opened file. */
export const sides = ["mine", "theirs"] as const;
export type Side = (typeof sides)[number];
export type Sides<Value> = { readonly [side in Side]: Value };
export const otherSide = (side: Side): Side => (side === "mine" ? "theirs" : "mine");

/** `concurrent`: neither side has replaced the other's value. `opposed`: each has, as after contrary choices. */
export function findLaterSide(subject: string, { mine, theirs }: Sides<TrackedValue>): Side | "concurrent" | "opposed" {
	const isMineReplaced = theirs.replaced.has(currentId(subject, mine));
	const isTheirsReplaced = mine.replaced.has(currentId(subject, theirs));
	if (isMineReplaced === isTheirsReplaced) return isMineReplaced ? "opposed" : "concurrent";
	return isMineReplaced ? "theirs" : "mine";
}
