/** Recognises the checks and commands that a removed node, link or service has left behind. Pure. */
import type { Path } from "../../../shared/lab/problems.ts";
import { defaultSentence, removeCheckEdits } from "../edits/parameter-edits.ts";
import type { Catalogue, LabEdit, LabProblem, Outline } from "../model.ts";
import { entryOfPath } from "../outline.ts";
import { asText, rawAt } from "../raw-data.ts";

export interface Orphan {
	readonly kind: "check" | "scenario";
	/** The check's sentence, or the command's line. */
	readonly text: string;
	readonly removal: readonly LabEdit[];
}

/** @param path the value at which the compiler's error is */
export function findOrphan(
	outline: Outline,
	catalogue: Catalogue,
	{ path, cause }: { readonly path: Path } & Pick<LabProblem, "cause">,
): Orphan | undefined {
	const entry = entryOfPath(outline, path);
	if (entry?.kind === "check" && cause?.code === "unknown-name")
		return {
			kind: "check",
			text: defaultSentence(outline, entry),
			removal: removeCheckEdits(outline, entry, catalogue),
		};
	if (entry?.kind !== "scenario" || cause?.code !== "unknown-target") return undefined;
	const text = asText(rawAt(outline.data, entry.path));
	return { kind: "scenario", text, removal: [{ kind: "remove", path: entry.path }] };
}
