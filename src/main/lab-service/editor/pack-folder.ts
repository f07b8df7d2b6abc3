/** Packs the folder of a lab or lesson for a download. */
import { zipSync } from "fflate/browser";

export interface PackedFile {
	readonly bytes: Uint8Array;
	readonly name: string;
	readonly mediaType: string;
}

/** @param files named by their validated paths inside the folder */
export function packFolder(folder: string, files: readonly Omit<PackedFile, "mediaType">[]): PackedFile {
	const entries = files.map(({ name, bytes }) => [`${folder}/${name}`, bytes]);
	return { bytes: zipSync(Object.fromEntries(entries)), name: `${folder}.zip`, mediaType: "application/zip" };
}
