/**
 * Exports spans as OTLP JSON: one resource per node, with the spans of its programs and of the messages it sent.
 * Timestamps are simulation times from the Unix epoch, so equal runs give equal files. Spans left open by a crash or
 * the end of the log end there and are marked as unfinished.
 *
 * Each line is a complete JSON document, as the collector's file receiver expects. The receiver truncates lines over 1
 * MiB, so a long log takes several lines. A single-line file is also plain JSON.
 *
 * @source OpenTelemetry Protocol 1.x, "JSON Protobuf Encoding": hexadecimal ids, 64-bit numbers as strings;
 * OpenTelemetry Protocol File Exporter, "JSON lines file"; opentelemetry-collector-contrib, pkg/stanza/fileconsumer:
 * DefaultMaxLogSize
 */

import { decode } from "../../../shared/codec.ts";
import { readCallIds } from "../../../shared/events/program-messages.ts";
import { NameResolver } from "../../../shared/projection/named-fields.ts";
import type { ExportMetadata } from "../../../shared/session/export-metadata.ts";
import { buildMetadata } from "../metadata.ts";
import { type MessageEnd, type SentMessage, SentMessages } from "../sent-messages.ts";
import { type ExportFilter, type ExportSource, filteredEvents, type IndexedEvent } from "../source.ts";
import { messageSpanId, messageTraceId, spanId, traceId } from "./span-ids.ts";

type Json = { readonly [property: string]: unknown };

/** OTLP enum values. */
const spanKinds = { internal: 1, server: 2, producer: 4 } as const;
const statusCodes = { unset: 0, ok: 1, error: 2 } as const;

/** A node's batch is written when it reaches this many spans or about `batchCharsMax` characters. */
const batchSpansMax = 64;
const batchCharsMax = 262_144;
/** Exceeded only if a single span is longer. */
const lineBytesMax = 1_000_000;
/** Limit of tracked requests that await a reply. The oldest are evicted first. */
const requestsMax = 65_536;
const depthMax = 16;

/** Serialised spans of one node. */
interface Batch {
	readonly spans: string[];
	charCount: number;
}

interface OpenSpan {
	readonly node: number;
	readonly sequence: number;
	readonly name: string;
	readonly startedUs: number;
	readonly ids: Json;
	readonly kind: number;
}

const toNanosText = (us: number): string => (us === 0 ? "0" : `${us}000`);

function toAnyValue(value: unknown, depth = 0): Json {
	if (typeof value === "string") return { stringValue: value };
	if (typeof value === "boolean") return { boolValue: value };
	if (typeof value === "number")
		return Number.isSafeInteger(value)
			? { intValue: String(value) }
			: { doubleValue: Number.isFinite(value) ? value : String(value) };
	if (value instanceof Uint8Array) return { bytesValue: Buffer.from(value).toString("base64") };
	if (value === null || typeof value !== "object" || depth >= depthMax)
		return value === null || value === undefined ? {} : { stringValue: "..." };
	if (Array.isArray(value)) return { arrayValue: { values: value.map((item) => toAnyValue(item, depth + 1)) } };
	return { kvlistValue: { values: toAttributes(value, depth + 1) } };
}

function toAttributes(values: object, depth = 0): readonly Json[] {
	return Object.entries(values).flatMap(([key, value]) =>
		value === null || value === undefined ? [] : [{ key, value: toAnyValue(value, depth) }],
	);
}

/** Attributes that the program set on its span, with their original keys. */
function programAttributes(body: Uint8Array): readonly Json[] {
	if (body.length === 0) return [];
	try {
		const value = decode(body);
		if (value === null) return [];
		return typeof value === "object" && !Array.isArray(value) && !(value instanceof Uint8Array)
			? toAttributes(value)
			: toAttributes({ value });
	} catch {
		return toAttributes({ "quorate.undecodable": body.slice() });
	}
}

/** Equal keys link a request and its reply. Programs do so by `msg_id`, built-in services by sequence number. */
function callKeysOf({ node, fields, body, messageType }: IndexedEvent): {
	readonly request?: string;
	readonly reply?: string;
} {
	if (messageType !== undefined) {
		const { id, inReplyTo } = readCallIds(body);
		if (inReplyTo !== undefined) return { reply: `${fields.to}>${node}:${inReplyTo}` };
		return id === undefined ? {} : { request: `${node}>${fields.to}:${id}` };
	}
	return {
		...(fields.expects === "reply" && { request: `${node}:${fields.sequence}` }),
		...(fields.inReplyTo !== 0 && { reply: `${fields.to}:${fields.inReplyTo}` }),
	};
}

class OtlpWriter {
	readonly #source: ExportSource;
	readonly #names: NameResolver;
	readonly #openSpans = new Map<string, OpenSpan>();
	readonly #messages = new SentMessages();
	/** Trace and span ids of requests that await a reply. */
	readonly #requests = new Map<string, Json>();
	readonly #batches = new Map<number, Batch>();
	#lastUs = 0;

	readonly #metadata: ExportMetadata;

	constructor(source: ExportSource, metadata: ExportMetadata) {
		this.#source = source;
		this.#metadata = metadata;
		this.#names = new NameResolver(source.plan);
	}

	/** @returns the batches that this event filled, each an entry of `resourceSpans` */
	apply(event: IndexedEvent): readonly string[] {
		this.#lastUs = Math.max(this.#lastUs, event.atUs);
		switch (event.kind) {
			case "spanStarted":
				this.#startSpan(event);
				return [];
			case "spanFinished":
				return this.#finishSpan(event);
			case "nodeCrashed":
				return this.#abortSpans(event.node, event.atUs, "node crashed");
			case "messageSent":
				this.#trackRequest(event);
				this.#messages.apply(event);
				return [];
			default: {
				const ended = this.#messages.apply(event);
				return ended === undefined ? [] : this.#endMessage(ended, event);
			}
		}
	}

	/** Ends open spans and in-flight messages, and flushes all batches. */
	*end(): Generator<string> {
		for (const node of [...new Set([...this.#openSpans.values()].map((span) => span.node))])
			yield* this.#abortSpans(node, this.#lastUs, "not finished at the end of the run");
		for (const { message } of this.#messages.remaining)
			yield* this.#addSpan(
				message.from,
				this.#messageSpan(message, 0, { endUs: this.#lastUs, status: { code: statusCodes.unset }, fate: "underWay" }),
			);
		for (const [node, { spans }] of this.#batches) if (spans.length > 0) yield this.#serialiseBatch(node, spans);
	}

	#startSpan({ node, atUs, fields }: IndexedEvent): void {
		const sequence = Number(fields.spanSequence);
		const parentNode = Number(fields.parentNode);
		const parent = parentNode < 0 ? {} : { parentSpanId: spanId(parentNode, Number(fields.parentSequence)) };
		const ids = {
			traceId: traceId(Number(fields.traceNode), Number(fields.traceSequence)),
			spanId: spanId(node, sequence),
			...parent,
		};
		const kind = parentNode >= 0 && parentNode !== node ? spanKinds.server : spanKinds.internal;
		this.#openSpans.set(`${node}:${sequence}`, {
			node,
			sequence,
			name: this.#names.field("name", fields.name ?? -1) as string,
			startedUs: atUs,
			ids,
			kind,
		});
	}

	#finishSpan({ node, atUs, fields, body }: IndexedEvent): readonly string[] {
		const sequence = Number(fields.spanSequence);
		const key = `${node}:${sequence}`;
		const started = this.#openSpans.get(key);
		this.#openSpans.delete(key);
		// A span that started before the exported range gets a trace of its own.
		const ids = started?.ids ?? { traceId: traceId(node, sequence), spanId: spanId(node, sequence) };
		const status = fields.status === "error" ? { code: statusCodes.error } : { code: statusCodes.ok };
		return this.#addSpan(node, {
			...ids,
			name: started?.name ?? this.#names.field("name", fields.name ?? -1),
			kind: started?.kind ?? spanKinds.internal,
			startTimeUnixNano: toNanosText(Math.min(atUs, started?.startedUs ?? Number(fields.startedUs))),
			endTimeUnixNano: toNanosText(atUs),
			attributes: programAttributes(body),
			status,
		});
	}

	#abortSpans(node: number, atUs: number, reason: string): readonly string[] {
		const fullBatches: string[] = [];
		for (const [key, { node: owner, name, kind, startedUs, ids }] of this.#openSpans) {
			if (owner !== node) continue;
			this.#openSpans.delete(key);
			const span = {
				...ids,
				name,
				kind,
				startTimeUnixNano: toNanosText(startedUs),
				endTimeUnixNano: toNanosText(Math.max(startedUs, atUs)),
				attributes: toAttributes({ "quorate.unfinished": true }),
				status: { code: statusCodes.error, message: reason },
			};
			fullBatches.push(...this.#addSpan(node, span));
		}
		return fullBatches;
	}

	#trackRequest(event: IndexedEvent): void {
		const { request } = callKeysOf(event);
		if (request === undefined) return;
		this.#requests.set(request, this.#messageIds(event, 0));
		if (this.#requests.size <= requestsMax) return;
		for (const oldest of this.#requests.keys()) {
			this.#requests.delete(oldest);
			return;
		}
	}

	/** A message belongs to the trace that was active when it was sent, or else to a trace of its own. */
	#messageIds({ node, fields }: IndexedEvent, copy: number): Json {
		const key = { from: node, sequence: Number(fields.sequence), copy };
		const ownSpanId = { spanId: messageSpanId(key) };
		const traceNode = Number(fields.traceNode);
		if (traceNode < 0) return { traceId: messageTraceId(key), ...ownSpanId };
		const spanNode = Number(fields.spanNode);
		const parent = spanNode < 0 ? {} : { parentSpanId: spanId(spanNode, Number(fields.spanSequence)) };
		return { traceId: traceId(traceNode, Number(fields.traceSequence)), ...ownSpanId, ...parent };
	}

	#endMessage({ message, copy }: MessageEnd, end: IndexedEvent): readonly string[] {
		const isLost = end.kind === "messageDropped";
		const status = isLost
			? { code: statusCodes.error, message: `lost: ${String(end.fields.reason)}` }
			: { code: statusCodes.ok };
		return this.#addSpan(
			message.from,
			this.#messageSpan(message, copy, { endUs: end.atUs, status, fate: isLost ? "lost" : "delivered" }),
		);
	}

	#messageSpan(
		message: SentMessage,
		copy: number,
		end: { readonly endUs: number; readonly status: Json; readonly fate: string },
	): Json {
		const { from, to, sequence, sentUs, sent } = message;
		const { reply = "" } = callKeysOf(sent);
		const request = this.#requests.get(reply);
		this.#requests.delete(reply);
		const { traceId: requestTrace, spanId: requestSpan } = request ?? {};
		return {
			...this.#messageIds(sent, copy),
			name: `message ${this.#names.name(sent) ?? ""}`,
			kind: spanKinds.producer,
			startTimeUnixNano: toNanosText(sentUs),
			endTimeUnixNano: toNanosText(Math.max(sentUs, end.endUs)),
			attributes: toAttributes({
				"quorate.message.from": this.#names.node(from),
				"quorate.message.to": this.#names.node(to),
				"quorate.message.sequence": sequence,
				"quorate.message.copy": copy,
				"quorate.message.fate": end.fate,
			}),
			...(request === undefined
				? {}
				: {
						links: [
							{
								traceId: requestTrace,
								spanId: requestSpan,
								attributes: toAttributes({ "quorate.link": "in reply to" }),
							},
						],
					}),
			status: end.status,
		};
	}

	/** @returns the batches to write: the previous one if the span does not fit, and the current one if it is full */
	#addSpan(node: number, span: Json): readonly string[] {
		const text = JSON.stringify(span);
		const fullBatches: string[] = [];
		let batch = this.#batches.get(node);
		if (batch === undefined || batch.charCount + text.length > batchCharsMax) {
			if (batch !== undefined && batch.spans.length > 0) fullBatches.push(this.#serialiseBatch(node, batch.spans));
			batch = { spans: [], charCount: 0 };
			this.#batches.set(node, batch);
		}
		batch.spans.push(text);
		batch.charCount += text.length;
		if (batch.spans.length < batchSpansMax) return fullBatches;
		// Reset instead of deleted, to keep the node order of the final flush.
		this.#batches.set(node, { spans: [], charCount: 0 });
		return [...fullBatches, this.#serialiseBatch(node, batch.spans)];
	}

	#serialiseBatch(node: number, spans: readonly string[]): string {
		const { labId, engineVersion } = this.#source.header;
		const { seed, session, branch, variant, holds, fromUs, toUs, formatVersion } = this.#metadata;
		const { nodes, regions } = this.#source.plan;
		const nodePlan = nodes[node];
		const resource = {
			attributes: toAttributes({
				"service.name": this.#names.node(node) ?? "network",
				"service.namespace": labId,
				"quorate.seed": seed,
				"quorate.variant": variant ?? null,
				"quorate.session": session ?? null,
				"quorate.branch": branch,
				"quorate.holds": holds,
				"quorate.fromUs": fromUs,
				"quorate.toUs": toUs,
				"quorate.formatVersion": formatVersion,
				"quorate.role": nodePlan?.role ?? null,
				"quorate.region": regions[nodePlan?.region ?? -1] ?? null,
			}),
		};
		const scope = { name: "quorate", version: String(engineVersion) };
		return `{"resource":${JSON.stringify(resource)},"scopeSpans":[{"scope":${JSON.stringify(scope)},"spans":[${spans.join(",")}]}]}`;
	}
}

const lineStart = `{"resourceSpans":[`;
const lineEnd = "]}\n";

export function* otlpText(source: ExportSource, filter: ExportFilter): Generator<string> {
	const writer = new OtlpWriter(source, buildMetadata(source, filter, "otlp"));
	let lineBytes = 0;
	const withSeparator = (batch: string): string => {
		const bytes = Buffer.byteLength(batch) + 1;
		const isFirst = lineBytes === 0;
		const isFull = !isFirst && lineBytes + bytes + lineStart.length + lineEnd.length > lineBytesMax;
		lineBytes = isFull ? bytes : lineBytes + bytes;
		return `${isFirst ? "" : isFull ? lineEnd + lineStart : ","}${batch}`;
	};
	yield lineStart;
	for (const event of filteredEvents(source, filter)) {
		if (event === null) yield "";
		else yield* writer.apply(event).map(withSeparator);
	}
	for (const batch of writer.end()) yield withSeparator(batch);
	yield lineEnd;
}
