/**
 * Reads a service's configuration according to the declaration of its settings (src/shared/lab/settings.ts). Rules that
 * involve several keys are the service's own code, written with the functions that `readSettings` returns. Pure; any
 * thread.
 */
import type { PlainValue } from "../../../shared/codec.ts";
import { type LabContext, SettingError, SettingErrors } from "../../../shared/lab/lab-context.ts";
import {
	type ConfigMap,
	isConfigMap,
	type Setting,
	type SettingValues,
	type ValueOfSetting,
} from "../../../shared/lab/settings.ts";
import { closestMatch } from "../../../shared/text/nearest.ts";
import { formatDurationUs } from "../../../shared/units.ts";
import { findUnknownNames, findUnknownNodes } from "./setting-names.ts";
import {
	missingSettingError,
	mustBe,
	parseSettingValue,
	type SettingRule,
	type SettingValue,
	shown,
} from "./setting-value.ts";

export interface SettingChecks<Key extends string> {
	/** Whether the lab sets the key. */
	has(key: Key): boolean;
	/** @param expected completes "KEY must be" */
	refuse(key: Key, expected: string): never;
	/**
	 * Refuses names that no other setting defines.
	 * @param expected such as "a film that the origin has"
	 * @param known undefined if the names are not known
	 */
	refuseUnknown(key: Key, expected: string, known: readonly string[] | undefined): void;
	/** Warns the user before the run if the run is too short for the setting to take full effect. */
	remarkUnless(key: Key, fits: (untilUs: number) => boolean, text: (until: string, untilUs: number) => string): void;
}

interface Switch {
	readonly type: { readonly choices: readonly ["on", "off"] };
	readonly default: "on" | "off";
}

type FieldName<Item extends Setting> = Item["type"]["kind"] extends "duration" ? `${Item["key"]}Us` : Item["key"];

/**
 * The configuration that a declaration (`[...] as const`) describes, with a field for each setting. A duration's field
 * is its key plus the unit (`period` becomes `periodUs`), and a choice of `on` and `off` is a boolean.
 */
export type ConfigOf<Settings extends readonly Setting[]> = {
	readonly [Item in Settings[number] as FieldName<Item>]: Item extends Switch ? boolean : ValueOfSetting<Item>;
};

export interface ReadSettings<Settings extends readonly Setting[]> extends SettingChecks<Settings[number]["key"]> {
	readonly config: ConfigOf<Settings>;
	/** The values under their keys, without the conversions of `config`. For services that define their own type. */
	readonly values: SettingValues<Settings>;
}

/** @throws SettingError unless the configuration is missing (null) or a mapping */
function toConfigMap(service: string, config: PlainValue): ConfigMap {
	if (config === null || config === undefined) return {};
	if (!isConfigMap(config))
		throw new SettingError({
			service,
			path: [],
			reason: `the configuration must be a mapping of keys to values; got ${shown(config)}`,
		});
	return config;
}

/** Null counts as missing. */
function givenValue(given: ConfigMap, key: string): PlainValue | undefined {
	return Object.hasOwn(given, key) ? (given[key] ?? undefined) : undefined;
}

function throwIfAny([first, ...others]: readonly SettingError[]): void {
	if (first !== undefined) throw new SettingErrors(first, others);
}

function unknownKeyError(service: string, key: string, known: readonly string[]): SettingError {
	const near = closestMatch(key, known);
	const advice = near === undefined ? `known keys: ${known.join(", ") || "none"}` : `did you mean ${near}?`;
	return new SettingError({
		service,
		path: [key],
		isKey: true,
		reason: `unknown key ${JSON.stringify(key)}; ${advice}`,
	});
}

/** @throws SettingErrors with every invalid value, unknown node and unknown key */
function parseConfig(
	service: string,
	rules: readonly SettingRule[],
	given: ConfigMap,
	lab?: LabContext,
): { readonly [key: string]: SettingValue } {
	const errors: SettingError[] = [];
	const values: { [key: string]: SettingValue } = {};
	for (const rule of rules) {
		const value = givenValue(given, rule.key) ?? rule.default;
		try {
			values[rule.key] = parseSettingValue(service, rule, value);
			if (lab !== undefined && value !== undefined) errors.push(...findUnknownNodes(service, rule, value, lab));
		} catch (error) {
			if (!(error instanceof SettingError)) throw error;
			errors.push(error);
		}
	}
	const known = rules.map(({ key }) => key);
	for (const key of Object.keys(given)) if (!known.includes(key)) errors.push(unknownKeyError(service, key, known));
	throwIfAny(errors);
	return values;
}

function createChecks(
	service: string,
	rules: readonly SettingRule[],
	given: ConfigMap,
	lab?: LabContext,
): SettingChecks<string> {
	const effectiveValue = (key: string) => givenValue(given, key) ?? rules.find((rule) => rule.key === key)?.default;
	return {
		has: (key) => givenValue(given, key) !== undefined,
		refuse(key, expected) {
			const value = effectiveValue(key);
			if (value === undefined) throw missingSettingError(service, { key, expected });
			throw new SettingError({ service, path: [key], ...mustBe(key, `${expected}; got ${shown(value)}`) });
		},
		refuseUnknown(key, expected, known) {
			const value = effectiveValue(key);
			if (lab !== undefined && known !== undefined && value !== undefined)
				throwIfAny(findUnknownNames(service, { key, expected, known }, value));
		},
		remarkUnless(key, fits, text) {
			if (lab !== undefined && !fits(lab.untilUs)) lab.remark(key, text(formatDurationUs(lab.untilUs), lab.untilUs));
		},
	};
}

/** The run-time counterpart of `ConfigOf`. */
function toField(
	{ key, type, default: usual }: Setting,
	value: SettingValue,
): readonly [string, SettingValue | boolean] {
	if (type.kind === "duration") return [`${key}Us`, value];
	const isSwitch = type.kind === "choice" && type.choices.join() === "on,off" && usual !== undefined;
	return [key, isSwitch ? value === "on" : value];
}

/**
 * @param lab what settings can name; missing when a node starts, because the compiler has checked the names
 * @throws SettingErrors with every invalid value, unknown node and unknown key
 */
export function readSettings<const Settings extends readonly Setting[]>(
	service: string,
	settings: Settings,
	config: PlainValue,
	lab?: LabContext,
): ReadSettings<Settings> {
	const given = toConfigMap(service, config);
	const values = parseConfig(service, settings, given, lab);
	const fields = settings.map((setting) => toField(setting, values[setting.key]));
	return {
		config: Object.fromEntries(fields) as ConfigOf<Settings>,
		values: values as SettingValues<Settings>,
		...createChecks(service, settings, given, lab),
	};
}
