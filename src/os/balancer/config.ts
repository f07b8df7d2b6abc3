/** Settings of `balancer`. */
import type { PlainValue } from "../../shared/codec.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import type { CpuBudgetOptions } from "./cpu-budget.ts";
import { balancerDefaults } from "./fact-names.ts";
import type { HealthRule } from "./health.ts";
import { pointsPerServerMax, usualRingPoints } from "./strategies/consistent-hash.ts";
import { algorithms } from "./strategies/index.ts";

export const balancerService = "balancer";

export const balancerSettings = [
	{
		key: "servers",
		label: "Servers",
		help: "The servers that get the requests, such as web-* or role:web.",
		type: { kind: "servers" },
		default: balancerDefaults.servers,
		isBasic: true,
	},
	{
		key: "algorithm",
		label: "Algorithm",
		help: "How a server is chosen.",
		type: { kind: "choice", choices: algorithms },
		default: "round-robin",
		isBasic: true,
	},
	{
		key: "weights",
		label: "Weights",
		help: "Relative capacities by server name, such as { web-1: 2 }.",
		type: { kind: "serverWeights" },
		default: {},
		defaultText: "1 each",
	},
	{
		key: "sticky",
		label: "Sticky sessions",
		help: "Whether a visitor keeps one server.",
		type: {
			kind: "choice",
			choices: ["off", "cookie"],
			labels: { cookie: "a visitor stays with the server that answered first" },
		},
		default: "off",
	},
	{
		key: "hashBy",
		label: "Hash by",
		help: "What hashing assigns to one server.",
		onlyWith: { key: "algorithm", choices: ["consistent-hash", "modulo-hash"] },
		type: { kind: "choice", choices: ["visitor", "path"] },
		default: "visitor",
	},
	{
		key: "loadFactor",
		label: "Load factor",
		help: "The highest load of a server, as a multiple of the mean.",
		onlyWith: { key: "algorithm", choices: ["consistent-hash"] },
		type: { kind: "number", from: 1.01, to: 1_000, allowsOff: true },
		default: 1.25,
	},
	{
		key: "ringPoints",
		label: "Points on the ring",
		help: "The number of points (virtual nodes) of a server with weight 1.",
		onlyWith: { key: "algorithm", choices: ["consistent-hash"] },
		type: { kind: "integer", from: 1, to: pointsPerServerMax, unit: "points" },
		default: usualRingPoints,
	},
	{
		key: "trackKeys",
		label: "Track keys",
		help: "Whether the balancer publishes which server answers for each visitor or path.",
		type: { kind: "choice", choices: ["on", "off"] },
		default: "off",
		neverCures: "all",
	},
	{
		key: "healthPeriod",
		label: "Health check every",
		help: "The time between two health checks.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "500ms",
		isBasic: true,
	},
	{
		key: "healthTimeout",
		label: "Health check timeout",
		help: "The longest wait for a health check.",
		type: { kind: "duration", from: "1us", to: "1h" },
		default: "200ms",
		isTimeout: true,
	},
	{
		key: "healthFailures",
		label: "Failed checks until down",
		help: 'Failed checks in a row until a server is "down".',
		type: { kind: "integer", from: 1, to: 1_000, unit: "checks" },
		default: 3,
	},
	{
		key: "healthSuccesses",
		label: "Good checks until up",
		help: 'Successful checks in a row until a server is "up" again.',
		type: { kind: "integer", from: 1, to: 1_000, unit: "checks" },
		default: 2,
	},
	{
		key: "panicThreshold",
		label: "Panic threshold",
		help: "If a smaller share of the servers is up, requests go to all servers; 0: never.",
		type: { kind: "number", from: 0, to: 1 },
		default: 0,
	},
	{
		key: "tryTimeout",
		label: "Timeout of a try",
		help: "How long one server can take to answer a request.",
		type: { kind: "duration", from: "1us", to: "1h" },
		default: "500ms",
		isTimeout: true,
	},
	{
		key: "retries",
		label: "Retries",
		help: "Further tries, on other servers.",
		type: { kind: "integer", from: 0, to: 100 },
		default: 2,
		isBasic: true,
	},
	{
		key: "retryRatio",
		label: "Retry budget",
		help: "The highest ratio of retries to requests, over 10 s. 100 retries are always allowed.",
		type: { kind: "number", from: 0, to: 100 },
		default: 0.2,
	},
	{
		key: "maxUtilisation",
		label: "Highest utilisation",
		help: "The highest utilisation of a server in any second.",
		type: { kind: "number", from: 0.05, to: 1, allowsOff: true },
		default: balancerDefaults.maxUtilisation,
	},
	{
		key: "burst",
		label: "Burst",
		help: "CPU time per core that can be sent at once.",
		type: { kind: "duration", from: "100us", to: "500ms" },
		default: "20ms",
	},
	{
		key: "jitterAllowance",
		label: "Jitter allowance",
		help: "The expected variation of the latency to the servers.",
		type: { kind: "duration", from: "0us", to: "1min" },
		default: "10ms",
	},
	{
		key: "outstandingWork",
		label: "Outstanding work",
		help: "CPU time per core that can be sent before an answer arrives.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "250ms",
	},
	{
		key: "expectedWork",
		label: "Expected work",
		help: "The estimated CPU time of a request before the first answer.",
		type: { kind: "duration", from: "1us", to: "1h" },
		default: "5ms",
	},
	{
		key: "queueLimit",
		label: "Queue limit",
		help: "How many requests can wait for a server.",
		type: { kind: "integer", from: 0, to: 1_000_000, unit: "requests" },
		default: 1_000,
	},
	{
		key: "queueTimeout",
		label: "Queue timeout",
		help: "How long a request can wait for a server.",
		type: { kind: "duration", from: "1us", to: "1h" },
		default: "500ms",
		isTimeout: true,
	},
	{
		key: "slowStart",
		label: "Slow start",
		help: "The time until a recovered server gets its full share.",
		type: { kind: "duration", from: "0us", to: "1d" },
		default: "5s",
	},
	{
		key: "slowStartFrom",
		label: "Slow start from",
		help: "The share that such a server gets at the beginning.",
		type: { kind: "number", from: 0.01, to: 1 },
		default: 0.1,
	},
] as const satisfies readonly Setting[];

export interface BalancerConfig extends ConfigOf<typeof balancerSettings> {
	readonly healthRule: HealthRule;
	readonly budget: CpuBudgetOptions;
}

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readBalancerConfig(given: PlainValue, lab?: LabContext): BalancerConfig {
	const { config } = readSettings(balancerService, balancerSettings, given, lab);
	return {
		...config,
		healthRule: { failures: config.healthFailures, successes: config.healthSuccesses },
		budget: {
			maxUtilisation: config.maxUtilisation,
			burstUs: config.burstUs,
			jitterUs: config.jitterAllowanceUs,
			inFlightUs: config.outstandingWorkUs,
			expectedWorkUs: config.expectedWorkUs,
		},
	};
}
