/**
 * Says in words what a check measured and what it expects: "483 errors, expected 0". A verdict stores only the bare
 * value, so the meaning comes from the check's expression. Both can come from a file. Pure.
 */

import { allMilli, type Check, type FactFilter, type Operator, type Subject } from "../check/check.ts";
import { parseCheck } from "../check/check-grammar.ts";
import { valueText } from "../check/value-text.ts";
import { countedEvents } from "../command/fault-events.ts";
import { unlessInvalid } from "../errors.ts";
import type { Finding } from "../events/recorded-texts.ts";
import type { Plan } from "../plan/plan.ts";
import { pluralise } from "../plural.ts";
import { formatDurationText } from "../time-text.ts";
import { formatThousands } from "../units.ts";

const boundWords: { readonly [operator in Operator]: string } = {
	"<=": "at most ",
	">=": "at least ",
	"==": "",
	"!=": "anything but ",
	"<": "less than ",
	">": "more than ",
};

/** A measure has its unit at the end of its name. */
const usPerMeasureUnit = new Map([
	["Us", 1],
	["Ms", 1_000],
]);
/** Other magnitudes are shown as they were observed, because they have an exponent or too many digits to group. */
const wordedMagnitude = { min: 1e-6, max: 1e15 } as const;

export function factText({ name, fields }: FactFilter, plan: Plan): string {
	const conditions = fields.map(({ field, value }) => (value === null ? field : `${field}=${value}`));
	return `“${plan.names[name]}”${conditions.length === 0 ? "" : ` with ${conditions.join(" and ")}`}`;
}

/** A value of the check's subject, exactly. */
export function amountText(value: number, { subject, unit }: Check, plan: Plan): string {
	if (value === 0) return "0";
	if (unit === "us") return formatDurationText(value);
	const name = subject.kind === "measured" || subject.kind === "mean" ? (plan.names[subject.name] ?? "") : "";
	const unitUs = usPerMeasureUnit.get(name.slice(-2));
	if (unitUs !== undefined) return formatDurationText(Math.round(value * unitUs));
	return formatThousands(value);
}

/** @returns null if the subject is no count of events */
function countText(count: number, subject: Subject, plan: Plan): string | null {
	switch (subject.kind) {
		case "errors":
			return pluralise(count, "error");
		case "requests":
			return `${pluralise(count, "request")} sent`;
		case "delivered":
			return `${pluralise(count, "message")} delivered`;
		case "dropped":
			return `${pluralise(count, "message")} lost`;
		case "programErrors":
			return pluralise(count, "program error");
		case "facts":
			return `${pluralise(count, "fact")} ${factText(subject, plan)}`;
		case "count": {
			const noun = countedEvents.find(([kind]) => kind === subject.event)?.[1].noun;
			return noun === undefined
				? `${pluralise(count, "event")} “${subject.event}”`
				: pluralise(count, noun[0], noun[1]);
		}
		default:
			return null;
	}
}

/** Rounded, unless that would hide on which side of the limit the value is. */
export function measuredDurationText(us: number, { limitUs }: { readonly limitUs: number }): string {
	const rounded = valueText(us, "us");
	return rounded === valueText(limitUs, "us") ? formatDurationText(us) : rounded;
}

function durationsText(
	{ durationUs: us, count }: Extract<Finding, { code: "duration" }>,
	{ subject, value: limitUs }: Check,
): string {
	const duration = measuredDurationText(us, { limitUs });
	const requests = pluralise(count, "request");
	if (subject.kind !== "percentile") return `${requests} took ${duration} on average`;
	if (subject.rankMilli === allMilli) return `the slowest of ${requests} took ${duration}`;
	return `${subject.rankMilli / 1_000}% of ${requests} took up to ${duration}`;
}

function expectedText(finding: Finding, check: Check, plan: Plan): string {
	if (check.subject.kind !== "deadline" || finding.code !== "late")
		return `${boundWords[check.operator]}${amountText(check.value, check, plan)}`;
	const allowedCount = Math.floor((finding.count * (allMilli - check.subject.shareMilli)) / allMilli);
	return allowedCount === 0 ? "0" : `at most ${formatThousands(allowedCount)}`;
}

function numberText(value: number, check: Check, plan: Plan): string | null {
	const { subject } = check;
	const magnitude = Math.abs(value);
	if (value !== 0 && (magnitude < wordedMagnitude.min || magnitude >= wordedMagnitude.max)) return null;
	switch (subject.kind) {
		case "throughput":
			return `${pluralise(value, "successful request")} per second`;
		case "measured":
			return `the ${subject.extreme} “${plan.names[subject.name]}” was ${amountText(value, check, plan)}`;
		case "mean":
			return `the mean “${plan.names[subject.name]}” was ${amountText(value, check, plan)}`;
		case "nodes":
			return `${pluralise(value, "node")} had the fact ${factText(subject, plan)}`;
		case "latest":
			return `${subject.field} was ${amountText(value, check, plan)} in the latest fact ${factText(subject, plan)}`;
		default:
			return countText(value, subject, plan);
	}
}

/** @returns null if the finding is no measurement of the check's subject */
export function measurementText(finding: Finding, check: Check, plan: Plan): string | null {
	const { kind } = check.subject;
	switch (finding.code) {
		case "number":
		case "mean":
			return numberText(finding.value, check, plan);
		case "rate":
			return numberText(finding.perSecond, check, plan);
		case "state": {
			const text = numberText(finding.value, check, plan);
			return text === null ? null : `${text} at ${formatDurationText(finding.atUs)}`;
		}
		case "duration":
			return kind === "percentile" || kind === "mean" ? durationsText(finding, check) : null;
		case "time":
			if (kind === "time") return `it happened after ${formatDurationText(finding.atUs)}`;
			return kind === "hiddenFault" ? `the hidden fault hit at ${formatDurationText(finding.atUs)}` : null;
		case "late":
			if (kind !== "deadline") return null;
			return `${formatThousands(finding.value)} of ${pluralise(finding.count, "request")} failed or took too long`;
		case "anomaly":
		case "searchStopped":
			return null;
	}
}

export function tryParseCheck(expression: string, plan: Plan): Check | null {
	return unlessInvalid(() => parseCheck(expression, plan));
}

/** Without a capital or a full stop. */
export function findingText(
	{
		expression,
		observed,
		finding,
	}: { readonly expression: string; readonly observed: string; readonly finding?: Finding | undefined },
	plan: Plan,
): string {
	const check = tryParseCheck(expression, plan);
	if (check === null || finding === undefined) return observed;
	const measurement = measurementText(finding, check, plan);
	return measurement === null ? observed : `${measurement}, expected ${expectedText(finding, check, plan)}`;
}
