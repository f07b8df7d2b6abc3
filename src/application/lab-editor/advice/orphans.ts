/** Recognises the checks and commands that a removed node, link or service has left behind. Pure. */
import type { Path } from "../../../shared/lab/problems.ts";
import { defaultSentence, removeCheckEdits } from "../edits/parameter-edits.ts";
import type { Catalogue, LabEdit, Outline } from "../model.ts";
import { entryOfPath } from "../outline.ts";
import { asText, rawAt } from "../raw-data.ts";

export interface Orphan {
	readonly kind: "check" | "scenario";
	/** The check's sentence, or the command's line. */
	readonly text: string;
	readonly removal: readonly LabEdit[];
}

const checkPattern = /^expected (the name of a (span|fact|measure)|a node, a pattern)|, which no node runs$/;
const commandPattern =
	/^node not found|^expected (@ and )?the name of a (node|region)|^no node (matches|is in|has the) |^there is no link between/;

/** @param path the value at which the compiler's error is */
export function findOrphan(
	outline: Outline,
	catalogue: Catalogue,
	{ path, message }: { readonly path: Path; readonly message: string },
): Orphan | undefined {
	const entry = entryOfPath(outline, path);
	if (entry?.kind === "check" && checkPattern.test(message))
		return {
			kind: "check",
			text: defaultSentence(outline, entry),
			removal: removeCheckEdits(outline, entry, catalogue),
		};
	if (entry?.kind !== "scenario" || !commandPattern.test(message)) return undefined;
	const text = asText(rawAt(outline.data, entry.path));
	return { kind: "scenario", text, removal: [{ kind: "remove", path: entry.path }] };
}
