/** Recognises the checks and commands that a removed node, link or service has left behind. Pure. */
import { selectNodes } from "../../shared/check/check-nodes.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { defaultSentence, removeCheckEdits } from "../edits/parameter-edits.ts";
import { findReferences, type Reference } from "../edits/references.ts";
import type { Catalogue, LabEdit, LabProblem, Outline } from "../model.ts";
import { entryOfPath } from "../outline.ts";
import { asText, isSameValue, rawAt } from "../raw-data.ts";
import type { Scenario } from "../scenario/scenario.ts";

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
			text: defaultSentence(outline, entry, catalogue),
			removal: removeCheckEdits(outline, entry, catalogue),
		};
	if (entry?.kind !== "scenario" || cause?.code !== "unknown-target") return undefined;
	const text = asText(rawAt(outline.data, entry.path));
	return { kind: "scenario", text, removal: [{ kind: "remove", path: entry.path }] };
}

/** The first word that selects nothing, in a command that has the error `unknown-target`. Undefined for a missing link. */
export function findMissingTarget({ data }: Outline, { graph, plan }: Scenario, path: Path): Reference | undefined {
	const isMissing = (target: string): boolean =>
		graph.vertex(target) === undefined && selectNodes(plan, target).length === 0;
	return findReferences(data, []).find((word) => isSameValue(word.path, path) && isMissing(graph.resolve(word.target)));
}
