/** UI strings for the picture of calls, and for the captions of application servers. */
import { pluralise } from "../../../shared/plural.ts";
import { formatDurationText } from "../../../shared/time-text.ts";
import { formatThousands } from "../../../shared/units.ts";
import type { Gauge } from "../../../shared/view/outline.ts";
import type { BreakerState, Problem } from "./model.ts";

const captionCharsMax = 18;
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
	title: "Calls",
	description:
		"A request keeps its worker while it calls other services. Each attempt needs a connection from the pool, and an open breaker refuses it. A bar shows the attempts since the server's start, and its mark shows the calls.",
	describeProblem,
	captionProblem,
	noProblem: "No pool is full, and no breaker is open",
	retried: (key: string) => `Retries have added to the load on ${key}`,
	noneRunning: "No application server is running",
	group: (first: string, count: number) => `${first} and ${formatThousands(count - 1)} more`,
	running: (count: number, total: number) => `${formatThousands(count)} of ${formatThousands(total)} running`,
	workers: (busy: number, total: number) => `${formatThousands(busy)} of ${pluralise(total, "worker")}`,
	patience: (us: number) => `waits up to ${formatDurationText(us)}`,
	busyWorkers: (count: number) => `${pluralise(count, "worker")} busy`,
	connections: (busy: number, pool: number) =>
		pool === 0 ? pluralise(busy, "connection") : `${formatThousands(busy)} of ${pluralise(pool, "connection")}`,
	waiting: (count: number) => `${formatThousands(count)} waiting`,
	breaker: (state: BreakerState, count: number, total: number) =>
		total === 1 ? `breaker ${state}` : `${formatThousands(count)} of ${formatThousands(total)} breakers ${state}`,
	attempts: (attempts: number, calls: number) => `${pluralise(attempts, "attempt")} for ${pluralise(calls, "call")}`,
	failed: (count: number) => `${formatThousands(count)} failed`,
	refused: (count: number) => `${formatThousands(count)} not sent`,
} as const;

export const webServerOutlineStrings = {
	legends: { requests: "waiting request", concurrency: "busy worker or connection", pool: "busy worker or connection" },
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
