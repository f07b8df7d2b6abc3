/** Vite plugin that emits CanvasKit and its licence for the picture thread. Only its full build encodes JPEG. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import type { Plugin } from "vite";
import { licenseListName } from "./third-party-notices.mjs";

const read = (path: string): Buffer =>
	readFileSync(join(createRequire(import.meta.url).resolve("canvaskit-wasm"), "../..", path));
/** The package has only Skia's own licence. */
const parts = `Includes libjpeg-turbo, libpng, libwebp, Wuffs, zlib, Brotli, FreeType, HarfBuzz and ICU.
This software is based in part on the work of the Independent JPEG Group and of the FreeType Team.`;

export function pictureCodec(): Plugin {
	return {
		name: "quorate:picture-codec",
		apply: "build",
		buildStart() {
			const { name, version, license: identifier } = JSON.parse(String(read("package.json")));
			const licenses = JSON.stringify([{ name, version, identifier, text: `${read("LICENSE")}\n${parts}` }]);
			this.emitFile({ type: "asset", fileName: "canvaskit.cjs", source: read("bin/full/canvaskit.js") });
			this.emitFile({ type: "asset", fileName: "canvaskit.wasm", source: read("bin/full/canvaskit.wasm") });
			this.emitFile({ type: "asset", fileName: licenseListName("canvaskit"), source: licenses });
		},
	};
}
