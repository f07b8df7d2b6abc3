/** Settings of `crowd`. */
import type { PlainValue } from "../../shared/codec.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { formatDurationUs, formatThousands, usPerSecond } from "../../shared/units.ts";
import { type ReadSettings, readSettings } from "../common/config/read-settings.ts";
import { type WorkModel, workShapes } from "../common/http/work.ts";
import { type ArrivalModel, arrivalShapes } from "./arrivals.ts";

export interface CrowdConfig {
	/** Node that receives the requests. */
	readonly target: string;
	readonly visitors: number;
	readonly arrivals: ArrivalModel;
	/** Time from the start of the node until the first visitor can arrive. */
	readonly startUs: number;
	/** How long a visitor waits, for each try. */
	readonly timeoutUs: number;
	/** Further tries: after a 503 at the time in Retry-After; after a timeout if the request is idempotent. */
	readonly retries: number;
	/** Relative frequencies; at least one. */
	readonly paths: readonly (readonly [path: string, weight: number])[];
	/** Share of the requests that are GET; the others are POST. */
	readonly idempotentRatio: number;
	/** Undefined: the server decides the CPU time of a request. */
	readonly work: WorkModel | undefined;
}

/** Arrivals are random, so their number can be a little lower. */
const almostAll = 0.9;

export const crowdSettings = [
	{
		key: "target",
		label: "Target",
		help: "The node that receives the requests.",
		type: { kind: "node" },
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
	{
		key: "ratePerSecond",
		label: "Arrivals per second",
		help: "The mean number of arrivals per second, for every shape.",
		type: { kind: "number", from: 0.001, to: 1_000_000 },
		default: 100,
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
		help: "The rate of a burst is this many times the normal one.",
		onlyWith: { key: "shape", choices: ["burst"] },
		type: { kind: "number", from: 1, to: 1_000 },
		default: 5,
	},
	{
		key: "start",
		label: "Start after",
		help: "The time from the start of the node until the first visitor can arrive.",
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
		help: "With meanWork: the distribution of the CPU time. For the shapes see web-server.",
		type: { kind: "choice", choices: workShapes },
		default: "constant",
	},
] as const satisfies readonly Setting[];

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readCrowdConfig(config: PlainValue, lab?: LabContext): CrowdConfig {
	const read = readSettings("crowd", crowdSettings, config, lab);
	const { values } = read;
	const crowd: CrowdConfig = {
		target: values.target,
		visitors: values.visitors,
		arrivals: readArrivals(read),
		startUs: values.start,
		timeoutUs: values.timeout,
		retries: values.retries,
		paths: values.paths.length === 0 ? [["/", 1]] : values.paths,
		idempotentRatio: values.idempotentRatio,
		work: readWork(read),
	};
	const arriving = (untilUs: number): number =>
		Math.round((Math.max(0, untilUs - crowd.startUs) / usPerSecond) * crowd.arrivals.ratePerSecond);
	read.remarkUnless(
		"visitors",
		(untilUs) => arriving(untilUs) >= crowd.visitors * almostAll,
		(until, untilUs) =>
			`only about ${formatThousands(arriving(untilUs))} of ${formatThousands(crowd.visitors)} visitors arrive before the run ends (${until}); for all of them, set a higher rate or run until ${formatDurationUs(crowd.startUs + Math.ceil(crowd.visitors / crowd.arrivals.ratePerSecond) * usPerSecond)}`,
	);
	return crowd;
}

function readArrivals({ values, refuse }: ReadSettings<typeof crowdSettings>): ArrivalModel {
	const arrivals: ArrivalModel = {
		shape: values.shape,
		ratePerSecond: values.ratePerSecond,
		wavePeriodUs: values.wavePeriod,
		waveDepth: values.waveDepth,
		burstPeriodUs: values.burstPeriod,
		burstLengthUs: values.burstLength,
		burstFactor: values.burstFactor,
	};
	if (arrivals.burstLengthUs >= arrivals.burstPeriodUs) refuse("burstLength", "shorter than burstPeriod");
	return arrivals;
}

function readWork({ values, has, refuse }: ReadSettings<typeof crowdSettings>): WorkModel | undefined {
	if (values.meanWork !== undefined) return { meanUs: values.meanWork, shape: values.workShape };
	return has("workShape") ? refuse("workShape", "given together with meanWork") : undefined;
}
