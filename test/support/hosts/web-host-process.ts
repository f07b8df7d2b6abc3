/**
 * Runs the built web host as a child process that tests can kill or limit, and connects clients to it without a
 * browser.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { join } from "node:path";
import { type ClientOptions, WebSocket } from "ws";
import { LabClient } from "../../../src/contract/client.ts";
import { rootDirectory } from "../../architecture/files.ts";

/** Logs in with the single-use URL that the host printed, and connects a client. */
export async function connectClient(address: string): Promise<LabClient> {
	const url = new URL(address);
	const { headers } = await fetch(url, { redirect: "manual" });
	return connectWithCookie(url, String(headers.get("set-cookie")).split(";")[0] ?? "");
}

/** Connects a client with the cookie of an earlier login. */
export async function connectWithCookie(
	url: URL,
	cookie: string,
	{ localAddress }: ClientOptions = {},
): Promise<LabClient> {
	const socket = new WebSocket(`ws://${url.host}/lab`, { headers: { cookie, origin: url.origin }, localAddress });
	await new Promise((resolve, reject) => {
		socket.once("open", resolve);
		socket.once("error", reject);
	});
	const client = new LabClient({
		send: (frame) => socket.send(frame),
		onFrame: (listener) => void socket.on("message", (data: Buffer) => listener(data)),
		onClose: (listener) => void socket.on("close", () => listener("the lab has gone")),
		close: () => socket.terminate(),
	});
	await client.welcome;
	return client;
}

export interface HostProcess {
	readonly client: LabClient;
	readonly child: ChildProcess;
	/** Resolves with the exit code, or null if a signal ended the process. */
	readonly ended: Promise<number | null>;
}

export interface HostOptions {
	readonly library: string;
	/** Shell commands to run before the host starts, such as limits and mounts. */
	readonly setupScript?: string;
	/** A command that wraps the shell, such as `unshare --mount`. */
	readonly wrapper?: readonly string[];
}

const running: ChildProcess[] = [];

/** Starts the built web host and connects a client. */
export async function startHost({ library, setupScript = "", wrapper = [] }: HostOptions): Promise<HostProcess> {
	const { DISPLAY: _, WAYLAND_DISPLAY: __, ...env } = process.env;
	const [program = "", ...args] = [
		...wrapper,
		"bash",
		"-ec",
		`${setupScript}\nexec "$0" "$1"`,
		process.execPath,
		join(rootDirectory, "out/main/web.js"),
	];
	const child = spawn(program, args, {
		env: { ...env, QUORATE_LIBRARY: library },
		stdio: ["ignore", "pipe", "ignore"],
	});
	running.push(child);
	const ended = new Promise<number | null>((resolve) => child.once("exit", resolve));
	const address = new Promise<string>((resolve) =>
		child.stdout?.setEncoding("utf8").once("data", (line: string) => resolve(line.trim())),
	);
	const earlyExit = ended.then((code) =>
		Promise.reject(new Error(`the host exited with ${code} before printing its URL`)),
	);
	earlyExit.catch(() => {}); // The host normally exits long after the race below is settled.
	return { client: await connectClient(await Promise.race([address, earlyExit])), child, ended };
}

/** Kills all hosts that tests have started. */
export function killHosts(): void {
	for (const child of running.splice(0)) child.kill("SIGKILL");
}
