/** Tells what became of commands: those without effect, those without an event of their own, and answers. Pure. */

import { withoutAttachmentId } from "../command/attachment-clause.ts";
import { type Command, type CommandKind, descriptors } from "../command/command.ts";
import { type CommandOwner, CommandOwnerFold } from "../command/command-owners.ts";
import { plainCommand } from "../command/command-rule.ts";
import { nodeName } from "../command/command-targets.ts";
import { withDisplayWords } from "../command/command-verbs.ts";
import { type LoggedCommand, loggedCommandOf, parseLoggedRule } from "../command/logged-command.ts";
import type { DecodedEvent } from "../events/event-record.ts";
import { decodeOrNull, oneLine } from "../events/preview.ts";
import { ignoredErrorRateText, parseRefusal } from "../events/recorded-texts.ts";
import type { FaultOrigin } from "../health/fault-periods.ts";
import type { Narration, Telling } from "../narration/narration.ts";
import { RecentMap } from "../narration/recent-map.ts";
import { who } from "../narration/turning-point.ts";
import { quoted, quotedAnswer } from "../narration/turning-point-text.ts";
import { labVisitorRate, rateOfRequest, visitorRateText } from "../plan/visitor-rate.ts";
import { pluralise } from "../plural.ts";
import { commandCharsMax } from "../text/scanner.ts";

const withoutEffect = {
	topic: "commands without effect",
	tone: "progress",
	importance: "minor",
	label: "command without effect",
} as const;

/** No fault event shows their effect. */
const kindsWithoutFaultEvent: readonly CommandKind[] = ["ask", "drop", "delay", "skip", "halt"];

interface ParsedCommand extends LoggedCommand {
	/** Null unless the line is a plain command. Any other acts through the commands that are derived from it. */
	readonly command: Command | null;
}

interface AppliedCommand extends ParsedCommand {
	readonly owner: CommandOwner | null;
	/** Shared by the commands that one line derives for several links. */
	readonly outcome: { hasEffect: boolean };
}

function bodyText({ body }: DecodedEvent): string {
	const value = decodeOrNull(body);
	return typeof value === "string" ? value : "";
}

const verbOf = ({ command }: ParsedCommand): string | null => command && descriptors[command.kind].grammar.verb;

function isForNextLink(next: ParsedCommand, previous: ParsedCommand): boolean {
	const areDerived = next.origin === "rule" && previous.origin === "rule";
	return areDerived && next.atUs === previous.atUs && verbOf(next) === verbOf(previous);
}

export class CommandNarration {
	readonly #run: Narration;
	readonly #owners: CommandOwnerFold;
	/** By node and line. */
	readonly #askOwners = new RecentMap<string, CommandOwner | null>();
	#latest: AppliedCommand | null = null;

	/** @param selfAnsweringNodes nodes whose answers a narrator tells */
	constructor(run: Narration, selfAnsweringNodes: ReadonlySet<number>) {
		this.#run = run;
		this.#owners = new CommandOwnerFold(run.plan);
		run.onEvent("commandRefused", (event) => this.#onRefused(event));
		run.onEvent("commandApplied", (event) => this.#onApplied(loggedCommandOf(event)));
		this.#narrateIgnoredErrorRates();
		this.#narrateAnswers(selfAnsweringNodes);
	}

	/**
	 * Records that the latest command has changed something. A command's events directly follow it.
	 * @returns its owner
	 */
	recordEffect(): CommandOwner | null {
		if (this.#latest === null) return null;
		this.#latest.outcome.hasEffect = true;
		return this.#latest.owner;
	}

	get latest(): FaultOrigin | null {
		return this.#latest;
	}

	ownerOfAsk(node: number, line: string): CommandOwner | null {
		return this.#askOwners.get(`${node} ${line}`) ?? null;
	}

	#onRefused(event: DecodedEvent): void {
		const { line = "", reason = "" } =
			parseRefusal(withoutAttachmentId(bodyText(event).slice(0, commandCharsMax))) ?? {};
		this.#run.tell({
			...withoutEffect,
			text: line === "" ? "a command had no effect" : `${quoted(line)} had no effect: ${oneLine(reason, 120)}`,
			owner: this.#owners.take(loggedCommandOf(event)),
		});
	}

	#onApplied(logged: LoggedCommand): void {
		const { plan } = this.#run;
		const rule = parseLoggedRule(logged.line, plan);
		const parsed: ParsedCommand = { ...logged, command: rule && plainCommand(rule, plan) };
		const previous = this.#latest;
		// Lines that were given in advance for one instant follow each other in the log with nothing between them.
		const isSameLine =
			previous !== null && isForNextLink(parsed, previous) && this.#owners.canShareSource([previous, parsed]);
		const outcome = isSameLine ? previous.outcome : { hasEffect: false };
		const applied: AppliedCommand = { ...parsed, owner: this.#owners.take(logged), outcome };
		this.#latest = applied;
		this.#tellMessageFault(applied);
		this.#tellSkip(applied);
		this.#run.tellAfterInstant(() => (outcome.hasEffect ? [] : this.#describeNoChange(applied)));
	}

	#describeNoChange({ line, command, origin, owner }: AppliedCommand): readonly Telling[] {
		const { plan } = this.#run;
		if (command === null || kindsWithoutFaultEvent.includes(command.kind)) return [];
		// A command with a duration can still make an earlier fault last longer.
		const text = `${who} changed nothing${origin === "rule" ? " at that time" : ""}`;
		return [{ ...withoutEffect, text, subject: quoted(withDisplayWords(line, plan)), subjectNoun: "commands", owner }];
	}

	#tellMessageFault({ command, owner }: AppliedCommand): void {
		if (command?.kind !== "drop" && command?.kind !== "delay") return;
		const { kind, from, sequence } = command;
		const outcome = kind === "drop" ? "dropped" : "delayed";
		this.#run.tell({
			topic: "dropped or delayed messages",
			tone: "fault",
			text: `message #${sequence} from ${nodeName(from, this.#run.plan)} was ${outcome} by a command`,
			label: `message ${outcome}`,
			nodes: [from],
			owner,
		});
	}

	#tellSkip({ command, owner }: AppliedCommand): void {
		if (command?.kind !== "skip") return;
		const text = `${pluralise(command.skipped.length, "planned command was", "planned commands were")} skipped`;
		this.#run.tell({ topic: "skipped commands", tone: "progress", text, label: "faults skipped", owner });
	}

	#narrateIgnoredErrorRates(): void {
		this.#run.onEvent("logLine", (event) => {
			if (event.fields.level !== "warn" || bodyText(event) !== ignoredErrorRateText) return;
			const text = `“fail requests” had no effect: no service of ${who} can answer with an error`;
			this.#run.tell({ ...withoutEffect, text });
		});
	}

	/** @returns null unless the request gives a crowd another rate */
	#describeNewRate(node: number, request: string): Telling | null {
		const { plan } = this.#run;
		const perSecond = rateOfRequest(node, request, plan);
		if (perSecond === null) return null;
		const visitors = visitorRateText(perSecond);
		const change = perSecond === 0 ? "stopped sending visitors" : `began to send ${visitors}`;
		const isReset = perSecond === labVisitorRate(plan, node);
		return {
			topic: "changes of the load",
			tone: isReset ? "repair" : "fault",
			importance: "major",
			text: `${nodeName(node, plan)} ${isReset ? `went back to ${visitors}` : change}`,
			label: visitors,
		};
	}

	#narrateAnswers(skippedNodes: ReadonlySet<number>): void {
		const asks = new RecentMap<number, Pick<AppliedCommand, "line" | "owner">>();
		this.#run.onEvent("asked", (event, { node }) => {
			const owner = this.recordEffect();
			this.#askOwners.set(`${node} ${bodyText(event)}`, owner);
			const newRate = this.#describeNewRate(node, bodyText(event));
			if (newRate !== null) this.#run.tell({ ...newRate, owner });
			if (newRate !== null || skippedNodes.has(node)) return;
			asks.set(Number(event.fields.askSequence), { line: quoted(bodyText(event), 60), owner });
		});
		this.#run.onEvent("answered", (event, { name }) => {
			const ask = asks.get(Number(event.fields.askSequence));
			if (ask === undefined) return;
			asks.delete(Number(event.fields.askSequence));
			this.#run.tell({
				topic: "answers",
				tone: "progress",
				text: `${name} answered ${ask.line} with ${quotedAnswer(bodyText(event), 140)}`,
				label: `answer to ${ask.line}`,
				owner: ask.owner,
			});
		});
	}
}
