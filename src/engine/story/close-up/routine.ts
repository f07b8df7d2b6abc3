/** Recognises routine traffic: what its service calls so, and what repeats with a fixed period outside requests. Pure. */
import type { TimeSpan } from "../../../drawing/state-timeline/timeline-data.ts";
import { decodeRecord } from "../../../shared/events/event-record.ts";
import { eventName, programMessageIndex } from "../../../shared/events/program-messages.ts";
import { groupBy } from "../../../shared/group-by.ts";
import { usPerSecond } from "../../../shared/units.ts";
import type { Message } from "./message.ts";
import { type CloseUpSource, readSend } from "./range-messages.ts";

/** A short range shows no period, so the sample reaches this far beyond it. */
const marginUs = 2 * usPerSecond;
const sampleLimits = { events: 20_000, sends: 1_000 };
/** A kind is periodic if this many of its gaps, and this part of them, are within the tolerance of their median. */
const regularGaps = { countMin: 8, ratioMin: 0.7, toleranceRatio: 0.05 };

interface SampledSend {
	readonly name: string;
	readonly way: string;
	readonly atUs: number;
}

function sampleSends(run: CloseUpSource, { fromUs, toUs }: TimeSpan): readonly SampledSend[] {
	const programName = programMessageIndex(run.plan);
	const range = { fromUs: Math.max(0, fromUs - marginUs), toUs: Math.min(run.untilUs, toUs + marginUs) };
	const sends: SampledSend[] = [];
	let budget = sampleLimits.events;
	for (const record of run.source(range)) {
		if (budget-- === 0 || sends.length === sampleLimits.sends) break;
		const send = readSend(record);
		if (send === undefined || run.isClient(send.from) || run.isClient(send.to)) continue;
		// A program's timers pass a trace on without end, so its traces do not mark requests.
		if (send.traceNode >= 0 && send.nameIndex !== programName) continue;
		const event = decodeRecord(record.words, record.start);
		if (typeof event === "string" || event.fields.inReplyTo !== 0) continue;
		sends.push({ name: eventName(event, run.plan) ?? "", way: `${send.from} ${send.to}`, atUs: event.atUs });
	}
	return sends;
}

function isPeriodic(sends: readonly SampledSend[]): boolean {
	const gapsUs = groupBy(sends, ({ way }) => way)
		.flatMap((own) => own.slice(1).map(({ atUs }, previous) => atUs - (own[previous] as SampledSend).atUs))
		.sort((a, b) => a - b);
	const medianUs = gapsUs[gapsUs.length >> 1] ?? 0;
	const regular = gapsUs.filter((gapUs) => Math.abs(gapUs - medianUs) < medianUs * regularGaps.toleranceRatio);
	return regular.length >= Math.max(regularGaps.countMin, gapsUs.length * regularGaps.ratioMin);
}

export function createRoutineTest(run: CloseUpSource, range: TimeSpan): (message: Message) => boolean {
	const sendsByName = Map.groupBy(sampleSends(run, range), ({ name }) => name);
	const periodic = new Set([...sendsByName].flatMap(([name, sends]) => (isPeriodic(sends) ? name : [])));
	return (message) => (message.call ?? message).words.isRoutine ?? periodic.has(message.kind);
}
