/** Reads `:::walkthrough`: a list of sentences, each with a list of selectors and labels below it. Pure. */
import { type MarkdownNode, rangeOf } from "../lesson-source.ts";
import { namePattern, type WalkthroughBlock } from "../walkthrough/walkthrough.ts";
import type { DirectiveReader } from "./directive-reader.ts";
import { readDrawing } from "./run-blocks.ts";

type Sentence = WalkthroughBlock["sentences"][number];

const eventExample = "- `message raft.vote from server-2` vote for me";

function readEvent({ source, validator }: DirectiveReader, item: MarkdownNode): Sentence["events"] {
	const { at, end } = rangeOf(item);
	const [, prefix = "", selector, label = ""] = /^([^`]*`)([^`]+)`(.*)$/s.exec(source.text.slice(at, end)) ?? [];
	if (selector === undefined) {
		source.report(at, `expected a selector between backticks, such as ${eventExample}`);
		return [];
	}
	validator.validateSelector(selector, (position, message) => source.report(at + prefix.length + position, message));
	return [{ selector, label: label.trim().replace(/\s+/g, " ") }];
}

function readSentence(reader: DirectiveReader, item: MarkdownNode): readonly Sentence[] {
	const [paragraph, events, extra] = item.type === "listItem" ? item.children : [];
	if (paragraph?.type !== "paragraph" || events?.type !== "list" || extra !== undefined) {
		reader.source.report(rangeOf(item).at, `expected a sentence, and indented below it lines such as ${eventExample}`);
		return [];
	}
	const { at, end } = rangeOf(paragraph);
	const text = reader.textReader.readMarkdown(at, end).replace(/\s*\n\s*/g, " ");
	return [{ text, events: events.children.flatMap((event) => readEvent(reader, event)) }];
}

function reportUnknownNames(reader: DirectiveReader, sentences: readonly Sentence[]): void {
	const events = sentences.flatMap((sentence) => sentence.events);
	const known = new Set(events.flatMap(({ selector }) => selector.match(namePattern) ?? []));
	const texts = [...sentences.map(({ text }) => text), ...events.map(({ label }) => label)];
	for (const name of new Set(texts.flatMap((text) => text.match(namePattern) ?? [])))
		if (!known.has(name)) reader.report(`no selector of this walkthrough has ${name}`);
}

export function readWalkthrough(reader: DirectiveReader): WalkthroughBlock | undefined {
	const title = reader.readLabel("See the messages");
	const attributes = reader.readAttributes("walkthrough");
	if (attributes === undefined) return undefined;
	reader.requireRun();
	const [list, extra] = reader.directive.children;
	if (list?.type !== "list" || extra !== undefined) {
		reader.report("expected only a numbered list of sentences, with their events indented below each");
		return undefined;
	}
	const isOfComparedRun = attributes.run === "compared";
	const read = (): WalkthroughBlock => ({
		kind: "walkthrough",
		title,
		...readDrawing(reader, attributes),
		drawsOnlyInvolved: attributes.nodes === "involved",
		afterUs: attributes.after ?? 0,
		isOfComparedRun,
		sentences: list.children.flatMap((item) => readSentence(reader, item)),
	});
	const block = isOfComparedRun ? reader.validator.withComparedRun(read) : read();
	reportUnknownNames(reader, block.sentences);
	return block;
}
