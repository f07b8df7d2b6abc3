/** Reads the effects of a Python process. A program can write anything in their place. Pure. */
import { fromBase64 } from "../../../../shared/encoding/base64.ts";
import { matchesSchema } from "../../../../shared/encoding/value-schema.ts";
import { type FileCall, fileCall, processEffect, type SystemCall } from "../../../jobs/python/system-calls.ts";
import type { FileRequest } from "./file-calls.ts";
import type { UnsavedWrite } from "./unsaved-writes.ts";

export type Effect =
	| { readonly kind: "stdout"; readonly bytes: Uint8Array }
	| { readonly kind: "stderr"; readonly bytes: Uint8Array }
	| { readonly kind: "fileCall"; readonly request: FileRequest }
	| { readonly kind: "call"; readonly call: Exclude<SystemCall, FileCall> }
	| { readonly kind: "unsaved"; readonly path: string; readonly write: UnsavedWrite }
	| { readonly kind: "result"; readonly text: string }
	| { readonly kind: "exit"; readonly status: number };

/** The runtime refuses to make a larger file. */
const positionMax = 1_638_400;

function toRequest(call: FileCall): FileRequest {
	const path = call[1].toWellFormed();
	if (call.length === 2) return { name: call[0], path };
	if (call[0] === "rename") return { name: call[0], path, to: call[2].toWellFormed() };
	return { name: call[0], path, content: fromBase64(call[2]) };
}

function toEffect(value: unknown): Effect | null {
	if (!matchesSchema(processEffect, value)) return null;
	switch (value[0]) {
		case "stdout":
		case "stderr":
			return { kind: value[0], bytes: fromBase64(value[1]) };
		case "unsaved": {
			const [, path, content, numbers] = value;
			if (numbers?.some((number) => !Number.isInteger(number) || number < 0 || number > positionMax)) return null;
			const place = numbers && { position: numbers[0], size: numbers[1] };
			return { kind: "unsaved", path: path.toWellFormed(), write: { content: fromBase64(content), place } };
		}
		case "result":
			return { kind: "result", text: value[1] };
		case "exit":
			return { kind: "exit", status: value[1] & 0xff };
		case "call": {
			const [, call] = value;
			return matchesSchema(fileCall, call) ? { kind: "fileCall", request: toRequest(call) } : { kind: "call", call };
		}
	}
}

/** @returns null if the line is not JSON, not an effect, or has invalid base64 */
export function readEffect(line: string): Effect | null {
	try {
		return toEffect(JSON.parse(line));
	} catch {
		return null;
	}
}
