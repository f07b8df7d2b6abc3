/** Rasterises an SVG to PNG at print resolution, and copies the SVG's metadata. */

import { required } from "../../../../shared/errors.ts";
import { type ExportMetadata, serialiseMetadataAscii } from "../../../../shared/session/export-metadata.ts";
import { insertTextChunks, type PngText, withResolution } from "./png-text.ts";

/** The width of the text on an A4 page. */
const printWidthMetres = 0.18;
/** That width at 300 dots per inch. */
const printWidthPx = 2_126;
/** A large drawing needs this to keep its text sharp. */
const sharpScale = 2;
/** Largest canvas side that browsers support. */
const sidePxMax = 8_192;
/** Size limit of `files.store`. */
export const storedBytesMax = 4_000_000;

/** The page's content security policy allows data URLs for images. */
export const svgUrl = (svg: string): string => `data:image/svg+xml,${encodeURIComponent(svg)}`;

/** @returns null if the browser cannot render it within the size limit */
export async function svgToPng(
	svg: string,
	{ format }: { readonly format: string },
): Promise<Uint8Array<ArrayBuffer> | null> {
	const image = new Image();
	image.src = svgUrl(svg);
	const [decoding] = await Promise.allSettled([image.decode()]);
	if (decoding.status === "rejected") return null;
	const scaleMax = Math.max(sharpScale, Math.ceil(printWidthPx / image.naturalWidth));
	for (let scale = scaleMax; scale >= 0.5; scale /= 2) {
		const bytes = await rasterise(
			image,
			Math.min(scale, sidePxMax / Math.max(image.naturalWidth, image.naturalHeight)),
		);
		if (bytes === null) continue;
		const png = insertTextChunks(withResolution(bytes, printWidthMetres), extractMetadata(svg, { format }));
		if (png.length <= storedBytesMax) return png;
	}
	return null;
}

/** Extracts the title and the machine-readable metadata. */
function extractMetadata(svg: string, changes: Pick<ExportMetadata, "format">): readonly PngText[] {
	const root = new DOMParser().parseFromString(svg, "image/svg+xml");
	const record = required(root.querySelector("metadata")?.textContent, "the picture's metadata");
	const { quorate } = JSON.parse(record) as { readonly quorate: ExportMetadata };
	return [
		{ keyword: "Title", text: root.querySelector("title")?.textContent ?? "Quorate" },
		{ keyword: "Software", text: "Quorate" },
		{ keyword: "quorate", text: serialiseMetadataAscii({ ...quorate, ...changes }) },
	];
}

async function rasterise(image: HTMLImageElement, scale: number): Promise<Uint8Array | null> {
	const canvas = document.createElement("canvas");
	canvas.width = Math.round(image.naturalWidth * scale);
	canvas.height = Math.round(image.naturalHeight * scale);
	canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
	const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, "image/png"));
	return blob === null ? null : new Uint8Array(await blob.arrayBuffer());
}
