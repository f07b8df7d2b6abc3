/**
 * Hexadecimal trace and span ids. They are derived from node and sequence number instead of being random, so equal runs
 * give equal ids. Messages use a separate id space.
 *
 * @source OpenTelemetry: a trace id has 16 bytes, a span id 8, and neither may be all zero
 */

function hex(value: number, digits: number): string {
	return value.toString(16).padStart(digits, "0");
}

/** Adds 1, because an id must not be zero. */
const nodeHex = (node: number): string => hex((node + 1) >>> 0, 8);
const sequenceHex = (sequence: number): string => hex(sequence >>> 0, 8);

export interface MessageKey {
	readonly from: number;
	readonly sequence: number;
	readonly copy: number;
}

export function traceId(node: number, sequence: number): string {
	return `00000000${nodeHex(node)}00000000${sequenceHex(sequence)}`;
}

export function spanId(node: number, sequence: number): string {
	return nodeHex(node) + sequenceHex(sequence);
}

/** Trace id of a message that is sent outside any trace. */
export function messageTraceId({ from, sequence }: MessageKey): string {
	return `80000000${nodeHex(from)}00000000${sequenceHex(sequence)}`;
}

const copyMask = 0x7fff;

export function messageSpanId({ from, sequence, copy }: MessageKey): string {
	return hex((0x80000000 | ((copy & copyMask) << 16) | ((from + 1) & 0xffff)) >>> 0, 8) + sequenceHex(sequence);
}
