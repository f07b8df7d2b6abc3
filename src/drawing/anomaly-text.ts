/** The words of an anomaly's picture, which also serve its lists and tooltips. Pure. */
import type { DependencyKind, Scalar } from "../shared/check/anomaly.ts";
import {
	type AnomalyExcerpt,
	type Gap,
	isGap,
	type OperationExcerpt,
	type TransactionExcerpt,
} from "../shared/check/anomaly-excerpt.ts";
import { pluralise } from "../shared/plural.ts";
import { formatDurationText } from "../shared/time-text.ts";

export const dependencyLabels: { readonly [kind in DependencyKind]: string } = {
	ww: "write → write (ww)",
	wr: "write → read (wr)",
	rw: "read → write (rw)",
	process: "same client",
	realtime: "real time",
};

export function anomalyTitle({ name, title }: AnomalyExcerpt): string {
	const text = title === "" || title === name ? name : `${title} (${name})`;
	return text.charAt(0).toUpperCase() + text.slice(1);
}

export function anomalyLegend({ edges, marked }: AnomalyExcerpt): string {
	return [
		"A box is a transaction.",
		...(edges.length === 0 ? [] : ["An arrow points to a transaction that must come later."]),
		...(marked.length === 0 ? [] : ["The shaded lines show the problem."]),
	].join(" ");
}

/** Quotes strings, so that `"1"` differs from `1`. */
const scalarText = (value: Scalar): string => JSON.stringify(value);

function valueText(value: Exclude<OperationExcerpt["value"], undefined>): string {
	if (value === null) return "nothing";
	if (typeof value !== "object") return scalarText(value);
	return `[${value.map((element) => (isGap(element) ? "…" : scalarText(element))).join(", ")}]`;
}

export function operationText(operation: OperationExcerpt | Gap): string {
	if (isGap(operation)) return `… ${pluralise(operation.omittedCount, "more operation")}`;
	const { kind, key, value } = operation;
	const keyText = `key ${scalarText(key)}`;
	if (value === undefined) return `${kind} ${keyText}`;
	return kind === "read" ? `read ${keyText}: ${valueText(value)}` : `${kind} ${valueText(value)} to ${keyText}`;
}

/** Times are exact, because their order may be the evidence. */
export function periodText({ calledUs, answeredUs }: TransactionExcerpt): string {
	const start = formatDurationText(calledUs);
	return answeredUs === null ? `${start}, no answer` : `${start} to ${formatDurationText(answeredUs)}`;
}

export const outcomeLabels: { readonly [outcome in TransactionExcerpt["outcome"]]: string } = {
	committed: "committed",
	aborted: "aborted",
	unknown: "outcome unknown",
};

/** Everything in a transaction's box. */
export function transactionText(transaction: TransactionExcerpt): string {
	const { name, client, server, outcome, operations } = transaction;
	const head = `${name}, from ${client} to ${server}, ${periodText(transaction)}, ${outcomeLabels[outcome]}`;
	return `${head}: ${operations.map(operationText).join("; ")}`;
}
