/** The settings with which a web server calls other services. By default it calls none. */

import type { Setting } from "../../shared/lab/settings.ts";
import { webDefaults } from "../common/fact-names.ts";

const onOff = { kind: "choice", choices: ["on", "off"] } as const;
export const withDatabase = { key: "database", choices: ["primary", "replica"] } as const;
const dependencyKeys = ["calls", "optionalCalls", "database", "queue"];
const withBreaker = { key: "breaker", choices: ["on"] } as const;

export const callSettings = [
	{
		key: "calls",
		label: "Calls",
		help: "The services that every request calls, in order. A pattern such as stock-* is one service whose nodes take turns.",
		type: { kind: "servers" },
		defaultText: "none",
		isBasic: true,
	},
	{
		key: "optionalCalls",
		label: "Optional calls",
		help: "Further services that every request calls. It succeeds even if they fail.",
		type: { kind: "servers" },
		defaultText: "none",
	},
	{
		key: "database",
		label: "Database",
		help: "Whether a GET reads an item of the database with a primary, and a POST writes it.",
		type: {
			kind: "choice",
			choices: ["none", "primary", "replica"],
			labels: { primary: "read from the primary", replica: "read from a replica" },
		},
		default: "none",
	},
	{
		key: "items",
		label: "Items",
		help: "The number of items. Each visitor always asks for the same one.",
		onlyWith: withDatabase,
		type: { kind: "integer", from: 1, to: 100_000, unit: "items" },
		default: webDefaults.items,
	},
	{
		key: "cache",
		label: "Cache",
		help: "The cache that a read tries before the database. Several caches share the items by consistent hashing.",
		onlyWith: withDatabase,
		type: { kind: "node", allowsMany: true },
		defaultText: "none",
	},
	{
		key: "cacheTimeout",
		label: "Cache timeout",
		help: "The longest wait for the cache. A request to the cache is not repeated.",
		onlyWith: withDatabase,
		type: { kind: "duration", from: "1us", to: "1h" },
		default: "100ms",
	},
	{
		key: "invalidation",
		label: "Invalidation",
		help: "Whether a write deletes the item from the cache.",
		onlyWith: withDatabase,
		type: onOff,
		default: "on",
	},
	{
		key: "queue",
		label: "Queue",
		help: "The queue to which every POST appends a message.",
		type: { kind: "node" },
		defaultText: "none",
	},
	{
		key: "callTimeout",
		label: "Call timeout",
		help: "The longest wait for one answer of a service, the database or the queue.",
		type: { kind: "duration", from: "1us", to: "1h" },
		default: webDefaults.callTimeout,
		isBasicWith: dependencyKeys,
	},
	{
		key: "pool",
		label: "Connection pool",
		help: "The calls that can be in progress to each dependency; 0: no limit.",
		type: { kind: "integer", from: 0, to: 10_000, unit: "connections" },
		default: 0,
		isBasicWith: dependencyKeys,
	},
	{
		key: "poolWait",
		label: "Wait for a connection",
		help: "How long a call waits for a connection of a full pool before it fails.",
		type: { kind: "duration", from: "0us", to: "1h" },
		defaultText: "the call timeout",
	},
	{
		key: "retries",
		label: "Retries",
		help: "Further attempts of a failed call. A POST that a service may have executed is repeated only if it has a call id.",
		type: { kind: "integer", from: 0, to: 1_000 },
		default: 0,
		isBasicWith: dependencyKeys,
	},
	{
		key: "backoff",
		label: "Backoff",
		help: "The longest random wait before the first retry. It doubles with each further one.",
		type: { kind: "duration", from: "1ms", to: "1min" },
		defaultText: "none",
	},
	{
		key: "retryRatio",
		label: "Retry budget",
		help: "The highest ratio of retries to calls for each dependency, over 10 s. 10 retries are always allowed.",
		type: { kind: "number", from: 0, to: 100, allowsOff: true },
		default: "off",
	},
	{
		key: "breaker",
		label: "Circuit breaker",
		help: "Whether calls to a dependency that keeps failing are refused for a while.",
		type: onOff,
		default: "off",
		isBasicWith: dependencyKeys,
	},
	{
		key: "breakerRatio",
		label: "Failures that open the breaker",
		help: "The share of failed attempts in the last 10 s at which the breaker opens.",
		onlyWith: withBreaker,
		type: { kind: "number", from: 0.01, to: 1 },
		default: 0.5,
	},
	{
		key: "breakerAttempts",
		label: "Attempts before it can open",
		help: "With fewer attempts in the last 10 s, the breaker stays closed.",
		onlyWith: withBreaker,
		type: { kind: "integer", from: 1, to: 100_000, unit: "attempts" },
		default: 20,
	},
	{
		key: "breakerOpen",
		label: "Breaker stays open",
		help: "The time until an open breaker lets one trial through.",
		onlyWith: withBreaker,
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "5s",
	},
	{
		key: "healthCheck",
		label: "Health check",
		help: "What the server tests before it says that it is healthy.",
		type: {
			kind: "choice",
			choices: ["shallow", "deep"],
			labels: { shallow: "only itself", deep: "also its calls and the database" },
		},
		default: "shallow",
	},
] as const satisfies readonly Setting[];
