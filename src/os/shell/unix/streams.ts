/** The standard input, output and error of a command. Texts hold any bytes; see common/byte-text.ts. Pure. */
import type { Stream } from "../../../shared/shell/tree.ts";

/** A pipe, a file after `<`, or a here-document. The commands of a loop or a script share it. */
export interface Input {
	/** The part that no command has read yet. */
	rest: string;
	readonly isFile: boolean;
}

/** Collects the text for a pipe, a file or `$(...)`. */
export interface Capture {
	text: string;
}

/** A stream's name stands for the terminal. */
export type Sink = Capture | Stream;

export const isTerminal = (sink: Sink): sink is Stream => typeof sink === "string";

export const nullDevice = "/dev/null";

export interface Streams {
	/** Null: the keyboard. */
	readonly input: Input | null;
	readonly stdout: Sink;
	readonly stderr: Sink;
}

/** Text that a command has written. */
export interface Chunk {
	readonly stream: Stream;
	readonly text: string;
}
