/** Entry point of the thread that redraws pictures with Skia's CanvasKit. It answers once, and ends to free its memory. */
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import { workerData } from "node:worker_threads";
import type { CanvasKit } from "canvaskit-wasm";
import { required } from "../../shared/errors.ts";
import { type Drawing, takePictures } from "../../teaching/lesson/pictures/picture-intake.ts";
import { builtFile } from "../threads/thread-entry.ts";
import type { PictureJob } from "./picture-client.ts";

function draw(skia: CanvasKit, bytes: Uint8Array, { width, height, matrix, quality }: Drawing): Uint8Array | undefined {
	const image = skia.MakeImageFromEncoded(bytes);
	if (image === null) return undefined;
	const surface = required(skia.MakeSurface(width, height), "a surface");
	const canvas = surface.getCanvas();
	const [a, b, c, d, e, f] = matrix;
	canvas.clear(quality === undefined ? skia.TRANSPARENT : skia.WHITE);
	canvas.concat([a, c, e, b, d, f, 0, 0, 1]);
	canvas.drawImageOptions(image, 0, 0, skia.FilterMode.Linear, skia.MipmapMode.Linear);
	const copy = surface.makeImageSnapshot();
	const encoded =
		quality === undefined ? copy.encodeToBytes() : copy.encodeToBytes(skia.ImageFormat.JPEG, quality * 100);
	image.delete();
	copy.delete();
	surface.dispose();
	return encoded ?? undefined;
}

const { files, port, done } = workerData as PictureJob;
try {
	const skia: CanvasKit = await createRequire(import.meta.url)(fileURLToPath(builtFile("canvaskit.cjs")))();
	port.postMessage(await takePictures(files, async (bytes, drawing) => draw(skia, bytes, drawing)));
} catch (error) {
	port.postMessage(String(error));
} finally {
	Atomics.store(done, 0, 1);
	Atomics.notify(done, 0);
}
