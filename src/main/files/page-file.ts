/** The one-file page, for the hosts that export it with a run or a course inside. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { assert, QuorateError } from "../../shared/errors.ts";
import { type PagePayload, pageEnd, pagePath, renderDataBlock } from "./page-html.ts";
import { programFolder } from "./program-folder.ts";

/** The page's HTML without a payload, also inside a page that has one. @throws QuorateError `not-here` */
export function readBarePage(): string {
	const path = join(programFolder(), pagePath);
	if (!existsSync(path))
		throw new QuorateError("not-here", `This copy of Quorate has no ${pagePath}`, { advice: "Type: npm run build" });
	return readFileSync(path, "utf8");
}

/** Names and contents are written as base64, so no text of a user can become markup. */
export function addPagePayload(barePage: string, { files, ...header }: PagePayload): string {
	assert(barePage.endsWith(pageEnd), "the page is complete");
	const index = JSON.stringify({ ...header, names: Object.keys(files) });
	const parts = [Buffer.from(index), ...Object.values(files)].map((bytes) => Buffer.from(bytes).toString("base64"));
	return barePage.slice(0, -pageEnd.length) + renderDataBlock("payload", parts.join(" ")) + pageEnd;
}
