/** The picture intake for files that are picked or dropped, with the browser's canvas as its codec. */

import { QuorateError, required } from "../../shared/errors.ts";
import { type PictureCodec, takePictures } from "../../teaching/lesson/pictures/picture-intake.ts";
import { isPicturePath } from "../../teaching/lesson/pictures/picture-paths.ts";
import { isHeicName, type PictureFiles, sourceLimits } from "../../teaching/lesson/pictures/pictures.ts";

const canvasCodec: PictureCodec = async (bytes, { width, height, matrix, quality }) => {
	const bitmap = await createImageBitmap(new Blob([bytes.slice()])).catch(() => undefined);
	if (bitmap === undefined) return undefined;
	const canvas = new OffscreenCanvas(width, height);
	// This option avoids the graphics card, whose results vary.
	const context = required(canvas.getContext("2d", { willReadFrequently: true }), "a canvas");
	context.fillStyle = quality === undefined ? "transparent" : "white";
	context.fillRect(0, 0, width, height);
	context.imageSmoothingQuality = "high";
	context.setTransform(...matrix);
	context.drawImage(bitmap, 0, 0);
	bitmap.close();
	const copy = await canvas.convertToBlob(quality === undefined ? {} : { type: "image/jpeg", quality });
	return new Uint8Array(await copy.arrayBuffer());
};

export const isPictureFile = ({ name, type }: File): boolean =>
	type.startsWith("image/") || isPicturePath(name) || isHeicName(name);

/**
 * @param others the lesson's other pictures, which shrink if the new ones need their room
 * @throws QuorateError `usage` if a picked file cannot be used
 */
export async function takePickedPictures(
	picked: readonly (readonly [name: string, file: Blob])[],
	others: PictureFiles = {},
): Promise<PictureFiles> {
	const files = { ...others };
	// One byte over the limit is enough to be refused.
	for (const [name, file] of picked)
		files[name] = new Uint8Array(await file.slice(0, sourceLimits.fileBytes + 1).arrayBuffer());
	for (const [name, picture] of Object.entries(await takePictures(files, canvasCodec))) {
		if (typeof picture !== "string") files[name] = picture;
		else if (files[name] !== others[name]) throw new QuorateError("usage", picture);
	}
	return files;
}
