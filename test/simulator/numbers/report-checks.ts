/** Compares the totals, the faults, the tables and the drawing of a run's HTML report with the truth at its end. */
import type { Element } from "@xmldom/xmldom";
import { layOutForExport } from "../../../src/drawing/topology/topology-svg.ts";
import { outlineOf } from "../../../src/main/export/cluster-snapshots.ts";
import { exportSession } from "../../../src/main/export/export.ts";
import { required } from "../../../src/shared/errors.ts";
import type { EventKind } from "../../../src/shared/events/event-schema.ts";
import type { ListedEvent } from "../../support/kernel/event-list.ts";
import { descendants, labelsOf, parseMarkup, rowsOf, textOf } from "../pictures/markup.ts";
import { parseAmount, type Verifier } from "./oracle.ts";
import { checkPainted } from "./painted-checks.ts";
import { checkClause } from "./status-checks.ts";
import { sumOf, type Truth } from "./truth.ts";
import { checkOutage, checkSeenErrors, checkTotal } from "./work-checks.ts";

async function exportReport({ lab, atUs }: Truth): Promise<Element> {
	const chunks: Uint8Array[] = [];
	const options = { drawing: { atUs } };
	await exportSession(lab.source, "html", { write: async (chunk) => void chunks.push(chunk) }, options);
	return parseMarkup(Buffer.concat(chunks).toString(), "text/html");
}

/** The items of the list below a heading. */
function itemsUnder(report: Element, heading: RegExp): readonly string[] {
	const title = descendants(report, "h3").find((element) => heading.test(textOf(element)));
	let list = required(title, `the heading ${heading}`).nextSibling;
	while (list?.nodeName === "#text") list = list.nextSibling;
	return descendants(list as Element, "li").map(textOf);
}

function checkSentences(truth: Truth, report: Element, verifier: Verifier): void {
	const result = textOf(descendants(report, "p").find((element) => element.getAttribute("class") === "result"));
	for (const sentence of [result, ...itemsUnder(report, /^Were users/)]) {
		const total = /(?:^|\. )(?:In all|By [\d.]+ s), (.+?)(?:, not counting .+)?\.$/.exec(sentence)?.[1];
		if (total !== undefined) checkTotal(truth, total, verifier);
	}
	const { outages } = truth.moment.window.status.health;
	const outageLines = itemsUnder(report, /^Were users/).filter((line) => line.startsWith("Outage "));
	verifier.compare(truth, "the number of the report's outages", { shown: outageLines.length, counted: outages.length });
	for (const [position, outage] of outages.entries())
		for (const clause of outageLines[position]?.replace(/^[^:]+: |\.$/g, "").split(", and ") ?? [])
			if (/^\d(?!.* themselves )/.test(clause)) checkOutage(truth, { ...outage, clause }, verifier);
	for (const point of itemsUnder(report, /^What happened/)) checkSeenErrors(truth, point, verifier);
	for (const fault of itemsUnder(report, /^What is broken/)) checkClause(truth, fault.replace(/\. .*/, ""), verifier);
}

function checkTables(truth: Truth, report: Element, verifier: Verifier): void {
	const cellsOf = (column: string): readonly (readonly string[])[] =>
		rowsOf(report, column).map((row) => row.map(textOf));
	const amountOf = (text = ""): number => parseAmount(text).value;
	const fates: readonly EventKind[] = ["messageSent", "messageDelivered", "messageDropped"];
	const sends = truth.events("messageSent");
	// The message of a program is named after its type.
	const nameOfSend = ({ fields, body }: ListedEvent): unknown =>
		fields.name === "program.message" ? Object(body)[0] : fields.name;
	const names = new Map(sends.map((send) => [`${send.node} ${send.fields.sequence}`, nameOfSend(send)]));
	const nameOf = ({ node, fields }: ListedEvent): unknown => names.get(`${fields.from ?? node} ${fields.sequence}`);
	const byName = fates.map((kind) => Map.groupBy(truth.events(kind), nameOf));
	verifier.compare(truth, "the table of messages", {
		shown: cellsOf("Delivered")
			.map(([name, ...counts]) => [name, ...counts.map(amountOf)].join())
			.sort(),
		counted: [...new Set(names.values())]
			.map((name) => [name, ...byName.map((events) => events.get(name)?.length ?? 0)].join())
			.sort(),
	});
	const [sent = 0, delivered = 0, lost = 0] = fates.map((kind) => truth.events(kind).length);
	const numberAfter = (pattern: RegExp): number => amountOf(pattern.exec(textOf(report))?.[1]?.replace("none", "0"));
	verifier.compare(truth, "the number of messages sent, lost, lost by reason and in transit", {
		shown: [
			numberAfter(/ sent ([\d,]+) messages?;/),
			numberAfter(/ messages?; (\S+) (?:was|were) lost\./),
			sumOf(cellsOf("Reason for loss").map(([, count]) => amountOf(count))),
			numberAfter(/Messages in transit at [\d.]+ s: ([\d,]+)/),
		],
		counted: [sent, lost, lost, sent + truth.events("messageDuplicated").length - delivered - lost],
	});
	const nodeKinds: readonly EventKind[] = ["nodeCrashed", "messageDelivered", "messageSent"];
	verifier.compare(truth, "the table of nodes", {
		shown: cellsOf("Crashes").map(([name, , state, ...counts]) => [name, state, ...counts.map(amountOf)]),
		counted: truth.names.map((name) => [
			name,
			truth.node(name)?.status.replace("booting", "starting"),
			...nodeKinds.map((kind) => truth.events(kind, name).length),
		]),
	});
}

/** Its heading, its sentence and its legend stand outside the first group. */
function checkDrawing(truth: Truth, report: Element, verifier: Verifier): void {
	const svg = descendants(report, "svg").findLast((each) =>
		/^moment-/.test(each.getAttribute("aria-labelledby") ?? ""),
	);
	const drawing = descendants(required(svg, "the report's drawing"), "g").find((group) =>
		group.hasAttribute("font-family"),
	);
	const texts = labelsOf(required(drawing, "the cluster")).map(({ text }) => text);
	checkPainted(truth, { layout: layOutForExport(truth.plan, outlineOf(truth.plan)), texts }, verifier);
}

export async function checkReport(truth: Truth, verifier: Verifier): Promise<void> {
	const report = await exportReport(truth);
	checkSentences(truth, report, verifier);
	checkTables(truth, report, verifier);
	checkDrawing(truth, report, verifier);
}
