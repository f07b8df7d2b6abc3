/** `quorate replay`: lists the saved events, or summarises them. */

import { registry } from "../../../os/registry.ts";
import { offsetOf, recordKindWord, recordNodeWord } from "../../../shared/events/event-record.ts";
import { eventKindById, eventSchema } from "../../../shared/events/event-schema.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { pluralise } from "../../../shared/plural.ts";
import { eventText } from "../../../shared/projection/event-text.ts";
import { formatTimestamp } from "../../../shared/time-text.ts";
import { explainFailures } from "../../batch/why/explain-session.ts";
import { correctionNotes } from "../../run/parts.ts";
import type { Session, StoredEvent } from "../../session-store/reader.ts";
import { decodeStoredEvent } from "../../session-store/stored-event.ts";
import type { CommandContext } from "../command-context.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import { formatCount, padded, printable } from "../format.ts";
import { collect } from "../run-flags.ts";
import type { Terminal } from "../terminal.ts";
import { printExplanation, withExperimentProgress } from "./explanation-output.ts";
import { printSummary } from "./replay-summary.ts";
import {
	type EventSelection,
	type FilterFlags,
	parseBranch,
	parseFilterFlags,
	type ReadFlags,
	withSession,
} from "./sessions.ts";

interface ReplayFlags extends FilterFlags, ReadFlags {
	readonly summary?: boolean;
	readonly why: boolean;
}

const timeWidth = 14;
const kindWidth = 18;
const chunkChars = 65_536;

/** Word offset of a message's peer node, by event kind id. `--node` matches either end. */
const peerOffsets: readonly (number | undefined)[] = (() => {
	const offsets: number[] = [];
	offsets[eventSchema.messageSent.id] = offsetOf("messageSent", "to");
	offsets[eventSchema.messageDelivered.id] = offsetOf("messageDelivered", "from");
	offsets[eventSchema.messageDropped.id] = offsetOf("messageDropped", "to");
	return offsets;
})();

function matchesFilter({ words, start }: StoredEvent, { nodes, kinds }: EventSelection): boolean {
	const kind = words[start + recordKindWord] as number;
	const kindName = eventKindById[kind];
	if (kinds !== undefined && (kindName === undefined || !kinds.has(kindName))) return false;
	if (nodes === undefined || nodes.has(words[start + recordNodeWord] as number)) return true;
	const peerOffset = peerOffsets[kind];
	return peerOffset !== undefined && nodes.has(words[start + peerOffset] as number);
}

function formatEvent(stored: StoredEvent, plan: Plan, nodeWidth: number): string {
	const event = decodeStoredEvent(stored);
	if (typeof event === "string") return event;
	const node = plan.nodes[event.node]?.name ?? "";
	return `${formatTimestamp(event.atUs).padStart(timeWidth)}  ${padded(node, nodeWidth)}  ${padded(event.kind, kindWidth)}  ${printable(eventText(event, plan))}`;
}

async function printEvents(
	session: Session,
	branch: number,
	filter: EventSelection,
	terminal: Terminal,
): Promise<number> {
	const { plan } = session;
	const nodeWidth = Math.min(24, Math.max(4, ...plan.nodes.map(({ name }) => name.length)));
	const bounds = {
		...(filter.fromUs === undefined ? {} : { fromUs: filter.fromUs }),
		...(filter.toUs === undefined ? {} : { toUs: filter.toUs }),
	};
	let printedCount = 0;
	let chunk = "";
	for (const event of session.events({ branch, ...bounds })) {
		if (!matchesFilter(event, filter)) continue;
		printedCount++;
		chunk += `${formatEvent(event, plan, nodeWidth)}\n`;
		if (chunk.length < chunkChars) continue;
		terminal.write(chunk);
		chunk = "";
		await terminal.drained();
		if (terminal.isPipeClosed) return printedCount;
	}
	terminal.write(chunk);
	return printedCount;
}

export function addReplayCommand({ program, terminal, finish }: CommandContext): void {
	program
		.command("replay")
		.argument("<file>", "session file")
		.description("list the events of a saved run")
		.option("--summary", "print the turning points, outages, active faults, checks and causes of failures instead")
		.option("--no-why", "with --summary: leave out the search for causes")
		.option("--from <time>", "first time, such as 5s")
		.option("--to <time>", "last time")
		.option("--node <name>", "only events of this node; also web-* or @region; repeatable", collect, [])
		.option("--kind <kind>", "only this kind of event, or control, network or node; repeatable", collect, [])
		.option("--branch <n>", "branch (default: 0, the main branch)")
		.option("--salvage", "read the undamaged part of a damaged file")
		.action(async (file: string, flags: ReplayFlags) => finish(await replayCommand(file, flags, terminal)));
}

async function printCauses(session: Session, branch: number, terminal: Terminal): Promise<ExitCode> {
	const { explanation, isCancelled } = await withExperimentProgress(terminal, (options) =>
		explainFailures(session, branch, options),
	);
	if (explanation !== null) {
		terminal.line();
		printExplanation(explanation, terminal);
	}
	return isCancelled ? exitCodes.interrupted : exitCodes.ok;
}

const savedResultsText =
	"The results of these checks are those that an earlier version of Quorate saved. quorate verify shows which differ now.";

async function replayCommand(path: string, flags: ReplayFlags, terminal: Terminal): Promise<ExitCode> {
	return withSession(path, flags, terminal, async (session) => {
		const branch = parseBranch(session, flags.branch);
		const selection = parseFilterFlags(flags, session.plan);
		const { detail } = session.header;
		const omission = `The run was saved with detail ${detail}, not with every event`;
		if (flags.summary === true) {
			printSummary(session, branch, selection, terminal);
			const corrections = correctionNotes(session, registry);
			if (corrections.length > 0) terminal.line([savedResultsText, ...corrections].join(" "));
			if (detail !== "full") terminal.note(`${omission}, so turning points may be missing`);
			return flags.why ? printCauses(session, branch, terminal) : exitCodes.ok;
		}
		const printedCount = await printEvents(session, branch, selection, terminal);
		const detailNote = detail === "full" ? "" : `. ${omission}`;
		terminal.note(
			`${formatCount(printedCount)} of ${pluralise(session.head(branch).eventCount, "event")}${detailNote}`,
		);
		return exitCodes.ok;
	});
}
