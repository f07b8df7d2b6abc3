/**
 * A WebAssembly module among the files of a lab. Its text is the hash, a colon and the packed data, so whatever passes
 * source files on passes modules too, without unpacking them. Pure.
 */
import type { PackedModule } from "./program.ts";

const hashChars = 64;

export const toWasmText = ({ sha256, data }: PackedModule): string => `${sha256}:${data}`;

/** Checks only the form. `unpackModule` checks the data against the hash. */
export const isWasmText = (text: string): boolean => /^[0-9a-f]{64}:/.test(text);

/** @param text accepted by `isWasmText` */
export const parseWasmText = (text: string): PackedModule => ({
	sha256: text.slice(0, hashChars),
	data: text.slice(hashChars + 1),
});
