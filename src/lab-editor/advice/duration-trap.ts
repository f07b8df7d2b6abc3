/** Finds limits on durations that requests can meet by failing quickly. Pure. */
import { allMilli, type Check, type NodeFilter, type Subject } from "../../shared/check/check.ts";
import { parseCheck } from "../../shared/check/check-grammar.ts";
import { mergeMeasures } from "../../shared/check/service-measures.ts";
import { formatDurationUs } from "../../shared/units.ts";
import { mapsAt } from "../raw-data.ts";
import type { Trap, TrapContext } from "./traps.ts";

type DurationSubject = Extract<Subject, { kind: "percentile" | "mean" }>;

const isUpperLimit = ({ operator }: Check): boolean => operator === "<" || operator === "<=";

function limitedDuration(check: Check): DurationSubject | undefined {
	const { subject } = check;
	const isDuration = subject.kind === "percentile" || (subject.kind === "mean" && subject.event === "spanFinished");
	return isDuration && isUpperLimit(check) ? subject : undefined;
}

const overlap = (a: NodeFilter, b: NodeFilter): boolean =>
	a === null || b === null || a.some((node) => b.includes(node));

/** Whether `check` would fail if all of these spans failed. */
function noticesFailures(check: Check, { name, nodes }: DurationSubject): boolean {
	const { subject, operator } = check;
	if (subject.kind !== "errors" && subject.kind !== "deadline" && subject.kind !== "throughput") return false;
	if ((subject.name >= 0 && subject.name !== name) || !overlap(subject.nodes, nodes)) return false;
	if (subject.kind === "throughput") return operator === ">" || operator === ">=";
	return subject.kind === "deadline" || isUpperLimit(check) || operator === "==";
}

function adviceFor(subject: DurationSubject, span: string, limitUs: number): string {
	const errors = `add the check “errors of ${span} == 0”`;
	if (subject.kind === "mean") return errors;
	const percent = (100 * subject.rankMilli) / allMilli;
	return `use “answered ${percent}% of ${span} within ${formatDurationUs(limitUs)}”, or ${errors}`;
}

/** Silent if another check of the lab notices the failures. */
export function findUnguardedDurations({ outline, plan, services }: TrapContext): readonly Trap[] {
	const checks = plan.checks.map(({ expression }) => parseCheck(expression, plan));
	const { spans } = mergeMeasures(services);
	return mapsAt(outline.data, ["checks"]).flatMap(({ path }, index) => {
		const check = checks[index];
		const subject = check && limitedDuration(check);
		if (check === undefined || subject === undefined) return [];
		const span = spans.find(({ name }) => name === plan.names[subject.name]);
		if (span === undefined || !span.canFail || span.isErrorOrdinary === true) return [];
		if (checks.some((other) => noticesFailures(other, subject))) return [];
		const statistic = subject.kind === "mean" ? "mean" : "percentile";
		return {
			path: [...path, "expression"],
			message: `this ${statistic} counts failed ${span.many} too, so the check passes even if all of them fail quickly; ${adviceFor(subject, span.name, check.value)}`,
			cause: { code: "check-counts-failures" },
		};
	});
}
