/** UI strings for the captions, gauges and details of application servers. */
import { pluralise } from "../../../shared/plural.ts";
import { formatDurationText } from "../../../shared/time-text.ts";
import { formatThousands } from "../../../shared/units.ts";
import type { Gauge } from "../../../shared/view/outline.ts";
import type { BreakerState, Dependency, Problem } from "./model.ts";

const captionCharsMax = 21;
const problemWords = { open: "breaker open", "half-open": "breaker half-open", pool: "pool full" } as const;

function describeProblem({ kind, key, servers }: Problem): string {
	const subject = servers.length === 1 ? `${servers[0]} has` : `${formatThousands(servers.length)} servers have`;
	if (kind === "workers") return `${subject} no free worker`;
	if (kind === "pool") return `${subject} no free connection to ${key}`;
	return `${subject} ${kind === "open" ? "an open" : "a half-open"} breaker for ${key}`;
}

function captionProblem({ kind, key }: Problem, waiting: number): string {
	if (kind === "workers") return `full, ${formatThousands(waiting)} waiting`;
	const named = `${problemWords[kind]}: ${key.replace(/^the /, "")}`;
	return named.length <= captionCharsMax ? named : problemWords[kind];
}

export const callStrings = {
	describeProblem,
	captionProblem,
	details: { workers: "Busy", calls: (key: string) => `Calls to ${key}` },
	workers: (busy: number, total: number) => `${formatThousands(busy)} of ${pluralise(total, "worker")}`,
	patience: (us: number) => `waits up to ${formatDurationText(us)}`,
	busyWorkers: (count: number) => `${pluralise(count, "worker")} busy`,
	connections: (busy: number, pool: number) =>
		pool === 0 ? pluralise(busy, "connection") : `${formatThousands(busy)} of ${pluralise(pool, "connection")}`,
	waiting: (count: number) => `${formatThousands(count)} waiting`,
	breaker: (state: BreakerState) => `breaker ${state}`,
	openBreaker: (server: string, key: string) => ({
		legend: "open breaker",
		description: `${server} sends nothing to ${key}, because its breaker is open`,
	}),
	attempts: (attempts: number, calls: number) => `${pluralise(attempts, "attempt")} for ${pluralise(calls, "call")}`,
	failed: (count: number) => `${formatThousands(count)} failed`,
	refused: (count: number) => `${formatThousands(count)} not sent`,
} as const;

export const webServerOutlineStrings = {
	attempts: ({ attempts, calls }: Pick<Dependency, "attempts" | "calls">) => [
		callStrings.attempts(attempts, calls),
		pluralise(attempts, "attempt"),
		formatThousands(attempts),
	],
	legends: {
		attempts: "attempts so far, with a mark for the calls",
		requests: "waiting request",
		concurrency: "busy worker or connection",
		pool: "busy worker or connection",
	},
	requests: (count: number) => [
		pluralise(count, "request waits", "requests wait"),
		callStrings.waiting(count),
		formatThousands(count),
	],
	inUse: ({ value, max }: Pick<Gauge, "value" | "max">, noun: string) => [
		`${value} of ${pluralise(max, noun)}`,
		pluralise(value, noun),
		`${value} of ${max}`,
	],
} as const;

export const pageStrings = {
	title: (server: string) => `Pages from ${server} in the last second`,
	complete: (count: number, service: string) => `${formatThousands(count)} with ${service}`,
	lacking: (count: number, service: string) => `${formatThousands(count)} without ${service}`,
} as const;
