/**
 * The shuffle of `mapreduce`. A mapper's output stays in its machine's memory, in one part for each reducer. A reducer asks
 * the home where the outputs are, and fetches its parts from those machines. If a fetch fails, the home tries it, and
 * only the home's own failure makes mappers run again. So a cut link or an isolated reducer repeats nothing. Pure.
 *
 * @source Dean and Ghemawat, MapReduce (OSDI 2004), sections 3.1 and 3.3
 */

/** `LocateRequest`, from a reducer to its home. */
export const locateMessage = "jobs.locate";
/** `FetchRequest`, to the machine that has the outputs. */
export const fetchMessage = "jobs.fetch";
/** `FetchRequest`, from a reducer to its home, which passes it on. */
export const relayMessage = "jobs.relay";

/** Of one mapper. */
export const mapOutputBytesMax = 4_194_304;

export type LocateRequest = { readonly program: string; readonly maps: readonly number[] };
/** The machine of each mapper, or null while it runs again. The list is null if the program has ended. */
export type LocateReply = readonly (string | null)[] | null;

/** Asks for a piece of the concatenated parts of several mappers. */
export type FetchRequest = LocateRequest & {
	readonly home: string;
	readonly holder: string;
	readonly part: number;
	readonly offset: number;
};
export type FetchReply =
	| { readonly kind: "piece"; readonly bytes: Uint8Array; readonly isLast: boolean }
	| { readonly kind: "lost"; readonly maps: readonly number[] };
