/** Tells the faults and repairs of a run in the words of their descriptors, and what became of commands. Pure. */
import type { RecountedEvent } from "../command/descriptor.ts";
import { faultEvents } from "../command/fault-events.ts";
import { ClockSteps } from "../events/clock-steps.ts";
import type { DecodedEvent } from "../events/event-record.ts";
import type { EventKind } from "../events/event-schema.ts";
import { decodeOrNull, oneLine } from "../events/preview.ts";
import { parseRefusal } from "../events/recorded-texts.ts";
import { planIndexOf } from "../plan/plan-index.ts";
import type { Narration, Source, Telling } from "./narration.ts";
import { RecentMap } from "./recent-map.ts";
import { who } from "./turning-point.ts";
import { listText, quoted, spanText } from "./turning-point-text.ts";

function bodyText({ body }: DecodedEvent): string {
	const value = decodeOrNull(body);
	return typeof value === "string" ? value : "";
}

function subjectOf(run: Narration, { fields }: DecodedEvent, source: Source): Partial<Telling> & { subject: string } {
	if (fields.link === undefined) return { subject: source.name };
	const link = run.plan.links[Number(fields.link)];
	if (link === undefined) return { subject: "a link" };
	const ends = fields.direction === "backward" ? [link.b, link.a] : [link.a, link.b];
	const [from, to] = ends.map((vertex) => planIndexOf(run.plan).vertexNames[vertex]);
	return {
		subject: fields.direction === "both" ? `the link between ${from} and ${to}` : `the link from ${from} to ${to}`,
		subjectNoun: "links",
		nodes: ends.filter((vertex) => vertex < run.plan.nodes.length),
	};
}

function recountedEvent(
	run: Narration,
	event: DecodedEvent,
	{ isPlural, isUndoing }: { readonly isPlural: boolean; readonly isUndoing: boolean },
): RecountedEvent {
	return {
		subject: who,
		atUs: event.atUs,
		body: decodeOrNull(event.body),
		isUndoing,
		agree: (singular, plural) => (isPlural ? plural : singular),
		number: (field) => Number(event.fields[field]),
		text: (field) => String(event.fields[field]),
		nodeList: (nodes) => listText(nodes.map((node) => run.nameOf(Number(node)))),
		duration: spanText,
	};
}

function narrateFaultEvents(run: Narration): void {
	const clockSteps = new ClockSteps();
	for (const [kind, wording] of faultEvents)
		run.onEvent(kind as EventKind, (event, source) => {
			const isUndoing = kind === "linkHealed" ? run.faults.isHolding(event) : clockSteps.take(event);
			const recount = wording.recount(recountedEvent(run, event, { isPlural: false, isUndoing }));
			run.faults.apply(event);
			if (recount === null) return;
			const isRepair = wording.role === "repair" || recount.isRepair === true;
			const isConsequence = wording.role === "consequence";
			run.tell({
				...subjectOf(run, event, source),
				...recount,
				pluralText: wording.recount(recountedEvent(run, event, { isPlural: true, isUndoing }))?.text ?? recount.text,
				tone: isRepair ? "repair" : isConsequence ? "problem" : "fault",
				importance: isConsequence ? "minor" : isRepair ? "normal" : "major",
			});
		});
}

function narrateCommands(run: Narration): void {
	run.onEvent("commandRefused", (event) => {
		const { line = "", reason = "" } = parseRefusal(bodyText(event).slice(0, 1_000)) ?? {};
		run.tell({
			topic: "commands without effect",
			tone: "progress",
			importance: "minor",
			text: line === "" ? "a command had no effect" : `${quoted(line)} had no effect: ${oneLine(reason, 120)}`,
			label: "command without effect",
		});
	});
	// These two commands have no event of their own.
	run.onEvent("commandApplied", (event) => {
		const [, verb, sender = "", sequence] = /^(drop|delay) ([\w-]+)#(\d+)/.exec(bodyText(event)) ?? [];
		if (verb === undefined) return;
		const outcome = verb === "drop" ? "dropped" : "delayed";
		run.tell({
			topic: "dropped or delayed messages",
			tone: "fault",
			text: `message #${sequence} from ${sender} was ${outcome} by a command`,
			label: `message ${outcome}`,
			nodes: [run.nodeOf(sender)],
		});
	});
}

function narrateAnswers(run: Narration, skippedNodes: ReadonlySet<number>): void {
	const asks = new RecentMap<number, string>();
	run.onEvent("asked", (event, { node }) => {
		if (skippedNodes.has(node)) return;
		const line = quoted(bodyText(event), 60);
		asks.set(Number(event.fields.askSequence), line);
	});
	run.onEvent("answered", (event, { name }) => {
		const line = asks.get(Number(event.fields.askSequence));
		if (line === undefined) return;
		asks.delete(Number(event.fields.askSequence));
		run.tell({
			topic: "answers",
			tone: "progress",
			text: `${name} answered ${line} with ${quoted(bodyText(event), 140)}`,
			label: `answer to ${line}`,
		});
	});
}

/**
 * Start it before the narrators of services, so that they find `run.faults` up to date.
 * @param selfAnsweringNodes nodes whose answers a narrator tells
 */
export function narrateFaults(run: Narration, selfAnsweringNodes: ReadonlySet<number>): void {
	narrateFaultEvents(run);
	narrateCommands(run);
	narrateAnswers(run, selfAnsweringNodes);
}
