/**
 * Serialises any decoded value as JSON. Bytes become `{"$base64": "..."}`, non-finite numbers `{"$number": "NaN"}` and
 * overly nested values `{"$tooDeep": true}`.
 */

import { decode } from "../../../shared/codec.ts";
import type { DecodedEvent } from "../../../shared/events/event-record.ts";
import { readMessageBody } from "../../../shared/events/program-messages.ts";

const depthMax = 64;

function serialiseObject(value: object, depth: number): string {
	if (value instanceof Uint8Array) return `{"$base64":${JSON.stringify(Buffer.from(value).toString("base64"))}}`;
	if (depth >= depthMax) return `{"$tooDeep":true}`;
	if (Array.isArray(value)) return `[${value.map((item) => serialiseValue(item, depth + 1)).join(",")}]`;
	const prototype: unknown = Object.getPrototypeOf(value);
	if (prototype !== Object.prototype && prototype !== null) return `{"$unknown":${JSON.stringify(String(value))}}`;
	const properties = Object.entries(value).map(
		([key, property]) => `${JSON.stringify(key)}:${serialiseValue(property, depth + 1)}`,
	);
	return `{${properties.join(",")}}`;
}

function serialiseValue(value: unknown, depth: number): string {
	if (value === null || value === undefined) return "null";
	if (typeof value === "boolean" || typeof value === "string") return JSON.stringify(value);
	if (typeof value === "number") return Number.isFinite(value) ? JSON.stringify(value) : `{"$number":"${value}"}`;
	return typeof value === "object" ? serialiseObject(value, depth) : `{"$unknown":${JSON.stringify(String(value))}}`;
}

export function valueJson(value: unknown): string {
	return serialiseValue(value, 0);
}

/**
 * @returns the decoded body (the JSON body of a program message), or `{ $undecodable: bytes }` for an invalid encoding
 */
export function bodyValue({ body, messageType }: Pick<DecodedEvent, "body" | "messageType">): unknown {
	if (body.length === 0) return null;
	try {
		const value = decode(body);
		return messageType === undefined ? value : readMessageBody(body);
	} catch {
		return { $undecodable: body.slice() };
	}
}
