/** The event loop: installs the globals, starts the program and dispatches the service's events. */
import type { GuestEvent, GuestInput, StartInfo } from "../protocol.ts";
import { receiveMessage } from "./api/handlers.ts";
import { startWithNode } from "./api/node.ts";
import { emitShownState } from "./api/shown-state.ts";
import { guestPerformance, installDate } from "./clock.ts";
import { type Callback, errorHooks, reportError, requireFunction, runCallback, SandboxRefusal } from "./errors.ts";
import { defineHidden, emit, host, parse } from "./host.ts";
import { type BuiltinLoader, defineModule, runEntry } from "./modules.ts";
import { guestConsole } from "./output.ts";
import { random, seedRandom } from "./random.ts";
import { state } from "./state.ts";
import { structuredClone } from "./structured-clone.ts";
import { deliverResult, Timeout, timerFunctions } from "./timers.ts";

/** The parts of Node that only some programs need. */
export interface Platform {
	readonly loadBuiltin: BuiltinLoader;
	receiveLine(line: string): void;
	/** Runs the callbacks of `process.nextTick`. */
	runTicks(): void;
}

/** Enough to reach the program's frames below the runtime's. */
const stackFramesMax = 20;

function startProgram(info: StartInfo, { loadBuiltin }: Platform): void {
	state.info = info;
	seedRandom(info.seed);
	const { module, completion } = runEntry(info.entry, loadBuiltin);
	const callDefaultExport = (): void => {
		const exported = module.exports as { readonly default?: unknown } | null | undefined;
		const main = typeof exported === "function" ? exported : exported?.default;
		// A program that already reads stdin is a Maelstrom program, whatever it exports.
		if (state.mode !== null || typeof main !== "function") return;
		state.mode = "api";
		emit(["mode", "api"]);
		startWithNode(main as Callback);
	};
	if (completion instanceof Promise) completion.then(callDefaultExport).catch(reportError);
	else callDefaultExport();
}

function dispatch(event: GuestEvent, platform: Platform): void {
	switch (event[0]) {
		case "message":
			receiveMessage(event[4], { from: event[1], type: event[2], id: event[3] ?? undefined });
			return;
		case "result":
			deliverResult(event[1], event[2]);
			return;
		case "timer":
			Timeout.fire(event[1]);
			return;
		case "stdin":
			platform.receiveLine(event[1]);
			return;
		case "start":
			startProgram(event[1], platform);
			return;
		case "show":
			emitShownState();
			return;
	}
}

function installGlobals(): void {
	installDate();
	Math.random = random;
	Object.assign(Error, { stackTraceLimit: stackFramesMax });
	const resolved = Promise.resolve();
	defineHidden(globalThis, {
		...timerFunctions,
		global: globalThis,
		console: guestConsole,
		performance: guestPerformance,
		structuredClone,
		queueMicrotask(action: unknown): void {
			const callback = requireFunction(action, "the argument of queueMicrotask");
			void resolved.then(() => runCallback(callback));
		},
		fetch(): never {
			throw new SandboxRefusal("fetch is not available: a program in the sandbox cannot use the network");
		},
	});
}

export function installRuntime(platform: Platform): void {
	installGlobals();
	host.define = defineModule;
	host.onCall = (text) => {
		const input = parse(text) as GuestInput;
		state.monoUs = input[0];
		state.wallUs = input[1];
		state.logLinesLeft = input[3] ?? 0;
		try {
			dispatch(input[2], platform);
		} catch (error) {
			if (!errorHooks.onException(error)) reportError(error);
		}
		platform.runTicks();
	};
	host.onRejection = (reason) => {
		if (!errorHooks.onRejection(reason) && !errorHooks.onException(reason)) reportError(reason);
	};
}
