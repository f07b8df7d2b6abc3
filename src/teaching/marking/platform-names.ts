/**
 * Reads the uploader from the names that learning platforms give to downloaded files. Pure.
 *
 *     Ada Lovelace_1234_assignsubmission_file/hand-in.quorate        Moodle, participant 1234
 *     Ada Lovelace_1234_assignsubmission_file_hand-in.quorate        Moodle, all in one folder
 *     Team B_3_assignsubmission_file/hand-in.quorate                 Moodle, group 3
 *     lovelaceada_LATE_1234_5678_hand-in.quorate                     Canvas, user 1234
 *     lovelaceada_1234_text.html                                     Canvas, text entry
 *
 * @source Moodle, mod/assign/classes/downloader.php; Canvas, lib/content_zipper.rb
 */
import type { Uploader } from "./records.ts";

/**
 * The name group is non-greedy: without a folder, the rest is the student's own file name, which could imitate this
 * pattern.
 */
const moodlePathPattern = /^(.{0,200}?)_(\d{1,20})_assignsubmission_[a-z]+(?:_|$)/;
const canvasFilePattern =
	/^(?!(?:LATE_)?anon_)([\p{L}\p{M}\p{N}_]{1,200}?)_(?:LATE_|late_)?(\d{1,20})_(?:\d+_|(?:text|link)\.html$)/u;

/** @param path with `/` between its parts */
export function parseUploader(path: string): Uploader | null {
	const parts = path.normalize("NFC").split("/");
	for (const part of parts) {
		const [, name, id] = moodlePathPattern.exec(part) ?? [];
		if (name !== undefined && id !== undefined) return { platform: "moodle", id, name: name.trim() };
	}
	const [, name, id] = canvasFilePattern.exec(parts.at(-1) ?? "") ?? [];
	return name === undefined || id === undefined ? null : { platform: "canvas", id, name };
}

const canvasSubmissionPattern =
	/^(?:(LATE_)?anon_[A-Za-z0-9]+|[\p{L}\p{M}\p{N}_]{1,200}?_(LATE_|late_)?\d{1,20})_(?:(\d{1,20})_|(?:text|link)\.html$)/u;

/**
 * Reads what Canvas adds to a file's name: whether the submission was late, and the file's id, which grows with each
 * upload. The student chooses the rest of the name and the names in an archive, so these are ignored.
 */
export function parseCanvasSubmission(
	path: string,
	uploader: Uploader | null,
): { readonly isLate: boolean; readonly fileId: string } | null {
	const isNamedByCanvas = (part: string): boolean =>
		uploader === null
			? /^(LATE_)?anon_/.test(part)
			: uploader.platform === "canvas" && parseUploader(part)?.id === uploader.id;
	const match = canvasSubmissionPattern.exec(path.normalize("NFC").split("/").find(isNamedByCanvas) ?? "");
	if (match === null) return null;
	const [, anonymousLate, late, fileId = ""] = match;
	return { isLate: (anonymousLate ?? late) !== undefined, fileId };
}

/**
 * Normalises a name as Moodle does for folder names: removes the characters that Windows forbids, and collapses spaces.
 */
export function sanitiseMoodleName(name: string): string {
	return name
		.normalize("NFC")
		.replaceAll(/[\p{Cc}&<>"`|':\\/?*]/gu, "")
		.replaceAll(/[_\s]+/g, " ")
		.trim();
}
