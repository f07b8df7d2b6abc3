/** Compares a deadline with this computer's clock. Lateness in marking never depends on it. */

const minuteMs = 60_000;

/** A deadline of 23:59 lasts until that minute ends. */
export const hasPassed = (deadline: string): boolean => Date.now() >= Date.parse(deadline) + minuteMs;
