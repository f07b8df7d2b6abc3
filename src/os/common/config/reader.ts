/**
 * Reads a configuration key by key, for services that do not declare `settings`. It keeps services working that were
 * written for a release without declarations; they get no form in the editor. Use `readSettings` instead. Pure; any
 * thread.
 */
import type { PlainValue } from "../../../shared/codec.ts";
import type { LabContext } from "../../../shared/lab/lab-context.ts";
import type { ConfigMap, SettingType, Weights } from "../../../shared/lab/settings.ts";
import { createChecks, parseConfig, type SettingChecks, toConfigMap } from "./read-settings.ts";
import type { SettingRule } from "./setting-value.ts";

export interface NumberBounds {
	readonly from: number;
	readonly to: number;
}

export class ConfigReader {
	readonly has: SettingChecks<string>["has"];
	readonly refuse: SettingChecks<string>["refuse"];
	readonly remarkUnless: SettingChecks<string>["remarkUnless"];
	readonly known: (
		key: string,
		names: readonly string[],
		expected: string,
		known: readonly string[] | undefined,
	) => void;
	readonly #service: string;
	readonly #given: ConfigMap;
	readonly #rules: SettingRule[] = [];
	readonly #lab: LabContext | undefined;

	constructor(service: string, config: PlainValue, lab?: LabContext) {
		this.#service = service;
		this.#given = toConfigMap(service, config);
		this.#lab = lab;
		const checks = createChecks(service, this.#rules, this.#given, lab);
		this.has = checks.has;
		this.refuse = checks.refuse;
		this.remarkUnless = checks.remarkUnless;
		this.known = (key, _names, expected, known) => checks.refuseUnknown(key, expected, known);
	}

	text(key: string, fallback?: string): string {
		return this.#read(key, { kind: "text" }, fallback);
	}

	texts(key: string, fallback?: readonly string[]): readonly string[] {
		return this.#read(key, { kind: "texts" }, fallback);
	}

	node(key: string): string {
		return this.#read(key, { kind: "node" }, undefined);
	}

	nodes(key: string, fallback?: readonly string[]): readonly string[] {
		return this.#read(key, { kind: "nodes" }, fallback);
	}

	servers(key: string, fallback: readonly string[]): readonly string[] {
		return this.#read(key, { kind: "servers" }, fallback);
	}

	weights(key: string): Weights {
		return this.#read(key, { kind: "weights" }, {});
	}

	serverWeights(key: string): Weights {
		return this.#read(key, { kind: "serverWeights" }, {});
	}

	oneOf<Choice extends string>(key: string, choices: readonly Choice[], fallback?: Choice): Choice {
		return this.#read(key, { kind: "choice", choices }, fallback);
	}

	number(key: string, bounds: NumberBounds, fallback?: number): number {
		return this.#read(key, { kind: "number", ...bounds }, fallback);
	}

	integer(key: string, bounds: NumberBounds, fallback?: number): number {
		return this.#read(key, { kind: "integer", ...bounds }, fallback);
	}

	numberOrOff(key: string, bounds: NumberBounds, fallback: number): number | undefined {
		return this.#read(key, { kind: "number", ...bounds, allowsOff: true }, fallback);
	}

	durationUs(key: string, bounds: { readonly from: string; readonly to?: string }, fallback?: string): number {
		return this.#read(key, { kind: "duration", ...bounds }, fallback);
	}

	/** Call it last: refuses keys that no method has read. */
	end(): void {
		parseConfig(this.#service, this.#rules, this.#given);
	}

	#read<Value>(key: string, type: SettingType, fallback: PlainValue | undefined): Value {
		const rule: SettingRule =
			fallback === undefined ? { key, type, isRequired: true } : { key, type, default: fallback };
		this.#rules.push(rule);
		return parseConfig(
			this.#service,
			[rule],
			this.has(key) ? { [key]: this.#given[key] as PlainValue } : {},
			this.#lab,
		)[key] as Value;
	}
}
