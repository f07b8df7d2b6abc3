/** Every export embeds metadata about its run and filter, in the place that is conventional for its format. */
import { DOMParser } from "@xmldom/xmldom";
import { parse } from "csv-parse/sync";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import {
	type ExportFilter,
	type ExportFormat,
	type ExportSource,
	exportFormats,
} from "../../../src/main/export/export.ts";
import { parseSearch, type SearchQuery } from "../../../src/shared/events/search-query.ts";
import {
	type ExportMetadata,
	formatMetadataLine,
	serialiseMetadataAscii,
} from "../../../src/shared/session/export-metadata.ts";
import { exportBytes, exportText, recordFaultySession, withSession } from "../../support/exports/export-helpers.ts";
import { MemorySource } from "../../support/exports/memory-source.ts";
import { parsePcapng } from "../../support/exports/pcapng-parser.ts";
import { shivizLabel } from "../../support/exports/shiviz-validator.ts";
import { playSyntheticRun, syntheticPlan } from "../../support/sessions/synthetic-run.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
let path = "";
beforeAll(async () => {
	path = await recordFaultySession(folder, "Ada's trouble.quorate");
});

interface Attribute {
	readonly key: string;
	readonly value: { readonly stringValue?: string; readonly intValue?: string };
}
interface Otlp {
	readonly resourceSpans: readonly { readonly resource: { readonly attributes: readonly Attribute[] } }[];
}

/** Extracts the metadata from a file of each format, as a record or as one line of text. */
const readers: { readonly [F in ExportFormat]: (file: Buffer) => Partial<ExportMetadata> | string } = {
	jsonl: (file) => parseMetadata(file.toString("utf8").split("\n")[0] ?? ""),
	csv: (file) => {
		const rows: readonly { readonly about: string }[] = parse(file, { columns: true, record_delimiter: "\r\n" });
		expect(rows.slice(1).filter(({ about }) => about !== "")).toEqual([]);
		return parseMetadata(rows[0]?.about ?? "");
	},
	"csv-excel": (file) => {
		const rows: readonly { readonly about: string }[] = parse(file, {
			columns: true,
			bom: true,
			delimiter: "\t",
			record_delimiter: "\r\n",
		});
		return parseMetadata(rows[0]?.about ?? "");
	},
	shiviz: (file) => shivizLabel(file.toString("utf8")),
	trace: (file) => (JSON.parse(file.toString("utf8")) as { readonly otherData: ExportMetadata }).otherData,
	otlp: (file) => {
		const { resourceSpans } = JSON.parse(file.toString("utf8")) as Otlp;
		const resources = resourceSpans.map(({ resource: { attributes } }) =>
			Object.fromEntries(
				attributes.map(({ key, value }) => [key.replace("quorate.", ""), value.stringValue ?? Number(value.intValue)]),
			),
		);
		for (const resource of resources) expect(resource.holds).toBe(resources[0]?.holds);
		return { lab: String(resources[0]?.["service.namespace"]), ...resources[0] };
	},
	pcapng: (file) => {
		const { sectionComments } = parsePcapng(file);
		const record = parseMetadata(sectionComments[1] ?? "");
		expect(sectionComments[0]?.split("\n")[1]).toContain(`, seed ${record.seed}, `);
		return record;
	},
	"svg-topology": (file) => parseSvgMetadata(file),
	"svg-timeline": (file) => parseSvgMetadata(file),
	html: (file) => parseHtmlMetadata(/<meta name="quorate" content="([^"]*)">/.exec(file.toString("utf8"))?.[1] ?? ""),
};

function parseMetadata(text: string): ExportMetadata {
	return (JSON.parse(text) as { readonly quorate: ExportMetadata }).quorate;
}

function parseHtmlMetadata(attribute: string): ExportMetadata {
	return parseMetadata(
		attribute
			.replaceAll("&quot;", '"')
			.replaceAll("&#39;", "'")
			.replaceAll("&lt;", "<")
			.replaceAll("&gt;", ">")
			.replaceAll("&amp;", "&"),
	);
}

function parseSvgMetadata(file: Buffer): ExportMetadata {
	const root = new DOMParser().parseFromString(file.toString("utf8"), "image/svg+xml").documentElement;
	return parseMetadata(root?.getElementsByTagName("metadata")[0]?.textContent ?? "");
}

const readMetadata = async (
	source: ExportSource,
	format: ExportFormat,
	filter: ExportFilter = {},
): Promise<Partial<ExportMetadata> | string> => readers[format](await exportBytes(source, format, { filter }));

const eventFormats = exportFormats.filter((format) => format !== "shiviz" && format !== "svg-topology");

describe("an unfiltered export", () => {
	test.each(eventFormats)("as %s records lab, seed, session, time range and version", async (format) => {
		const metadata = await withSession(path, (session) => readMetadata(session, format));
		expect(metadata).toMatchObject({
			lab: "front-door",
			seed: 1,
			session: "Ada's trouble",
			branch: 0,
			fromUs: 0,
			toUs: 1_000_000,
			holds: "everything",
			formatVersion: 1,
		});
		if (format !== "otlp")
			expect(metadata).toMatchObject({
				program: "Quorate",
				format,
				whole: true,
				title: "Load balancing",
				sessionFinished: true,
			});
	});

	test("is described in the ShiViz label", async () => {
		const metadata = await withSession(path, (session) => readMetadata(session, "shiviz"));
		expect(metadata).toBe("front-door, seed 1, session Ada's trouble, 1.000000s long; content: everything");
	});

	test("records the session's digest and event count", () =>
		withSession(path, async (session) => {
			const { eventCount, digest } = session.head();
			expect(await readMetadata(session, "jsonl")).toMatchObject({
				sessionEvents: eventCount,
				digest: Buffer.from(digest).toString("hex"),
			});
		}));
});

describe("a filtered export", () => {
	const createFilter = ({ plan }: ExportSource): ExportFilter => ({
		fromUs: 300_000,
		toUs: 5_000_000,
		nodes: new Set([1, 4]),
		kinds: new Set(["messageSent", "messageDelivered", "spanFinished"]),
		search: parseSearch("node=web-3", plan) as SearchQuery,
		searchLine: "node=web-3",
	});
	const contentDescription =
		"from 0.300000s to 1.000000s; nodes balancer, web-3; event kinds messageSent, messageDelivered, spanFinished; events that match “node=web-3”";

	test.each(eventFormats)("as %s records the filter", async (format) => {
		const metadata = await withSession(path, (session) => readMetadata(session, format, createFilter(session)));
		expect(metadata).toMatchObject({ holds: contentDescription, fromUs: 300_000, toUs: 1_000_000 });
		const filterFields = {
			whole: false,
			nodes: ["balancer", "web-3"],
			kinds: ["messageSent", "messageDelivered", "spanFinished"],
			search: "node=web-3",
		};
		if (format !== "otlp") expect(metadata).toMatchObject(filterFields);
	});

	test("has the filter in the ShiViz label", async () => {
		const metadata = await withSession(path, (session) => readMetadata(session, "shiviz", createFilter(session)));
		expect(metadata).toBe(`front-door, seed 1, session Ada's trouble, 1.000000s long; content: ${contentDescription}`);
	});

	test("of the topology records a single point in time", async () => {
		const metadata = await withSession(path, (session) =>
			readMetadata(session, "svg-topology", { fromUs: 300_000, toUs: 450_000 }),
		);
		expect(metadata).toMatchObject({ holds: "the cluster at 0.450000s", fromUs: 450_000, toUs: 450_000, whole: false });
	});

	test("records reduced detail, damage and an unfinished run", async () => {
		const source = new MemorySource();
		playSyntheticRun(source.log, { eventCount: 50 });
		Object.assign(source.header, { detail: "messages" });
		Object.assign(source, { damage: { reasons: ["block 3"], readableEvents: new Map() } });
		const head = { ...source.head(), finished: false };
		const unfinished = Object.assign(source, { head: () => head });
		expect(await readMetadata(unfinished, "jsonl")).toMatchObject({
			whole: false,
			sessionFinished: false,
			holds: "events saved at detail messages; undamaged part of a damaged file",
		});
		expect(await readMetadata(unfinished, "shiviz")).toMatch(/long, not finished; content: events saved/);
	});

	test("without events gives a ShiViz file that ShiViz rejects instead of crashing on", async () => {
		const text = await exportText(new MemorySource(), "shiviz");
		expect(text.split("\n").slice(1)).toEqual(["", ""]);
	});
});

describe("export metadata", () => {
	const hostile = `a"b\n=== c ===\u2028\u0000\ud800\u202e😀</desc>--> ${"x".repeat(10_000)}`;

	test.each(eventFormats.filter((format) => format !== "otlp"))(
		"survives hostile lab and session names: %s",
		async (format) => {
			const source = new MemorySource({ ...syntheticPlan(), title: hostile, labId: "l\ud800" });
			playSyntheticRun(source.log, { eventCount: 200 });
			const metadata = (await readMetadata(
				Object.assign(source, { path: `/tmp/${hostile.replace("/", "")}.quorate` }),
				format,
			)) as ExportMetadata;
			expect(metadata.holds).toBe("everything");
			// pcapng truncates long texts.
			if (format !== "pcapng") expect([metadata.title, metadata.lab]).toEqual([hostile.toWellFormed(), "l\ufffd"]);
			else expect(metadata.title.startsWith('a"b === c ===')).toBe(true);
		},
	);

	test("has a single-line form and an ASCII form with a size limit", async () => {
		const source = new MemorySource({ ...syntheticPlan(), title: hostile });
		const metadata = (await readMetadata(source, "jsonl")) as ExportMetadata;
		expect(formatMetadataLine({ ...metadata, session: hostile, search: hostile })).not.toMatch(/[\p{Cc}\u2028\u2029]/u);
		expect(serialiseMetadataAscii(metadata)).toMatch(/^[\x20-\x7e]+$/);
		const short = serialiseMetadataAscii(
			{
				...metadata,
				nodes: [hostile],
				kinds: [hostile],
				search: hostile,
				session: hostile,
				lab: hostile,
				holds: hostile,
			},
			3_900,
		);
		expect(short.length).toBeLessThanOrEqual(3_900);
		expect(parseMetadata(short)).toMatchObject({ program: "Quorate", seed: 7, whole: true });
	});
});
