/** The global `process`. It describes the simulated node, never the computer. */
import { errorHooks, reportError, UsageError } from "../errors.ts";
import { state } from "../state.ts";
import { EventEmitter } from "./events.ts";
import { nextTick } from "./next-tick.ts";
import { stderr, stdin, stdout } from "./streams.ts";

const nodeVersion = "22.0.0";

function hrtime([seconds, nanoseconds]: readonly [number, number] = [0, 0]): [number, number] {
	const elapsedNs = (state.monoUs - seconds * 1_000_000) * 1_000 - nanoseconds;
	return [Math.floor(elapsedNs / 1e9), elapsedNs % 1e9];
}

function exit(code: unknown = 0): never {
	const error = new UsageError(`the program called process.exit(${code}), but it must run until the end of the test`);
	// Reported at once, because the program may catch what is thrown.
	reportError(error);
	throw error;
}

class Process extends EventEmitter {
	readonly stdin = stdin;
	readonly stdout = stdout;
	readonly stderr = stderr;
	readonly env = {};
	readonly platform = "linux";
	readonly version = `v${nodeVersion}`;
	readonly versions = { node: nodeVersion };
	readonly nextTick = nextTick;
	readonly exit = exit;
	readonly hrtime = Object.assign(hrtime, { bigint: (): bigint => BigInt(state.monoUs) * 1_000n });
	readonly uptime = (): number => state.monoUs / 1_000_000;
	readonly cwd = (): string => "/";
	readonly openStdin = (): typeof stdin => stdin;

	get pid(): number {
		return state.info.pid;
	}

	get argv(): string[] {
		return ["node", `/${state.info.entry}`];
	}
}

export const guestProcess = new Process();

function emitError(name: string, error: unknown): boolean {
	try {
		return guestProcess.emit(name, error);
	} catch (listenerError) {
		reportError(listenerError);
		return true;
	}
}

errorHooks.onException = (error) => emitError("uncaughtException", error);
errorHooks.onRejection = (reason) => emitError("unhandledRejection", reason);
