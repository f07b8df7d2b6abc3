/**
 * The attachments among the files of a lab. On disk they are in the lab's folder `attachments`. A lab's text carries
 * them as it carries WebAssembly modules, by hash and in base64, so whatever passes a lab on passes them too. Pure.
 */
import { fromBase64, toBase64 } from "../encoding/base64.ts";
import { QuorateError } from "../errors.ts";
import { detachFiles, type SourceFiles } from "../program/attached-files.ts";
import { mapLabModules } from "../program/module-references.ts";
import type { PackedModule } from "../program/program.ts";
import { attachmentNameOf, isAttachmentPath } from "../program/source-path.ts";
import { parseWasmText, toWasmText } from "../program/wasm-text.ts";

/** Empty data would make an empty file a reference. */
const emptyData = "=";

export const packAttachment = (sha256: string, bytes: Uint8Array): PackedModule => ({
	sha256,
	data: toBase64(bytes) || emptyData,
});

/** The text among a lab's files. */
export const toAttachmentText = (id: string, bytes: Uint8Array): string => toWasmText(packAttachment(id, bytes));

/** Does not check the hash. @throws QuorateError `lab-invalid` */
export function unpackAttachment({ data }: PackedModule): Uint8Array {
	try {
		return fromBase64(data === emptyData ? "" : data);
	} catch (cause) {
		throw new QuorateError("lab-invalid", "An attachment of this lab is damaged", { cause });
	}
}

/** By name. */
export function listAttachmentFiles(files: SourceFiles): ReadonlyMap<string, PackedModule> {
	const attachments = [...files].filter(([path]) => isAttachmentPath(path));
	return new Map(attachments.map(([path, text]) => [attachmentNameOf(path), parseWasmText(text)]));
}

/** Those of a lab's text, as they are among its files. @throws as `detachFiles` */
export const attachmentFilesOf = (labText: string): SourceFiles =>
	new Map([...detachFiles(labText).files].filter(([path]) => isAttachmentPath(path)));

/** Like `mapLabModules`, but only for the attachments. */
export const mapLabAttachments = (labText: string, map: (file: PackedModule) => PackedModule): string =>
	mapLabModules(labText, (file, path) => (isAttachmentPath(path) ? map(file) : file));
