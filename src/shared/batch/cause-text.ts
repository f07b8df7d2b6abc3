/** The words for the cause of a failure, shared by the command line, the window and feedback. Pure. */

import { withoutAttachmentId } from "../command/attachment-clause.ts";
import { withLongTimes, withShortLists, withShortRequest, withShortTime } from "../command/line-display.ts";
import { listText } from "../narration/turning-point-text.ts";
import { pluraliseUngrouped } from "../plural.ts";
import { faultKindInfo } from "../search/fault-kinds.ts";
import type { CauseFault, SearchFailure } from "../search/search-spec.ts";
import { formatAccountTime, formatPreciseDuration, longTimeUsMin } from "../time-text.ts";

const isFromUser = ({ line, userLines = [] }: CauseFault): boolean => userLines.includes(line);

/** Whether the failing run is that of the lab alone: neither the search nor the user has added a command. */
export const failsUnchanged = ({ commands, hasUserCommands }: SearchFailure): boolean =>
	commands.length === 0 && hasUserCommands !== true;

/** `Seed 2 fails with 3 faults, 1 of them from the scenario` */
export function failureHeadline(failure: SearchFailure): string {
	const { seed, commands, cause } = failure;
	const { faults, isUntested = false } = cause;
	if (isUntested) return `Seed ${seed} fails`;
	const headline = `Seed ${seed} fails with ${pluraliseUngrouped(faults.length, "fault")}`;
	if (failsUnchanged(failure))
		return faults.length === 0 ? `Seed ${seed} fails without any added fault` : `${headline} from the scenario`;
	const userCount = faults.filter(isFromUser).length;
	if (commands.length + userCount === 0) return `Seed ${seed} fails with nothing added but your commands`;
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
	const time = atUs < longTimeUsMin ? formatPreciseDuration(atUs) : formatAccountTime(atUs);
	return by === "partition" ? `another partition replaces it at ${time}` : `a repair ends it early, at ${time}`;
}

function withRemarks(text: string, fault: CauseFault): string {
	const remarks = [
		originRemark(fault),
		interruptionRemark(fault),
		fault.startsCheck && "the check counts from here",
	].filter((remark) => remark !== false);
	return remarks.length === 0 ? text : `${text} (${remarks.join("; ")})`;
}

/** A scenario's line with rounded times and shortened lists. */
export const readableLine = (line: string): string =>
	withShortLists(withLongTimes(withShortTime(withShortRequest(withoutAttachmentId(line)))), listText);

/** An added fault reads as in the command that repeats the run, except for long times and lists. */
function commandsText({ line, repairs, origin }: CauseFault): string {
	return origin === "added"
		? withShortLists(withLongTimes(line), listText)
		: [line, ...repairs].map(readableLine).join(", ");
}

/** One line for each fault, such as `4s crash a, 8s restart a (scenario)`. */
export function causeLines({ cause }: SearchFailure, describe = commandsText): readonly string[] {
	return cause.faults.map((fault) => withRemarks(describe(fault), fault));
}

const longListLength = 4;

/** What a reader must know besides the faults. Each note is one or two sentences. */
export function causeNotes({ cause, outsideModel, hasNoModel }: SearchFailure): readonly string[] {
	const { faults, isUntested = false, hasHiddenFault, hasNeedlessFaults = false } = cause;
	const faultNouns = outsideModel.map((kind) => faultKindInfo[kind].noun[1]);
	return [
		outsideModel.length > 0 &&
			`With its current settings, the service does not promise this in a run with ${faultNouns.join(" or ")}.`,
		hasNoModel === true &&
			"This check is a goal of the lab, not an invariant. No service promises it under added faults.",
		isUntested && faults.length > 0 && "The failure may not need all of the listed faults.",
		faults.length >= longListLength && "Look at the last faults first. The early ones often only prepare the failure.",
		hasNeedlessFaults &&
			"This run also has faults from the scenario that the failure does not need. They are not counted or listed.",
		hasHiddenFault && "The run also has a hidden fault, which is not listed.",
	].filter((note) => typeof note === "string");
}
