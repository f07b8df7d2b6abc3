/** Node's modules and globals that exist in the sandbox, and the refusal of the others. */
import { guestPerformance } from "../clock.ts";
import { SandboxRefusal } from "../errors.ts";
import { format, inspect } from "../format.ts";
import { defineHidden } from "../host.ts";
import { refuseImport } from "../modules.ts";
import { guestConsole } from "../output.ts";
import { state } from "../state.ts";
import { timerFunctions } from "../timers.ts";
import { assertModule, strictAssertModule } from "./assert.ts";
import { bufferGlobals, chunkToText } from "./buffer.ts";
import { cryptoModule, webcrypto } from "./crypto.ts";
import { isDeepStrictEqual } from "./deep-equal.ts";
import { eventsModule } from "./events.ts";
import { pathModule, urlModule } from "./paths.ts";
import { guestProcess } from "./process.ts";
import { readlineModule } from "./readline.ts";
import { stderr, stdout } from "./streams.ts";

const noFiles = "a program in the sandbox cannot use files";
const forbiddenModules: readonly (readonly [names: readonly string[], reason: string])[] = [
	[["net", "http", "https", "http2", "dgram", "dns", "tls"], "a program in the sandbox cannot use the network"],
	[["child_process", "cluster", "worker_threads"], "a program in the sandbox cannot start processes or threads"],
	[["vm", "v8", "module", "inspector", "wasi"], "a program in the sandbox cannot reach the engine that runs it"],
];

/**
 * Calling a function that `members` lacks throws. Importing it does not, because programs import more than they use.
 */
function withRefusals(name: string, members: object, reason = "the sandbox has only a part of Node"): object {
	const module: object = new Proxy(members, {
		get(target, key) {
			if (key in target || typeof key === "symbol" || key === "then") return Reflect.get(target, key);
			// Compiled `import` statements would otherwise copy the members, and so lose the refusals.
			if (key === "__esModule") return true;
			if (key === "default") return module;
			return function refuse(): never {
				throw new SandboxRefusal(`${name}.${key} is not available: ${reason}`);
			};
		},
	});
	return module;
}

function writeSync(fd: unknown, data: unknown): number {
	const stream = fd === 1 || fd === "/dev/stdout" ? stdout : fd === 2 || fd === "/dev/stderr" ? stderr : null;
	if (stream === null)
		throw new SandboxRefusal(`cannot write to ${inspect(fd)}: ${noFiles}. It can write to stdout and stderr`);
	stream.write(data);
	return bufferGlobals.Buffer.byteLength(chunkToText(data));
}

const timerPromises = {
	setTimeout: (delayMs?: unknown, value?: unknown): Promise<unknown> =>
		new Promise((resolve) => timerFunctions.setTimeout(resolve, delayMs, value)),
	setImmediate: (value?: unknown): Promise<unknown> =>
		new Promise((resolve) => timerFunctions.setImmediate(resolve, value)),
	async *setInterval(delayMs?: unknown, value?: unknown): AsyncGenerator<unknown> {
		for (;;) yield await timerPromises.setTimeout(delayMs, value);
	},
};

function promisify(action: (...values: unknown[]) => unknown): unknown {
	if (action === timerFunctions.setTimeout) return timerPromises.setTimeout;
	if (action === timerFunctions.setImmediate) return timerPromises.setImmediate;
	return function (this: unknown, ...values: unknown[]): Promise<unknown> {
		return new Promise((resolve, reject) =>
			action.call(this, ...values, (error: unknown, value: unknown) => (error ? reject(error) : resolve(value))),
		);
	};
}

interface Writable {
	write(text: string): unknown;
}

/** Programs use it to send `log` to stderr. */
function Console(
	first: Writable | { readonly stdout: Writable; readonly stderr?: Writable },
	second?: Writable,
): object {
	const [output, errors = output] = "stdout" in first ? [first.stdout, first.stderr] : [first, second];
	const printTo =
		(stream: Writable) =>
		(...values: unknown[]): unknown =>
			stream.write(`${format(...values)}\n`);
	const [print, printError] = [printTo(output), printTo(errors)];
	return {
		...guestConsole,
		log: print,
		info: print,
		debug: print,
		dir: print,
		table: print,
		warn: printError,
		error: printError,
	};
}

const { Buffer, ...textCoders } = bufferGlobals;
const filePromises = withRefusals("fs/promises", {}, noFiles);

const modules = new Map<string, unknown>(
	Object.entries({
		assert: assertModule,
		"assert/strict": strictAssertModule,
		buffer: { Buffer },
		console: Object.assign(guestConsole, { Console }),
		crypto: withRefusals("crypto", cryptoModule),
		events: eventsModule,
		fs: withRefusals(
			"fs",
			{ writeSync, writeFileSync: writeSync, appendFileSync: writeSync, promises: filePromises },
			noFiles,
		),
		"fs/promises": filePromises,
		os: withRefusals(
			"os",
			{ EOL: "\n", hostname: (): string => state.info.id },
			"a program in the sandbox cannot see the computer",
		),
		path: withRefusals("path", { ...pathModule, posix: pathModule }),
		perf_hooks: { performance: guestPerformance },
		process: guestProcess,
		readline: readlineModule,
		"readline/promises": readlineModule.promises,
		stream: withRefusals("stream", {}),
		timers: { ...timerFunctions, promises: timerPromises },
		"timers/promises": timerPromises,
		url: withRefusals("url", urlModule),
		util: withRefusals("util", { format, inspect, promisify, isDeepStrictEqual, ...textCoders }),
	}),
);

export function loadBuiltin(specifier: string): unknown {
	const name = specifier.replace(/^node:/, "");
	const module = modules.get(name);
	if (module !== undefined) return module;
	const forbidden = forbiddenModules.find(([names]) => names.includes(name.split("/")[0] as string));
	if (forbidden === undefined && name === specifier) refuseImport(specifier);
	throw new SandboxRefusal(`cannot import "${specifier}": ${forbidden?.[1] ?? "the sandbox has only a part of Node"}`);
}

export function installNodeGlobals(): void {
	defineHidden(globalThis, { process: guestProcess, crypto: webcrypto, ...bufferGlobals });
}
