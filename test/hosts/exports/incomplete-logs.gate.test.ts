// Also runs under Wine.
/** Formats that correlate events stay valid under any filter and with an inconsistent log. */
import { DOMParser } from "@xmldom/xmldom";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { ExportFilter } from "../../../src/main/export/export.ts";
import { type EventKind, eventKinds, eventSchema } from "../../../src/shared/events/event-schema.ts";
import { exportBytes, exportText } from "../../support/exports/export-helpers.ts";
import { MemorySource } from "../../support/exports/memory-source.ts";
import { parsePcapng } from "../../support/exports/pcapng-parser.ts";
import { logEvent, playSyntheticRun } from "../../support/sessions/synthetic-run.ts";

const filters: fc.Arbitrary<ExportFilter> = fc
	.record({
		kinds: fc.subarray([...eventKinds]),
		nodes: fc.option(fc.subarray([0, 1, 2, -1])),
		fromUs: fc.nat(200_000),
		lengthUs: fc.nat(300_000),
	})
	.map(({ kinds, nodes, fromUs, lengthUs }) => ({
		kinds: new Set(kinds),
		...(nodes === null ? {} : { nodes: new Set(nodes) }),
		fromUs,
		toUs: fromUs + lengthUs,
	}));

/** Events of every kind in any order, with ids that may refer to nothing. */
const inconsistentEvents = fc.array(
	fc.record({
		kind: fc.constantFrom(...eventKinds),
		node: fc.integer({ min: -1, max: 9 }),
		number: fc.integer({ min: -1, max: 12 }),
	}),
	{
		minLength: 1,
		maxLength: 30,
	},
);

function inconsistentSource(
	events: readonly { readonly kind: EventKind; readonly node: number; readonly number: number }[],
): MemorySource {
	const source = new MemorySource();
	events.forEach(({ kind, node, number }, i) => {
		const { fields, body } = eventSchema[kind];
		const values = Object.fromEntries(
			Object.entries<unknown>(fields).map(([field, type]) => [field, typeof type === "string" ? number : 0]),
		);
		logEvent(
			source.log,
			kind,
			{ atUs: i * 10, node },
			values as never,
			body === "none" ? undefined : body === "text" ? "text" : { a: number },
		);
	});
	return source;
}

interface Spans {
	readonly resourceSpans: readonly {
		readonly scopeSpans: readonly {
			readonly spans: readonly { readonly startTimeUnixNano: string; readonly endTimeUnixNano: string }[];
		}[];
	}[];
}

async function checkAll(source: MemorySource, filter: ExportFilter): Promise<void> {
	parsePcapng(await exportBytes(source, "pcapng", { filter }));
	const { resourceSpans } = JSON.parse(await exportText(source, "otlp", { filter })) as Spans;
	for (const { startTimeUnixNano, endTimeUnixNano } of resourceSpans.flatMap(({ scopeSpans }) =>
		scopeSpans.flatMap(({ spans }) => spans),
	)) {
		expect(BigInt(endTimeUnixNano)).toBeGreaterThanOrEqual(BigInt(startTimeUnixNano));
	}
	for (const drawing of [{}, { isEveryEvent: true }, { timeBase: "causal" }] as const) {
		const svg = await exportText(source, "svg-timeline", { filter, drawing });
		const errors: string[] = [];
		new DOMParser({ onError: (level, message) => void errors.push(`${level}: ${message}`) }).parseFromString(
			svg,
			"image/svg+xml",
		);
		expect(errors).toEqual([]);
		expect(svg).not.toMatch(/NaN|Infinity|undefined/);
	}
}

describe("pcapng, otlp and timeline exports", () => {
	test("are valid under any filter", async () => {
		const source = new MemorySource();
		playSyntheticRun(source.log, { eventCount: 700 });
		await fc.assert(
			fc.property(filters, (filter) => checkAll(source, filter)),
			{ seed: 31, numRuns: 15 },
		);
	});

	test("are valid for an inconsistent log", async () => {
		await fc.assert(
			fc.property(inconsistentEvents, (events) => checkAll(inconsistentSource(events), {})),
			{ seed: 32, numRuns: 50 },
		);
	});
});
