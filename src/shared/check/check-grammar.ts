/**
 * The grammar of checks: predicates over the event log, written by teachers.
 *
 *     maxUtilisation of web-* <= 0.8 over 1s
 *     noClientErrors after 2s
 *     errors of visit == 0                       spans that ended in error
 *     answered 99% of visit within 250ms         failed and overdue spans are late
 *     p99 of visit <= 250ms                      durations of finished spans
 *     mean of visit <= 50ms                      mean crowd.waiting of crowd <= 20
 *     throughput of visit >= 300                 successful spans per second
 *     highest crowd.waiting of crowd <= 500      measurements reported by programs
 *     requests http.request to web-3 == 0 between crash web-3 + 600ms and restart web-3
 *     delivered | dropped [NAME] [to NODES] [from NODES], dropped also [because loss]
 *     count nodeCrashed of web-* <= 1            crashes of web-* <= 1
 *     facts pair.record with was == 0            published facts, filtered by field
 *     nodes pair.role with role=active <= 1      nodes with a matching fact, at all times
 *     latest jobs.checkpoint step of box-1 >= 1  a field of the latest matching fact, at all times
 *     time of [last] fact raft.leader <= 1s      the first or last of the events that a count above selects
 *     hiddenFault of web-* >= 6s                 the time at which a hidden fault hit one of the nodes
 *     programErrors of web-* == 0                nodes stopped by a program error
 *     holds raft.electionSafety                  an invariant that a service defines and evaluates
 *
 * Optionally followed by `after T`, `before T` or `between T and T`, where T is `6s`, `end`, or an event with an
 * offset: `crash web-3 + 600ms`, `fact raft.server with role=leader + 1s`. Pure.
 */

import { dropReasons, type EventKind, eventKinds } from "../events/event-schema.ts";
import { normaliseType, programMessageIndex } from "../events/program-messages.ts";
import type { Plan } from "../plan/plan.ts";
import { measuresOf } from "../program/measures.ts";
import { tryParseRatio } from "../text/quantities.ts";
import { Cursor } from "../text/scanner.ts";
import { tryParseDurationUs } from "../units.ts";
import {
	allMilli,
	type Check,
	type EventSubject,
	type MessageFilter,
	type NameFilter,
	type NodeFilter,
	type Operator,
	operators,
	type Subject,
	type Unit,
	type ValueExpression,
} from "./check.ts";
import { takeFactFilter, takeFactName, takeField, takeName } from "./check-names.ts";
import { selectNodes, takeNodes, takeNodesAfter, timeWords } from "./check-nodes.ts";
import { takeInterval, wholeRun } from "./check-times.ts";

interface ParsedSubject {
	readonly subject: Subject;
	readonly unit: Unit;
	/** Set for subjects that imply their comparison. */
	readonly comparison?: { readonly operator: Operator; readonly value: number };
}

interface SubjectRule {
	readonly usage: string;
	parse(cursor: Cursor, plan: Plan): ParsedSubject;
}

const windowUsDefault = 1_000_000;
/** The window slides in steps of 1/100 of its length; see docs/reference/lab-format.md. */
const windowStepUs = 100;
const windowUsMax = 3_600_000_000;

/**
 * Programs compute their message types, so in a lab with programs any word that is not one of the plan's names is a
 * type. So is any quoted text, for types such as "to", and the name of a program's measure, which a student can choose.
 */
function takeMessageName(cursor: Cursor, plan: Plan): Pick<MessageFilter, "name" | "type"> {
	const token = cursor.peek();
	const isWord = token.kind === "word" && !["to", "from", "because", ...timeWords].includes(token.text);
	const programName = programMessageIndex(plan);
	const isServiceName = plan.names.includes(token.text) && !measuresOf(plan.programs).includes(token.text);
	if (programName >= 0 && (token.kind === "text" || (isWord && !isServiceName)))
		return { name: programName, type: normaliseType(cursor.next().text) };
	return { name: isWord ? takeName(cursor, plan, "the name of a message, to or from") : -1 };
}

/** `[NAME] [to NODES] [from NODES]`, the parts after the name in any order. */
function takeRoute(cursor: Cursor, plan: Plan): MessageFilter {
	const name = takeMessageName(cursor, plan);
	let to: NodeFilter = null;
	let from: NodeFilter = null;
	for (;;) {
		if (to === null && cursor.takeWord("to")) to = takeNodes(cursor, plan);
		else if (from === null && cursor.takeWord("from")) from = takeNodes(cursor, plan);
		else return { ...name, to, from };
	}
}

/** `of SPAN [at NODES]` */
function takeSpan(cursor: Cursor, plan: Plan): { readonly name: NameFilter; readonly nodes: NodeFilter } {
	if (!cursor.takeWord("of")) cursor.fail(cursor.peek(), "of and the name of a span");
	const name = takeName(cursor, plan, "the name of a span", "unknown-name");
	return { name, nodes: takeNodesAfter(cursor, plan, "at") };
}

/** `[of SPAN] [at NODES]` */
function takeOptionalSpan(cursor: Cursor, plan: Plan): { readonly name: NameFilter; readonly nodes: NodeFilter } {
	if (cursor.peek().text === "of") return takeSpan(cursor, plan);
	return { name: -1, nodes: takeNodesAfter(cursor, plan, "at") };
}

function takeEventKind(cursor: Cursor): EventKind {
	const token = cursor.expectWord("a kind of event", eventKinds);
	const kind = eventKinds.find((candidate) => candidate === token.text);
	if (kind === undefined) cursor.fail(token, "a kind of event", eventKinds);
	return kind;
}

function measuredRule(extreme: "highest" | "lowest"): SubjectRule {
	return {
		usage: `${extreme} crowd.waiting of crowd <= 500`,
		parse(cursor: Cursor, plan: Plan): ParsedSubject {
			const name = takeName(cursor, plan, "the name of a measure", "unknown-name");
			return {
				subject: { kind: "measured", extreme, name, nodes: takeNodesAfter(cursor, plan, "of") },
				unit: "number",
			};
		},
	};
}

const countRule = (event: EventKind, usage: string): SubjectRule => ({
	usage,
	parse: (cursor, plan) => ({
		subject: { kind: "count", event, nodes: takeNodesAfter(cursor, plan, "of") },
		unit: "count",
	}),
});

const equalsZero = { operator: "==", value: 0 } as const;

/** `SHARE of SPAN [at NODES] within DURATION` */
function takeDeadline(cursor: Cursor, plan: Plan): ParsedSubject {
	const shareMilli = takeQuantity(cursor, {
		expected: "a percentage such as 99% or 100%",
		read: (text) => (text.endsWith("%") ? parsePercentMilli(text.slice(0, -1)) : undefined),
	});
	const span = takeSpan(cursor, plan);
	if (!cursor.takeWord("within")) cursor.fail(cursor.peek(), "within and a duration");
	const limitUs = takeQuantity(cursor, valueParsers.us);
	return { subject: { kind: "deadline", shareMilli, limitUs, ...span }, unit: "count", comparison: equalsZero };
}

/** The counts whose events have a time, by the singular that `time of` also accepts. */
const countWords: ReadonlyMap<string, string> = new Map([
	["fact", "facts"],
	["event", "count"],
	["error", "errors"],
	["request", "requests"],
	["delivered", "delivered"],
	["dropped", "dropped"],
	["crash", "crashes"],
	["programError", "programErrors"],
]);

/** The words that can follow `time of`, for help and completion. */
export const timedEventWords: readonly string[] = [...countWords.keys()];

/** `of [first | last] COUNT` */
function takeEventTime(cursor: Cursor, plan: Plan): ParsedSubject {
	if (!cursor.takeWord("of")) cursor.fail(cursor.peek(), "of and an event, such as fact raft.leader");
	const occurrence = cursor.takeWord("last") ? "last" : "first";
	if (occurrence === "first") cursor.takeWord("first");
	const expected = `an event (${timedEventWords.join(", ")})`;
	const token = cursor.expectWord(expected, timedEventWords);
	const [, word] = [...countWords].find((spellings) => spellings.includes(token.text)) ?? [];
	const rule = word === undefined ? undefined : subjects[word];
	if (rule === undefined) cursor.fail(token, expected, timedEventWords);
	return {
		subject: { kind: "time", occurrence, events: rule.parse(cursor, plan).subject as EventSubject },
		unit: "us",
	};
}

const subjects: { readonly [word: string]: SubjectRule } = {
	maxUtilisation: {
		usage: "maxUtilisation of web-* <= 0.8 over 1s",
		parse: (cursor, plan) => ({
			subject: { kind: "utilisation", nodes: takeNodesAfter(cursor, plan, "of"), overUs: windowUsDefault },
			unit: "ratio",
		}),
	},
	noClientErrors: {
		usage: "noClientErrors after 2s",
		parse(cursor: Cursor, plan: Plan): ParsedSubject {
			const nodes = selectNodes(plan, "role:client");
			if (nodes.length === 0) cursor.failAt(0, "noClientErrors needs nodes with the role client; this lab has none");
			return { subject: { kind: "errors", name: -1, nodes }, unit: "count", comparison: equalsZero };
		},
	},
	errors: {
		usage: "errors of visit == 0, or errors at role:client == 0",
		parse: (cursor, plan) => ({ subject: { kind: "errors", ...takeOptionalSpan(cursor, plan) }, unit: "count" }),
	},
	spanErrors: {
		usage: "spanErrors visit == 0",
		parse: (cursor, plan) => ({
			subject: {
				kind: "errors",
				name: takeName(cursor, plan, "the name of a span", "unknown-name"),
				nodes: takeNodesAfter(cursor, plan, "at"),
			},
			unit: "count",
		}),
	},
	answered: { usage: "answered 99% of visit within 250ms", parse: takeDeadline },
	throughput: {
		usage: "throughput of visit >= 300",
		parse: (cursor, plan) => ({ subject: { kind: "throughput", ...takeSpan(cursor, plan) }, unit: "perSecond" }),
	},
	mean: {
		usage: "mean of visit <= 50ms, or mean crowd.waiting of crowd <= 20",
		parse(cursor: Cursor, plan: Plan): ParsedSubject {
			if (cursor.peek().text === "of")
				return { subject: { kind: "mean", event: "spanFinished", ...takeSpan(cursor, plan) }, unit: "us" };
			const name = takeName(cursor, plan, "of and the name of a span, or the name of a measure");
			const nodes = takeNodesAfter(cursor, plan, "of");
			return { subject: { kind: "mean", event: "measured", name, nodes }, unit: "number" };
		},
	},
	highest: measuredRule("highest"),
	lowest: measuredRule("lowest"),
	requests: {
		usage: "requests http.request to web-3 == 0",
		parse: (cursor, plan) => ({ subject: { kind: "requests", ...takeRoute(cursor, plan) }, unit: "count" }),
	},
	requestsTo: {
		usage: "requestsTo web-3 == 0",
		parse: (cursor, plan) => ({
			subject: { kind: "requests", name: -1, to: takeNodes(cursor, plan), from: null },
			unit: "count",
		}),
	},
	delivered: {
		usage: "delivered http.request to web-3 >= 1",
		parse: (cursor, plan) => ({ subject: { kind: "delivered", ...takeRoute(cursor, plan) }, unit: "count" }),
	},
	dropped: {
		usage: "dropped http.request to web-3 because loss == 0",
		parse(cursor: Cursor, plan: Plan): ParsedSubject {
			const route = takeRoute(cursor, plan);
			if (!cursor.takeWord("because")) return { subject: { kind: "dropped", ...route, reason: null }, unit: "count" };
			const token = cursor.expectWord("the reason for a lost message", dropReasons);
			const reason = dropReasons.find((candidate) => candidate === token.text);
			if (reason === undefined) cursor.fail(token, "the reason for a lost message", dropReasons);
			return { subject: { kind: "dropped", ...route, reason }, unit: "count" };
		},
	},
	holds: {
		usage: "holds raft.electionSafety",
		parse: (cursor, plan) => ({
			subject: { kind: "invariant", name: takeName(cursor, plan, "the name of an invariant") },
			unit: "count",
			comparison: equalsZero,
		}),
	},
	programErrors: {
		usage: "programErrors of web-* == 0",
		parse: (cursor, plan) => ({
			subject: { kind: "programErrors", nodes: takeNodesAfter(cursor, plan, "of") },
			unit: "count",
		}),
	},
	facts: {
		usage: "facts pair.record with was == 0",
		parse: (cursor, plan) => ({
			subject: { kind: "facts", ...takeFactFilter(cursor, plan, takeFactName(cursor, plan)) },
			unit: "count",
		}),
	},
	nodes: {
		usage: "nodes pair.role with role=active <= 1",
		parse: (cursor, plan) => ({
			subject: { kind: "nodes", ...takeFactFilter(cursor, plan, takeFactName(cursor, plan)) },
			unit: "count",
		}),
	},
	latest: {
		usage: "latest jobs.checkpoint step of machine-1 >= 1",
		parse(cursor: Cursor, plan: Plan): ParsedSubject {
			const name = takeFactName(cursor, plan);
			const field = takeField(cursor);
			return { subject: { kind: "latest", field, ...takeFactFilter(cursor, plan, name) }, unit: "number" };
		},
	},
	time: { usage: "time of fact raft.leader <= 1s after crash server-*", parse: takeEventTime },
	hiddenFault: {
		usage: "hiddenFault of web-* >= 6s",
		parse(cursor: Cursor, plan: Plan): ParsedSubject {
			if (plan.hiddenFaults === undefined) cursor.failAt(0, "hiddenFault is for lessons whose run has a hidden fault");
			return { subject: { kind: "hiddenFault", nodes: takeNodesAfter(cursor, plan, "of") }, unit: "us" };
		},
	},
	crashes: countRule("nodeCrashed", "crashes of web-* <= 1"),
	count: {
		usage: "count nodeCrashed of web-* <= 1",
		parse(cursor: Cursor, plan: Plan): ParsedSubject {
			const event = takeEventKind(cursor);
			return { subject: { kind: "count", event, nodes: takeNodesAfter(cursor, plan, "of") }, unit: "count" };
		},
	},
};

/** The words that can start a check, for help and completion. `p50` and `p99` represent all percentiles. */
export const checkSubjects: readonly string[] = [...Object.keys(subjects), "p50", "p99"];

/** Parses `99` or `99.9` into thousandths of a percent. */
function parsePercentMilli(text: string): number | undefined {
	const milli = /^\d{1,3}(\.\d{1,3})?$/.test(text) ? Math.round(Number(text) * 1_000) : 0;
	return milli > 0 && milli <= allMilli ? milli : undefined;
}

function findSubjectRule(word: string): SubjectRule | undefined {
	if (Object.hasOwn(subjects, word)) return subjects[word];
	const rankMilli = word.startsWith("p") ? parsePercentMilli(word.slice(1)) : undefined;
	if (rankMilli === undefined) return undefined;
	return {
		usage: `${word} of visit <= 250ms`,
		parse: (cursor, plan) => ({ subject: { kind: "percentile", rankMilli, ...takeSpan(cursor, plan) }, unit: "us" }),
	};
}

export const isCheckSubject = (word: string): boolean => findSubjectRule(word) !== undefined;

interface QuantityParser {
	readonly expected: string;
	readonly read: (text: string) => number | undefined;
}

const valueParsers: { readonly [unit in Unit]: QuantityParser } = {
	count: { expected: "a whole number", read: (text) => (/^\d{1,15}$/.test(text) ? Number(text) : undefined) },
	ratio: { expected: "a ratio from 0 to 1, such as 0.8 or 80%", read: tryParseRatio },
	us: { expected: "a duration such as 250ms", read: tryParseDurationUs },
	perSecond: {
		expected: "a number per second",
		read: (text) => (/^\d{1,15}(\.\d{1,6})?$/.test(text) ? Number(text) : undefined),
	},
	number: { expected: "a number", read: (text) => (/^[+-]?\d{1,15}$/.test(text) ? Number(text) : undefined) },
};

function takeComparison(cursor: Cursor, unit: Unit): { readonly operator: Operator; readonly value: number } {
	const operatorToken = cursor.peek();
	const operator = operators.find((candidate) => candidate === operatorToken.text);
	if (operatorToken.kind !== "compare" || operator === undefined)
		cursor.fail(operatorToken, `a comparison (${operators.join(", ")})`);
	cursor.next();
	return { operator, value: takeQuantity(cursor, valueParsers[unit]) };
}

function takeQuantity(cursor: Cursor, { expected, read }: QuantityParser): number {
	return cursor.expectQuantity(read, expected);
}

function takeOverClause(cursor: Cursor, subject: Subject): Subject {
	if (subject.kind !== "utilisation" || !cursor.takeWord("over")) return subject;
	const token = cursor.expectWord("a duration such as 1s");
	const overUs = tryParseDurationUs(token.text);
	const isValid =
		overUs !== undefined && overUs >= windowStepUs && overUs <= windowUsMax && overUs % windowStepUs === 0;
	if (!isValid) cursor.fail(token, "a duration from 100us to 1h, in whole steps of 100us");
	return { ...subject, overUs };
}

function takeExpression(
	cursor: Cursor,
	plan: Plan,
	readComparison: (unit: Unit) => ValueExpression["comparison"],
): ValueExpression {
	const token = cursor.expectWord("the value to check", checkSubjects);
	const rule = findSubjectRule(token.text);
	if (rule === undefined) cursor.fail(token, "the value to check", checkSubjects);
	cursor.usage = rule.usage;
	const parsed = rule.parse(cursor, plan);
	const comparison = parsed.comparison ?? readComparison(parsed.unit);
	const subject = takeOverClause(cursor, parsed.subject);
	const intervalOffset = cursor.peek().at;
	// An invariant depends on all earlier events, so it is always evaluated over the whole run.
	const when = subject.kind === "invariant" ? wholeRun : takeInterval(cursor, plan);
	const countsEvents = parsed.unit === "count" && subject.kind !== "nodes" && subject.kind !== "deadline";
	if (when.isLastOnly && !countsEvents && subject.kind !== "time")
		cursor.failAt(intervalOffset, "after last needs a count of events, such as errors or facts");
	cursor.expectEnd();
	return { subject, unit: parsed.unit, when, comparison };
}

const usage =
	"maxUtilisation of web-* <= 0.8, errors of visit == 0, p99 of visit <= 250ms, requests to web-3 == 0 after 6s";
const valueUsage = "maxUtilisation of web-*, errors of visit, p99 of visit, requests to web-3 after 6s";

/**
 * Parses a check, resolving its nodes and names in the plan.
 * @throws GrammarError `check-invalid`, with the position, the expected token and a suggestion
 */
export function parseCheck(expression: string, plan: Plan): Check {
	const cursor: Cursor = new Cursor(expression, "check-invalid");
	cursor.usage = usage;
	const { comparison, ...check } = takeExpression(cursor, plan, (unit) => takeComparison(cursor, unit));
	return { ...check, ...(comparison as NonNullable<typeof comparison>) };
}

/**
 * Parses a check whose comparison is optional: `errors of visit`, `p99 of visit after 6s`.
 * @throws GrammarError like `parseCheck`
 */
export function parseValue(expression: string, plan: Plan): ValueExpression {
	const cursor: Cursor = new Cursor(expression, "check-invalid");
	cursor.usage = valueUsage;
	return takeExpression(cursor, plan, (unit) =>
		cursor.peek().kind === "compare" ? takeComparison(cursor, unit) : null,
	);
}
