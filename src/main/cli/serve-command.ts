/** `quorate serve`: runs the web host until Ctrl-C. Thread: main. */
import type { CommandContext } from "./command-context.ts";
import { type ExitCode, exitCodes } from "./exit-codes.ts";
import { parseExecutorName, parseWholeNumber } from "./run-flags.ts";
import type { Terminal } from "./terminal.ts";

interface ServeFlags {
	readonly port?: string;
	readonly address?: string;
	readonly withAnswers?: boolean;
	readonly library?: string;
	readonly executor?: string;
	/** False with `--no-open`. */
	readonly open: boolean;
}

const portMax = 65_535;

export function addServeCommand({ program, terminal, finish }: CommandContext): void {
	program
		.command("serve")
		.argument("[files...]", "files to open, such as sessions, which are copied to the session folder")
		.description("open the window in a browser, and print its address, which works once")
		.option("-p, --port <n>", "port (default: any free port)")
		.option("--address <ip>", "address for other computers, at your own risk (default: 127.0.0.1, this computer only)")
		.option("--with-answers", "give other computers the answers, the tools for teachers and your own lessons too")
		.option("--library <folder>", "folder with your sessions, labs and lessons (default: your library)")
		.option(
			"--executor <name>",
			"for all runs: inline (one thread for all nodes, for slow computers) or threads (one for each node)",
		)
		.option("--no-open", "do not open a browser")
		.addHelpText("after", "\nTo look at a run of quorate test, save it with --save FILE, and name that file here.")
		.action(async (files: readonly string[], flags: ServeFlags) => finish(await serveCommand(files, flags, terminal)));
}

/** @param files the files to open, validated before the server starts */
async function serveCommand(
	files: readonly string[],
	{ port, address, withAnswers = false, library, executor, open }: ServeFlags,
	terminal: Terminal,
): Promise<ExitCode> {
	// Imported lazily, so that other commands do not load the server.
	const { serve } = await import("../server/serve.ts");
	const { validateFileArgs } = await import("../lab-service/library/session-files.ts");
	await serve({
		open,
		withAnswers,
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
