/** A user's program as the lab compiler stores it in the plan. Property names are part of the session format. */

export interface ProgramModule {
	/** Relative to the lab's folder, with forward slashes and no leading `./`: `lib/clock.ts`. */
	readonly path: string;
	/** A CommonJS function body, whose lines correspond to those of the source file, or the source of a Python file. */
	readonly code: string;
	/** The path of the module that each relative specifier resolves to. */
	readonly imports: { readonly [specifier: string]: string };
	/**
	 * Set if the code has a top-level `await`, so that it is the body of an async function. Only the main module can have
	 * one.
	 */
	readonly isAsync?: true;
}

/** A WebAssembly module as its compiler wrote it, in a form that fits into JSON. */
export interface PackedModule {
	/** Of the module's bytes, in hexadecimal. Identifies the module: `data` may differ between compressors. */
	readonly sha256: string;
	/** The module's bytes, deflated and in base64. */
	readonly data: string;
}

export interface Program {
	/** The path of the module that the lab names. */
	readonly entry: string;
	/**
	 * Set if the entry consists of one import. The imported module runs in its place, so it can import from the entry's
	 * whole folder.
	 */
	readonly main?: string;
	/** The entry and its transitive imports, sorted by path. Empty for a WebAssembly program. */
	readonly modules: readonly ProgramModule[];
	/** Set if the entry is a WebAssembly module. */
	readonly wasm?: PackedModule;
	/** Of the release that compiled the plan; the first ones recorded none. It does not affect a run. */
	readonly sandboxVersion?: number;
	/** The names that it may measure. Absent if there are none. */
	readonly measures?: readonly string[];
}

/** The built-in service that runs every program. */
export const programService = "program";

/**
 * False for the services that Quorate itself puts into a plan: that of programs, and the playback of real processes.
 */
export const isOfferedService = (name: string): boolean => name !== programService && name !== "process";

/** The config of `programService` on one node. */
export interface ProgramConfig {
	/** The `entry` of one of the plan's programs. */
	readonly entry: string;
	/** The lab's `config`, which the program reads as `node.config`. */
	readonly config: { readonly [key: string]: unknown };
	/** Only a judge may decide the invariant `program.judge`. */
	readonly isJudge: boolean;
	/** Its reports `leader` and `applied` become facts. Absent otherwise, as in the plans of earlier releases. */
	readonly showsReports?: true;
}
