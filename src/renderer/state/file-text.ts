/** Reads a file that the user selected or dropped. `File.text()` would garble everything but UTF-8. */
import { type ExpectedFile, type FileKind, recogniseFile, refuseOtherKind } from "../../shared/text/file-kind.ts";
import { checkFileSize, decodeText } from "../../shared/text/text-decoding.ts";

/** Enough for a whole assignment, whose keys an editor may have reordered. */
const recognisedBytesMax = 33_554_432;

export async function readFileKind(file: File): Promise<FileKind | null> {
	return recogniseFile(new Uint8Array(await file.slice(0, recognisedBytesMax).arrayBuffer()));
}

/** @throws QuorateError `lab-invalid` for a Quorate file of another kind */
export async function requireFileKind(file: File, expected: ExpectedFile): Promise<void> {
	refuseOtherKind(await readFileKind(file), { fileName: file.name, expected });
}

/** @throws QuorateError `lab-invalid` */
export async function readFileText(file: File, bytesMax: number, expected: ExpectedFile): Promise<string> {
	await requireFileKind(file, expected);
	return decodeText(await readFileBytes(file, bytesMax), file.name);
}

/** @throws QuorateError `lab-invalid` if the file is too large */
export async function readFileBytes(file: File, bytesMax: number): Promise<Uint8Array> {
	checkFileSize(file.size, { fileName: file.name, bytesMax });
	return new Uint8Array(await file.arrayBuffer());
}
