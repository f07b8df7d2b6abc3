/**
 * Reads a service's configuration from a lab, key by key. Each reading method names what it expects, and `end` refuses all
 * keys that were not read. So the code is always the correct list of keys.
 *
 * A setting that names something in the lab (a node, a role, a key of another service) is read with `node`, `nodes`,
 * `servers`, `serverWeights` or `known`, which check the name when the lab is compiled. `text` is only for free text.
 *
 * Durations are text with a unit ("250ms") or a number of microseconds. Pure; any thread.
 */
import type { PlainValue } from "../../../shared/codec.ts";
import { type LabContext, SettingError } from "../../../shared/lab/lab-context.ts";
import type { Path } from "../../../shared/lab/problems.ts";
import { closestMatch, suggestionHint } from "../../../shared/nearest.ts";
import { globMatches } from "../../../shared/plan-index.ts";
import { tryParseRatio } from "../../../shared/quantities.ts";
import { numberHint } from "../../../shared/typed-text.ts";
import { formatDurationUs, tryParseDurationUs, usMax } from "../../../shared/units.ts";

export interface NumberBounds {
	readonly from: number;
	readonly to: number;
}

/** A value in a message: short, never a whole document. */
function shown(value: PlainValue): string {
	const text = JSON.stringify(value) ?? String(value);
	return text.length > 60 ? `${text.slice(0, 57)}...` : text;
}

function isRecord(value: PlainValue): value is { readonly [key: string]: PlainValue } {
	return typeof value === "object" && value !== null && !Array.isArray(value) && !(value instanceof Uint8Array);
}

/** A percentage is only allowed for numbers up to 1. */
function fromPercent(value: PlainValue, { to }: NumberBounds): PlainValue {
	if (typeof value !== "string" || to > 1 || !value.trimEnd().endsWith("%")) return value;
	return tryParseRatio(value) ?? value;
}

export class ConfigReader {
	readonly #service: string;
	readonly #given: { readonly [key: string]: PlainValue };
	readonly #asked: string[] = [];
	readonly #lab: LabContext | undefined;

	/**
	 * @param lab what settings can name; missing when a node starts, because the compiler has checked the names
	 * @throws SettingError unless the configuration is missing (null) or a mapping
	 */
	constructor(service: string, config: PlainValue, lab?: LabContext) {
		this.#service = service;
		this.#lab = lab;
		if (config !== null && config !== undefined && !isRecord(config)) {
			throw new SettingError(`${service}: the configuration must be a mapping of keys to values; got ${shown(config)}`, []);
		}
		this.#given = config ?? {};
	}

	has(key: string): boolean {
		return Object.hasOwn(this.#given, key) && this.#given[key] !== null;
	}

	text(key: string, fallback?: string): string {
		const value = this.#take(key, fallback, "a text");
		if (typeof value !== "string" || value === "") throw this.#error(key, "a text", value);
		return value;
	}

	/** A text, or a list with at least one. */
	texts(key: string, fallback?: readonly string[]): readonly string[] {
		const expected = "a text or a list of texts";
		const value = this.#take(key, fallback, expected);
		const list = Array.isArray(value) ? (value as readonly PlainValue[]) : [value];
		if (!list.every((item) => typeof item === "string" && item !== "")) throw this.#error(key, expected, value);
		return list as readonly string[];
	}

	/** The name of another node. */
	node(key: string): string {
		const name = this.text(key);
		this.#checkNode([key], name, "the name of another node", this.#others());
		return name;
	}

	/** Names of nodes, including this one. */
	nodes(key: string, fallback?: readonly string[]): readonly string[] {
		const names = this.texts(key, fallback);
		const known = this.#lab?.nodes.map(({ name }) => name);
		for (const [index, name] of names.entries()) this.#checkNode(this.#placeOf(key, index), name, "the name of a node", known);
		return names;
	}

	/** Other nodes by name, by a pattern such as `web-*` or by role, such as `role:web`. */
	servers(key: string, fallback: readonly string[]): readonly string[] {
		const patterns = this.texts(key, fallback);
		for (const [index, pattern] of patterns.entries()) this.#checkServers(this.#placeOf(key, index), pattern);
		return patterns;
	}

	/** Like `weights`, with names of other nodes. */
	serverWeights(key: string): readonly (readonly [name: string, weight: number])[] {
		const weights = this.weights(key);
		for (const [name] of weights) this.#checkNode([key, name], name, "a mapping of names of other nodes to numbers", this.#others(), true);
		return weights;
	}

	/**
	 * Refuses names that no other setting defines.
	 * @param names values of this key, or its keys
	 * @param expected such as `a film of the origin`
	 * @param given the defined names; undefined if they are not known
	 */
	known(key: string, names: readonly string[], expected: string, given: readonly string[] | undefined): void {
		if (this.#lab === undefined || given === undefined) return;
		const value = this.#given[key];
		for (const [index, name] of names.entries())
			this.#checkNode(isRecord(value ?? null) ? [key, name] : this.#placeOf(key, index), name, expected, given, isRecord(value ?? null));
	}

	/** Adds a remark for the user, before the run, if this setting has no full effect in the duration of the run. */
	remarkUnless(key: string, fits: (untilUs: number) => boolean, text: (until: string, untilUs: number) => string): void {
		const lab = this.#lab;
		if (lab !== undefined && !fits(lab.untilUs)) lab.remark(key, text(formatDurationUs(lab.untilUs), lab.untilUs));
	}

	oneOf<Choice extends string>(key: string, choices: readonly Choice[], fallback?: Choice): Choice {
		const expected = `one of ${choices.join(", ")}`;
		const value = this.#take(key, fallback, expected);
		const choice = choices.find((candidate) => candidate === value);
		if (choice !== undefined) return choice;
		const near = typeof value === "string" ? closestMatch(value, choices) : undefined;
		throw this.#error(key, expected, value, near);
	}

	/** A number up to 1 can also be a percentage: `10%` is 0.1. */
	number(key: string, bounds: NumberBounds, fallback?: number): number {
		const expected = `a number from ${bounds.from} to ${bounds.to}`;
		return this.#within(key, fromPercent(this.#take(key, fallback, expected), bounds), bounds, expected);
	}

	integer(key: string, bounds: NumberBounds, fallback?: number): number {
		const expected = `a whole number from ${bounds.from} to ${bounds.to}`;
		const value = this.#within(key, this.#take(key, fallback, expected), bounds, expected);
		if (!Number.isInteger(value)) throw this.#error(key, expected, value);
		return value;
	}

	/** A number within the bounds, or "off", which returns undefined. */
	numberOrOff(key: string, bounds: NumberBounds, fallback: number): number | undefined {
		const expected = `a number from ${bounds.from} to ${bounds.to}, or off`;
		const value = this.#take(key, fallback, expected);
		if (value === "off" || value === false) return undefined;
		return this.#within(key, fromPercent(value, bounds), bounds, expected);
	}

	/** @returns microseconds */
	durationUs(key: string, bounds: { readonly from: string; readonly to?: string }, fallback?: string): number {
		const fromUs = tryParseDurationUs(bounds.from) as number;
		const toUs = bounds.to === undefined ? usMax : (tryParseDurationUs(bounds.to) as number);
		const range = bounds.to === undefined ? `of at least ${bounds.from}` : `from ${bounds.from} to ${bounds.to}`;
		const expected = `a duration ${range}, such as ${fallback ?? "250ms"}`;
		const value = this.#take(key, fallback, expected);
		const us = typeof value === "string" ? tryParseDurationUs(value) : value;
		if (typeof us !== "number" || !Number.isSafeInteger(us) || us < fromUs || us > toUs) throw this.#error(key, expected, value);
		return us;
	}

	/** A mapping of names to positive numbers, sorted by name; if missing, an empty list. */
	weights(key: string): readonly (readonly [name: string, weight: number])[] {
		const expected = "a mapping of names to numbers from 0.001 to 1000000";
		const value = this.#take(key, {}, expected);
		if (!isRecord(value)) throw this.#error(key, expected, value);
		// A saved plan does not keep the order of the lab, and random choices must not depend on it.
		const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
		return entries.map(([name, weight]) => [name, this.#within(`${key}.${name}`, weight, { from: 0.001, to: 1_000_000 }, expected)]);
	}

	/** Call it last: refuses keys that no method has read. */
	end(): void {
		for (const key of Object.keys(this.#given)) {
			if (this.#asked.includes(key)) continue;
			const near = closestMatch(key, this.#asked);
			const isSame = near?.toLowerCase() === key.toLowerCase();
			const advice =
				near === undefined
					? `known keys: ${this.#asked.join(", ") || "none"}`
					: isSame
						? `type ${near}: small and capital letters are not the same`
						: `did you mean ${near}?`;
			throw new SettingError(`${this.#service}: unknown key ${JSON.stringify(key)}; ${advice}`, [key], true);
		}
	}

	/** For rules that involve several keys. */
	refuse(key: string, expected: string): never {
		throw this.#error(key, expected, this.#given[key] ?? null);
	}

	/** A missing key, or null, has its default value; without one it is required. */
	#take(key: string, fallback: PlainValue | undefined, expected: string): PlainValue {
		this.#asked.push(key);
		if (this.has(key)) return this.#given[key] as PlainValue;
		if (fallback === undefined) throw new SettingError(`${this.#service}: ${key} is missing; expected ${expected}`, [key]);
		return fallback;
	}

	#within(key: string, value: PlainValue, bounds: NumberBounds, expected: string): number {
		if (typeof value !== "number" || !(value >= bounds.from && value <= bounds.to)) throw this.#error(key, expected, value);
		return value;
	}

	#others(): readonly string[] | undefined {
		return this.#lab?.nodes.flatMap(({ name }) => (name === this.#lab?.self ? [] : [name]));
	}

	/** A single text is allowed instead of a list. */
	#placeOf(key: string, index: number): Path {
		return Array.isArray(this.#given[key]) ? [key, index] : [key];
	}

	#checkNode(path: Path, name: string, expected: string, known: readonly string[] | undefined, isKey = false): void {
		if (known === undefined || known.includes(name)) return;
		throw new SettingError(`${this.#service}: ${path[0]} must be ${expected}; got ${shown(name)}${suggestionHint(name, known)}`, path, isKey);
	}

	#checkServers(path: Path, pattern: string): void {
		const lab = this.#lab;
		if (lab === undefined) return;
		const others = lab.nodes.filter(({ name }) => name !== lab.self);
		const role = /^role:(.*)$/.exec(pattern)?.[1];
		if (others.some((node) => (role === undefined ? globMatches(pattern, node.name) : node.role === role))) return;
		const known = role === undefined ? others.map(({ name }) => name) : [...new Set(others.map((node) => `role:${node.role}`))];
		const expected = "another node's name, a pattern such as web-* or a role such as role:web";
		throw new SettingError(`${this.#service}: ${path[0]} must be ${expected}; no other node fits ${shown(pattern)}${suggestionHint(pattern, known)}`, path);
	}

	#error(key: string, expected: string, value: PlainValue, near?: string): SettingError {
		const hint = near === undefined ? "" : `; did you mean ${near}?`;
		const got =
			typeof value === "number" && key.length > 0 && expected.includes("duration") && Number.isSafeInteger(value) ? formatDurationUs(value) : shown(value);
		return new SettingError(
			`${this.#service}: ${key} must be ${expected}; got ${got}${hint}${expected.includes("number") ? numberHint(value) : ""}`,
			key.split("."),
		);
	}
}
