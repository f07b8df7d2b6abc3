/** The clause that says what happened, for each subject of a check. See failure-text.ts. Pure. */

import { allMilli, type Check, type EventSubject, type FactFilter, type Subject } from "../check/check.ts";
import {
	type MeasuredService,
	mergeMeasures,
	type ServiceFactCount,
	type ViolationWords,
} from "../check/service-measures.ts";
import { countedEvents } from "../command/fault-events.ts";
import type { Finding } from "../events/recorded-texts.ts";
import type { Noun } from "../health/health.ts";
import type { Plan } from "../plan/plan.ts";
import { pluralise } from "../plural.ts";
import { formatDurationText } from "../time-text.ts";
import { formatThousands } from "../units.ts";
import { nodesPhrase, originPhrase, periodPhrase } from "./check-scope-text.ts";
import { amountText, factText, measuredDurationText } from "./finding-text.ts";

/** A service's profile, with its name. */
export interface FailureWords extends MeasuredService {
	readonly violations?: ViolationWords | undefined;
}

type SubjectOf<Kind extends Subject["kind"]> = Extract<Subject, { kind: Kind }>;

interface Context {
	readonly check: Check;
	readonly finding: Finding | undefined;
	readonly plan: Plan;
	readonly services: readonly FailureWords[];
}

const regularNoun = (one: string): Noun => ({ one, many: `${one}s` });

function spanNoun(nameIndex: number, { plan, services }: Context): Noun {
	const name = plan.names[nameIndex];
	if (name === undefined) return regularNoun("request");
	return mergeMeasures(services).spans.find((span) => span.name === name) ?? regularNoun(`“${name}” operation`);
}

function messageNoun(subject: SubjectOf<"requests" | "delivered" | "dropped">, plan: Plan): Noun {
	const name = subject.type ?? plan.names[subject.name];
	const noun = subject.kind === "requests" ? "request" : "message";
	return regularNoun(name === undefined ? noun : `“${name}” ${noun}`);
}

const isTooLow = (value: number, { operator, value: limit }: Check): boolean =>
	operator === ">" || (operator !== "!=" && value < limit);

function factCountClause(count: number, { none, one, many }: ServiceFactCount, check: Check): string {
	if (count <= 1) return count === 0 ? none : one;
	return many.replace("{count}", `${isTooLow(count, check) ? "only " : ""}${formatThousands(count)}`);
}

/** "no ping", "only 2 pings" or "12 pings". */
function quantity(count: number, { one, many }: Noun, check: Check): string {
	if (count === 0) return `no ${one}`;
	return `${isTooLow(count, check) ? "only " : ""}${pluralise(count, one, many)}`;
}

function countClause(count: number, subject: EventSubject, context: Context): string {
	const { check, plan } = context;
	const was = count > 1 ? "were" : "was";
	switch (subject.kind) {
		case "errors":
			return `${quantity(count, spanNoun(subject.name, context), check)} failed${nodesPhrase("at", subject.nodes, plan)}`;
		case "requests":
		case "delivered":
		case "dropped": {
			const messages = quantity(count, messageNoun(subject, plan), check);
			const route = `${nodesPhrase("from", subject.from, plan)}${nodesPhrase("to", subject.to, plan)}`;
			if (subject.kind === "dropped") return `${messages}${route} ${was} lost`;
			return `${messages} ${was} ${subject.kind === "requests" ? "sent" : "delivered"}${route}`;
		}
		case "programErrors":
			if (count === 1 && !isTooLow(count, check)) return "a program stopped with an error";
			return `there ${was} ${quantity(count, regularNoun("program error"), check)}`;
		case "facts": {
			const words = mergeMeasures(context.services).factCounts.find(({ name }) => name === writtenFact(subject, plan));
			if (words !== undefined) return factCountClause(count, words, check) + nodesPhrase("at", subject.nodes, plan);
			const fact = `the fact ${factText(subject, plan)}`;
			const publishers = nodesPhrase("by", subject.nodes, plan);
			if (count === 0) return `${fact} was never published${publishers}`;
			const state = stateOf(subject, context);
			if (state !== undefined && publishers === "")
				return `${count === 1 ? "a node" : "nodes"} became ${state} ${quantity(count, regularNoun("time"), check)}`;
			return `${fact} was published ${quantity(count, regularNoun("time"), check)}${publishers}`;
		}
		case "count": {
			const events = quantity(count, eventNoun(subject), check);
			return `there ${was} ${events}${nodesPhrase("at", subject.nodes, plan)}`;
		}
	}
}

function eventNoun({ event }: SubjectOf<"count">): Noun {
	if (event === "messageSent") return regularNoun("sent message");
	const noun = countedEvents.find(([kind]) => kind === event)?.[1].noun;
	return noun === undefined ? regularNoun(`“${event}” event`) : { one: noun[0], many: noun[1] };
}

function durationClause(subject: SubjectOf<"percentile" | "mean">, context: Context): string | null {
	const { check, finding, plan } = context;
	if (finding?.code !== "duration") return null;
	const { one, many } = spanNoun(subject.name, context);
	const place = nodesPhrase("at", subject.nodes, plan);
	const only = isTooLow(finding.durationUs, check) ? "only " : "";
	const duration = `${only}${measuredDurationText(finding.durationUs, { limitUs: check.value })}`;
	if (subject.kind === "mean") return `the ${many}${place} took ${duration} on average`;
	if (subject.rankMilli === allMilli) return `the slowest ${one}${place} took ${duration}`;
	if (subject.rankMilli === allMilli / 2) return `the median ${one}${place} took ${duration}`;
	if (only !== "") return `${subject.rankMilli / 1_000}% of the ${many}${place} took ${duration} or less`;
	return `the slowest ${(allMilli - subject.rankMilli) / 1_000}% of the ${many}${place} took ${duration} or more`;
}

function deadlineClause(subject: SubjectOf<"deadline">, context: Context): string | null {
	const { finding, plan } = context;
	if (finding?.code !== "late") return null;
	const { one, many } = spanNoun(subject.name, context);
	const spans = `${formatThousands(finding.value)} of ${pluralise(finding.count, one, many)}`;
	const limit = formatDurationText(subject.limitUs);
	return `${spans}${nodesPhrase("at", subject.nodes, plan)} failed or took longer than ${limit}`;
}

function throughputClause(perSecond: number, subject: SubjectOf<"throughput">, context: Context): string {
	const spans = quantity(perSecond, spanNoun(subject.name, context), context.check);
	return `${spans} succeeded${perSecond === 0 ? "" : " per second"}${nodesPhrase("at", subject.nodes, context.plan)}`;
}

function measureText(subject: SubjectOf<"measured" | "mean">, { plan, services }: Context): string {
	const name = plan.names[subject.name];
	const noun = mergeMeasures(services).measurements.find((measurement) => measurement.name === name)?.noun;
	// The amount of a duration brings its own unit.
	return `the ${noun?.replace(/ \([µm]s\)$/, "") ?? `value of “${name}”`}${nodesPhrase("at", subject.nodes, plan)}`;
}

function measuredClause(value: number, subject: SubjectOf<"measured" | "mean">, context: Context): string {
	const { check, plan } = context;
	const measure = measureText(subject, context);
	const amount = amountText(value, check, plan);
	const isLow = isTooLow(value, check);
	if (subject.kind === "mean") return `${measure} was ${isLow ? "only " : ""}${amount} on average`;
	if (subject.extreme === "highest") return `${measure} ${isLow ? "never rose above" : "reached"} ${amount}`;
	return `${measure} ${isLow ? "fell to" : "never fell below"} ${amount}`;
}

/** As it is written in a check: `pair.role with role=active`. */
function writtenFact({ name, fields }: FactFilter, plan: Plan): string {
	const conditions = fields.map(({ field, value }) => ` with ${field}${value === null ? "" : `=${value}`}`);
	return `${plan.names[name]}${conditions.join("")}`;
}

function stateOf(fact: FactFilter, { plan, services }: Context): string | undefined {
	const name = writtenFact(fact, plan);
	return mergeMeasures(services).milestones.find((milestone) => milestone.name === name)?.state;
}

function nodesClause(count: number, subject: SubjectOf<"nodes">, context: Context): string {
	const { check, plan } = context;
	const state = stateOf(subject, context);
	const together = count > 1 && !isTooLow(count, check) ? " at the same time" : "";
	const nodes = quantity(count, regularNoun("node"), check);
	if (state === undefined) return `${nodes} had the fact ${factText(subject, plan)}${together}`;
	return `${nodes} ${count > 1 ? "were" : "was"} ${state}${together}`;
}

/** Continues "the wait for". */
function awaitedText({ events, occurrence }: SubjectOf<"time">, context: Context): string {
	const { plan, services } = context;
	switch (events.kind) {
		case "facts": {
			const name = writtenFact(events, plan);
			const { milestones } = mergeMeasures(services);
			const milestone = milestones.find((other) => other.name === name && other.occurrence === occurrence);
			return milestone?.noun ?? `the ${occurrence} fact ${factText(events, plan)}`;
		}
		case "errors":
			return `the ${occurrence} failed ${spanNoun(events.name, context).one}`;
		case "requests":
			return `the ${occurrence} ${messageNoun(events, plan).one}`;
		case "delivered":
		case "dropped":
			return `the ${occurrence} ${events.kind === "dropped" ? "lost" : "delivered"} ${messageNoun(events, plan).one}`;
		case "programErrors":
			return `the ${occurrence} program error`;
		case "count":
			return `the ${occurrence} ${eventNoun(events).one}`;
	}
}

function timeClause(subject: SubjectOf<"time">, context: Context): string {
	const { check, finding, plan } = context;
	const awaited = awaitedText(subject, context);
	if (finding?.code !== "time") return `there was no sign of ${awaited}${periodPhrase(check.when, plan)}`;
	const duration = measuredDurationText(finding.atUs, { limitUs: check.value });
	const only = isTooLow(finding.atUs, check) ? "only " : "";
	return `the wait for ${awaited} took ${only}${duration}${originPhrase(check.when, plan)}`;
}

function violationClause(subject: SubjectOf<"invariant">, { finding, plan, services }: Context): string {
	const name = plan.names[subject.name] ?? "";
	const words = new Map(services.flatMap(({ violations = {} }) => Object.entries(violations))).get(name);
	if (words === undefined) return `the invariant ${name} was violated`;
	if (typeof words === "string") return words;
	return finding?.code === "number" && finding.value > 1
		? `${formatThousands(finding.value)} ${words.many}`
		: words.one;
}

function numberOf(finding: Finding | undefined): number | null {
	if (finding?.code === "rate") return finding.perSecond;
	return finding?.code === "number" || finding?.code === "state" || finding?.code === "mean" ? finding.value : null;
}

/** The clause of a subject that is a number over the check's period. */
function amountClause(
	subject: Exclude<Subject, { kind: "invariant" | "time" | "hiddenFault" | "utilisation" }>,
	context: Context,
): string | null {
	if (subject.kind === "deadline") return deadlineClause(subject, context);
	if (subject.kind === "percentile" || (subject.kind === "mean" && subject.event === "spanFinished"))
		return durationClause(subject, context);
	const { check, finding, plan } = context;
	const value = numberOf(finding);
	if (value === null) return null;
	switch (subject.kind) {
		case "throughput":
			return throughputClause(value, subject, context);
		case "measured":
		case "mean":
			return measuredClause(value, subject, context);
		case "nodes":
			return nodesClause(value, subject, context);
		case "latest":
			return `the fact ${factText(subject, plan)} gave ${subject.field} as ${amountText(value, check, plan)}`;
		default:
			return countClause(value, subject, context);
	}
}

/** @returns null if the finding does not fit the check */
export function failureClause(context: Context): string | null {
	const { check, finding, plan } = context;
	const { subject, when, operator } = check;
	switch (subject.kind) {
		case "invariant":
			return violationClause(subject, context);
		case "time":
			return timeClause(subject, context);
		case "hiddenFault":
			return finding?.code === "time" ? `the hidden fault hit at ${formatDurationText(finding.atUs)}` : null;
		case "utilisation": {
			const limit = `${Number((check.value * 100).toFixed(2))}% of the time`;
			if (operator === "<=") return `a node was busy more than ${limit}${periodPhrase(when, plan)}`;
			if (operator === "<") return `a node was busy at least ${limit}${periodPhrase(when, plan)}`;
			return null;
		}
		default: {
			const clause = amountClause(subject, context);
			const period = periodPhrase(when, plan);
			// "took longer than 2 s from 3 s on" would be hard to read.
			const isCounted = subject.kind === "deadline" && when.from.kind === "at" && period !== "";
			return clause === null ? null : `${clause}${isCounted ? ", counting those that began" : ""}${period}`;
		}
	}
}

/** @returns null unless a single event violates the check, and its finding would include later ones */
export function onsetClause(context: Context): string | null {
	const { check, plan } = context;
	const { subject, operator, value: limit } = check;
	const isLimit = operator === "<" || operator === "<=";
	switch (subject.kind) {
		case "invariant":
			return violationClause(subject, { ...context, finding: undefined });
		case "deadline":
		case "percentile": {
			const span = `1 ${spanNoun(subject.name, context).one}${nodesPhrase("at", subject.nodes, plan)}`;
			if (subject.kind === "percentile")
				return subject.rankMilli === allMilli && isLimit ? `${span} took too long` : null;
			return subject.shareMilli === allMilli
				? `${span} failed or took longer than ${formatDurationText(subject.limitUs)}`
				: null;
		}
		case "measured": {
			const isHighest = subject.extreme === "highest";
			const verbs = isHighest ? { "<=": "rose above", "<": "reached" } : { ">=": "fell below", ">": "fell to" };
			const verb = new Map(Object.entries(verbs)).get(operator);
			return verb === undefined ? null : `${measureText(subject, context)} ${verb} ${amountText(limit, check, plan)}`;
		}
		case "errors":
		case "requests":
		case "delivered":
		case "dropped":
		case "programErrors":
		case "facts":
		case "count": {
			if (!isLimit && !(operator === "==" && limit === 0)) return null;
			const firstExcess = operator === "<" ? limit : limit + 1;
			return `${countClause(firstExcess, subject, context)}${periodPhrase(check.when, plan)}`;
		}
		default:
			return null;
	}
}
