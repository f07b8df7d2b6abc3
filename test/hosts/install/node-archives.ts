/** Stand-ins for the archives of nodejs.org, so that no test downloads a real Node. */
import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createTarball } from "../../support/hosts/tarball.ts";

/** Writes an archive like that of nodejs.org, and its checksum. @returns the archive's path */
export function writeNodeArchive(folder: string, name: string, bytes: Uint8Array): string {
	const checksum = createHash("sha256").update(bytes).digest("hex");
	writeFileSync(join(folder, "SHASUMS256.txt"), `${"0".repeat(64)}  win-x64/node.exe\n${checksum}  ${name}\n`);
	writeFileSync(join(folder, name), bytes);
	return join(folder, name);
}

/** @returns the path of an archive for Linux on x64 that contains the stand-in for Node */
export function writeLinuxNodeArchive(folder: string): string {
	const top = "node-v26.15.0-linux-x64";
	const files = { [`${top}/bin/node`]: `#!/bin/sh\nexec '${process.execPath}' "$@"\n`, [`${top}/LICENSE`]: "licence" };
	return writeNodeArchive(folder, `${top}.tar.gz`, createTarball(files));
}
