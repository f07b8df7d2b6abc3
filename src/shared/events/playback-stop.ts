/**
 * The playback of a real process stops its node where the recording does not apply. Its text tells such a stop from a
 * program error. Pure.
 */

export const playbackStopPattern = /^The recording [^\n]* only quorate test --bin starts one\.$/;

/** @param cause a sentence that begins with "The recording" */
export const playbackStopText = (cause: string): string =>
	`${cause} This node was a real process, and only quorate test --bin starts one.`;
