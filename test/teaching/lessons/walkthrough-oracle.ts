/** Compares the moments of a walkthrough with the raw event log of its run, without the code that found them. */

import { expect } from "vitest";
import { LessonRun } from "../../../src/engine/lesson/lesson-run.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { type DecodedEvent, decodeRecord, kindId } from "../../../src/shared/events/event-record.ts";
import { eventKinds } from "../../../src/shared/events/event-schema.ts";
import { decodeOrNull } from "../../../src/shared/events/preview.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import type { RunPoint } from "../../../src/teaching/lesson/progress/simulation.ts";
import type { FoundWalkthrough, Mark, WalkthroughBlock } from "../../../src/teaching/lesson/walkthrough/walkthrough.ts";

function readLog(plan: Plan, point: RunPoint, afterUs: number): ReadonlyMap<number, DecodedEvent> {
	const events = new Map<number, DecodedEvent>();
	const run = new LessonRun(engineContext, plan, point);
	run.advanceTo({ ...point, atUs: afterUs });
	run.kernel.log.observe({
		kindIds: new Set(eventKinds.map((kind) => kindId(kind))),
		onEvent(words, start, index) {
			const event = decodeRecord(words, start);
			if (typeof event !== "string") events.set(index, { ...event, body: event.body.slice() });
		},
	});
	run.advanceTo(point);
	return events;
}

function findEnd(log: ReadonlyMap<number, DecodedEvent>, send: DecodedEvent): DecodedEvent | undefined {
	const ofSequence = [...log.values()].filter(({ fields }) => fields.sequence === send.fields.sequence);
	return (
		ofSequence.find(({ kind, fields }) => kind === "messageDelivered" && fields.from === send.node) ??
		ofSequence.find(({ kind, node }) => kind === "messageDropped" && node === send.node)
	);
}

interface FoundEvent {
	readonly mark: Mark;
	readonly event: DecodedEvent;
	readonly end: DecodedEvent | undefined;
}

/** Whether the event has the kind, name, nodes and literal top-level fields that the selector's text states. */
function fitsSelector(
	selector: string,
	{ mark, event }: FoundEvent,
	plan: Plan,
	names: FoundWalkthrough["names"],
): boolean {
	const text = selector.replace(/\$\w+/g, (name) => names[name] ?? name);
	const [, kind = "", name = ""] = /\b(message|reply|timer|fact|event)\b ?(\w+\.\S+|node[A-Z]\w+)?/.exec(text) ?? [];
	const kinds: { readonly [kind: string]: string } = {
		timer: "timerFired",
		fact: "factStated",
		event: name || event.kind,
	};
	if (event.kind !== (kinds[kind] ?? "messageSent")) return false;
	if (event.kind === "messageSent" && (event.fields.inReplyTo !== 0) !== (kind === "reply")) return false;
	if (name !== "" && kind !== "event" && plan.names[Number(event.fields.name)] !== name) return false;
	const hasNode = (clause: string, node: number): boolean => {
		const listed = new RegExp(
			` (?:${clause}) ((?:[\\w*-]+ ?)+?)(?= (?:to|from|with|within|beyond|for|as|answering|trace) |$)`,
		).exec(text)?.[1];
		const patterns = listed
			?.trim()
			.split(" ")
			.map((glob) => new RegExp(`^${glob.replaceAll("*", ".*")}$`));
		return patterns?.some((pattern) => pattern.test(plan.nodes[node]?.name ?? "")) ?? true;
	};
	if (!hasNode("from|at", event.node) || (mark.kind === "message" && !hasNode("to", mark.to))) return false;
	const body = new Map(Object.entries(decodeOrNull(event.body) ?? {}));
	const fieldText = (value: unknown): string => (typeof value === "string" ? value : JSON.stringify(value));
	return [...text.matchAll(/ (\w+)=(\S+)/g)].every(
		([, field = "", value]) => !body.has(field) || fieldText(body.get(field)) === value,
	);
}

export interface WalkedRun {
	readonly block: WalkthroughBlock;
	readonly plan: Plan;
	readonly point: RunPoint;
	readonly found: FoundWalkthrough;
}

export function expectTrueWalkthrough({ block, plan, point, found }: WalkedRun): void {
	const log = readLog(plan, point, block.afterUs);
	expect(found.moments).toHaveLength(block.sentences.length);
	let previousUs = block.afterUs;
	for (const [index, { atUs, marks }] of found.moments.entries()) {
		const where = `${block.title}, sentence ${index + 1}, seed ${point.seed}`;
		const events = marks.map((mark): FoundEvent => {
			const event = log.get(mark.id) as DecodedEvent;
			expect(event?.node, where).toBe(mark.node);
			const end = mark.kind === "message" ? findEnd(log, event) : undefined;
			if (mark.kind === "timer") expect(mark.firesUs, where).toBe(event.atUs);
			if (mark.kind === "message")
				expect([mark.to, mark.endUs, mark.isLost], where).toEqual([
					event.fields.to,
					end?.atUs ?? null,
					end?.kind === "messageDropped",
				]);
			return { mark, event, end };
		});
		const selectors = block.sentences[index]?.events.map(({ selector }) => selector) ?? [];
		const fits = (selector: string, event: FoundEvent): boolean => fitsSelector(selector, event, plan, found.names);
		expect(
			events.filter((event) => !selectors.some((selector) => fits(selector, event))),
			where,
		).toEqual([]);
		expect(
			selectors.filter((selector) => !selector.startsWith("any ") && !events.some((event) => fits(selector, event))),
			where,
		).toEqual([]);
		const timesUs = [previousUs, ...events.flatMap(({ event, end }) => [event.atUs, end?.atUs])];
		expect(timesUs, `${where}: the run is at one of its events`).toContain(atUs);
		expect(atUs, where).toBeGreaterThanOrEqual(previousUs);
		expect(
			events.filter(({ mark, event }) => mark.kind !== "timer" && event.atUs > atUs),
			`${where}: nothing is from later`,
		).toEqual([]);
		previousUs = atUs;
	}
}
