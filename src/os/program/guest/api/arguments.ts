/** Checks the arguments of the API inside the sandbox, so that an error has the line of the mistake. */
import { delayUsMax, type JsonObject, jsonDepthMax, reservedFields } from "../../protocol.ts";
import { UsageError } from "../errors.ts";
import { inspect } from "../format.ts";
import { state } from "../state.ts";
import { delayUsMin } from "../timers.ts";

const usByUnit: { readonly [unit: string]: number } = {
	us: 1,
	ms: 1_000,
	s: 1_000_000,
	min: 60_000_000,
	h: 3_600_000_000,
};
const durationPattern = /^(\d+(?:\.\d+)?) ?(us|ms|s|min|h)$/;
/** Most programs use the same few texts again and again, and regular expressions are slow here. */
const parsedDurations = new Map<unknown, number>();
const parsedDurationsMax = 100;

function parseDurationUs(duration: unknown): number {
	const [, digits, unit = ""] = (typeof duration === "string" && durationPattern.exec(duration)) || [];
	const us = Number(digits) * (usByUnit[unit] ?? Number.NaN);
	if (parsedDurations.size < parsedDurationsMax) parsedDurations.set(duration, us);
	return us;
}

export function toDurationUs(duration: unknown): number {
	const us =
		typeof duration === "number" ? duration * 1_000 : (parsedDurations.get(duration) ?? parseDurationUs(duration));
	if (us >= 0 && us <= delayUsMax) return Math.max(delayUsMin, Math.round(us));
	throw new UsageError(
		`${inspect(duration)} is not a duration. Use milliseconds from 0 up to a year, such as 500, or a text with a unit, such as "500ms" or "2s"`,
	);
}

export function toAddress(to: unknown): string {
	const { addresses } = state.info;
	if (addresses.includes(to as string)) return to as string;
	const advice = Array.isArray(to) ? "Send to one node at a time" : `The nodes are ${addresses.join(", ")}`;
	throw new UsageError(`there is no node called ${inspect(to)}. ${advice}`);
}

export function toText(value: unknown, role: string): string {
	if (typeof value === "string" && value !== "") return value;
	throw new UsageError(`${role} must be a text that is not empty, but it is ${inspect(value)}`);
}

interface Problem {
	/** Such as `.votes[2]`. */
	readonly path: string;
	readonly text: string;
}

const tooDeep: Problem = { path: "", text: `contains itself, or is nested more than ${jsonDepthMax} levels deep` };

/** For objects whose content JSON would silently lose. */
function describeClassProblem(value: object): string | null {
	if (value instanceof Set) return "is a Set, which JSON cannot hold. Use an array: [...set]";
	if (value instanceof Map) return "is a Map, which JSON cannot hold. Use Object.fromEntries(map) or [...map]";
	if (value instanceof Promise) return "is a promise. Did you forget await?";
	if (value instanceof Error)
		return "is an Error, which JSON cannot hold. Use its message, or throw node.error(code, text)";
	return Symbol.iterator in value ? "is an iterable that JSON cannot hold. Use an array: [...values]" : null;
}

function findProblem(value: unknown, depth: number): Problem | null {
	if (typeof value === "number")
		return Number.isFinite(value) ? null : { path: "", text: `is ${value}, which JSON cannot hold` };
	if (typeof value === "string" || typeof value === "boolean" || value === undefined || value === null) return null;
	if (typeof value !== "object") return { path: "", text: `is a ${typeof value}, which JSON cannot hold` };
	if (depth === jsonDepthMax) return tooDeep;
	if (Array.isArray(value)) {
		for (let index = 0; index < value.length; index++) {
			const problem = findProblem(value[index], depth + 1);
			if (problem !== null) return { path: `[${index}]${problem.path}`, text: problem.text };
		}
		return null;
	}
	if (value.constructor !== Object) {
		if ("toJSON" in value) return null;
		const text = describeClassProblem(value);
		if (text !== null) return { path: "", text };
	}
	for (const key of Object.keys(value)) {
		const problem = findProblem((value as JsonObject)[key], depth + 1);
		if (problem !== null) return { path: `.${key}${problem.path}`, text: problem.text };
	}
	return null;
}

/** @param role names the value in an error, such as `body` */
export function requireJson(value: unknown, role: string): void {
	const problem = findProblem(value, 0);
	if (problem !== null)
		throw new UsageError(`${role}${problem.text === tooDeep.text ? "" : problem.path} ${problem.text}`);
}

export function toBody(body: unknown, role: "body" | "reply"): JsonObject {
	if (body === undefined) return {};
	requireJson(body, role);
	if (typeof body !== "object" || body === null || Array.isArray(body) || "toJSON" in body)
		throw new UsageError(
			`a ${role} must be an object with named fields, such as { value: 1 }, but it is ${inspect(body)}`,
		);
	for (const field of reservedFields)
		if (field in body)
			throw new UsageError(
				`a ${role} cannot have a field called "${field}", because Quorate sets it. Leave it out or rename it`,
			);
	return body as JsonObject;
}
