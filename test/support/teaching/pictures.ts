/** Pictures as cameras and screens make them, with a place in their metadata. */
import { createRequire } from "node:module";
import { crc32 } from "node:zlib";
import type { CanvasKit } from "canvaskit-wasm";

const skia: CanvasKit = await createRequire(import.meta.url)("canvaskit-wasm/full")();

export const place = "Lecture hall 51.5N";
const colours = { R: [255, 0, 0], G: [0, 255, 0], B: [0, 0, 255], W: [255, 255, 255] } as const;

interface PictureOptions {
	readonly width: number;
	readonly height: number;
	readonly format: "JPEG" | "PNG" | "WEBP";
	/** Makes the file large. */
	readonly noise?: number;
}

/** Its quarters are red, green, blue and transparent, in reading order. */
export function quarters({ width, height, format, noise = 0 }: PictureOptions): Buffer {
	const pixels = new Uint8Array(4 * width * height);
	let random = 1;
	for (let index = 0; index < width * height; index++) {
		const quarter = Number(index % width >= width / 2) + 2 * Number(index >= (width * height) / 2);
		for (let channel = 0; channel < 3; channel++) {
			random = (Math.imul(random, 1_664_525) + 1_013_904_223) >>> 0;
			const offset = ((random >>> 24) * noise) >> 8;
			if (quarter < 3 || format === "JPEG")
				pixels[4 * index + channel] = quarter === channel || quarter === 3 ? 255 - offset : offset;
		}
		pixels[4 * index + 3] = quarter < 3 || format === "JPEG" ? 255 : 0;
	}
	const info = { width, height, colorType: skia.ColorType.RGBA_8888, colorSpace: skia.ColorSpace.SRGB };
	const image = skia.MakeImage({ ...info, alphaType: skia.AlphaType.Unpremul }, pixels, 4 * width)!;
	const bytes = Buffer.from(image.encodeToBytes(skia.ImageFormat[format], 90)!);
	image.delete();
	return bytes;
}

/** The size, and the colour of each quarter on white paper, such as "40×20 RGBW". */
export function describePicture(bytes: Uint8Array): string {
	const image = skia.MakeImageFromEncoded(bytes)!;
	const surface = skia.MakeSurface(2, 2)!;
	const canvas = surface.getCanvas();
	canvas.clear(skia.WHITE);
	canvas.scale(2 / image.width(), 2 / image.height());
	canvas.drawImage(image, 0, 0);
	const pixels = canvas.readPixels(0, 0, surface.imageInfo())!;
	const names = [0, 4, 8, 12].map(
		(at) =>
			Object.entries(colours).find(([, rgb]) =>
				rgb.every((value, index) => Math.abs(value - pixels[at + index]!) < 90),
			)?.[0] ?? "?",
	);
	const description = `${image.width()}×${image.height()} ${names.join("")}`;
	image.delete();
	surface.dispose();
	return description;
}

/** How `quarters` looks with each orientation, from the table in the Exif standard. */
export const uprightQuarters = ["RGBW", "GRWB", "WBGR", "BWRG", "RBGW", "BRWG", "WGBR", "GWRB"];

function sized(length: number, write: "writeUInt32BE" | "writeUInt32LE"): Buffer {
	const bytes = Buffer.alloc(4);
	bytes[write](length);
	return bytes;
}

export function pngChunk(name: string, data: Uint8Array): Buffer {
	const body = Buffer.concat([Buffer.from(name), data]);
	return Buffer.concat([sized(data.length, "writeUInt32BE"), body, sized(crc32(body), "writeUInt32BE")]);
}

export const jpegSegment = (marker: number, data: Uint8Array): Buffer =>
	Buffer.concat([Buffer.of(0xff, marker), sized(data.length + 2, "writeUInt32BE").subarray(2), data]);

/** Adds Exif data and a comment, both with the place. A JPEG also gets it after its end. */
export function withMetadata(picture: Buffer, orientation = 1): Buffer {
	const text = Buffer.from(place);
	const entries = `0200 0f01 0200 01000000 00000000 1201 0300 01000000 0${orientation}000000 00000000`;
	const exif = Buffer.concat([Buffer.from(`49492a00 08000000 ${entries}`.replaceAll(" ", ""), "hex"), text]);
	if (picture[0] === 0xff) {
		const segments = [jpegSegment(0xe1, Buffer.concat([Buffer.from("Exif\0\0"), exif])), jpegSegment(0xfe, text)];
		return Buffer.concat([picture.subarray(0, 2), ...segments, picture.subarray(2), text]);
	}
	if (picture[0] === 0x89)
		return Buffer.concat([
			picture.subarray(0, 33),
			pngChunk("eXIf", exif),
			pngChunk("tEXt", text),
			picture.subarray(33),
		]);
	const webp = Buffer.concat([picture, Buffer.from("EXIF"), sized(exif.length, "writeUInt32LE"), exif]);
	webp.writeUInt32LE(webp.length - 8, 4);
	webp[20]! |= 8;
	return webp;
}
