/** Vite plugin that emits CanvasKit and its licence for the picture thread. Only its full build encodes JPEG. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import type { Plugin } from "vite";
import { licenseListName } from "./third-party-notices.ts";

const read = (path: string): Buffer =>
	readFileSync(join(createRequire(import.meta.url).resolve("canvaskit-wasm"), "../..", path));

/** The package has only Skia's own licence. The others that must accompany a binary are from Debian's packages. */
function describeParts(): string {
	const texts = ["brotli", "harfbuzz", "icu", "libwebp", "wuffs"].map(
		(name) => `${name}\n\n${readFileSync(new URL(`picture-codec-licenses/${name}.txt`, import.meta.url), "utf8")}`,
	);
	const credits = "This software is based in part on the work of the Independent JPEG Group and of the FreeType Team.";
	return ["Includes libjpeg-turbo, libpng, zlib, FreeType and the libraries below.", credits, ...texts].join("\n\n");
}

export function pictureCodec(): Plugin {
	return {
		name: "quorate:picture-codec",
		apply: "build",
		buildStart() {
			const { name, version, license: identifier } = JSON.parse(String(read("package.json")));
			const licenses = JSON.stringify([{ name, version, identifier, text: `${read("LICENSE")}\n${describeParts()}` }]);
			this.emitFile({ type: "asset", fileName: "canvaskit.cjs", source: read("bin/full/canvaskit.js") });
			this.emitFile({ type: "asset", fileName: "canvaskit.wasm", source: read("bin/full/canvaskit.wasm") });
			this.emitFile({ type: "asset", fileName: licenseListName("canvaskit"), source: licenses });
		},
	};
}
