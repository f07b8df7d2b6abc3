/**
 * Exports Trace Event JSON for Perfetto and chrome://tracing, in simulation time. Each node is a process. Spans and CPU
 * work are complete events on their own lanes, messages are short slices joined by flow arrows, and all other events
 * are instant events.
 *
 * Arrows use `bind_id` on their two slices. Flow events (phases s and f) would bind to the thread's most recent slice,
 * which is the wrong one for simultaneous messages.
 *
 * @source Trace Event Format (Chromium project); Perfetto's importer, which parses flow ids as hexadecimal
 */
import type { Plan } from "../../../shared/plan/plan.ts";
import { eventText } from "../../../shared/projection/event-text.ts";
import { NameResolver } from "../../../shared/projection/named-fields.ts";
import { buildMetadata } from "../metadata.ts";
import { type ExportFilter, type ExportSource, filteredEvents, type IndexedEvent } from "../source.ts";
import { Lanes } from "./lanes.ts";

/** Common fields of metadata events. Viewers require a category and a timestamp on every event. */
const metadataFields = { ph: "M", cat: "__metadata", ts: 0 } as const;
/** Thread ids in a process: one for events, then the CPU lanes, then the span lanes. */
const eventsThread = 1;
const firstComputeThread = 100;
const firstSpanThread = 10_000;
/** Arrows bind only to slices with a nonzero duration. */
const messageDurationUs = 1;

interface OpenSpan {
	readonly lane: number;
	readonly name: string;
	readonly startedUs: number;
}

/** Lanes and open spans of one node. */
class NodeTrack {
	readonly compute = new Lanes();
	readonly spans = new Lanes();
	readonly open = new Map<number, OpenSpan>();
}

type Properties = { readonly [property: string]: unknown };

class TraceWriter {
	readonly #plan: Plan;
	readonly #names: NameResolver;
	readonly #tracks = new Map<number, NodeTrack>();
	readonly #threads = new Set<number>();
	readonly #processes = new Set<number>();
	/** Ids of arrows that have a start but no end yet. */
	readonly #openArrows = new Set<string>();
	#lines: string[] = [];
	#lastUs = 0;

	constructor(plan: Plan) {
		this.#plan = plan;
		this.#names = new NameResolver(plan);
	}

	/** @returns the serialised trace events for one log event */
	apply(event: IndexedEvent): readonly string[] {
		this.#lines = [];
		this.#lastUs = event.atUs;
		this.#write(event);
		return this.#lines;
	}

	/** Closes the spans that are open at the end of the log. */
	end(): readonly string[] {
		this.#lines = [];
		for (const node of this.#tracks.keys()) this.#abortSpans(node, this.#lastUs);
		return this.#lines;
	}

	#write(event: IndexedEvent): void {
		const { kind, node, atUs } = event;
		const numberField = (field: string): number => Number(event.fields[field] ?? 0);
		switch (kind) {
			case "messageSent":
				this.#writeMessage("out", event, arrowId(node, numberField("sequence"), 0), this.#ensureProcess(node));
				return;
			case "messageDuplicated":
				this.#writeMessage(
					"out",
					event,
					arrowId(node, numberField("sequence"), numberField("copy")),
					this.#ensureProcess(-1),
				);
				return;
			case "messageDelivered":
				this.#writeMessage(
					"in",
					event,
					arrowId(numberField("from"), numberField("sequence"), numberField("copy")),
					this.#ensureProcess(node),
				);
				return;
			case "messageDropped":
				this.#writeMessage(
					"in",
					event,
					arrowId(node, numberField("sequence"), numberField("copy")),
					this.#ensureProcess(-1),
				);
				return;
			case "computeFinished": {
				const lane = this.#track(node).compute.assign(numberField("startedUs"), atUs);
				const waitedUs = numberField("startedUs") - numberField("askedUs");
				this.#writeSlice(
					node,
					firstComputeThread + lane,
					`cpu ${lane + 1}`,
					"compute",
					numberField("startedUs"),
					atUs,
					{ waitedUs },
				);
				return;
			}
			case "spanStarted": {
				const track = this.#track(node);
				track.open.set(numberField("spanSequence"), {
					lane: track.spans.acquire(atUs),
					name: this.#fieldText("name", event),
					startedUs: atUs,
				});
				return;
			}
			case "spanFinished":
				this.#finishSpan(event, numberField("spanSequence"), numberField("startedUs"));
				return;
			case "measured": {
				const name = this.#fieldText("name", event);
				this.#push({
					ph: "C",
					name,
					cat: "measured",
					pid: this.#ensureProcess(node),
					tid: eventsThread,
					ts: atUs,
					args: { [name]: numberField("value") },
				});
				return;
			}
			case "nodeCrashed":
				this.#abortSpans(node, atUs);
				this.#writeInstant(event);
				return;
			default:
				this.#writeInstant(event);
		}
	}

	#finishSpan(event: IndexedEvent, sequence: number, startedUs: number): void {
		const { node, atUs, fields } = event;
		const { open, spans } = this.#track(node);
		const span = open.get(sequence);
		// The span may have started before the exported range.
		const lane = span?.lane ?? spans.assign(startedUs, atUs);
		open.delete(sequence);
		spans.release(lane, atUs);
		const args = { status: fields.status, text: eventText(event, this.#plan) };
		this.#writeSlice(
			node,
			firstSpanThread + lane,
			`spans ${lane + 1}`,
			this.#fieldText("name", event),
			span?.startedUs ?? startedUs,
			atUs,
			args,
		);
	}

	/** Closes a node's open spans after a crash or at the end of the log. */
	#abortSpans(node: number, atUs: number): void {
		const { open, spans } = this.#track(node);
		for (const { lane, name, startedUs } of open.values()) {
			spans.release(lane, atUs);
			this.#writeSlice(node, firstSpanThread + lane, `spans ${lane + 1}`, name, startedUs, atUs, { unfinished: true });
		}
		open.clear();
	}

	#writeMessage(direction: "out" | "in", event: IndexedEvent, id: string, pid: number): void {
		const { atUs, kind } = event;
		const args = { ...this.#names.fields(event), text: eventText(event, this.#plan) };
		const name =
			kind === "messageDropped" ? `lost: ${String(event.fields.reason)}` : this.#fieldText("name", event) || kind;
		this.#ensureThread(pid, eventsThread, "events");
		this.#push({
			ph: "X",
			name,
			cat: kind,
			pid,
			tid: eventsThread,
			ts: atUs,
			dur: messageDurationUs,
			...this.#flowProperties(direction, id),
			args,
		});
	}

	/** No arrow is drawn if the send precedes the exported range, or for a repeated send in a forged file. */
	#flowProperties(direction: "out" | "in", id: string): Properties {
		if (direction === "in") return this.#openArrows.delete(id) ? { bind_id: id, flow_in: true } : {};
		if (this.#openArrows.has(id)) return {};
		this.#openArrows.add(id);
		return { bind_id: id, flow_out: true };
	}

	#writeInstant(event: IndexedEvent): void {
		const pid = this.#ensureProcess(event.node);
		this.#ensureThread(pid, eventsThread, "events");
		const scope = event.node < 0 ? "g" : "t";
		const args = { ...this.#names.fields(event), text: eventText(event, this.#plan) };
		this.#push({ ph: "i", s: scope, name: event.kind, cat: event.kind, pid, tid: eventsThread, ts: event.atUs, args });
	}

	#writeSlice(
		node: number,
		tid: number,
		thread: string,
		name: string,
		startUs: number,
		endUs: number,
		args: Properties,
	): void {
		const pid = this.#ensureProcess(node);
		this.#ensureThread(pid, tid, thread);
		this.#push({
			ph: "X",
			name,
			cat: tid < firstSpanThread ? "compute" : "span",
			pid,
			tid,
			ts: startUs,
			dur: Math.max(0, endUs - startUs),
			args,
		});
	}

	/** The network has pid 1 and a node its index + 2. Viewers reserve pid 0 for the system. */
	#ensureProcess(node: number): number {
		const pid = node >= 0 ? node + 2 : 1;
		if (this.#processes.has(pid)) return pid;
		this.#processes.add(pid);
		this.#push({
			...metadataFields,
			name: "process_name",
			pid,
			args: { name: node >= 0 ? (this.#names.node(node) ?? `#${node}`) : "network" },
		});
		this.#push({ ...metadataFields, name: "process_sort_index", pid, args: { sort_index: pid } });
		return pid;
	}

	#ensureThread(pid: number, tid: number, name: string): void {
		const key = pid * 1_000_000 + tid;
		if (this.#threads.has(key)) return;
		this.#threads.add(key);
		this.#push({ ...metadataFields, name: "thread_name", pid, tid, args: { name } });
		this.#push({ ...metadataFields, name: "thread_sort_index", pid, tid, args: { sort_index: tid } });
	}

	#track(node: number): NodeTrack {
		const existing = this.#tracks.get(node);
		if (existing !== undefined) return existing;
		const track = new NodeTrack();
		this.#tracks.set(node, track);
		return track;
	}

	#fieldText(field: string, event: IndexedEvent): string {
		return String(this.#names.fields(event)[field] ?? "");
	}

	#push(properties: Properties): void {
		this.#lines.push(JSON.stringify(properties));
	}
}

const hex = (value: number, digits: number): string => value.toString(16).padStart(digits, "0");

/** A 64-bit id made of sender, copy number and sequence number. */
function arrowId(from: number, sequence: number, copy: number): string {
	return `0x${hex((from + 1) & 0xffff, 4)}${hex(copy & 0xffff, 4)}${hex(sequence >>> 0, 8)}`;
}

export function* traceText(source: ExportSource, filter: ExportFilter): Generator<string> {
	const writer = new TraceWriter(source.plan);
	yield `{"displayTimeUnit":"ms","otherData":${JSON.stringify(buildMetadata(source, filter, "trace"))},"traceEvents":[`;
	let separator = "\n";
	const joinLines = (lines: readonly string[]): string => {
		let text = "";
		for (const line of lines) {
			text += separator + line;
			separator = ",\n";
		}
		return text;
	};
	for (const event of filteredEvents(source, filter)) yield event === null ? "" : joinLines(writer.apply(event));
	yield joinLines(writer.end());
	yield "\n]}\n";
}
