/**
 * Cooperative scheduler for a reader's requests, independent of threads and logs.
 *
 * Log queries are interleaved: each runs until its next yield, and a new one waits for at most one such step. Other
 * requests may change files, so they wait for all running queries and then run exclusively. Queries that overtake a
 * waiting exclusive request run without interleaving, so that it does not starve. A cancelled request is dropped from
 * the queue or stopped at its next yield. A background query is resumed only while no other one runs.
 */
import { cancelledError, type WorkerRequest } from "../threads/worker-protocol.ts";

export interface RequestSchedulerDependencies {
	/**
	 * Never rejects.
	 * @param yieldControl to call wherever the work can be interrupted; throws QuorateError `cancelled` after
	 * cancellation
	 */
	handle(request: WorkerRequest, yieldControl: () => Promise<void>): Promise<void>;
	/** Called for a request that was cancelled before it started. */
	drop(request: WorkerRequest): void;
	/** Yields to the event loop, so that new requests and cancellations arrive. */
	pollMessages(): Promise<void>;
}

/** Whether the request may run while others are in progress. */
function canInterleave({ name }: WorkerRequest): boolean {
	return name.startsWith("log.") || name === "shownRun";
}

/** These need a rerun of the whole branch, and no user waits for them. */
const isBackground = ({ request, isCancelled }: RunningRequest): boolean =>
	(request.name === "log.timers" || request.name === "log.trail") && !isCancelled;

/** A started request. */
class RunningRequest {
	readonly request: WorkerRequest;
	/** The request overtook a waiting exclusive request, so it runs without interleaving. */
	readonly isUninterrupted: boolean;
	isCancelled = false;
	isDone = false;
	#isStarted = false;
	#resume: () => void = () => {};
	#yielded = Promise.withResolvers<void>();

	constructor(request: WorkerRequest, isUninterrupted: boolean) {
		this.request = request;
		this.isUninterrupted = isUninterrupted;
	}

	/** Runs the request until its next yield or its end. */
	async step(handle: (running: RunningRequest) => Promise<void>): Promise<void> {
		this.#yielded = Promise.withResolvers();
		if (this.#isStarted) this.#resume();
		else {
			this.#isStarted = true;
			void handle(this).then(() => {
				this.isDone = true;
				this.#yielded.resolve();
			});
		}
		await this.#yielded.promise;
	}

	async suspend(): Promise<void> {
		const { promise, resolve } = Promise.withResolvers<void>();
		this.#resume = resolve;
		this.#yielded.resolve();
		await promise;
	}
}

export class RequestScheduler {
	readonly #dependencies: RequestSchedulerDependencies;
	readonly #queue: WorkerRequest[] = [];
	/** Least recently run first. */
	#running: RunningRequest[] = [];
	#isBusy = false;
	/** Whether the last step started a new request. */
	#didStartRequest = false;

	constructor(dependencies: RequestSchedulerDependencies) {
		this.#dependencies = dependencies;
	}

	enqueue(request: WorkerRequest): void {
		this.#queue.push(request);
		if (!this.#isBusy) void this.#runLoop();
	}

	/** Has no effect on a finished request. */
	cancel(id: number): void {
		const index = this.#queue.findIndex((request) => request.id === id);
		for (const request of index < 0 ? [] : this.#queue.splice(index, 1)) this.#dependencies.drop(request);
		for (const running of this.#running) if (running.request.id === id) running.isCancelled = true;
	}

	cancelAll(): void {
		for (const { id } of [...this.#queue, ...this.#running.map(({ request }) => request)]) this.cancel(id);
	}

	async #runLoop(): Promise<void> {
		this.#isBusy = true;
		for (;;) {
			await this.#dependencies.pollMessages();
			const running = this.#next();
			if (running === undefined) break;
			await running.step(() => this.#dependencies.handle(running.request, () => this.#yieldControl(running)));
			if (running.isDone) this.#running = this.#running.filter((other) => other !== running);
		}
		this.#isBusy = false;
	}

	async #yieldControl(running: RunningRequest): Promise<void> {
		if (running.isUninterrupted) await this.#dependencies.pollMessages();
		else await running.suspend();
		if (running.isCancelled) throw cancelledError();
	}

	/** Alternates between starting a queued request and resuming a running one. */
	#next(): RunningRequest | undefined {
		const started = this.#didStartRequest && this.#running.length > 1 ? undefined : this.#startNext();
		this.#didStartRequest = started !== undefined;
		if (started !== undefined) return started;
		const index = this.#running.findIndex((candidate) => !isBackground(candidate));
		const [running] = this.#running.splice(Math.max(0, index), 1);
		if (running !== undefined) this.#running.push(running);
		return running;
	}

	#startNext(): RunningRequest | undefined {
		const isIdle = this.#running.length === 0;
		const index = this.#queue.findIndex(
			(candidate, position) => (isIdle && position === 0) || (canInterleave(candidate) && !this.#isExclusiveRunning()),
		);
		const request = this.#queue[index];
		if (request === undefined) return undefined;
		const isUninterrupted = this.#queue.slice(0, index).some((other) => !canInterleave(other));
		this.#queue.splice(index, 1);
		const running = new RunningRequest(request, isUninterrupted);
		this.#running.push(running);
		return running;
	}

	#isExclusiveRunning(): boolean {
		return this.#running.some(({ request }) => !canInterleave(request));
	}
}
