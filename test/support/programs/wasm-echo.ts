/**
 * A Maelstrom echo node as a wasip1 module of under 1 KB. It reads one line at a time with blocking reads, and returns
 * it with `src` and `dest` exchanged, `msg_id` renamed to `in_reply_to`, and `_ok` added to the type. It expects compact
 * JSON, and lines below 16 KB.
 */
import { buildModule, type ModuleSource } from "./wasm-builder.ts";

const addresses = { vector: 0, count: 8, texts: 1_024, input: 16_384, output: 32_768 } as const;
const inputBytesMax = 16_384;
const [readCursor, writeCursor, isInType] = [0, 1, 2];

const replacements = [
	['"src":', '"dest":'],
	['"dest":', '"src":'],
	['"msg_id":', '"in_reply_to":'],
] as const;
const typeKey = '"type":"';
const texts = [...replacements.flat(), typeKey, "_ok", "answered\n"].join("");

/** Pushes the address and the length. */
const text = (part: string): string => `i32.const ${addresses.texts + texts.indexOf(part)} i32.const ${part.length}`;
const advance = (global: number, amount: string): string =>
	`global.get ${global} ${amount} i32.add global.set ${global}`;

/** Calls `fd_read` or `fd_write` with the parameters (descriptor, address, length), and returns the count. */
const transfer = (name: string): string => `
	i32.const ${addresses.vector} local.get 1 i32.store
	i32.const ${addresses.vector} local.get 2 i32.store offset=4
	local.get 0 i32.const ${addresses.vector} i32.const 1 i32.const ${addresses.count} call $${name} drop
	i32.const ${addresses.count} i32.load`;

/** Skips the text (address, length) if the input continues with it. */
const accept = `
	loop
		local.get 0 local.get 2 i32.add i32.load8_u
		global.get ${readCursor} local.get 2 i32.add i32.load8_u
		i32.ne if i32.const 0 return end
		local.get 2 i32.const 1 i32.add local.tee 2 local.get 1 i32.lt_u br_if 0
	end
	${advance(readCursor, "local.get 1")} i32.const 1`;

const emit = `global.get ${writeCursor} local.get 0 local.get 1 memory.copy ${advance(writeCursor, "local.get 1")}`;

const translateNext = `
	${replacements.map(([from, to]) => `${text(from)} call $accept if ${text(to)} call $emit return end`).join("\n")}
	${text(typeKey)} call $accept if ${text(typeKey)} call $emit i32.const 1 global.set ${isInType} return end
	global.get ${readCursor} i32.load8_u i32.const ${'"'.charCodeAt(0)} i32.eq global.get ${isInType} i32.and
	if ${text("_ok")} call $emit i32.const 0 global.set ${isInType} end
	global.get ${readCursor} i32.const 1 call $emit ${advance(readCursor, "i32.const 1")}`;

const serve = `
	loop
		i32.const 0 i32.const ${addresses.input} i32.const ${inputBytesMax} call $read
		local.tee 0 i32.eqz if return end
		call $beforeReply
		i32.const ${addresses.input} global.set ${readCursor}
		i32.const ${addresses.output} global.set ${writeCursor}
		loop
			call $translateNext
			global.get ${readCursor} i32.const ${addresses.input} local.get 0 i32.add i32.lt_u br_if 0
		end
		i32.const 1 i32.const ${addresses.output} global.get ${writeCursor} i32.const ${addresses.output} i32.sub
		call $write drop
		i32.const 2 ${text("answered\n")} call $write drop
		br 0
	end`;

/**
 * It logs `answered` after each reply.
 * @param functions further functions. `beforeReply` runs for each message, and may use the i32 global 3 and the
 * addresses from 64 to 1,023.
 */
export function echoModule(functions: ModuleSource["functions"] = {}): Uint8Array<ArrayBuffer> {
	return buildModule({
		globals: "iiii",
		data: { [addresses.texts]: texts },
		functions: {
			_start: { locals: "i", code: serve },
			read: { type: "iii:i", code: transfer("fd_read") },
			write: { type: "iii:i", code: transfer("fd_write") },
			accept: { type: "ii:i", locals: "i", code: accept },
			emit: { type: "ii:", code: emit },
			translateNext,
			beforeReply: "",
			...functions,
		},
	});
}
