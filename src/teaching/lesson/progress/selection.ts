/**
 * Supports `select` questions, which a student answers by clicking a node, link or event of a simulation run. Parses
 * the condition that defines the correct answers, and serialises what the student selected. Pure.
 *
 * Conditions:
 * - `node web-3`: one of these nodes; also `web-*` or `role:web`
 * - `hiddenFault`: the node affected by a hidden fault (a randomly placed fault that the student must find)
 * - `link server-1 server-2`
 * - `event nodeCrashed of web-*`: an event of this kind
 * - `fact pair.record with was`: a fact (a value that a service publishes), or the item that a view draws for it
 */
import type { Subject } from "../../../shared/check/check.ts";
import { parseValue } from "../../../shared/check/check-grammar.ts";
import { parseNodes } from "../../../shared/check/check-nodes.ts";
import { matchesFields } from "../../../shared/check/fact-fields.ts";
import { candidateNodes } from "../../../shared/command/hidden-fault.ts";
import type { DecodedEvent } from "../../../shared/events/event-record.ts";
import { decodeOrNull } from "../../../shared/events/preview.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { planIndexOf } from "../../../shared/plan/plan-index.ts";
import { GrammarError } from "../../../shared/text/scanner.ts";
import type { LessonBlock } from "../lesson.ts";

/**
 * An event filter from the check grammar: `count` matches events by kind, `facts` matches published facts by name and
 * fields.
 */
type EventSubject = Extract<Subject, { kind: "count" | "facts" }>;

/** A parsed condition. Nodes and links are indices into the plan (the compiled lab). */
export type SelectionCondition =
	| { readonly kind: "node"; readonly nodes: readonly number[] }
	/** `nodes` are the candidates. To find the affected node, evaluate `hiddenFault of NODE` for each of them. */
	| { readonly kind: "hiddenFault"; readonly nodes: readonly number[] }
	| { readonly kind: "link"; readonly link: number }
	| { readonly kind: "event"; readonly subject: EventSubject };

/** The student's selection. An item in a view, such as a record, is identified by the event that published it. */
export type Selected =
	| { readonly kind: "node"; readonly node: number }
	| { readonly kind: "link"; readonly link: number }
	| { readonly kind: "event"; readonly index: number };

/** A value for a lesson's texts: the name of the node that the hidden fault has hit. It is no part of a check. */
export const hiddenNodeExpression = "hiddenFault node";

const keywords = ["node", "hiddenFault", "link", "event", "fact"] as const;
const usage = "node web-3, link server-1 server-2, event nodeCrashed, or fact pair.record with was";

/** @throws GrammarError `check-invalid` */
export function parseSelectionCondition(text: string, plan: Plan): SelectionCondition {
	const [, indent = "", keyword = "", rest = ""] = /^(\s*)(\S*)(.*)$/s.exec(text) ?? [];
	const restOffset = indent.length + keyword.length;
	try {
		switch (keywords.find((known) => known === keyword)) {
			case "node":
				return { kind: "node", nodes: parseNodes(rest, plan) };
			case "hiddenFault":
				return { kind: "hiddenFault", nodes: parseHiddenFaultCandidates(rest, plan) };
			case "link":
				return { kind: "link", link: parseLink(rest, plan) };
			case "event":
				return { kind: "event", subject: parseEventSubject("count", rest, plan) };
			case "fact":
				return { kind: "event", subject: parseEventSubject("facts", rest, plan) };
			case undefined:
				throw new GrammarError("check-invalid", `expected what to select: ${usage}`, -restOffset, usage);
		}
	} catch (error) {
		if (!(error instanceof GrammarError)) throw error;
		throw new GrammarError(error.code, error.complaint, Math.max(indent.length, restOffset + error.position), usage);
	}
}

/** @throws GrammarError `check-invalid` */
export function parseHiddenFaultCandidates(rest: string, plan: Plan): readonly number[] {
	const { hiddenFaults = [] } = plan;
	if (rest.trim() !== "") throw new GrammarError("check-invalid", "expected nothing after hiddenFault", 1, usage);
	if (hiddenFaults.length === 0)
		throw new GrammarError("check-invalid", "this run has no hidden fault", -"hiddenFault".length, usage);
	return [...new Set(hiddenFaults.flatMap((fault) => candidateNodes(fault, plan)))];
}

/** The kind of element that answers a `select` block. Null in an assignment, which hides the condition. */
export function expectedKind(condition: string, plan: Plan): Selected["kind"] | null {
	if (condition === "") return null;
	const { kind } = parseSelectionCondition(condition, plan);
	return kind === "hiddenFault" ? "node" : kind;
}

/**
 * Whether answering the question requires finding the hidden fault. An assignment keeps such an answer, because the
 * lesson page must know to hide the fault. This reveals nothing, as the seed determines the fault.
 */
export function asksForHiddenFault(question: LessonBlock): boolean {
	const expression = "condition" in question ? question.condition : "answer" in question ? question.answer : "";
	return /^\s*hiddenFault\b/.test(expression);
}

function parseLink(text: string, plan: Plan): number {
	const names = text.trim().split(/[\s,]+/);
	const [a, b] = names.map((name) => planIndexOf(plan).vertexOf(name));
	const link =
		names.length === 2 && a !== undefined && b !== undefined ? planIndexOf(plan).linkBetween(a, b) : undefined;
	if (link === undefined)
		throw new GrammarError("check-invalid", "expected the two ends of a link, such as server-1 server-2", 1, usage);
	return link;
}

/** Parses an event filter by prefixing `keyword`, which makes it a value expression of the check grammar. */
function parseEventSubject(keyword: "count" | "facts", text: string, plan: Plan): EventSubject {
	try {
		return parseValue(`${keyword}${text}`, plan).subject as EventSubject;
	} catch (error) {
		if (!(error instanceof GrammarError)) throw error;
		throw new GrammarError(error.code, error.complaint, error.position - keyword.length, usage);
	}
}

/**
 * Serialises a selection in the form that action logs and answer sheets store: `node web-3`, `link web-3 balancer`,
 * `event 812`.
 */
export function formatSelected(selected: Selected, plan: Plan): string {
	const { vertexNames } = planIndexOf(plan);
	if (selected.kind === "event") return `event ${selected.index}`;
	if (selected.kind === "node") return `node ${vertexNames[selected.node]}`;
	const { a = 0, b = 0 } = plan.links[selected.link] ?? {};
	return `link ${vertexNames[a]} ${vertexNames[b]}`;
}

/** The inverse of `formatSelected`; null if the text names nothing in this lab. */
export function parseSelected(text: string, plan: Plan): Selected | null {
	const [kind, ...names] = text.trim().split(/[\s,]+/);
	if (kind === "event") return /^\d{1,15}$/.test(names.join(" ")) ? { kind, index: Number(names[0]) } : null;
	const [a, b] = names.map((name) => planIndexOf(plan).vertexOf(name));
	if (a === undefined) return null;
	if (kind === "node") return names.length === 1 ? { kind, node: a } : null;
	const link =
		kind === "link" && names.length === 2 && b !== undefined ? planIndexOf(plan).linkBetween(a, b) : undefined;
	return link === undefined ? null : { kind: "link", link };
}

export function matchesEvent(
	{ subject }: Extract<SelectionCondition, { kind: "event" }>,
	event: DecodedEvent,
): boolean {
	if (subject.nodes !== null && !subject.nodes.includes(event.node)) return false;
	if (subject.kind === "count") return event.kind === subject.event;
	return (
		event.kind === "factStated" &&
		event.fields.name === subject.name &&
		matchesFields(decodeOrNull(event.body), subject.fields)
	);
}
