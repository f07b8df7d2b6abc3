/** A private X display with a window manager, so that parallel tests do not compete for the keyboard focus. */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { promisify } from "node:util";

/** Resolves with the first output of a server, which signals that it is ready. */
function whenReady(server: ChildProcess): Promise<string> {
	return new Promise((resolve, reject) => {
		server.stdout?.once("data", (bytes) => resolve(String(bytes).trim()));
		server.once("exit", (code) => reject(new Error(`${server.spawnfile} exited with ${code}`)));
		server.once("error", (cause) => reject(new Error(`Desktop tests need ${server.spawnfile}.`, { cause })));
	});
}

export class Display {
	/** The value for `DISPLAY`. */
	readonly name: string;
	readonly #server: ChildProcess;

	private constructor(name: string, server: ChildProcess) {
		this.name = name;
		this.#server = server;
	}

	/** @param env has the home folder for the window manager's files */
	static async start(env: NodeJS.ProcessEnv): Promise<Display> {
		const args = ["-displayfd", "1", "-nolisten", "tcp", "-noreset", "-screen", "0", "1600x1000x24"];
		const server = spawn("Xvfb", args, { stdio: ["ignore", "pipe", "ignore"] });
		const display = new Display(`:${await whenReady(server)}`, server);
		// The window manager exits with its display.
		const windowManager = spawn("openbox", ["--sm-disable", "--startup", "echo ready"], {
			env: { ...env, DISPLAY: display.name },
			stdio: ["ignore", "pipe", "ignore"],
		});
		try {
			await whenReady(windowManager);
		} catch (error) {
			await display.stop();
			throw error;
		}
		return display;
	}

	async xdotool(args: readonly string[]): Promise<string> {
		const { stdout } = await promisify(execFile)("xdotool", args, { env: { ...process.env, DISPLAY: this.name } });
		return stdout.trim();
	}

	async stop(): Promise<void> {
		if (this.#server.kill()) await once(this.#server, "exit");
	}
}
