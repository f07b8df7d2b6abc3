/**
 * Tests that every export format stays valid and preserves the text when names, titles, notes and messages contain
 * hostile strings, such as markup, formulas, control characters and lone surrogates.
 */
import { parseChunked } from "@discoveryjs/json-ext";
import { DOMParser } from "@xmldom/xmldom";
import { parse } from "csv-parse/sync";
import * as fc from "fast-check";
import { HtmlValidate } from "html-validate";
import { describe, expect, test } from "vitest";
import { closeBidiControls } from "../../../src/main/export/well-formed.ts";
import { decode, encode } from "../../../src/shared/codec.ts";
import { exportBytes, exportText, type JsonlEvent } from "../../support/exports/export-helpers.ts";
import type { MemorySource } from "../../support/exports/memory-source.ts";
import { parsePcapng } from "../../support/exports/pcapng-parser.ts";
import { checkShivizLog, shivizLabel } from "../../support/exports/shiviz-validator.ts";
import { checkTrace } from "../../support/exports/trace-validator.ts";
import { buildSource, type HostileRun, hostileSamples } from "./hostile-run.ts";

const hostileString = fc.oneof(
	{ weight: 3, arbitrary: fc.constantFrom(...hostileSamples) },
	{ weight: 1, arbitrary: fc.string({ unit: "binary", maxLength: 40 }) },
);

const hostileRuns: fc.Arbitrary<HostileRun> = fc.record({
	names: fc.array(hostileString, { minLength: 3, maxLength: 3 }),
	texts: fc.array(hostileString, { minLength: 2, maxLength: 5 }),
	title: hostileString,
	word: hostileString,
});

const wellFormed = (text: string): string => text.toWellFormed();
/** The text after a round trip through the body codec. */
const roundTrip = (text: string): unknown => decode(encode(text));
const exportJsonl = async (source: MemorySource): Promise<readonly JsonlEvent[]> => {
	const bytes = await exportBytes(source, "jsonl");
	const [, ...rows] = await parseChunked([bytes], { mode: "jsonl" });
	return rows as unknown as readonly JsonlEvent[];
};
const forAllRuns = (check: (run: HostileRun, source: MemorySource) => Promise<void>, numRuns: number): Promise<void> =>
	fc.assert(
		fc.property(hostileRuns, (run) => check(run, buildSource(run))),
		{ seed: 41, numRuns },
	);

describe("with hostile strings in a run", () => {
	test("the JSONL export parses and preserves log lines and node names", () =>
		forAllRuns(async ({ names, texts }, source) => {
			const rows = await exportJsonl(source);
			expect(rows.length).toBe(source.stored.length);
			expect(rows.filter(({ kind }) => kind === "logLine").map(({ body }) => body)).toEqual(texts.map(roundTrip));
			for (const { kind, node, fields } of rows)
				if (kind === "messageSent")
					expect([node, fields.to]).toEqual([wellFormed(names[0] ?? ""), wellFormed(names[1] ?? "")]);
			// Strict JSON parsers reject lines with lone surrogates.
			expect((await exportText(source, "jsonl")).replaceAll("\\\\", "")).not.toMatch(/\\ud[89a-f]/);
		}, 40));

	test("the CSV export parses, has no formula cells, and preserves the strings apart from the apostrophes that escape formulas", () =>
		forAllRuns(async ({ names, texts }, source) => {
			const rows: readonly { readonly [column: string]: string }[] = parse(await exportBytes(source, "csv"), {
				columns: true,
				record_delimiter: "\r\n",
			});
			expect(rows.length).toBe(source.stored.length);
			const unescapeCell = (text = ""): string =>
				text.replace(/^'/, "").replace(/([;\t\r\n]"*)'(?='*[=+\-@＝＋－＠])/gu, "$1");
			expect(rows.filter(({ kind }) => kind === "logLine").map(({ body }) => unescapeCell(body))).toEqual(
				texts.map(roundTrip),
			);
			for (const row of rows)
				if (row.kind === "messageSent")
					expect([unescapeCell(row.node), unescapeCell(row.to)]).toEqual([
						wellFormed(names[0] ?? ""),
						wellFormed(names[1] ?? ""),
					]);
			for (const cell of rows.flatMap((row) => Object.values(row)))
				if (!/^-?\d+(\.\d+)?$/.test(cell)) expect(cell).not.toMatch(/^[=+\-@\t\r\n＝＋－＠]/);
		}, 40));

	test("the ShiViz export parses as one execution that contains all events", () =>
		forAllRuns(async ({ word }, source) => {
			const text = await exportText(source, "shiviz");
			expect(checkShivizLog(text).length).toBe(source.stored.length);
			if (/^\w+$/.test(word) && word.length < 200) expect(shivizLabel(text)).toContain(word);
		}, 40));

	test("the trace export is valid and names each process after its node", () =>
		forAllRuns(async ({ names }, source) => {
			const text = await exportText(source, "trace");
			const processes = checkTrace(text).filter(({ name }) => name === "process_name");
			for (const { pid, args } of processes) if (pid > 1) expect(args.name).toBe(wellFormed(names[pid - 2] ?? ""));
			expect(text.replaceAll("\\\\", "")).not.toMatch(/\\ud[89a-f]/);
		}, 40));

	test("the OTLP export parses and preserves the strings in its attributes", () =>
		forAllRuns(async ({ names, texts }, source) => {
			const { resourceSpans } = JSON.parse(await exportText(source, "otlp")) as Otlp;
			const stringAttribute = ({ attributes }: Attributes, key: string): string | undefined =>
				attributes.find((attribute) => attribute.key === key)?.value.stringValue;
			expect(resourceSpans.map(({ resource }) => stringAttribute(resource, "service.name")).sort()).toEqual(
				[names[0], names[1]].map((name) => wellFormed(name ?? "")).sort(),
			);
			const spans = resourceSpans.flatMap(({ scopeSpans }) => scopeSpans.flatMap((scope) => scope.spans));
			expect(spans.flatMap((span) => stringAttribute(span, "text") ?? []).sort()).toEqual(texts.map(roundTrip).sort());
		}, 40));

	test("the pcapng export parses and preserves the strings in interface names and payloads", () =>
		forAllRuns(async ({ names, texts }, source) => {
			const { interfaces, packets } = parsePcapng(await exportBytes(source, "pcapng"));
			const toInterfaceName = (name: string): string =>
				Buffer.from(name.replaceAll("\0", " ")).subarray(0, 4_000).toString();
			expect(interfaces.slice(0, 3)).toEqual(names.map(toInterfaceName));
			const bodies = packets.map(
				({ bytes }) =>
					(JSON.parse(bytes.subarray(28).toString("utf8")) as { readonly body: { readonly text: string } }).body.text,
			);
			expect(bodies).toEqual(texts.flatMap((text) => [roundTrip(text), roundTrip(text)]));
		}, 40));

	test("each SVG export is well-formed, and its description contains every node name", () =>
		forAllRuns(async ({ names }, source) => {
			for (const format of ["svg-topology", "svg-timeline"] as const) {
				const errors: string[] = [];
				// U+FFFD is valid in text, although the parser warns about it.
				const onError = (level: string, message: string): void =>
					void (/replacement character/.test(message) || errors.push(`${level}: ${message}`));
				const root = new DOMParser({ onError }).parseFromString(
					await exportText(source, format),
					"image/svg+xml",
				).documentElement;
				expect(errors).toEqual([]);
				const description = normaliseNewlines(root?.getElementsByTagName("desc")[0]?.textContent ?? "");
				for (const name of names) expect(description).toContain(normaliseNewlines(toDisplayedText(name)));
			}
		}, 25));

	test("the HTML export is valid, contains no scripts, and shows every note and node name", () =>
		forAllRuns(async ({ names, texts }, source) => {
			const html = await exportText(source, "html");
			expect(await validationErrors(html)).toEqual([]);
			expect(html).not.toMatch(/<script/i);
			const pageText = unescapeHtml(html);
			for (const text of [...names, ...texts]) expect(pageText).toContain(toDisplayedText(text));
		}, 6));
});

test("bidirectional controls that are still open at the end of a text get terminators, but those before a line break do not", () => {
	expect(closeBidiControls("plain")).toBe("plain");
	expect(closeBidiControls("\u202eabc")).toBe("\u202eabc\u202c");
	expect(closeBidiControls("\u202eabc\u202c")).toBe("\u202eabc\u202c");
	expect(closeBidiControls("\u2067a\u202bb")).toBe("\u2067a\u202bb\u202c\u2069");
	expect(closeBidiControls("\u2067a\u202bb\u2069c")).toBe("\u2067a\u202bb\u2069c");
	expect(closeBidiControls("\u202ea\nb\u2066")).toBe("\u202ea\nb\u2066\u2069");
});

interface Attributes {
	readonly attributes: readonly { readonly key: string; readonly value: { readonly stringValue?: string } }[];
}
interface Otlp {
	readonly resourceSpans: readonly {
		readonly resource: Attributes;
		readonly scopeSpans: readonly { readonly spans: readonly Attributes[] }[];
	}[];
}

/** As the SVG and HTML exports show it: without overrides, and with a box for a character that XML cannot represent. */
const toDisplayedText = (text: string): string =>
	wellFormed(text)
		.replace(/[\u202a-\u202e]/g, "")
		.replace(/[^\t\n\r\P{Cc}]|[\ufffe\uffff]/gu, "□");
const normaliseNewlines = (text: string): string => text.replace(/[\r\n\u0085\u2028\u2029]+/g, "\n");

function unescapeHtml(html: string): string {
	return html
		.replaceAll("&#39;", "'")
		.replaceAll("&quot;", '"')
		.replaceAll("&lt;", "<")
		.replaceAll("&gt;", ">")
		.replaceAll("&amp;", "&");
}

const validator = new HtmlValidate({
	extends: ["html-validate:standard", "html-validate:document", "html-validate:a11y"],
});

async function validationErrors(html: string): Promise<readonly string[]> {
	const { results } = await validator.validateString(html);
	return results.flatMap(({ messages }) =>
		messages.map(({ line, ruleId, message }) => `${line} ${ruleId}: ${message}`.slice(0, 300)),
	);
}
