/** What the user of a video player sees at one time. Plain data. */
import { usPerSecond } from "../units.ts";

/** A loaded part of the film that has not been shown yet. */
export interface BufferedPiece {
	readonly durationUs: number;
	/** The region of the server that sent it, or else that server. */
	readonly source: string;
	readonly isNearby: boolean;
}

export interface FilmScreen {
	readonly player: string;
	/** `idle`: no film has begun since the node started. `paused` and `down` are states of the node. */
	readonly phase: "idle" | "starting" | "playing" | "stalled" | "finished" | "failed" | "stopped" | "paused" | "down";
	readonly positionUs: number;
	/** 0 until the player knows it. */
	readonly lengthUs: number;
	/** In playback order, up to the first gap. */
	readonly buffer: readonly BufferedPiece[];
	/** The length of a whole piece; 0 until the first one plays. */
	readonly pieceUs: number;
	readonly bufferUsMax: number;
	/** Includes the present stall. */
	readonly stallCount: number;
	/** How long the present stall has lasted. */
	readonly waitedUs: number;
}

export const bufferedUsOf = ({ buffer }: Pick<FilmScreen, "buffer">): number =>
	buffer.reduce((sum, { durationUs }) => sum + durationUs, 0);

/** "1:05" */
export function formatPosition(us: number): string {
	const wholeSeconds = Math.floor(us / usPerSecond);
	return `${Math.floor(wholeSeconds / 60)}:${String(wholeSeconds % 60).padStart(2, "0")}`;
}
