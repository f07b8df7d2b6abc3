/** Settings of `web-server`. */
import type { PlainValue } from "../../shared/codec.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { readSettings } from "../common/config/read-settings.ts";
import { type WorkModel, workShapes } from "../common/http/work.ts";

export interface WebServerConfig {
	/** CPU time of a request that does not contain its own. */
	readonly work: WorkModel;
	/** Number of requests processed at a time; 0: one per core. */
	readonly concurrency: number;
	/** Maximum number of waiting requests; further ones get 503. */
	readonly queueLimit: number;
	/** CPU time of a health check. */
	readonly healthWorkUs: number;
}

export const webServerSettings = [
	{
		key: "meanWork",
		label: "CPU time of a request",
		help: "The mean CPU time of a request that does not name its own.",
		type: { kind: "duration", from: "1us", to: "1h" },
		default: "4ms",
		isBasic: true,
	},
	{
		key: "shape",
		label: "Shape of the CPU time",
		help: "The distribution of the CPU time.",
		type: {
			kind: "choice",
			choices: workShapes,
			labels: {
				uniform: "0 to twice the mean",
				exponential: "at most ten times the mean",
				heavy: "90% take half the mean, 10% take eleven times as long as those",
			},
		},
		default: "exponential",
		isBasic: true,
	},
	{
		key: "concurrency",
		label: "Concurrency",
		help: "Requests processed at a time; 0: one for each core.",
		type: { kind: "integer", from: 0, to: 10_000, unit: "requests" },
		default: 0,
	},
	{
		key: "queueLimit",
		label: "Queue limit",
		help: "Requests that can wait for a worker; others are answered with 503 at once.",
		type: { kind: "integer", from: 0, to: 1_000_000, unit: "requests" },
		default: 1_000,
		isBasic: true,
	},
	{
		key: "healthWork",
		label: "CPU time of a health check",
		help: "The CPU time of the answer to a health check.",
		type: { kind: "duration", from: "1us", to: "1s" },
		default: "50us",
	},
] as const satisfies readonly Setting[];

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readWebServerConfig(config: PlainValue): WebServerConfig {
	const { values } = readSettings("web-server", webServerSettings, config);
	return {
		work: { meanUs: values.meanWork, shape: values.shape },
		concurrency: values.concurrency,
		queueLimit: values.queueLimit,
		healthWorkUs: values.healthWork,
	};
}
