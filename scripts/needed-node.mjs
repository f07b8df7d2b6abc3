/**
 * Checks the Node version. If it is unsuitable, re-executes the command with the Node that was installed as a
 * dependency. Import this module first, and keep its syntax readable by old Node versions.
 */
import { spawn } from "node:child_process";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { hasBrokenRemove, hasZstandard, nodePackages, versionsWithZstandard } from "./node-packages.mjs";

/** The CLI's exit code for internal errors. */
const exitInternal = 70;

/** @returns {string | null} path of the packaged Node binary for this platform */
function packagedNode() {
	const name = nodePackages[`${process.platform}-${process.arch}`];
	try {
		const manifest = createRequire(import.meta.url).resolve(`${name}/package.json`);
		return join(dirname(manifest), "bin", process.platform === "win32" ? "node.exe" : "node");
	} catch {
		return null; // unsupported platform, or optional dependencies were omitted
	}
}

/**
 * @param {string} program
 * @returns {Promise<number>} its exit code
 */
function respawnWith(program) {
	const child = spawn(program, process.argv.slice(1), { stdio: "inherit" });
	// A terminal sends SIGINT to both processes; other signals are forwarded. Not on Windows, where the console notifies
	// both and `kill` would terminate the child before it closes its recordings.
	process.on("SIGINT", () => {});
	const forwardSignal =
		process.platform === "win32" ? () => {} : (/** @type {NodeJS.Signals} */ signal) => child.kill(signal);
	for (const signal of /** @type {const} */ (["SIGTERM", "SIGHUP"])) process.on(signal, () => forwardSignal(signal));
	return new Promise((resolve) => {
		child.once("error", (error) => {
			process.stderr.write(`quorate: ${program} does not start: ${error.message}\n`);
			resolve(exitInternal);
		});
		child.once("exit", (code) => resolve(code === null ? exitInternal : code));
	});
}

const isTooOld = !hasZstandard(process.versions.node);
if (isTooOld || hasBrokenRemove(process.versions.node, process.platform)) {
	const program = packagedNode();
	if (program === null) {
		const needed = isTooOld ? versionsWithZstandard : "24.13.1 or a newer LTS version on Windows";
		process.stderr.write(
			`Quorate needs Node ${needed}, and this is ${process.versions.node}. Type npm ci, which installs one, or get it from https://nodejs.org\n`,
		);
		process.exit(exitInternal);
	}
	process.exit(await respawnWith(program));
}
