/** Settings of `web-server`. */

import type { PlainValue } from "../../shared/codec.ts";
import { asMap } from "../../shared/encoding/plain-value.ts";
import { type LabContext, settingsOf } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { webDefaults } from "../common/fact-names.ts";
import { type WorkModel, workShapes } from "../common/http/work.ts";
import { callSettings } from "./call-settings.ts";

export const webServerSettings = [
	{
		key: "meanWork",
		label: "CPU time of a request",
		help: "The mean CPU time of a request that does not name its own.",
		type: { kind: "duration", from: "1us", to: "1h" },
		default: webDefaults.meanWork,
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
		help: "Requests processed at a time; 0: one for each core, or 100 if the server calls others.",
		type: { kind: "integer", from: 0, to: 10_000, unit: "requests" },
		default: 0,
	},
	{
		key: "queueLimit",
		label: "Queue limit",
		help: "Requests that can wait for a worker; others get 503.",
		type: { kind: "integer", from: 0, to: 1_000_000, unit: "requests" },
		default: 1_000,
		isBasic: true,
	},
	{
		key: "healthWork",
		label: "CPU time of a health check",
		help: "The CPU time of a health check.",
		type: { kind: "duration", from: "1us", to: "1s" },
		default: "50us",
	},
	{
		key: "publish",
		label: "Publish the queue",
		help: "Whether the server publishes the fact web.queue after each change.",
		type: { kind: "choice", choices: ["on", "off"] },
		default: "off",
		neverCures: "all",
	},
	{
		key: "publishReplies",
		label: "Publish the remembered replies",
		help: "Whether each request with a call id publishes the fact web.reply.",
		type: { kind: "choice", choices: ["on", "off"] },
		default: "off",
		neverCures: "all",
	},
	...callSettings,
] as const satisfies readonly Setting[];

export interface WebServerConfig extends ConfigOf<typeof webServerSettings> {
	/** CPU time of a request that does not contain its own. */
	readonly work: WorkModel;
	readonly hasDependencies: boolean;
}

const withDependencies = [
	"callTimeout",
	"pool",
	"poolWait",
	"retries",
	"backoff",
	"retryRatio",
	"breaker",
	"healthCheck",
] as const;

function hasOnlyReaders(lab: LabContext): boolean {
	const sendsNoPost = (crowd: PlainValue): boolean => (asMap(crowd).idempotentRatio ?? 1) === 1;
	return settingsOf("crowd", lab)?.every(sendsNoPost) ?? false;
}

/** @throws QuorateError `lab-invalid` with the key and what was expected */
export function readWebServerConfig(given: PlainValue, lab?: LabContext): WebServerConfig {
	const { config, has, refuse } = readSettings("web-server", webServerSettings, given, lab);
	const { calls = [], optionalCalls = [], database, queue } = config;
	const called = [...calls, ...optionalCalls];
	if (new Set(called).size < called.length)
		refuse(has("optionalCalls") ? "optionalCalls" : "calls", "a list of services that are not called already");
	const hasDependencies = called.length > 0 || database !== "none" || queue !== undefined;
	const unused = hasDependencies ? undefined : withDependencies.find(has);
	if (unused !== undefined)
		lab?.remark(unused, `${unused} has no effect, because this server has no calls, database or queue`);
	if (queue !== undefined && lab !== undefined && hasOnlyReaders(lab))
		lab.remark(
			"queue",
			'only a POST appends a message, and no visitor sends one; in the settings of the visitors, lower "Share of GET requests" (idempotentRatio), for example to 95%',
		);
	return { ...config, work: { meanUs: config.meanWorkUs, shape: config.shape }, hasDependencies };
}
