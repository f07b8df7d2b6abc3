/**
 * The frames between window and lab service, encoded with the codec on every transport. The receiver validates their
 * payload against the schemas of calls and pushes. All input is untrusted. Pure.
 */

import { decode, encode, type PlainValue } from "../shared/codec.ts";
import { count, type Infer, text, z } from "../shared/encoding/schema.ts";
import { QuorateError } from "../shared/errors.ts";
import { capability } from "./capabilities.ts";
import { labFrameBytesMax, windowFrameBytesMax } from "./limits.ts";
import { errorView } from "./views.ts";

const hostNames = ["electron", "web"] as const;
export type HostName = (typeof hostNames)[number];

const windowFrame = z.discriminatedUnion("kind", [
	/** The first frame of a connection. */
	z.strictObject({ kind: z.literal("hello"), contractVersion: z.int().min(0) }),
	z.strictObject({ kind: z.literal("call"), id: z.int().min(1), call: text(64), request: z.unknown() }),
	/** Cancels a call. A query is dropped; an action may still be carried out. */
	z.strictObject({ kind: z.literal("cancel"), id: z.int().min(1) }),
]);
export type WindowFrame = Infer<typeof windowFrame>;

const welcome = z.strictObject({
	kind: z.literal("welcome"),
	contractVersion: z.int().min(0),
	appVersion: text(64),
	engineVersion: z.int(),
	host: z.enum(hostNames),
	/** The host has a native open dialog. */
	hasOpenDialog: z.boolean(),
	/** The lab service rejects the teacher's tools, which would reveal answers. */
	areAnswersOff: z.boolean().optional(),
	lacks: z.array(capability).optional(),
	/** Number of connected windows. */
	windows: count,
});
export type Welcome = Infer<typeof welcome>;

const labFrame = z.discriminatedUnion("kind", [
	welcome,
	z.strictObject({ kind: z.literal("reply"), id: z.int().min(1), reply: z.unknown() }),
	/** `id` is 0 if the rejected frame had no call id. */
	z.strictObject({ kind: z.literal("refusal"), id: z.int().min(0), error: errorView }),
	z.strictObject({ kind: z.literal("push"), push: text(64), content: z.unknown() }),
]);
export type LabFrame = Infer<typeof labFrame>;

/** Describes the first validation issue without quoting the input. */
export function describeZodError(error: z.ZodError): string {
	const issue = error.issues[0];
	if (issue === undefined) return "it is not what was expected";
	const path = issue.path.slice(0, 8).map((part) => String(part).slice(0, 40));
	return `${path.length > 0 ? `${path.join(".")}: ` : ""}${issue.message.slice(0, 300)}`;
}

/** For a request that breaks its schema, which is often because of what the user has typed. */
export function invalidRequestError(error: z.ZodError): QuorateError {
	const [issue] = error.issues;
	const field = issue?.path.findLast((part) => typeof part === "string") ?? "input";
	// "newText" becomes "new text", and "untilUs" "until".
	const name = field
		.slice(0, 40)
		.replace(/Us$/, "")
		.replace(/(?<=[a-z])[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
	const problem = issue?.message.slice(0, 300);
	return new QuorateError("request-invalid", `Quorate cannot accept the value of “${name}”: ${problem}`, {
		kept: "Nothing was changed.",
		cause: error,
	});
}

function readFrame<Schema extends z.ZodType>(bytes: Uint8Array, schema: Schema, bytesMax: number): z.output<Schema> {
	if (bytes.length > bytesMax)
		throw new QuorateError("request-invalid", `a frame of ${bytes.length} bytes; at most ${bytesMax} are taken`);
	let value: PlainValue;
	try {
		value = decode(bytes);
	} catch {
		throw new QuorateError("request-invalid", "a frame that is no message");
	}
	const parsed = schema.safeParse(value);
	if (parsed.success) return parsed.data;
	throw new QuorateError(
		"request-invalid",
		`a frame that is no message of the contract: ${describeZodError(parsed.error)}`,
	);
}

/** @throws QuorateError `request-invalid` */
export function readWindowFrame(bytes: Uint8Array): WindowFrame {
	return readFrame(bytes, windowFrame, windowFrameBytesMax) as WindowFrame;
}

/** @throws QuorateError `request-invalid` */
export function readLabFrame(bytes: Uint8Array): LabFrame {
	return readFrame(bytes, labFrame, labFrameBytesMax) as LabFrame;
}

export function writeFrame(frame: WindowFrame | LabFrame): Uint8Array {
	return encode(frame as unknown as PlainValue);
}
