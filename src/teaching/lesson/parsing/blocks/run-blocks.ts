/** Reads the directives that start, continue and draw a run. Each function returns undefined after an error. Pure. */

import { suggestionHint } from "../../../../shared/text/nearest.ts";
import type { BlockOf } from "../../lesson.ts";
import { hiddenNodeExpression } from "../../progress/selection.ts";
import type { AttributesOf } from "../directives.ts";
import type { DirectiveReader } from "./directive-reader.ts";

export function readRun(reader: DirectiveReader): BlockOf<"run"> | undefined {
	const button = reader.readLabel("Start");
	const attributes = reader.readAttributes("run");
	if (attributes === undefined) {
		reader.validator.startInvalidRun();
		return undefined;
	}
	const setup = reader.resolveSetup(attributes);
	reader.validator.startRun(setup, attributes.until, reader.reportSetup);
	return { kind: "run", button, ...setup, ...reader.readStop(attributes) };
}

export function readContinue(reader: DirectiveReader): BlockOf<"continue"> | undefined {
	const button = reader.readLabel("Crash web-3");
	const attributes = reader.readAttributes("continue");
	if (attributes === undefined) return undefined;
	reader.requireRun();
	const { commands = [], until } = attributes;
	for (const line of commands) reader.validator.validateCommand(line, reader.attributeReporter("commands", line));
	reader.validator.advanceTo(until, reader.attributeReporter("until"));
	return { kind: "continue", button, commands, ...reader.readStop(attributes) };
}

export function readCompare(reader: DirectiveReader): BlockOf<"compare"> | undefined {
	const button = reader.readLabel("Compare");
	const attributes = reader.readAttributes("compare");
	if (attributes === undefined) return undefined;
	reader.requireRun();
	const setup = reader.resolveSetup(attributes);
	reader.validator.validateOtherRun(setup, reader.reportSetup);
	const stop = reader.validator.withComparedRun(() => reader.readStop(attributes));
	return { kind: "compare", button, heading: attributes.heading ?? "", ...setup, ...stop };
}

export function readShow(reader: DirectiveReader): BlockOf<"show"> | undefined {
	const heading = reader.readLabel("Each server is less than half busy");
	const attributes = reader.readAttributes("show");
	if (attributes === undefined) return undefined;
	const { highlight = [] } = attributes;
	const drawing = readDrawing(reader, attributes);
	for (const name of highlight) reader.validator.validateNodesOrLink(name, reader.attributeReporter("highlight", name));
	return { kind: "show", ...drawing, heading, series: [], highlight };
}

export function readDrawing(
	reader: DirectiveReader,
	{ view = "topology", hide = [], timeline }: Pick<AttributesOf<"show">, "view" | "hide" | "timeline">,
): Pick<BlockOf<"show">, "view" | "hide" | "hasTimeline"> {
	const { views } = reader.validator;
	if (views !== undefined && !views.includes(view))
		reader.reportAttribute("view", `unknown view "${view}"${suggestionHint(view, views)}`);
	for (const name of hide) reader.validator.validateNodesOrLink(name, reader.attributeReporter("hide", name));
	return { view, hide, ...(timeline === "true" && { hasTimeline: true }) };
}

/** Reads a chart, whose list items are its series: ``- Answers a second: `throughput of visit` ``. */
export function readChart(reader: DirectiveReader): BlockOf<"show"> {
	const { source, textReader } = reader;
	const { items } = reader.readParts();
	reader.readAttributes("chart");
	reader.requireRun();
	if (items.length === 0 || items.length > 6)
		reader.report("expected a list of 1 to 6 lines such as - Errors: `errors of visit`");
	const series = items.flatMap((item) => {
		const [, label = "", rawText = ""] = /^(.*?):?\s*`([^`]+)`$/s.exec(item.text) ?? [];
		if (rawText === "") source.report(item.at, "expected a name and an expression, such as Errors: `errors of visit`");
		else if (textReader.expandNamedValue(rawText) === hiddenNodeExpression)
			source.report(item.at, "expected a number, but this is the name of a node");
		else textReader.validateValue(rawText, item.at + source.text.slice(item.at).indexOf("`") + 1);
		return rawText === "" ? [] : [{ label: label.trim(), expression: textReader.expandNamedValue(rawText) }];
	});
	const heading = reader.readLabel("Errors per second");
	return { kind: "show", view: "chart", heading, series, highlight: [], hide: [] };
}
