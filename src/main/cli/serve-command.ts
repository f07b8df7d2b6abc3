/** `quorate serve`: runs the web host until Ctrl-C. Thread: main. */
import { type ExitCode, exitCodes } from "./exit-codes.ts";
import { parseExecutorName, parseWholeNumber } from "./run-flags.ts";
import type { Terminal } from "./terminal.ts";

export interface ServeFlags {
	readonly port?: string;
	readonly address?: string;
	readonly library?: string;
	readonly executor?: string;
	/** False with `--no-open`. */
	readonly open: boolean;
}

const portMax = 65_535;

/** @param files sessions to import and open; validated before the server starts */
export async function serveCommand(
	files: readonly string[],
	{ port, address, library, executor, open }: ServeFlags,
	terminal: Terminal,
): Promise<ExitCode> {
	// Imported lazily, so that other commands do not load the server.
	const { serve } = await import("../web/serve.ts");
	const { validateFileArgs } = await import("../lab-service/library/session-files.ts");
	await serve({
		open,
		files: validateFileArgs(files, process.cwd()),
		exitsWithWindow: false,
		print: (line) => terminal.line(line),
		note: (line) => terminal.note(line),
		...(port === undefined ? {} : { port: parseWholeNumber("--port", port, { min: 0, max: portMax }) }),
		...(address === undefined ? {} : { address }),
		...(library === undefined ? {} : { libraryFolder: library }),
		...(executor === undefined ? {} : { executor: parseExecutorName(executor) }),
	});
	return exitCodes.ok;
}
