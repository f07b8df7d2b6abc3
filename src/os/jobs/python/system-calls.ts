/**
 * What a Python process and its home say to each other, in JSON. The runtime in guest/ implements the other side. Bytes
 * are in base64, and paths are absolute and normalised. Pure.
 */
import type { PlainValue } from "../../../shared/codec.ts";
import { is, type SchemaType } from "../../../shared/encoding/value-schema.ts";

/** The most workers of one pool. */
export const workersMax = 400;

/** `blocks` are its own and the file's later ones, in which its last line may end. */
export type MapStage = {
	readonly kind: "map";
	readonly path: string;
	readonly blocks: readonly string[];
	readonly isFirst: boolean;
	readonly partCount: number;
};

/** It reads the part with the number `part` from each of `maps`. */
export type ReduceStage = {
	readonly kind: "reduce";
	readonly pid: number;
	readonly reducer: number;
	readonly part: number;
	readonly maps: readonly number[];
};

/** The first input of a process is `["start", StartInfo]`. */
export type StartInfo = {
	readonly seed: readonly number[];
	readonly pid: number;
	/** `sys.argv`. */
	readonly argv: readonly string[];
	/** The main file as it was when the user typed the line. */
	readonly main: { readonly path: string; readonly content: string };
	/** The names in the main file's directory, which imports search first. A directory's ends with a slash. */
	readonly siblings: readonly string[];
	readonly directory: string;
	/** Which of the standard streams are the terminal. */
	readonly isTerminal: { readonly stdin: boolean; readonly stdout: boolean };
	/** For a task of a pool: the texts that its parent passed to `spawn`. */
	readonly task: { readonly shared: string; readonly payload: string } | null;
	/** For a task of `mapreduce`. Its machine then adds `stdin`, the whole standard input. */
	readonly stage?: MapStage | ReduceStage;
};

export const fileCall = is.union(
	/** Returns `[isDirectory, bytes, modifiedUs]`. The time is on the clock `wallUs`, or 0 for a directory. */
	is.tuple(is.literal("stat"), is.string),
	/** Returns `[name, isDirectory, bytes, modifiedUs]` for each entry, sorted. */
	is.tuple(is.literal("list"), is.string),
	/** Returns the whole content. */
	is.tuple(is.literal("read"), is.string),
	/** Each creates a missing file. `create` fails if the file exists, and `append` never loses a concurrent append. */
	is.tuple(is.literal("write", "create", "append"), is.string, is.string),
	is.tuple(is.literal("remove", "mkdir", "rmdir"), is.string),
	/** Of a file only. Replaces the target. */
	is.tuple(is.literal("rename"), is.string, is.string),
);
export type FileCall = SchemaType<typeof fileCall>;

const systemCall = is.union(
	fileCall,
	/** Returns the next bytes of the standard input, and none at its end. */
	is.tuple(is.literal("stdin")),
	/** Returns the number of cores that tasks can use. */
	is.tuple(is.literal("cores")),
	/** Starts one task for each payload, up to `workersMax`. Returns the first of their consecutive numbers. */
	is.tuple(is.literal("spawn"), is.string, is.list(is.string)),
	/** Waits for news from any task, for at most this many microseconds. Returns all `TaskNews` so far. */
	is.tuple(is.literal("wait"), is.nullable(is.number)),
	/** Ends these tasks. No further news comes from them. */
	is.tuple(is.literal("terminate"), is.list(is.number)),
);
export type SystemCall = SchemaType<typeof systemCall>;

/** The text of a task's effect `result`, or at last its exit status. */
export type TaskNews = readonly [task: number, resultOrStatus: string | number];

export const processEffect = is.union(
	is.tuple(is.literal("stdout", "stderr"), is.string),
	/** The process then reads one `CallReply`. Only a main process can call `spawn`, `wait` and `terminate`. */
	is.tuple(is.literal("call"), systemCall),
	/**
	 * A path, and bytes that its next `write` or `append` will contain, for the case that the process is killed before. The
	 * numbers are their position and the file's size afterwards, unless they are appended.
	 */
	is.tuple(is.literal("unsaved"), is.string, is.string, is.nullable(is.tuple(is.number, is.number))),
	/** From a task of a pool, for its parent. From a task of `mapreduce`, a piece of its traceback. */
	is.tuple(is.literal("result"), is.string),
	/** The last effect. It also ends the tasks of a main process. */
	is.tuple(is.literal("exit"), is.number),
);
export type ProcessEffect = SchemaType<typeof processEffect>;

/** `errno` is a name such as `ENOENT`. `message` replaces the system's text, and explains a limit. */
export type CallReply = readonly ["ok", value: PlainValue] | readonly ["error", errno: string, message: string | null];
