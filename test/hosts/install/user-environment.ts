/** Runs programs as an end user would, without the environment that npm sets up for this checkout. */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";

/**
 * The user's own npm settings. All other `npm_*` variables describe this checkout and must not leak into other
 * installs.
 */
const userNpmSettings = /^npm_config_(registry|cafile|cache|userconfig|globalconfig)$/i;

export function userEnvironment(): NodeJS.ProcessEnv {
	const path = (process.env.PATH ?? "")
		.split(":")
		.filter((folder) => !folder.includes("node_modules") && !folder.includes("node-gyp-bin"));
	const entries = Object.entries(process.env).filter(
		([name]) =>
			name !== "INIT_CWD" && name !== "NODE_COMPILE_CACHE" && (!/^npm_/i.test(name) || userNpmSettings.test(name)),
	);
	return { ...Object.fromEntries(entries), PATH: path.join(":") };
}

/** @returns stdout; on failure the thrown error has stderr */
export function runAsUser(
	folder: string,
	program: string,
	args: readonly string[],
	env: NodeJS.ProcessEnv = userEnvironment(),
): string {
	return execFileSync(program, args, {
		cwd: folder,
		env,
		encoding: "utf8",
		stdio: ["ignore", "pipe", "pipe"],
		maxBuffer: 64_000_000,
	});
}

export interface ServerProcess {
	readonly address: string;
	readonly child: ChildProcess;
	/** Sends SIGTERM. @returns the exit code */
	stop(): Promise<number | null>;
}

/** Starts a server that prints the window's URL as its first line. */
export async function serveAsUser(
	folder: string,
	program: string,
	args: readonly string[],
	env: NodeJS.ProcessEnv = userEnvironment(),
): Promise<ServerProcess> {
	const child = spawn(program, args, { cwd: folder, env, stdio: ["ignore", "pipe", "pipe"] });
	let errors = "";
	child.stderr.setEncoding("utf8").on("data", (text: string) => {
		errors += text;
	});
	const ended = new Promise<number | null>((resolve) => child.once("close", resolve));
	const address = await new Promise<string>((resolve, reject) => {
		child.stdout.setEncoding("utf8").once("data", (text: string) => resolve(text.split("\n")[0] ?? ""));
		void ended.then((code) => reject(new Error(`ended with ${code}: ${errors}`)));
	});
	return {
		address,
		child,
		stop: () => {
			child.kill("SIGTERM");
			return ended;
		},
	};
}
