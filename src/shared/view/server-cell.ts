/** View model of one cell in a `ServerGrid`. */
import type { Tone } from "./view.ts";

export interface ServerCell {
	readonly name: string;
	readonly tone: Tone;
	/** Fill level, 0..1. */
	readonly fillRatio: number;
	readonly icon: "down" | "late" | null;
	/** Tooltip and screen reader text. */
	readonly text: string;
}
