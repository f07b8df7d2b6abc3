/** Entry point of a thread that runs WebAssembly programs, one after another. It exits when it has been idle for long. */
import { receiveMessageOnPort, workerData } from "node:worker_threads";
import { assert } from "../../shared/errors.ts";
import {
	channelWords,
	ModuleChannel,
	type ModuleReply,
	type ModuleRequest,
	moduleThreadStates,
} from "./module-channel.ts";
import type { ModuleThreadData } from "./module-client.ts";
import { type ModuleJob, ModuleProcess, type StepResult } from "./wasi/module-process.ts";
import { searchedFramesMax } from "./wasi/stopped-function.ts";

Error.stackTraceLimit = 2 * searchedFramesMax;

const { port, words, idleMsMax } = workerData as ModuleThreadData;
const channel = new ModuleChannel<ModuleReply, ModuleRequest>(
	{ post: (message) => port.postMessage(message), poll: () => receiveMessageOnPort(port) },
	words,
	"replies",
);

/** Unwinds a module whose node has stopped. */
const closed = Symbol("closed");

function exchange(result: StepResult): string {
	channel.send(result);
	const request = channel.receive(Number.POSITIVE_INFINITY);
	if (request?.kind === "close") throw closed;
	assert(request?.kind === "step", "a running module gets steps");
	return request.input;
}

function runJob(job: ModuleJob): void {
	try {
		channel.send(new ModuleProcess(job, exchange).run());
	} catch (error) {
		if (error !== closed) channel.send({ failure: String(error) });
	}
}

/** Returns false if the thread has retired. */
function serveNext(): boolean {
	const request = channel.receive(idleMsMax);
	if (request?.kind === "start") runJob(request.job);
	if (request !== undefined) return true;
	const { idle, retired } = moduleThreadStates;
	return Atomics.compareExchange(words, channelWords.state, idle, retired) !== idle;
}

while (serveNext()) {}
port.close();
