/** The anomaly of failed transactions in `quorate test`: its sentences, and the picture of `--picture`. */

import { statSync } from "node:fs";
import { resolve } from "node:path";
import type { AnomalyExcerpt } from "../../../shared/check/anomaly-excerpt.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { translateFileSystemError } from "../../files/file-errors.ts";
import { requireFileType } from "../../files/file-type.ts";
import { requireNoOverwrite } from "../output-file.ts";
import type { Terminal } from "../terminal.ts";
import type { TestFlags } from "./test-flags.ts";

type PictureFlags = Pick<TestFlags, "picture" | "save" | "force">;

/** The dependencies in order, and why they cannot all hold. */
export function anomalySentences({ edges, conclusion }: AnomalyExcerpt): readonly string[] {
	const reasons = edges.map(({ sentence }, index) => (edges.length > 1 ? `${index + 1}. ${sentence}` : sentence));
	return [...reasons, conclusion];
}

/** @throws QuorateError if the path cannot be used, for example because it leads through a file */
function isFolder(path: string): boolean {
	try {
		return statSync(path).isDirectory();
	} catch (error) {
		if ((error as NodeJS.ErrnoException).code === "ENOENT") return false;
		throw translateFileSystemError(error, path) ?? error;
	}
}

/** Refuses before the test, which may be long. @throws QuorateError */
export function requirePicturePath({ picture, save, force = false }: PictureFlags): void {
	if (picture === undefined) return;
	requireFileType(picture, "svg");
	if (save !== undefined && resolve(save) === resolve(picture))
		throw new QuorateError("usage", "--picture and --save need different files");
	if (isFolder(picture)) throw new QuorateError("usage", `--picture needs a file, but ${picture} is a folder`);
	requireNoOverwrite(picture, force);
}

/**
 * @returns the file, or null if none was asked for or there is nothing to draw
 * @throws QuorateError if the path or the disk is the cause
 */
export async function writePicture(
	anomaly: AnomalyExcerpt | null,
	{ picture, force = false }: PictureFlags,
	terminal: Terminal,
): Promise<string | null> {
	if (picture === undefined) return null;
	if (anomaly === null) {
		terminal.note("No picture was written, because the test has no anomaly of transactions to draw.");
		return null;
	}
	const { anomalySvg } = await import("../../../drawing/anomaly-svg.ts");
	requireNoOverwrite(picture, force);
	replaceFileSync(picture, anomalySvg(anomaly), { isPrivate: false });
	return picture;
}
