/**
 * A file in the home library that records which assigned place was last in use. Without it, a drive that is not
 * connected would look like a new one, and a changed setting would leave work behind.
 */
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { makeFolderSync } from "../files/durable-folder.ts";
import { removeSync } from "../files/held-file.ts";
import { readTextFile } from "../files/text-file.ts";

const markerName = "copied-to.txt";
const markerBytesMax = 4_000;
const ownWorkLine = "This folder can have work that is not there.";

export interface LibraryMarker {
	readonly folder: string;
	/** The home library has work that is neither copied nor part of an outage, such as that of a second library. */
	readonly hasOwnWork: boolean;
}

export function readLibraryMarker(home: string): LibraryMarker | undefined {
	const path = join(home, markerName);
	if (!existsSync(path)) return undefined;
	try {
		const text = readTextFile(path, { fileName: path, bytesMax: markerBytesMax });
		const [folder = "", ...rest] = text.trim().split(/\r?\n/);
		return folder === "" ? undefined : { folder, hasOwnWork: rest.length > 0 };
	} catch {
		return undefined; // a damaged marker must not keep Quorate from starting
	}
}

/** @param marker null removes it */
export function writeLibraryMarker(home: string, marker: LibraryMarker | null): void {
	const path = join(home, markerName);
	try {
		if (marker === null) {
			removeSync(path);
			return;
		}
		makeFolderSync(home);
		writeFileSync(path, `${marker.folder}\n${marker.hasOwnWork ? `${ownWorkLine}\n` : ""}`);
	} catch {
		// The home folder can be read-only. The assigned place then still works.
	}
}
