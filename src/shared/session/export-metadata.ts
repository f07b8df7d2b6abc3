/**
 * Metadata embedded in every export: the source run and the filters applied. All formats use the same record, so
 * omissions are always declared and a renamed file can still be identified. Pure.
 */

import { oneLine } from "../events/preview.ts";
import type { Plan } from "../plan/plan.ts";
import { formatTimestamp } from "../time-text.ts";

/**
 * Version of the layouts in docs/reference/exports.md. Increment it when an existing reader would misread a new file.
 */
const exportFormatVersion = 1;

const namesMax = 40;
const nameCharsMax = 200;
const textCharsLimit = 2_000;

/** The keys are public; docs/reference/exports.md describes them. */
export interface ExportMetadata {
	readonly program: "Quorate";
	readonly format: string;
	readonly formatVersion: number;
	readonly lab: string;
	readonly labVersion?: number;
	readonly title: string;
	/** Absent for the base lab. */
	readonly variant?: string;
	readonly seed: number;
	/** Session file name without the extension. Absent if there is no file. */
	readonly session?: string;
	readonly branch: number;
	/** Event count of the whole branch, including events that were not stored. */
	readonly sessionEvents?: number;
	readonly sessionUntilUs: number;
	readonly sessionFinished?: boolean;
	/** Digest of the whole branch. */
	readonly digest?: string;
	readonly engineVersion?: number;
	/** The exported range of simulation time, inclusive. */
	readonly fromUs: number;
	readonly toUs: number;
	/** No filter was applied. */
	readonly whole: boolean;
	/** Human-readable description of the filters, or `everything`. */
	readonly holds: string;
	readonly nodes?: readonly string[];
	readonly kinds?: readonly string[];
	readonly search?: string;
}

export interface ExportScope {
	readonly fromUs?: number;
	readonly toUs?: number;
	readonly nodes?: Iterable<number>;
	readonly kinds?: Iterable<string>;
	/** Search query text. */
	readonly search?: string;
	/** Set for a snapshot of a single point in time. */
	readonly atUs?: number;
	/** Human-readable descriptions of any other omissions. */
	readonly otherOmissions?: readonly string[];
}

export type ExportRunInfo = Omit<
	ExportMetadata,
	| "program"
	| "formatVersion"
	| "fromUs"
	| "toUs"
	| "whole"
	| "holds"
	| "nodes"
	| "kinds"
	| "search"
	| "lab"
	| "title"
	| "variant"
>;

/** One description per active filter; empty if the export covers the whole session. */
export function describeFilters({ nodes }: Plan, untilUs: number, scope: ExportScope): readonly string[] {
	const { fromUs = 0, toUs = Number.POSITIVE_INFINITY, kinds, search, atUs, otherOmissions = [] } = scope;
	const isPartial = fromUs > 0 || toUs < untilUs;
	const range = isPartial
		? [`from ${formatTimestamp(fromUs)} to ${formatTimestamp(Math.max(fromUs, Math.min(toUs, untilUs)))}`]
		: [];
	return [
		...(atUs === undefined ? range : [`the cluster at ${formatTimestamp(atUs)}`]),
		...(scope.nodes === undefined ? [] : [`nodes ${formatNames(namesOf(nodes, scope.nodes))}`]),
		...(kinds === undefined ? [] : [`event kinds ${formatNames([...kinds])}`]),
		...(search === undefined ? [] : [`events that match “${oneLine(search, textCharsLimit)}”`]),
		...otherOmissions,
	];
}

function namesOf(nodes: Plan["nodes"], indices: Iterable<number>): readonly string[] {
	return [...indices].map((node) => nodes[node]?.name ?? `#${node}`);
}

function formatNames(names: readonly string[]): string {
	if (names.length === 0) return "none";
	const overflowSuffix = names.length > namesMax ? ` and ${names.length - namesMax} more` : "";
	return oneLine(names.slice(0, namesMax).join(", "), textCharsLimit) + overflowSuffix;
}

export function buildExportMetadata(plan: Plan, run: ExportRunInfo, scope: ExportScope): ExportMetadata {
	const { format, ...runInfo } = run;
	const filters = describeFilters(plan, run.sessionUntilUs, scope);
	const fromUs = scope.atUs ?? scope.fromUs ?? 0;
	const { search } = scope;
	return {
		program: "Quorate",
		format,
		formatVersion: exportFormatVersion,
		lab: plan.labId,
		title: plan.title,
		...(plan.variant === "" ? {} : { variant: plan.variant }),
		...runInfo,
		fromUs,
		toUs: scope.atUs ?? Math.max(fromUs, Math.min(scope.toUs ?? run.sessionUntilUs, run.sessionUntilUs)),
		whole: filters.length === 0,
		holds: filters.length === 0 ? "everything" : filters.join("; "),
		...(scope.nodes === undefined ? {} : { nodes: namesOf(plan.nodes, scope.nodes) }),
		...(scope.kinds === undefined ? {} : { kinds: [...scope.kinds] }),
		...(search === undefined ? {} : { search }),
	};
}

/** One-line human-readable summary. */
export function formatMetadataLine({
	lab,
	variant,
	seed,
	session,
	branch,
	holds,
	sessionUntilUs,
	sessionFinished,
}: ExportMetadata): string {
	const truncateName = (name: string): string => oneLine(name, nameCharsMax);
	const variantParts = variant === undefined ? [] : [`variant ${truncateName(variant)}`];
	const run = [
		truncateName(lab),
		...variantParts,
		`seed ${seed}`,
		...(session === undefined ? [] : [`session ${truncateName(session)}`]),
	];
	const unfinishedSuffix = sessionFinished === false ? ", not finished" : "";
	const length = `${formatTimestamp(sessionUntilUs)} long${unfinishedSuffix}`;
	const line = `${[...run, ...(branch === 0 ? [] : [`branch ${branch}`]), length].join(", ")}; content: ${holds}`;
	// Also remove Unicode line separators.
	return oneLine(line, textCharsLimit * 2).replace(/[\n\r\u0085\u2028\u2029]/g, " ");
}

function toAsciiJson(metadata: ExportMetadata): string {
	return JSON.stringify({ quorate: metadata }).replace(
		/[^\x20-\x7e]/g,
		(char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`,
	);
}

/** Serialises to ASCII-only JSON. If that exceeds `charsMax`, drops the lists and truncates the strings. */
export function serialiseMetadataAscii(metadata: ExportMetadata, charsMax = Number.POSITIVE_INFINITY): string {
	const full = toAsciiJson(metadata);
	if (full.length <= charsMax) return full;
	const { nodes: _, kinds: __, search: ___, ...rest } = metadata;
	const textCharsMax = Math.floor((charsMax - 1_000) / 5 / 6); // five strings, up to six characters per escape
	const truncatedEntries = Object.entries(rest).map(([name, value]) => [
		name,
		typeof value === "string" ? oneLine(value, textCharsMax) : value,
	]);
	return toAsciiJson(Object.fromEntries(truncatedEntries) as unknown as ExportMetadata);
}
