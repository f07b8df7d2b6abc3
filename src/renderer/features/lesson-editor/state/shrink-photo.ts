/** Makes a copy of a camera's photo that is small enough for a lesson. */
import { imageMeta } from "image-meta";
import { pictureLimits } from "../../../../application/lesson/pictures.ts";

/** Larger files are not decoded. */
const sourceLimits = { bytes: 32 * 1_048_576, pixels: 65_000_000 } as const;
const longSidePx = 1_600;
const jpegQuality = 0.75;

/** Returns the file itself unless it is a JPEG over the limits that can be decoded. */
export async function shrinkPhoto(file: Blob): Promise<Blob> {
	if (file.size > sourceLimits.bytes) return file;
	try {
		const { type, width, height } = imageMeta(new Uint8Array(await file.arrayBuffer()));
		const fits = file.size <= pictureLimits.fileBytes && Math.max(width, height) <= pictureLimits.pixels;
		if (type !== "jpg" || fits || width * height > sourceLimits.pixels) return file;
		// Unlike the header, the bitmap has the camera's rotation applied.
		const bitmap = await createImageBitmap(file);
		const scale = Math.min(1, longSidePx / Math.max(width, height));
		const canvas = new OffscreenCanvas(Math.round(bitmap.width * scale), Math.round(bitmap.height * scale));
		const context = canvas.getContext("2d");
		if (context === null) return file;
		context.imageSmoothingQuality = "high";
		context.drawImage(bitmap, 0, 0, canvas.width, canvas.height);
		bitmap.close();
		return await canvas.convertToBlob({ type: "image/jpeg", quality: jpegQuality });
	} catch {
		// The check of the picture then says what is wrong with it.
		return file;
	}
}
