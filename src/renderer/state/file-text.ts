/** Reads a text file that the user selected or dropped. `File.text()` would garble everything but UTF-8. */
import { checkFileSize, decodeText } from "../../shared/text/text-decoding.ts";

/** @throws QuorateError `lab-invalid` */
export async function readFileText(file: File, bytesMax: number): Promise<string> {
	return decodeText(await readFileBytes(file, bytesMax), file.name);
}

/** @throws QuorateError `lab-invalid` if the file is too large */
export async function readFileBytes(file: File, bytesMax: number): Promise<Uint8Array> {
	checkFileSize(file.size, { fileName: file.name, bytesMax });
	return new Uint8Array(await file.arrayBuffer());
}
