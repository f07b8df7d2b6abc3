/** Fits the path of a file into a width. Pure. */

import { estimateWidth } from "../../text/fonts.ts";
import { shortenToFit } from "../item-sizes.ts";

/** Drops directories from the front, and only then the end of the file's name. */
export function shortenPath(path: string, widthEm: number): string {
	const parts = path.split("/");
	const tails = parts.map((_, index) => (index === 0 ? path : ["…", ...parts.slice(index)].join("/")));
	return tails.find((tail) => estimateWidth(tail, 1) <= widthEm) ?? shortenToFit(parts.at(-1) ?? "", widthEm);
}
