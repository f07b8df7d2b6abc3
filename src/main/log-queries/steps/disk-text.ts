/** Describes a finished disk operation as the call that the program made. Pure. */
import type { DecodedEvent } from "../../../shared/events/event-record.ts";
import { decodeOrNull } from "../../../shared/events/preview.ts";
import { programPathPrefix } from "../../../shared/program/disk-path.ts";

/** @returns null for the operations of other services, and for failures of the drive */
export function diskText({ kind, fields, body }: DecodedEvent): string | null {
	if (kind === "diskSynced") return "sync(): earlier writes survive a crash";
	const value = decodeOrNull(body);
	const path: unknown = Array.isArray(value) ? value[0] : value;
	if (typeof path !== "string" || !path.startsWith(programPathPrefix)) return null;
	const key = JSON.stringify(path.slice(programPathPrefix.length));
	if (kind === "diskWritten") return `${fields.operation}(${key}): a crash can undo it until sync()`;
	if (kind === "diskRead") return `get(${key}): found a value`;
	if (fields.reason === "notFound") return `get(${key}): no value`;
	return fields.reason === "corrupt" ? `get(${key}): no value, because it is torn or damaged` : null;
}
