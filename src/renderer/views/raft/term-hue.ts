/** The colour of a Raft term, in the order of the drawing's log entries (token-marks.ts). */
const hueClasses = ["hue-1", "hue-2", "hue-0", "hue-3"] as const;

export const termHueClass = (term: number): string | undefined => hueClasses[Math.max(0, term - 1) % hueClasses.length];
