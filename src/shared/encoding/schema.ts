/**
 * The contract's only import of zod, and its basic schemas. JIT compilation is disabled because the page's Content
 * Security Policy forbids `eval`. Pure.
 */
import { config, z } from "zod";
import { commandCharsMax } from "../text/scanner.ts";
import { usMax } from "../units.ts";
import { issueText } from "./issue-text.ts";

config({ jitless: true, customError: issueText });

export { z };

/** Deeply readonly, except for byte arrays. */
export type Frozen<Value> = Value extends Uint8Array
	? Uint8Array
	: Value extends readonly (infer Item)[]
		? readonly Frozen<Item>[]
		: Value extends object
			? { readonly [Key in keyof Value]: Frozen<Value[Key]> }
			: Value;

/** The readonly type of a schema's output. */
export type Infer<Schema extends z.ZodType> = Frozen<z.output<Schema>>;

/** Simulation time since the start of the run. */
export const timeUs = z.int().min(0).max(usMax);
export const durationUs = z.int().min(0).max(usMax);
/** May be negative: a node's clock reading, or a difference. */
export const signedUs = z.int();
export const index = z.int().min(0).max(usMax);
export const count = z.int().min(0).max(usMax);
export const text = (charsMax: number) => z.string().max(charsMax);
/** A command, with or without its time. */
export const commandText = text(commandCharsMax);
export const list = <Item extends z.ZodType>(item: Item, lengthMax: number) => z.array(item).max(lengthMax);
export const bytes = (lengthMax: number) =>
	z.instanceof(Uint8Array).refine((value) => value.length <= lengthMax, `more than ${lengthMax} bytes`);

/** Opaque ids assigned by the lab service. */
export const runId = z.string().regex(/^r[1-9]\d{0,9}$/);
export const jobId = z.string().regex(/^j[1-9]\d{0,9}$/);
export const uploadId = z.string().regex(/^u[1-9]\d{0,9}$/);
export const ticket = z.string().regex(/^[A-Za-z0-9_-]{16,64}$/);
/**
 * A session's name in the library, without folder or extension. Other programs can rename the file, so this is any
 * name that some file system allows. The library also applies the rules of its own system.
 */
export const sessionId = z.string().regex(/^[^/\0]{1,255}$/);
/** A name that Quorate gives to a session. Rejects names that are special on some file system (`con`, `a.`, `../a`). */
export const portableSessionId = z
	.string()
	.regex(/^[\p{L}\p{N}_][\p{L}\p{M}\p{N} _.,()+@=-]{0,99}$/u)
	.refine(
		(name) => !/[. ]$/.test(name) && !/^(con|prn|aux|nul|com\d|lpt\d)(\..*)?$/i.test(name),
		"is no name for a file",
	);
export const branchNumber = z.int().min(0).max(4_095);
export const nodeIndex = z.int().min(0).max(1_023);
/** Never a path: the page cannot name files, the host opens them. */
export const labId = z.string().regex(/^[a-z0-9][a-z0-9-]{0,62}$/);
export const emptyObject = z.strictObject({});
