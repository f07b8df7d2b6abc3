/** The text that `quorate search` prints: the failure and how to repeat it, or what was tried. */

import { causeLines, causeNotes, failureHeadline } from "../../../shared/batch/cause-text.ts";
import { failureSentence } from "../../../shared/failure-text/failure-text.ts";
import { pluralise } from "../../../shared/plural.ts";
import { faultKindInfo, faultKindWords } from "../../../shared/search/fault-kinds.ts";
import type { SearchFailure, SearchProgress, SearchResult, SearchTried } from "../../../shared/search/search-spec.ts";
import { formatAccountTime, formatTimestamp, longTimeUsMin } from "../../../shared/time-text.ts";
import { formatCount, printable } from "../format.ts";

/** Also the `--json` output. Its fields are documented: add, but never change or remove. */
export interface SearchReport extends SearchResult {
	/** The shell command that repeats the failure. */
	readonly command: string | null;
	readonly saved: string | null;
}

const namesShownMax = 12;

function nameList(names: readonly string[]): string {
	const rest = names.length - namesShownMax;
	return rest > 0 ? `${names.slice(0, namesShownMax).join(", ")} and ${formatCount(rest)} more` : names.join(", ");
}

function triedLines({
	seeds,
	runs,
	faults,
	undecidedRuns,
	neverDecided,
	overLimit,
	errors,
	firstProblem,
}: SearchTried): readonly string[] {
	if (seeds === 0) return [];
	const faultCounts = faults.map(({ kind, count }) => `${faultKindInfo[kind].word} ${formatCount(count)}`);
	const givenUp = [
		overLimit > 0 && `${pluralise(overLimit, "seed")} over a limit`,
		errors > 0 && `${pluralise(errors, "seed")} with an internal error of Quorate`,
	];
	return [
		`  tried     ${pluralise(seeds, "seed")} in ${pluralise(runs, "run")}; ${pluralise(undecidedRuns, "run")} had a check that was not decided`,
		`  drawn     ${faultCounts.join(", ") || "no faults"}`,
		...(neverDecided.length === 0 ? [] : [`  untested  no run decided ${nameList(neverDecided)}`]),
		...(firstProblem === "" ? [] : [`  skipped   ${givenUp.filter(Boolean).join(", ")} (${firstProblem})`]),
	];
}

const labelled = (label: string, lines: readonly string[]): readonly string[] =>
	lines.map((line, index) => `  ${(index === 0 ? label : "").padEnd(10)}${line}`);

function failureLines(failure: SearchFailure): readonly string[] {
	const { check, happened, expression, observed, evidence, atUs, eventIndex, commands, drawnFaults } = failure;
	const time = atUs < longTimeUsMin ? formatTimestamp(atUs) : formatAccountTime(atUs);
	const when = eventIndex === null ? "at the end of the run" : `event ${eventIndex}, ${time}`;
	// The observed value can be a total or the worst of the whole run, and then does not belong to the event.
	const result = `${expression}; observed: ${observed}`;
	const details = evidence === undefined ? [`${result} (${when})`] : [result, `${evidence} (${when})`];
	const shrinking =
		drawnFaults > commands.length ? [`The first failing run had ${pluralise(drawnFaults, "added fault")}.`] : [];
	return [
		`${failureHeadline(failure)}.`,
		...labelled("failed", [`${check}: ${failureSentence(happened, failure)}`, ...details]),
		...labelled("faults", causeLines(failure)),
		...labelled("note", [...causeNotes(failure), ...shrinking]),
	];
}

/** Printed before the failure is shrunk. */
export function firstReportLine({ seed, check }: NonNullable<SearchProgress["found"]>): string {
	return printable(`Seed ${seed} fails the check ${check}. Looking for the cause.`);
}

function limitLines({
	withoutFaultsOnly = [],
	soleNodes = [],
}: Pick<SearchResult, "withoutFaultsOnly" | "soleNodes">): readonly string[] {
	return [
		withoutFaultsOnly.length > 0 &&
			`${nameList(withoutFaultsOnly)}: not meant for added faults, and tested only without them. Use --check to include one.`,
		soleNodes.length > 0 &&
			`${nameList(soleNodes)}: not redundant, so their faults count only for invariants. Use --nodes to include one.`,
	].filter((line) => line !== false);
}

function resultLines({ status, failure, tried, checks, command, saved, ...report }: SearchReport): readonly string[] {
	if (failure !== null) {
		const otherCommands = failure.hasUserCommands === true ? "other --at commands, " : "";
		const advice =
			tried.seeds === 0
				? [`To search for other failures, use ${otherCommands}--no-scenario, or --check with another check.`]
				: [];
		const savedLines = saved === null ? [] : [`  saved     ${saved}`];
		return [
			...failureLines(failure),
			...triedLines(tried),
			`  digest    ${failure.digest}`,
			...savedLines,
			`  again     ${command}`,
			...advice,
		];
	}
	if (status === "partFailed")
		return ["A seed of this part fails. The merge shrinks the first failure of all parts.", ...triedLines(tried)];
	const headline =
		tried.runs === 0 && tried.seeds > 0 ? "No run was finished, so nothing was tested." : "No failure found.";
	return [
		headline,
		`  checks    ${nameList(checks)}`,
		...labelled("left out", limitLines(report)),
		...triedLines(tried),
		"This is no proof: other seeds or faults can still fail.",
	];
}

export function searchReportLines(report: SearchReport): readonly string[] {
	const leftOut = report.alreadyViolated.map(
		(name) => `Note: ${name} was left out. The lab does not check it, and it fails before the search adds a fault.`,
	);
	// Labs and parts can come from strangers.
	return [...leftOut, ...resultLines(report)].map(printable);
}

export function searchTitle({
	seeds,
	kinds,
	nodes,
}: Pick<SearchResult, "kinds" | "nodes"> & { readonly seeds: number }): string {
	return `Searching ${pluralise(seeds, "seed")}. Faults: ${faultKindWords(kinds)}. Nodes: ${nameList(nodes)}.`;
}

/** `happened` is a text for people, and no part of the format. */
function failureJson({ happened: _happened, ...failure }: SearchFailure): object {
	return { ...failure, outsideModel: failure.outsideModel.map((kind) => faultKindInfo[kind].word) };
}

/** Kinds have the names that `--faults` accepts. */
export function searchReportJson({ kinds, tried, failure, ...report }: SearchReport): string {
	return JSON.stringify({
		...report,
		failure: failure && failureJson(failure),
		kinds: kinds.map((kind) => faultKindInfo[kind].word),
		tried: {
			...tried,
			faults: Object.fromEntries(tried.faults.map(({ kind, count }) => [faultKindInfo[kind].word, count])),
		},
	});
}
