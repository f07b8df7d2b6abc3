/**
 * Reads `:::walkthrough`: a list of sentences, each with a list of selectors and labels below it, and optionally a
 * question. Pure.
 */

import { namePattern, questionTexts, type WalkthroughBlock } from "../../walkthrough/walkthrough.ts";
import { type MarkdownNode, rangeOf } from "../lesson-source.ts";
import { readOptions } from "./container-parts.ts";
import type { DirectiveReader } from "./directive-reader.ts";
import { readDrawing } from "./run-blocks.ts";

type Sentence = WalkthroughBlock["sentences"][number];
type Question = NonNullable<Sentence["question"]>;

const eventExample = "- `message raft.vote from server-2` vote for me";
/** The start of the line with a question, in the paragraph of a sentence. */
const questionPattern = /\n[ \t]*\?[ \t]+/;
const optionPattern = /^\S+\s+\[[ xX]?\]/;

const readLine = ({ textReader }: DirectiveReader, at: number, end: number): string =>
	textReader.readMarkdown(at, end).replace(/\s*\n\s*/g, " ");

function readAnswers(reader: DirectiveReader, at: number, answers: readonly MarkdownNode[]): Question["options"] {
	const items = answers.map(rangeOf).map((range) => ({
		at: range.at,
		// The lines of a nested list keep some of their indentation.
		text: reader.textReader.readMarkdown(range.at, range.end).replace(/\n[ \t]+/g, "\n"),
	}));
	return readOptions(reader.source, { at, items, rightMax: 1 });
}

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
	const [paragraph, list, extra] = item.type === "listItem" ? item.children : [];
	if (paragraph?.type !== "paragraph" || list?.type !== "list" || extra !== undefined) {
		reader.source.report(rangeOf(item).at, `expected a sentence, and indented below it lines such as ${eventExample}`);
		return [];
	}
	const { at, end } = rangeOf(paragraph);
	const { source } = reader;
	const answers = list.children.filter((line) => optionPattern.test(source.text.slice(rangeOf(line).at)));
	const eventLines = list.children.filter((line) => !answers.includes(line));
	if (eventLines.length === 0) source.report(at, `expected an event below this sentence, such as ${eventExample}`);
	const events = eventLines.flatMap((line) => readEvent(reader, line));
	const marker = questionPattern.exec(source.text.slice(at, end));
	if (marker === null) {
		if (answers.length > 0) source.report(at, "expected a question above the answers, such as ? Who answers?");
		return [{ text: readLine(reader, at, end), events }];
	}
	const questionAt = at + marker.index + marker[0].length;
	const question = { text: readLine(reader, questionAt, end), options: readAnswers(reader, questionAt, answers) };
	return [{ text: readLine(reader, at, at + marker.index), question, events }];
}

function reportUnknownNames(reader: DirectiveReader, sentences: readonly Sentence[]): void {
	const events = sentences.flatMap((sentence) => sentence.events);
	const known = new Set(events.flatMap(({ selector }) => selector.match(namePattern) ?? []));
	const texts = [
		...sentences.flatMap(({ text, question }) => [text, ...questionTexts(question)]),
		...events.map(({ label }) => label),
	];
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
