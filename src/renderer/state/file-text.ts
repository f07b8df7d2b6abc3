/** Reads a text file that the user selected or dropped. `File.text()` would garble everything but UTF-8. */
import { checkFileSize, decodeText } from "../../shared/text/text-decoding.ts";

/** @throws QuorateError `lab-invalid` */
export async function readFileText(file: File, bytesMax: number): Promise<string> {
	checkFileSize(file.size, { fileName: file.name, bytesMax });
	return decodeText(new Uint8Array(await file.arrayBuffer()), file.name);
}
