/**
 * Converts one value of a service's configuration to its declared type, or says what was expected. Pure; any thread.
 */
import type { PlainValue } from "../../../shared/codec.ts";
import { SettingError, type SettingProblem } from "../../../shared/lab/lab-context.ts";
import type { Path } from "../../../shared/lab/problems.ts";
import { isConfigMap, type Setting, type Weights } from "../../../shared/lab/settings.ts";
import { closestMatch } from "../../../shared/text/nearest.ts";
import { tryParseRatio } from "../../../shared/text/quantities.ts";
import { numberHint, typoHint } from "../../../shared/text/typed-text.ts";
import { formatDurationUs, tryParseDurationUs, usMax } from "../../../shared/units.ts";

/** The part of a declaration that validation needs. */
export type SettingRule = Pick<Setting, "key" | "type" | "default" | "isRequired">;
export type SettingValue = number | string | readonly string[] | Weights | undefined;

const weightRange = { from: 0.001, to: 1_000_000 };

/** A value in a message: short, never a whole document. */
export function shown(value: PlainValue): string {
	const text = JSON.stringify(value) ?? String(value);
	return text.length > 60 ? `${text.slice(0, 57)}...` : text;
}

function describeExpected({ type, default: usual }: SettingRule): string {
	switch (type.kind) {
		case "duration":
			return `a duration ${type.to === undefined ? `of at least ${type.from}` : `from ${type.from} to ${type.to}`}, such as ${usual ?? "250ms"}`;
		case "integer":
			return `a whole number from ${type.from} to ${type.to}`;
		case "number":
			return `a number from ${type.from} to ${type.to}${type.allowsOff === true ? ", or off" : ""}`;
		case "choice":
			return `one of ${type.choices.join(", ")}`;
		case "text":
			return "a text";
		case "node":
			return "the name of another node";
		case "texts":
		case "nodes":
		case "servers":
			return "a text or a list of texts";
		case "weights":
		case "serverWeights":
			return `a mapping of names to numbers from ${weightRange.from} to ${weightRange.to}`;
	}
}

function isWithin(
	value: PlainValue | undefined,
	{ from, to }: { readonly from: number; readonly to: number },
): value is number {
	return typeof value === "number" && value >= from && value <= to;
}

/** @param requirement completes "KEY must be" */
export function mustBe(key: string, requirement: string): Pick<SettingProblem, "reason" | "requirement"> {
	return { reason: `${key} must be ${requirement}`, requirement };
}

export function missingSettingError(
	service: string,
	{ key, expected }: { readonly key: string; readonly expected: string },
): SettingError {
	const reason = `${key} is missing; expected ${expected}`;
	return new SettingError({ service, path: [key], code: "setting-unresolved", reason });
}

function isText(value: PlainValue): value is string {
	return typeof value === "string" && value !== "";
}

/**
 * @param given undefined or null if the lab does not set the key; then the default applies
 * @returns for a duration, microseconds
 * @throws SettingError if the value is invalid, or missing although it is required
 */
export function parseSettingValue(service: string, rule: SettingRule, given: PlainValue | undefined): SettingValue {
	const { key, type } = rule;
	const value = given ?? rule.default;
	if (value === undefined) {
		if (rule.isRequired === true) throw missingSettingError(service, { key, expected: describeExpected(rule) });
		return undefined;
	}
	const refuse = (got: string, path: Path = [key]): never => {
		const { reason, requirement } = mustBe(path.join("."), `${describeExpected(rule)}; got ${got}`);
		// The requirement of one weight is not that of the whole setting.
		throw new SettingError({ service, path, reason, requirement: path.length === 1 ? requirement : undefined });
	};
	const refuseNumber = (got: PlainValue, path?: Path): never =>
		refuse(`${shown(got)}${numberHint(got)}${typeof got === "string" ? typoHint(got) : ""}`, path);
	switch (type.kind) {
		case "duration": {
			const us = typeof value === "string" ? tryParseDurationUs(value) : value;
			const range = {
				from: tryParseDurationUs(type.from) as number,
				to: type.to === undefined ? usMax : (tryParseDurationUs(type.to) as number),
			};
			if (isWithin(us, range) && Number.isSafeInteger(us)) return us;
			if (typeof value === "string") return refuse(`${shown(value)}${typoHint(value)}`);
			return refuse(Number.isSafeInteger(value) ? formatDurationUs(value as number) : shown(value));
		}
		case "integer":
			return isWithin(value, type) && Number.isInteger(value) ? value : refuseNumber(value);
		case "number": {
			if (type.allowsOff === true && (value === "off" || value === false)) return undefined;
			const isPercentage = typeof value === "string" && type.to <= 1 && value.trimEnd().endsWith("%");
			const number = isPercentage ? (tryParseRatio(value) ?? value) : value;
			return isWithin(number, type) ? number : refuseNumber(number);
		}
		case "choice": {
			if (typeof value !== "string") return refuse(shown(value));
			if (type.choices.includes(value)) return value;
			const near = closestMatch(value, type.choices);
			return refuse(`${shown(value)}${near === undefined ? "" : `; did you mean ${near}?`}`);
		}
		case "text":
			return isText(value) ? value : refuse(shown(value));
		case "node": {
			if (!type.allowsMany) return isText(value) ? value : refuse(shown(value));
			const list: readonly PlainValue[] = Array.isArray(value) ? value : [value];
			return list.length > 0 && list.every(isText) ? list : refuse(shown(value));
		}
		case "texts":
		case "nodes":
		case "servers": {
			const list: readonly PlainValue[] = Array.isArray(value) ? value : [value];
			return list.every(isText) ? list : refuse(shown(value));
		}
		case "weights":
		case "serverWeights":
			if (!isConfigMap(value)) return refuse(shown(value));
			// A saved plan does not keep the order of the lab, and random choices must not depend on it.
			return Object.entries(value)
				.sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0))
				.map(
					([name, weight]) =>
						[name, isWithin(weight, weightRange) ? weight : refuseNumber(weight, [key, name])] as const,
				);
	}
}
