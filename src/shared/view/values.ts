/**
 * Readers for the fields of a value that has no schema: a service's settings in a plan, or a fact that is declared by
 * its type only. A field that is absent or has another type gives the fallback. Pure.
 */
import { getFieldByPath } from "../check/fact-fields.ts";
import type { PlainValue } from "../codec.ts";
import { parseDurationUs, tryParseDurationUs } from "../units.ts";

export function readNumber(value: PlainValue | undefined, name: string, fallback = 0): number {
	const field = getFieldByPath(value ?? null, name);
	return typeof field === "number" && Number.isFinite(field) ? field : fallback;
}

export function readString(value: PlainValue | undefined, name: string, fallback = ""): string {
	const field = getFieldByPath(value ?? null, name);
	return typeof field === "string" ? field : fallback;
}

/** For a field with one name or a list of them. */
export function readNames(value: PlainValue | undefined, name: string, fallback?: string): readonly string[] {
	return [getFieldByPath(value ?? null, name) ?? fallback].flat().filter((item) => typeof item === "string");
}

/** @param fallback as in a lab, such as `500ms` */
export function readDurationUs(value: PlainValue | undefined, name: string, fallback: string): number {
	return tryParseDurationUs(readString(value, name)) ?? parseDurationUs(fallback);
}
