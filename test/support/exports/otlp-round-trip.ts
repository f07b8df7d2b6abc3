/** Reads an OTLP document into the spans of OpenTelemetry's SDK, and writes those with OpenTelemetry's serialiser. */
import { JsonTraceSerializer } from "@opentelemetry/otlp-transformer";

interface AnyValue {
	readonly stringValue?: string;
	readonly boolValue?: boolean;
	readonly intValue?: string;
	readonly doubleValue?: number | string;
	readonly bytesValue?: string;
	readonly arrayValue?: { readonly values: readonly AnyValue[] };
	readonly kvlistValue?: { readonly values: Attributes };
}

type Attributes = readonly { readonly key: string; readonly value: AnyValue }[];

interface SpanContext {
	readonly traceId: string;
	readonly spanId: string;
	readonly attributes?: Attributes;
}

interface Span extends SpanContext {
	readonly parentSpanId?: string;
	readonly name: string;
	readonly kind: number;
	readonly startTimeUnixNano: string;
	readonly endTimeUnixNano: string;
	readonly links?: readonly SpanContext[];
	readonly status: object;
}

interface Traces {
	readonly resourceSpans: readonly {
		readonly resource: { readonly attributes: Attributes };
		readonly scopeSpans: readonly { readonly scope: object; readonly spans: readonly Span[] }[];
	}[];
}

function readValue(value: AnyValue): unknown {
	if (value.arrayValue !== undefined) return value.arrayValue.values.map(readValue);
	if (value.kvlistValue !== undefined) return readAttributes(value.kvlistValue.values);
	if (value.bytesValue !== undefined) return Buffer.from(value.bytesValue, "base64");
	const number = value.intValue ?? value.doubleValue;
	return number === undefined ? (value.stringValue ?? value.boolValue) : Number(number);
}

const readAttributes = (attributes: Attributes = []): object =>
	Object.fromEntries(attributes.map(({ key, value }) => [key, readValue(value)]));

const nsPerSecond = 1_000_000_000n;
const readTime = (ns: string): number[] => [BigInt(ns) / nsPerSecond, BigInt(ns) % nsPerSecond].map(Number);

const readSpan = (span: Span): object => ({
	spanContext: () => span,
	parentSpanContext: { spanId: span.parentSpanId },
	name: span.name,
	// The SDK has no kind "unspecified".
	kind: span.kind - 1,
	startTime: readTime(span.startTimeUnixNano),
	endTime: readTime(span.endTimeUnixNano),
	attributes: readAttributes(span.attributes),
	events: [],
	links: span.links?.map((context) => ({ context, attributes: readAttributes(context.attributes) })) ?? [],
	status: span.status,
});

/** Where the protocol allows two spellings, selects that of the export. Flags are optional. */
function respell(key: string, value: unknown): unknown {
	if (key === "flags" || (Array.isArray(value) && value.length === 0)) return undefined;
	if (key === "status") return { code: 0, ...(value as object) };
	return key === "intValue" ? String(value) : value;
}

/** Drops unknown fields and empty lists, and normalises values. */
export function otlpRoundTrip(document: object): unknown {
	const spans = (document as Traces).resourceSpans.flatMap(({ resource: { attributes }, scopeSpans }) => {
		const resource = { attributes: readAttributes(attributes) };
		return scopeSpans.flatMap(({ scope, spans }) =>
			spans.map((span) => ({ ...readSpan(span), resource, instrumentationScope: scope })),
		);
	});
	const bytes = JsonTraceSerializer.serializeRequest(
		spans as unknown as Parameters<typeof JsonTraceSerializer.serializeRequest>[0],
	);
	return JSON.parse(new TextDecoder().decode(bytes), respell);
}
