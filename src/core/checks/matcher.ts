/** Predicate that selects a check's events from their encoded records. */
export interface Matcher {
	readonly kindId: number;
	/** Called only for events of `kindId`. */
	matches(words: Int32Array, start: number): boolean;
}
