/** Settings of `crowd`. */
import type { PlainValue } from "../../shared/codec.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { visitorRateDefault, visitorRateMax, visitorRateMin } from "../../shared/plan/visitor-rate.ts";
import { formatDurationUs, formatThousands, usPerSecond } from "../../shared/units.ts";
import { endlessSetting } from "../common/config/endless.ts";
import { type ConfigOf, type ReadSettings, readSettings } from "../common/config/read-settings.ts";
import { type WorkModel, workShapes } from "../common/http/work.ts";
import { arrivalShapes } from "./arrivals.ts";

/** Arrivals are random, so their number can be a little lower. */
const almostAll = 0.9;

export const crowdSettings = [
	{
		key: "target",
		label: "Target",
		help: "The node that receives the requests. With several, the next is tried when one fails.",
		type: { kind: "node", allowsMany: true },
		isRequired: true,
		isBasic: true,
	},
	{
		key: "visitors",
		label: "Visitors",
		help: "The number of visitors.",
		type: { kind: "integer", from: 1, to: 1_000_000, unit: "visitors" },
		default: 1_000,
		isBasic: true,
	},
	endlessSetting("The visitors keep coming: after the last one, the first one returns."),
	{
		key: "ratePerSecond",
		label: "Arrivals per second",
		help: "The mean number of arrivals per second, for every shape.",
		type: { kind: "number", from: visitorRateMin, to: visitorRateMax },
		default: visitorRateDefault,
		isBasic: true,
	},
	{
		key: "shape",
		label: "Shape of arrivals",
		help: "How arrivals are distributed.",
		type: {
			kind: "choice",
			choices: arrivalShapes,
			labels: {
				uniform: "the same time between all arrivals",
				poisson: "independent visitors",
				wave: "a rate that rises and falls",
				burst: "a burst in every period",
			},
		},
		default: "poisson",
	},
	{
		key: "wavePeriod",
		label: "Wave period",
		help: "The length of one wave.",
		onlyWith: { key: "shape", choices: ["wave"] },
		type: { kind: "duration", from: "1ms" },
		default: "10s",
	},
	{
		key: "waveDepth",
		label: "Wave depth",
		help: "How far the rate departs from its mean.",
		onlyWith: { key: "shape", choices: ["wave"] },
		type: { kind: "number", from: 0, to: 1 },
		default: 0.8,
	},
	{
		key: "burstPeriod",
		label: "Burst period",
		help: "Each period of this length ends with a burst.",
		onlyWith: { key: "shape", choices: ["burst"] },
		type: { kind: "duration", from: "1ms" },
		default: "10s",
	},
	{
		key: "burstLength",
		label: "Burst length",
		help: "The length of a burst.",
		onlyWith: { key: "shape", choices: ["burst"] },
		type: { kind: "duration", from: "1us" },
		default: "1s",
	},
	{
		key: "burstFactor",
		label: "Burst factor",
		help: "A burst's rate, as a multiple of the normal one.",
		onlyWith: { key: "shape", choices: ["burst"] },
		type: { kind: "number", from: 1, to: 1_000 },
		default: 5,
	},
	{
		key: "start",
		label: "Start after",
		help: "The time from the node's start until visitors can arrive.",
		type: { kind: "duration", from: "0us" },
		default: "0us",
	},
	{
		key: "timeout",
		label: "Timeout",
		help: "How long a visitor waits for the answer to each try.",
		type: { kind: "duration", from: "1us" },
		default: "2s",
		isBasic: true,
	},
	{
		key: "retries",
		label: "Retries",
		help: "Further tries: after a 503 at the time that it names; after a timeout only if the request is idempotent.",
		type: { kind: "integer", from: 0, to: 100 },
		default: 0,
	},
	{
		key: "backoff",
		label: "Backoff",
		help: "The longest random wait before the first retry. It doubles with each further one.",
		type: { kind: "duration", from: "1ms", to: "1min" },
		defaultText: "none",
	},
	{
		key: "callIds",
		label: "Call ids",
		help: "Whether retries repeat the request's id, so that a web server executes it only once.",
		type: { kind: "choice", choices: ["on", "off"] },
		default: "off",
	},
	{
		key: "paths",
		label: "Paths",
		help: "Requested paths with relative frequencies, such as { /: 5, /search: 1 }.",
		type: { kind: "weights" },
		default: {},
		defaultText: "only /",
	},
	{
		key: "idempotentRatio",
		label: "Share of GET requests",
		help: "The share of requests that are GET; the others are POST.",
		type: { kind: "number", from: 0, to: 1 },
		default: 1,
	},
	{
		key: "meanWork",
		label: "CPU time of a request",
		help: "The mean CPU time of a request, if the visitors decide it.",
		type: { kind: "duration", from: "1us", to: "1h" },
		defaultText: "the server decides",
	},
	{
		key: "workShape",
		label: "Shape of the CPU time",
		help: "With meanWork: the distribution of the CPU time, as in web-server.",
		type: { kind: "choice", choices: workShapes },
		default: "constant",
	},
] as const satisfies readonly Setting[];

export interface CrowdConfig extends ConfigOf<typeof crowdSettings> {
	/** Undefined: the server decides the CPU time of a request. */
	readonly work: WorkModel | undefined;
}

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readCrowdConfig(given: PlainValue, lab?: LabContext): CrowdConfig {
	const read = readSettings("crowd", crowdSettings, given, lab);
	const { config } = read;
	if (config.burstLengthUs >= config.burstPeriodUs) read.refuse("burstLength", "shorter than burstPeriod");
	const work = readWork(read);
	const arriving = (untilUs: number): number =>
		Math.round((Math.max(0, untilUs - config.startUs) / usPerSecond) * config.ratePerSecond);
	read.remarkUnless(
		"visitors",
		(untilUs) => config.endless || arriving(untilUs) >= config.visitors * almostAll,
		(until, untilUs) =>
			`only about ${formatThousands(arriving(untilUs))} of ${formatThousands(config.visitors)} visitors arrive before the run ends (${until}); for all of them, set a higher rate or run until ${formatDurationUs(config.startUs + Math.ceil(config.visitors / config.ratePerSecond) * usPerSecond)}`,
	);
	return { ...config, paths: config.paths.length === 0 ? [["/", 1]] : config.paths, work };
}

function readWork({ config, has, refuse }: ReadSettings<typeof crowdSettings>): WorkModel | undefined {
	if (config.meanWorkUs !== undefined) return { meanUs: config.meanWorkUs, shape: config.workShape };
	return has("workShape") ? refuse("workShape", "given together with meanWork") : undefined;
}
