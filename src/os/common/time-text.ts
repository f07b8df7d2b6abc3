/** Times in the explanations of judges and checkers. Pure. */
import { formatDurationText } from "../../shared/units.ts";

/** A time or duration, rounded to milliseconds: `3.204 s`. */
export const timeText = (us: number): string => formatDurationText(Math.round(us / 1_000) * 1_000);
