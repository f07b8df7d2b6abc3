/** The words for the cause of a failure, shared by the command line, the window and feedback. Pure. */
import { timeText } from "../../shared/command/wording.ts";
import { listText, longTimeUsMin, spanText, turningPointTime } from "../../shared/overview/turning-point-text.ts";
import { faultKindWords } from "../../shared/search/fault-kinds.ts";
import { type CauseFault, type SearchFailure, timingTestsMax } from "../../shared/search/search-spec.ts";
import { formatCount, tryParseDurationUs } from "../../shared/units.ts";

/** A failure that was not shrunk lists all its added faults. */
function listedFaults({ cause, commands }: SearchFailure): readonly CauseFault[] {
	return (
		cause?.faults ??
		commands.map((line) => ({ line, origin: "added", repairs: [], startsCheck: false, failsWithoutSeed: null }))
	);
}

const isFromUser = ({ line, userLines = [] }: CauseFault): boolean => userLines.includes(line);

/** Whether the failing run is that of the lab alone: neither the search nor the user has added a command. */
export const failsUnchanged = ({ commands, hasUserCommands }: SearchFailure): boolean =>
	commands.length === 0 && hasUserCommands !== true;

/** `Seed 2 fails with 3 faults, 1 of them from the scenario` */
export function failureHeadline(failure: SearchFailure): string {
	const { seed, commands, cause, hasUserCommands } = failure;
	const faults = listedFaults(failure);
	const headline = `Seed ${seed} fails with ${formatCount(faults.length, "fault")}`;
	if (failsUnchanged(failure))
		return faults.length === 0 ? `Seed ${seed} fails without any added fault` : `${headline} from the scenario`;
	const userCount = faults.filter(isFromUser).length;
	if (commands.length + userCount === 0) return `Seed ${seed} fails with nothing added but your commands`;
	if (cause === undefined && hasUserCommands === true) return `${headline} and your commands`;
	if (userCount === faults.length) return `${headline} from your commands`;
	const shares = [
		{ count: faults.length - commands.length - userCount, source: "the scenario" },
		{ count: userCount, source: "your commands" },
	]
		.filter(({ count }) => count > 0)
		.map(({ count, source }, index) => `${count}${index === 0 ? " of them" : ""} from ${source}`);
	return shares.length === 0 ? headline : `${headline}, ${shares.join(" and ")}`;
}

function originRemark(fault: CauseFault): string | false {
	const { origin, repairs, userLines = [] } = fault;
	if (origin === "added") return false;
	if (!isFromUser(fault)) return userLines.length === 0 ? "scenario" : "scenario, with your repair";
	return repairs.every((repair) => userLines.includes(repair))
		? "your command"
		: "your command, with the scenario's repair";
}

function interruptionRemark({ interruption }: CauseFault): string | false {
	if (interruption === undefined) return false;
	const { atUs, by } = interruption;
	const time = atUs < longTimeUsMin ? timeText(atUs) : turningPointTime(atUs);
	return by === "partition" ? `another partition replaces it at ${time}` : `a repair ends it early, at ${time}`;
}

function timingRemark({ failsWithoutSeed }: CauseFault, seed: number): string | false {
	if (failsWithoutSeed === null) return false;
	return failsWithoutSeed === seed
		? "only shifts the timing: the other listed faults alone also cause the failure"
		: `may only shift the timing: a control run with seed ${failsWithoutSeed} fails without it`;
}

function withRemarks(text: string, fault: CauseFault, timing: string | false): string {
	const remarks = [
		originRemark(fault),
		interruptionRemark(fault),
		fault.startsCheck && "the check counts from here",
		timing,
	].filter((remark) => remark !== false);
	return remarks.length === 0 ? text : `${text} (${remarks.join("; ")})`;
}

/** A judge draws the times of its faults to the microsecond. They are shown as precisely as in `timeText`. */
function withShortTime(line: string): string {
	return line.replace(
		/^(\d+\.\d+)(s|ms)(?= )/,
		(_, value: string, unit: string) => `${Number(Number(value).toFixed(unit === "s" ? 3 : 1))}${unit}`,
	);
}

/** Commands count in seconds, even in a run of a year. */
function withLongTimes(line: string): string {
	return line.replaceAll(/"(?:[^"\\]|\\.)*"|\S+/g, (word, offset: number) => {
		const us = tryParseDurationUs(word);
		if (us === undefined || Math.abs(us) < longTimeUsMin) return word;
		return offset === 0 ? `${turningPointTime(us)}:` : `${/^[+-]/.exec(word)?.[0] ?? ""}${spanText(Math.abs(us))}`;
	});
}

const namesShownMax = 8;
/** A quoted text, a group of a partition, or a series of numbered names such as `web-1 web-2`. */
const quoteOrNames = /"(?:[^"\\]|\\.)*"|(?<=\{)[^{}]+(?=\})|(?<= )[a-z][\w-]*\d(?: [a-z][\w-]*\d)+(?= |$)/g;

function withShortLists(line: string): string {
	return line.replaceAll(quoteOrNames, (text) => {
		const names = text.split(" ");
		// `leader of web-*` is one target.
		const isList = !text.startsWith('"') && !names.includes("of");
		return isList && names.length > namesShownMax ? listText(names) : text;
	});
}

/** A scenario's line with rounded times and shortened lists. */
export const readableLine = (line: string): string => withShortLists(withLongTimes(withShortTime(line)));

/** An added fault reads as in the command that repeats the run, except for long times and lists. */
function commandsText({ line, repairs, origin }: CauseFault): string {
	return origin === "added" ? withShortLists(withLongTimes(line)) : [line, ...repairs].map(readableLine).join(", ");
}

/** One line for each fault, such as `4s crash a, 8s restart a (scenario)`. */
export function causeLines(failure: SearchFailure): readonly string[] {
	return listedFaults(failure).map((fault) =>
		withRemarks(commandsText(fault), fault, timingRemark(fault, failure.seed)),
	);
}

export interface CauseGroups {
	/** No tried run has the failure without one of these. */
	readonly needed: readonly string[];
	/** Some run has the failure without each of these, so they may only shift the timing. */
	readonly timing: readonly string[];
	/** The added faults of a failure that was not shrunk. */
	readonly untested: readonly string[];
}

/** Like `causeLines`, for a small panel: a heading for each group replaces the remarks on timing. */
export function causeGroups(failure: SearchFailure, describe: (fault: CauseFault) => string): CauseGroups {
	const linesOf = (isNeeded: boolean): readonly string[] =>
		listedFaults(failure)
			.filter(({ failsWithoutSeed }) => (failsWithoutSeed === null) === isNeeded)
			.map((fault) => withRemarks(describe(fault), fault, false));
	return failure.cause === undefined
		? { needed: [], timing: [], untested: listedFaults(failure).map(describe) }
		: { needed: linesOf(true), timing: linesOf(false), untested: [] };
}

/** What a reader must know besides the faults. Each note is one or two sentences. */
export function causeNotes({ cause, outsideModel, hasNoModel }: SearchFailure): readonly string[] {
	const unaffectedSeed = cause?.unaffectedSeed ?? null;
	const needed = cause?.faults.filter(({ failsWithoutSeed }) => failsWithoutSeed === null) ?? [];
	return [
		outsideModel.length > 0 &&
			`With its settings in this run, the service does not promise this under these faults: ${faultKindWords(outsideModel)}.`,
		hasNoModel === true &&
			"This check is a goal of the lab, not an invariant. No service promises it under added faults.",
		unaffectedSeed !== null &&
			`In a control run with seed ${unaffectedSeed}, the same faults do not cause this failure. So timing matters, and a fault may only shift it.`,
		needed.length > timingTestsMax &&
			"In such a long list, early faults often only shift the timing. Look at the last ones first.",
		cause?.hasHiddenFault === true && "The run also has a hidden fault, which is not listed.",
	].filter((note) => note !== false);
}
