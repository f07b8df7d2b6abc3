/**
 * Converts the validated link, clock and disk settings of a lab file to their plan models, filling in defaults. Pure.
 */
import type { ClockModel, DiskPlan, JitterModel, LinkModel } from "../plan/plan.ts";
import { parseDurationUs } from "../units.ts";
import type { ClockFile, DiskFile, LinkSettingsFile } from "./schema.ts";

type JitterFile = Exclude<LinkSettingsFile["jitter"], undefined>;

function toJitterModel(settings: JitterFile): JitterModel {
	if (typeof settings === "string") {
		const [kind, amount] = settings.split(" ");
		const us = amount === undefined ? 0 : parseDurationUs(amount);
		if (kind === "uniform") return { kind, maxUs: us };
		if (kind === "exponential") return { kind, meanUs: us };
		return { kind: "constant", us };
	}
	if ("constant" in settings) return { kind: "constant", us: settings.constant };
	if ("uniform" in settings) return { kind: "uniform", maxUs: settings.uniform };
	if ("exponential" in settings) return { kind: "exponential", meanUs: settings.exponential };
	if ("normal" in settings)
		return { kind: "normal", meanUs: settings.normal.mean, deviationUs: settings.normal.deviation };
	if ("lognormal" in settings)
		return { kind: "lognormal", medianUs: settings.lognormal.median, sigma: settings.lognormal.sigma };
	return { kind: "empirical", quantilesUs: settings.empirical };
}

const queueBytesDefault = 262_144;

/** Finds a conflict between link properties that are individually valid. */
export function findLinkSettingsConflict(
	settings: LinkSettingsFile,
): { readonly key: keyof LinkSettingsFile; readonly message: string } | undefined {
	if (settings.fifo === true && settings.reorder !== undefined)
		return { key: "fifo", message: "a link cannot have both fifo and reorder" };
	if (settings.jitter !== undefined && typeof settings.jitter === "object" && "empirical" in settings.jitter) {
		const { empirical } = settings.jitter;
		const isAscending = empirical.every((us, index) => index === 0 || us >= (empirical[index - 1] as number));
		if (!isAscending)
			return { key: "jitter", message: "expected the quantiles of an empirical jitter in ascending order" };
	}
	return undefined;
}

/** The model of one link direction; undefined if no latency is given. */
export function toLinkModel(settings: LinkSettingsFile): LinkModel | undefined {
	if (settings.latency === undefined) return undefined;
	return {
		floorUs: settings.latency,
		jitter: toJitterModel(settings.jitter ?? "none"),
		lossRatio: settings.loss ?? 0,
		duplicateRatio: settings.duplicate ?? 0,
		corruptRatio: settings.corrupt ?? 0,
		reorderRatio: settings.reorder?.ratio ?? 0,
		reorderUs: settings.reorder?.by ?? 0,
		fifo: settings.fifo ?? settings.reorder === undefined,
		bitsPerSecond: settings.bandwidth ?? 0,
		queueBytes: settings.queue ?? queueBytesDefault,
	};
}

/** Overrides an existing link model with the properties in `settings`. */
export function overrideLinkModel(base: LinkModel, settings: LinkSettingsFile): LinkModel {
	return {
		floorUs: settings.latency ?? base.floorUs,
		jitter: settings.jitter === undefined ? base.jitter : toJitterModel(settings.jitter),
		lossRatio: settings.loss ?? base.lossRatio,
		duplicateRatio: settings.duplicate ?? base.duplicateRatio,
		corruptRatio: settings.corrupt ?? base.corruptRatio,
		reorderRatio: settings.reorder?.ratio ?? base.reorderRatio,
		reorderUs: settings.reorder?.by ?? base.reorderUs,
		fifo: settings.fifo ?? (settings.reorder === undefined ? base.fifo : false),
		bitsPerSecond: settings.bandwidth ?? base.bitsPerSecond,
		queueBytes: settings.queue ?? base.queueBytes,
	};
}

const clockKinds = ["drift", "swing", "jump", "walk", "strobe"] as const;

/** Returns the clock model, or an error message. */
export function toClockModel(settings: ClockFile | undefined): ClockModel | string {
	const offsetUs = settings?.offset ?? 0;
	if (settings === undefined) return { kind: "perfect", offsetUs };
	const specifiedKinds = clockKinds.filter((kind) => settings[kind] !== undefined);
	if (specifiedKinds.length > 1)
		return `a clock can have only one kind of error; found ${specifiedKinds.join(" and ")}`;
	if (settings.drift !== undefined) return { kind: "linear", offsetUs, driftPpm: settings.drift };
	if (settings.swing !== undefined)
		return { kind: "periodic", offsetUs, amplitudePpm: settings.swing.amplitude, periodUs: settings.swing.period };
	if (settings.jump !== undefined) return { kind: "step", offsetUs, stepUs: settings.jump.by, atUs: settings.jump.at };
	if (settings.walk !== undefined)
		return {
			kind: "randomWalk",
			offsetUs,
			stepPpm: settings.walk.step,
			limitPpm: settings.walk.limit,
			periodUs: settings.walk.every,
		};
	if (settings.strobe !== undefined)
		return { kind: "strobe", offsetUs, amplitudeUs: settings.strobe.amplitude, periodUs: settings.strobe.every };
	return { kind: "perfect", offsetUs };
}

export function toDiskPlan(settings: DiskFile | undefined): DiskPlan {
	return {
		drives: settings?.drives ?? 1,
		capacityBytes: settings?.capacity ?? 67_108_864,
		writeUs: settings?.write ?? 20,
		readUs: settings?.read ?? 100,
		syncUs: settings?.sync ?? 2_000,
		bytesPerSecond: settings?.bandwidth ?? 0,
		readErrorRatio: settings?.readErrors ?? 0,
		tornRatio: settings?.torn ?? 0,
		...(settings?.cacheLoss === undefined ? {} : { cacheLossRatio: settings.cacheLoss }),
		...(settings?.annualFailures === undefined ? {} : { annualFailures: settings.annualFailures }),
		...(settings?.startFailures === undefined ? {} : { startFailureRatio: settings.startFailures }),
	};
}
