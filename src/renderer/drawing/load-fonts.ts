/** Loads the fonts before the first draw, because canvases measure text. */
import { monoFont, sansFont } from "./fonts.ts";

/** Resolves once the fonts have loaded or failed; after a failure the fallback fonts apply. */
export async function loadFonts(): Promise<void> {
	await Promise.allSettled(
		[`400 16px ${sansFont}`, `400 16px ${monoFont}`, `600 16px ${monoFont}`].map((font) => document.fonts.load(font)),
	);
}
