/**
 * The `Node` of resources/programs/quorate.d.ts. Arguments are `unknown` here, because programs are not type-checked.
 */
import { findMeasureProblem } from "../../protocol.ts";
import { uptimeMs, wallMs } from "../clock.ts";
import { type Callback, reportError, requireFunction, UsageError } from "../errors.ts";
import { format, inspect } from "../format.ts";
import { emit } from "../host.ts";
import { log } from "../output.ts";
import { random } from "../random.ts";
import { state } from "../state.ts";
import { Timeout, waitFor } from "../timers.ts";
import { toAddress, toBody, toDurationUs, toText } from "./arguments.ts";
import { disk } from "./disk.ts";
import { addHandler, finishStart, Refusal } from "./handlers.ts";
import { show } from "./shown-state.ts";

const defaultTimeoutMs = 1_000;

const toType = (type: unknown): string => toText(type, "the type of a message");

function startTimer(kind: "after" | "every", duration: unknown, action: unknown): { cancel(): void } {
	const timer = new Timeout(
		kind,
		toDurationUs(duration),
		requireFunction(action, `the second argument of node.${kind}`),
	);
	return { cancel: () => void timer.close() };
}

let hasWarnedOfSleep = false;

/** Only a warning, because a program may start a sleep, do something longer, and then await it. */
function sleep(duration: unknown): Promise<void> {
	let isAwaited = false;
	const promise = waitFor<void>(
		(id) => emit(["sleep", id, toDurationUs(duration)]),
		() => {
			if (isAwaited || hasWarnedOfSleep) return;
			hasWarnedOfSleep = true;
			log("warn", [`Nothing waited for node.sleep(${inspect(duration)}). Did you forget await?`]);
		},
	);
	// Both `await` and `then` read a promise's constructor.
	return Object.defineProperty(promise, "constructor", {
		get(): unknown {
			isAwaited = true;
			return Promise;
		},
	});
}

function measure(name: unknown, value: unknown): void {
	const problem = findMeasureProblem(value, () => inspect(value));
	const text = toText(name, "the name of a measure");
	if (problem !== null) throw new UsageError(problem);
	emit(["measure", text, value as number]);
}

function requireJudge(): void {
	if (!state.info.isJudge)
		throw new UsageError("node.judge works only in a program that the lab marks with judge: true");
}

const judge = {
	fail(explanation: unknown): void {
		requireJudge();
		emit(["judgeFail", format(explanation ?? "the judge failed the run")]);
	},
	pass(): void {
		requireJudge();
		emit(["judgePass"]);
	},
};

/** None uses `this`, so programs may destructure them. */
const methods = {
	on: addHandler,
	send: (to: unknown, type: unknown, body?: unknown): void =>
		emit(["send", toAddress(to), toType(type), toBody(body, "body")]),
	call: (to: unknown, type: unknown, body?: unknown, timeout: unknown = defaultTimeoutMs): Promise<unknown> =>
		waitFor((id) => emit(["call", toAddress(to), toType(type), toBody(body, "body"), id, toDurationUs(timeout)])),
	error: (code: unknown, text: unknown): Error => new Refusal(code, text),
	sleep,
	after: (delay: unknown, action: unknown) => startTimer("after", delay, action),
	every: (period: unknown, action: unknown) => startTimer("every", period, action),
	now: wallMs,
	uptime: uptimeMs,
	random,
	log: (...values: unknown[]): void => log("info", values),
	measure,
	show,
};

/** Without these traps, `node.call(...).ok` would be undefined, and `node.disk.get("n") + 1` a text. */
function trapForgottenAwait(): void {
	const refuse = (use: string) => (): never => {
		throw new UsageError(`${use}. Did you forget await?`);
	};
	// biome-ignore-start lint/nursery/noFloatingPromises: these calls return the prototype, not a pending promise
	for (const field of ["ok", "body", "error"])
		Object.defineProperty(Promise.prototype, field, {
			get: refuse(`a promise has no field "${field}"`),
			configurable: true,
		});
	Object.defineProperty(Promise.prototype, Symbol.toPrimitive, {
		value: refuse("a promise is used as a number or a text"),
		configurable: true,
	});
	Object.defineProperty(Promise.prototype, Symbol.iterator, {
		value: refuse("a promise is used as a list"),
		configurable: true,
	});
	// biome-ignore-end lint/nursery/noFloatingPromises: see the start
}

export function startWithNode(main: Callback): void {
	trapForgottenAwait();
	const { id, nodes, config } = state.info;
	const node = { id, peers: nodes.filter((name) => name !== id), nodes, config, disk, judge, ...methods };
	try {
		const result = main(node as never);
		if (result instanceof Promise) result.then(finishStart, (error) => reportError(error, main));
		else finishStart();
	} catch (error) {
		reportError(error, main);
	}
}
