/**
 * What the scripts need to continue in a suitable Node. Every command loads this module, so it imports the code for
 * downloads only when needed. Keep the syntax readable by old Node versions.
 */
import { spawn } from "node:child_process";
import { constants } from "node:os";
import { delimiter, dirname } from "node:path";
import { exitWithNpm } from "../under-npm.mjs";
import { NodeUnavailableError } from "./errors.mjs";
import { findNodeProblem } from "./requirements.mjs";

/** The CLI's exit code for internal errors. */
const exitInternal = 70;
const exitInterrupted = 130;
/** A shell reports a process that a signal ended as this number plus the signal's. */
const exitSignalBase = 128;
const signals = /** @type {const} */ (["SIGINT", "SIGTERM", "SIGHUP"]);

/** @param {string} text */
function report(text) {
	process.stderr.write(`quorate: ${text}\n`);
}

/**
 * Exits with a message if a Node is needed and cannot be had.
 * @param {string} version of the computer's Node
 * @returns {Promise<string | null>} the path of the pinned Node; null if `version` is suitable
 */
export async function findReplacementNode(version) {
	const problem = findNodeProblem(version);
	// `npm run test:wine` brings an older Node, because the pinned one does not start in Wine.
	if (problem === null || process.env.QUORATE_IS_WINE === "1") return null;
	const { getNode } = await import("./get-node.mjs");
	const interrupted = new AbortController();
	const interrupt = () => interrupted.abort();
	for (const signal of signals) process.on(signal, interrupt);
	exitWithNpm();
	try {
		const program = await getNode({ problem, report, signal: interrupted.signal });
		if (interrupted.signal.aborted) process.exit(exitInterrupted);
		return program;
	} catch (error) {
		if (!(error instanceof NodeUnavailableError)) throw error;
		report(error.message);
		report("With a current Node from https://nodejs.org, Quorate needs no download.");
		return process.exit(interrupted.signal.aborted ? exitInterrupted : exitInternal);
	} finally {
		for (const signal of signals) process.off(signal, interrupt);
	}
}

/**
 * Child processes that look for `node` get the same one.
 * @param {string} program
 */
export function putOnPath(program) {
	// Only `process.env` itself ignores the case of the name, which is `Path` on Windows.
	process.env.PATH = [dirname(program), process.env.PATH].filter(Boolean).join(delimiter);
}

/**
 * Runs a Node in place of this process: with its streams, its signals and its exit code.
 * @param {string} program
 * @param {readonly string[]} args
 * @returns {Promise<never>}
 */
export function continueIn(program, args) {
	const child = spawn(program, args, { stdio: "inherit" });
	for (const signal of signals) {
		// A terminal sends SIGINT to both processes. On Windows the console notifies both of everything, and `kill` would
		// terminate the child before it closes its recordings.
		const isForwarded = signal !== "SIGINT" && process.platform !== "win32";
		process.on(signal, () => {
			if (isForwarded) child.kill(signal);
		});
	}
	// The child only sees this process, and would outlive npm.
	exitWithNpm();
	return new Promise(() => {
		child.once("error", (error) => {
			report(`${program} does not start: ${error.message}`);
			process.exit(exitInternal);
		});
		child.once("exit", (code, signal) => process.exit(signal ? exitSignalBase + constants.signals[signal] : code));
	});
}
