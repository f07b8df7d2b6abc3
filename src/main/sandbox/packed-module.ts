/** Converts between the bytes of a WebAssembly module and the form in which labs and plans carry it. */
import { createHash } from "node:crypto";
import { deflateRawSync, inflateRawSync } from "node:zlib";
import { QuorateError } from "../../shared/errors.ts";
import type { PackedModule } from "../../shared/program/program.ts";
import { wasmBytesMax } from "../../shared/program/source-path.ts";

/** A third of the default level's time, for a tenth more bytes. */
const compressionLevel = 2;

const hashModule = (bytes: Uint8Array): string => createHash("sha256").update(bytes).digest("hex");

export function packModule(bytes: Uint8Array): PackedModule {
	return { sha256: hashModule(bytes), data: deflateRawSync(bytes, { level: compressionLevel }).toString("base64") };
}

function tryInflate(data: string): Uint8Array<ArrayBuffer> | undefined {
	try {
		return inflateRawSync(Buffer.from(data, "base64"), { maxOutputLength: wasmBytesMax });
	} catch {
		return undefined;
	}
}

/**
 * Takes tens of milliseconds for a Go program, so callers cache the result by `sha256`.
 * @throws QuorateError `lab-invalid` if the data is damaged, inflates beyond `wasmBytesMax`, or has another hash
 */
export function unpackModule({ sha256, data }: PackedModule): Uint8Array<ArrayBuffer> {
	const bytes = tryInflate(data);
	if (bytes === undefined || hashModule(bytes) !== sha256)
		throw new QuorateError("lab-invalid", "The WebAssembly module that is stored with this lab is damaged", {
			advice: "Use another copy of the file, or run the .wasm file again.",
		});
	return bytes;
}
