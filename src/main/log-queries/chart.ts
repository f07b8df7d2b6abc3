/** Evaluates expressions per time period of a log, for charts. Runs on the reader thread. */

import type { CallReply, CallRequest } from "../../contract/calls.ts";
import { ValueFold } from "../../core/checks/value-fold.ts";
import type { ServiceRegistry } from "../../core/node-api.ts";
import { type ParsedValue, parseValueExpression } from "../../shared/check/value-expression.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { MessageTypes } from "../../shared/projection/message-types.ts";
import { GrammarError } from "../../shared/text/scanner.ts";
import { atUsOf, kindOf } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";
import { type ScanContext, scanInSlices } from "./sliced-scan.ts";

type Parsed<Result> =
	{ readonly value: Result; readonly problem: "" } | { readonly value: null; readonly problem: string };

function tryParse<Result>(parse: () => Result): Parsed<Result> {
	try {
		return { value: parse(), problem: "" };
	} catch (error) {
		if (error instanceof GrammarError) return { value: null, problem: error.message };
		throw error;
	}
}

function applyToFolds(folds: readonly ValueFold[], event: StoredEvent): void {
	const kind = kindOf(event);
	for (const fold of folds) if (fold.kindIds.has(kind)) fold.onEvent(event.words, event.start, event.index);
}

type ChartRequest = Omit<CallRequest<"log.chart">, "runId">;

/** The values of one expression over consecutive periods. */
class Curve {
	readonly value: ParsedValue;
	readonly numbers: (number | null)[] = [];
	readonly #createFold: (fromUs: number, toUs: number) => ValueFold;
	/** State expressions carry over between periods. Aggregates restart in each period. */
	readonly isState: boolean;
	fold: ValueFold;

	constructor(value: ParsedValue, { plan, registry }: { readonly plan: Plan; readonly registry: ServiceRegistry }) {
		this.value = value;
		// Shared by all periods, because a message can arrive in a later period than it was sent in.
		const messageTypes = MessageTypes.forPlan(plan);
		this.isState = ["nodes", "latest", "invariant", "deadline", "time"].includes(value.subject.kind);
		this.#createFold = (fromUs, toUs) => {
			const when = { from: { kind: "at", us: fromUs }, to: { kind: "at", us: toUs } } as const;
			return new ValueFold(
				this.isState ? value : { ...value, when, subject: fitToPeriod(value.subject, toUs - fromUs) },
				plan,
				registry,
				messageTypes,
			);
		};
		this.fold = this.#createFold(0, 0);
	}

	begin(fromUs: number, toUs: number): void {
		if (!this.isState) this.fold = this.#createFold(fromUs, toUs);
	}
}

const windowGrainUs = 100;

/** Shrinks the averaging window of a CPU utilisation to fit the period. */
function fitToPeriod(subject: ParsedValue["subject"], periodUs: number): ParsedValue["subject"] {
	if (subject.kind !== "utilisation") return subject;
	const longestUs = Math.max(windowGrainUs, Math.floor((periodUs * 0.98) / windowGrainUs) * windowGrainUs);
	return { ...subject, overUs: Math.min(subject.overUs, longestUs) };
}

function parseCurve(expression: string, inputs: { readonly plan: Plan; readonly registry: ServiceRegistry }): Curve {
	const value = parseValueExpression(expression, inputs.plan);
	if (value.when.from.kind !== "at" || value.when.from.us !== 0 || value.when.to.kind !== "end")
		throw new GrammarError("check-invalid", "a chart shows every time; leave out after, before and between", 0, "");
	return new Curve(value, inputs);
}

export async function computeChart(
	context: ScanContext,
	{ fromUs, toUs, points, expressions }: ChartRequest,
	inputs: { readonly plan: Plan; readonly registry: ServiceRegistry; readonly reachUs: number },
): Promise<CallReply<"log.chart">> {
	const curves = expressions.map((expression) => tryParse(() => parseCurve(expression, inputs)));
	const validCurves = curves.flatMap(({ value }) => value ?? []);
	const stepUs = (toUs - fromUs) / points;
	const periodStartUs = (period: number): number => Math.ceil(fromUs + period * stepUs);
	let period = -1;
	const nextPeriod = (): void => {
		const endUs = Math.min(periodStartUs(period + 1), inputs.reachUs);
		if (period >= 0)
			for (const { numbers, fold } of validCurves)
				numbers.push(periodStartUs(period) < inputs.reachUs ? fold.read(endUs).number : null);
		period++;
		for (const curve of validCurves)
			curve.begin(periodStartUs(period), Math.max(periodStartUs(period), periodStartUs(period + 1) - 1));
	};
	nextPeriod();
	const needsHistory = validCurves.some(({ isState, value: { subject } }) => isState || "type" in subject);
	const range = { fromUs: needsHistory ? 0 : fromUs, toUs };
	await scanInSlices(context, range, (event) => {
		while (period < points && atUsOf(event) >= periodStartUs(period + 1)) nextPeriod();
		if (period === points) return true;
		applyToFolds(
			validCurves.flatMap(({ fold }) => fold),
			event,
		);
		return false;
	});
	while (period < points) nextPeriod();
	return {
		stepUs,
		reachUs: inputs.reachUs,
		series: curves.map(({ value, problem }) => ({
			unit: value?.value.unit ?? "number",
			numbers: value?.numbers ?? [],
			problem,
		})),
	};
}
