/**
 * Chronological history for the report: commands with their effects, and faults without a command. Entries beyond a
 * limit are only counted. The lines for the terminal of one computer are left to the transcript.
 */
import { withoutAttachmentId } from "../../../shared/command/attachment-clause.ts";
import { type CommandOwner, CommandOwnerFold, ownerOf } from "../../../shared/command/command-owners.ts";
import { ControlMarkFold } from "../../../shared/command/control-marks.ts";
import { countedEvents, faultEvents } from "../../../shared/command/fault-events.ts";
import { FaultSettings } from "../../../shared/command/fault-settings.ts";
import { isFromHiddenFault } from "../../../shared/command/hidden-fault.ts";
import { type LoggedCommand, loggedCommandOf, parseLoggedCommand } from "../../../shared/command/logged-command.ts";
import { withoutOffSpares } from "../../../shared/command/off-spares.ts";
import { readUs, recordAtWord, recordKindWord } from "../../../shared/events/event-record.ts";
import { eventKindById, eventSchema } from "../../../shared/events/event-schema.ts";
import { decodeOrNull, oneLine } from "../../../shared/events/preview.ts";
import { runsUnixShell } from "../../../shared/plan/node-noun.ts";
import type { Plan, ScheduledCommand } from "../../../shared/plan/plan.ts";
import { sparesOf } from "../../../shared/plan/spares.ts";
import { pluraliseUngrouped } from "../../../shared/plural.ts";
import { eventText, unchangedEventText } from "../../../shared/projection/event-text.ts";
import type { StoredEvent } from "../../session-store/reader.ts";
import { decodeEvent, type IndexedEvent } from "../source.ts";
import { rowsMax } from "./report-html.ts";

export interface HistoryEntry {
	readonly atUs: number;
	/** Canonical command line; empty if there is no command. */
	readonly command: string;
	/** The command's owner, or else its logged origin; empty if there is no command. */
	readonly origin: string;
	/** Describes the events at this time, which are the command's effects if there is one. */
	readonly sentences: readonly string[];
}

interface GivenCommand extends ScheduledCommand {
	/** The spares that it switched on. */
	readonly switchedOn: number[];
}

/** The commands that one owner gave, without those derived from them, rejected ones and hidden faults. */
export interface GivenCommands {
	readonly first: readonly GivenCommand[];
	readonly count: number;
	/** The lines for the terminal of one computer, which the other fields leave out. */
	readonly typedCount: number;
}

interface OpenEntry extends HistoryEntry {
	readonly sentences: string[];
}

const sentencesMax = 40;
const givenCommandsMax = 12;
const lineCharsMax = 2_000;

export class RunHistory {
	readonly #plan: Plan;
	readonly #owners: CommandOwnerFold;
	readonly #settings: FaultSettings;
	readonly #marks: ControlMarkFold;
	readonly #offSpares: Set<number>;
	readonly #entries: OpenEntry[] = [];
	readonly #countsByKind = new Map<string, number>();
	#currentEntry: OpenEntry | null = null;
	/** The command whose effects follow, if it is among the first. */
	#currentGiven: GivenCommand | null = null;
	#omittedCount = 0;
	readonly #given: Record<CommandOwner, { first: GivenCommand[]; count: number; typedCount: number }> = {
		scenario: { first: [], count: 0, typedCount: 0 },
		user: { first: [], count: 0, typedCount: 0 },
	};

	constructor(plan: Plan) {
		this.#plan = plan;
		this.#owners = new CommandOwnerFold(plan);
		this.#settings = new FaultSettings(plan);
		this.#marks = new ControlMarkFold(plan);
		this.#offSpares = new Set(sparesOf(plan));
	}

	/** Decodes only control events; others are skipped by their record header. */
	apply(stored: StoredEvent): void {
		const kind = eventKindById[stored.words[stored.start + recordKindWord] as number];
		if (kind === undefined || eventSchema[kind].class !== "control") return;
		if (kind === "nodeBooted" && readUs(stored.words, stored.start + recordAtWord) === 0) return;
		const event = decodeEvent(stored);
		if (kind === "commandApplied" || kind === "commandRefused") this.#addCommand(event, kind === "commandRefused");
		else this.#addEffect(event);
	}

	get entries(): readonly HistoryEntry[] {
		return this.#entries;
	}

	/** Number of entries beyond the limit. */
	get omittedCount(): number {
		return this.#omittedCount;
	}

	/** Fault counts as text: `1 crash`, `2 partitions`. */
	get faults(): readonly string[] {
		return countedEvents.flatMap(([kind, { noun }]) => {
			const [singular, plural] = noun;
			const count = this.#countsByKind.get(kind) ?? 0;
			return count === 0 ? [] : [pluraliseUngrouped(count, singular, plural)];
		});
	}

	givenBy(owner: CommandOwner): GivenCommands {
		return this.#given[owner];
	}

	#addCommand(event: IndexedEvent, isRejected: boolean): void {
		const body = decodeOrNull(event.body);
		const command = loggedCommandOf(event);
		const effective = withoutOffSpares(command.line, this.#plan, (node) => this.#offSpares.has(node));
		const line = oneLine(withoutAttachmentId(isRejected && typeof body === "string" ? body : effective), lineCharsMax);
		const origin = this.#owners.takeLabel(command);
		if (command.origin !== "rule") this.#currentGiven = null;
		if (!isRejected) this.#addGiven(command, effective);
		if (!isRejected && this.#isTyped(command.line)) return;
		// The event after a rejected command gives the reason.
		this.#addEntry({
			atUs: event.atUs,
			command: isRejected ? "" : line,
			origin,
			sentences: isRejected ? [`No effect: ${line}.`] : [],
		});
	}

	#addEffect(event: IndexedEvent): void {
		const { kind, atUs } = event;
		if (kind === "asked" && runsUnixShell(this.#plan.nodes[event.node] ?? {})) return;
		if (kind === "nodeSwitchedOn") this.#offSpares.delete(event.node);
		if (kind === "nodeSwitchedOn" && this.#currentGiven?.atUs === atUs) this.#currentGiven.switchedOn.push(event.node);
		const isChange = this.#settings.apply(event);
		const isFault = this.#marks.take(event) === "fault" && faultEvents.get(kind)?.role === "fault";
		const sentence = isChange ? `${eventText(event, this.#plan)}.` : `${unchangedEventText(event, this.#plan)}.`;
		if (isChange && isFault) this.#countsByKind.set(kind, (this.#countsByKind.get(kind) ?? 0) + 1);
		if (this.#currentEntry === null || this.#currentEntry.atUs !== atUs)
			this.#addEntry({ atUs, command: "", origin: "", sentences: [sentence] });
		else if (this.#currentEntry.sentences.length < sentencesMax) this.#currentEntry.sentences.push(sentence);
	}

	#addGiven(command: LoggedCommand, effectiveLine: string): void {
		const owner = ownerOf(command, this.#plan);
		if (owner === null || (owner === "scenario" && isFromHiddenFault(command, this.#plan))) return;
		const given = this.#given[owner];
		if (this.#isTyped(command.line)) return void given.typedCount++;
		given.count++;
		if (given.first.length >= givenCommandsMax) return;
		this.#currentGiven = { atUs: command.atUs, line: effectiveLine, switchedOn: [] };
		given.first.push(this.#currentGiven);
	}

	#isTyped(line: string): boolean {
		const ask = parseLoggedCommand(line, this.#plan, ["ask"]);
		return ask !== null && runsUnixShell(this.#plan.nodes[ask.node] ?? {});
	}

	#addEntry(entry: OpenEntry): void {
		this.#currentEntry = entry;
		if (this.#entries.length < rowsMax) this.#entries.push(entry);
		else this.#omittedCount++;
	}
}
