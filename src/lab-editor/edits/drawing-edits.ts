/** Keeps a lab's `drawing` section in step with edits of its nodes. Pure. */
import { tierKeys } from "../../shared/lab/drawing-section.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { isSameValue } from "../raw-data.ts";
import type { Draft } from "./draft.ts";

/** Also removes the tier, the frame or the whole section that this leaves empty. */
export function removeHint(draft: Draft, path: Path): void {
	if (draft.get(path) === undefined) return;
	draft.remove(path);
	const parent = path.slice(0, -1);
	if ([[], {}].some((empty) => isSameValue(draft.get(parent), empty))) removeHint(draft, parent);
}

/** Rows and columns would override the positions that the user chooses. */
export function removeTiers(draft: Draft): void {
	for (const key of tierKeys) removeHint(draft, ["drawing", key]);
}
