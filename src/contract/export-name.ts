/** The default name of an exported file. It says what tells this export from the others of its session. Pure. */
import { canonicalJson } from "../shared/encoding/canonical-json.ts";
import { textHash } from "../shared/hashing/hash.ts";
import { branchLabel } from "../shared/projection/common-labels.ts";
import { formatAccountTime } from "../shared/time-text.ts";
import type { CallRequest } from "./calls.ts";

type ExportRequest = Omit<CallRequest<"jobs.export">, "runId">;

export interface ExportTraits {
	readonly fromUs?: number | null | undefined;
	readonly toUs?: number | null | undefined;
	/** The time that a drawing shows. */
	readonly atUs?: number | null | undefined;
	readonly isEveryEvent?: boolean | undefined;
	readonly theme?: "light" | "dark" | undefined;
	/** Filters and stories, which are too long for a name. Those that are null do not count. */
	readonly selections?: readonly unknown[];
}

const selectionDigits = 4;

export function traitsOf({ format, fromUs, toUs, kinds, nodes, search, drawing }: ExportRequest): ExportTraits {
	// A replay always has the whole run.
	if (format === "replay") return {};
	const hasRange = fromUs !== null || toUs !== null;
	const { atUs, isEveryEvent, theme, story } = drawing ?? {};
	const selections = [kinds, nodes, search?.trim() || null, story ?? null];
	return { fromUs, toUs, atUs: hasRange && format !== "svg-topology" ? null : atUs, isEveryEvent, theme, selections };
}

function rangeText({ fromUs, toUs }: ExportTraits): string | false {
	if (toUs != null) return `${formatAccountTime(fromUs ?? 0)} to ${formatAccountTime(toUs)}`;
	return fromUs != null && `from ${formatAccountTime(fromUs)}`;
}

function selectionText({ selections = [] }: ExportTraits): string | false {
	if (selections.every((selection) => selection === null)) return false;
	const digits = (textHash(canonicalJson(selections)) >>> 0).toString(16).padStart(selectionDigits, "0");
	return `selection ${digits.slice(-selectionDigits)}`;
}

/** @param documentName that of the session's file if it has one, and otherwise that of the session */
export function exportFileName(
	{ documentName, branch }: { readonly documentName: string; readonly branch: number },
	traits: ExportTraits,
	extension: string,
): string {
	const parts = [
		documentName.replace(/\.quorate$/i, ""),
		branch > 0 && branchLabel(branch),
		rangeText(traits),
		traits.atUs != null && `at ${formatAccountTime(traits.atUs)}`,
		traits.isEveryEvent === true && "every event",
		selectionText(traits),
		traits.theme === "dark" && "dark",
	];
	return `${parts.filter((part) => part !== false).join(", ")}.${extension}`;
}
