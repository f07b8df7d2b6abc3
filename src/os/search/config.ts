/** The settings of the search service in a lab file. */

import type { PlainValue } from "../../shared/codec.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { endlessSetting } from "../common/config/endless.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";

/** Percentiles of the usual duration after which a request is sent again. */
const hedgePercentiles = { off: null, p50: 0.5, p90: 0.9, p95: 0.95, p99: 0.99 } as const;

export const searchSettings = [
	{
		key: "servers",
		label: "Servers",
		help: "The servers, each with one part of the index.",
		type: { kind: "servers" },
		default: "role:search",
		isBasic: true,
	},
	{
		key: "period",
		label: "Time between queries",
		help: "The time between two queries.",
		type: { kind: "duration", from: "1ms" },
		default: "100ms",
		isBasic: true,
	},
	{
		key: "queries",
		label: "Queries",
		help: "The number of queries.",
		type: { kind: "integer", from: 1, to: 1_000_000, unit: "queries" },
		default: 1_000_000,
	},
	{
		key: "repeatAfter",
		label: "Repeat after",
		help: "The percentile of the usual duration after which a request is repeated.",
		type: { kind: "choice", choices: ["off", "p50", "p90", "p95", "p99"] },
		default: "off",
		isBasic: true,
	},
	{
		key: "timeout",
		label: "Timeout",
		help: "How long a server can take to answer.",
		type: { kind: "duration", from: "1ms" },
		default: "5s",
	},
	{
		key: "slowFrom",
		label: "Slow from",
		help: "A query that takes longer is counted as slow.",
		type: { kind: "duration", from: "1ms" },
		default: "500ms",
	},
	endlessSetting("Queries never stop, and users can run one."),
] as const satisfies readonly Setting[];

export interface SearchConfig extends ConfigOf<typeof searchSettings> {
	/** From 0 to 1. Null: no request is sent a second time. */
	readonly hedgePercentile: number | null;
}

/** @throws QuorateError `lab-invalid`, with the key and what was expected */
export function readSearchConfig(given: PlainValue, lab?: LabContext): SearchConfig {
	const { config } = readSettings("search", searchSettings, given, lab);
	return { ...config, hedgePercentile: hedgePercentiles[config.repeatAfter] };
}

export const searchServerSettings = [
	{
		key: "usual",
		label: "Usual duration",
		help: "The mean duration of an answer, which varies by half in each direction.",
		type: { kind: "duration", from: "10us", to: "1h" },
		default: "10ms",
		isBasic: true,
	},
	{
		key: "slowRatio",
		label: "Share of late answers",
		help: "The ratio of answers that are late.",
		type: { kind: "number", from: 0, to: 1 },
		default: 0.01,
		isBasic: true,
	},
	{
		key: "slow",
		label: "Late duration",
		help: "The duration of a late answer.",
		type: { kind: "duration", from: "10us", to: "1h" },
		default: "1s",
		isBasic: true,
	},
] as const satisfies readonly Setting[];

export type SearchServerConfig = ConfigOf<typeof searchServerSettings>;

/** @throws QuorateError `lab-invalid`, with the key and what was expected */
export function readSearchServerConfig(given: PlainValue): SearchServerConfig {
	return readSettings("search-server", searchServerSettings, given).config;
}
