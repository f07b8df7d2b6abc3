/** A student's browser on a learning platform: the window's controllers on a real progress database, without threads. */
import { type CallName, calls } from "../../../src/contract/calls.ts";
import type { LabClient } from "../../../src/contract/client.ts";
import { Learners } from "../../../src/renderer/features/learners/state/learner.ts";
import { type PlatformState, PlatformSync } from "../../../src/renderer/features/platform/state/platform-sync.ts";
import { required } from "../../../src/shared/errors.ts";
import type { ActionLog } from "../../../src/teaching/lesson/progress/action-log.ts";
import { launch, type ScormApi } from "../../../src/teaching/platform/scorm.ts";
import { Computer } from "../progress/fixtures.ts";
import type { Connection } from "./fake-platform.ts";

const courseId = "0123456789abcdef";

export interface Platform {
	open(connection: Connection): ScormApi;
}

interface Visit {
	readonly learners: Learners;
	readonly sync: PlatformSync;
	readonly timers: { readonly callback: () => void; remainingMs: number }[];
}

/** Validates requests and replies, as a connection does. */
function directClient({ store, transfer }: Computer): LabClient {
	const handlers: { readonly [Name in CallName]?: (request: never) => unknown } = {
		"progress.list": () => ({ learners: store.list(), unreadable: [] }),
		"progress.read": (request) => store.read(request),
		"progress.append": (request) => store.append(request),
		"progress.selectWork": (request) => store.selectWork(request),
		"progress.joinPlatform": (request) => transfer.joinPlatform(request),
		"progress.encodeCopy": (request) => transfer.encodeCopy(request),
		"progress.selectOwner": () => ({}),
		"progress.adopt": (request: Parameters<typeof transfer.copyWork>[0]) => {
			const learner = transfer.copyWork(request);
			store.remove({ learner: request.from });
			return { learner };
		},
	};
	const call = async (name: CallName, request: unknown): Promise<unknown> => {
		const handler = required(handlers[name], name);
		return calls[name].reply.parse(handler(calls[name].request.parse(request) as never));
	};
	return { call } as unknown as LabClient;
}

export class Device {
	readonly computer = new Computer();
	readonly errors: unknown[] = [];
	readonly connection: Connection = { isOnline: true };
	/** What `navigator.onLine` says, which can be wrong. */
	believesOnline = true;
	readonly #platform: Platform;
	#visit: Visit | null = null;

	constructor(platform: Platform) {
		this.#platform = platform;
	}

	get isOpen(): boolean {
		return this.#visit !== null;
	}

	get visit(): Visit {
		return required(this.#visit, "an open page");
	}

	get status(): PlatformState["status"] {
		return this.visit.sync.store.get().status;
	}

	/** Loads the page, after closing an open one. */
	async open({ reportsCompletion = false } = {}): Promise<this> {
		await this.close();
		const client = directClient(this.computer);
		const fail = (error: unknown): void => void this.errors.push(error);
		const learners = new Learners({ client, fail, remembered: { get: () => null, set: () => {} } });
		const timers: Visit["timers"] = [];
		const sync = new PlatformSync({
			launch: launch(this.#platform.open(this.connection), { course: courseId, reportsCompletion }),
			client,
			learners,
			fail,
			isOnline: () => this.believesOnline,
			nowMs: () => this.computer.nowMs,
			schedule: (callback, remainingMs) => void timers.push({ callback, remainingMs }),
		});
		this.#visit = { learners, sync, timers };
		await sync.start();
		return this;
	}

	/** @param isKilled the page gets no `pagehide` */
	async close({ isKilled = false } = {}): Promise<void> {
		await this.#visit?.sync.settled;
		if (!isKilled) this.#visit?.sync.close();
		this.#visit = null;
	}

	/** Runs the page's timers. By default, long enough for a change to count as sent. */
	async wait(seconds = 20): Promise<void> {
		const { sync, timers } = this.visit;
		await sync.settled;
		for (let second = 0; second < seconds; second++) {
			this.computer.nowMs += 1_000;
			for (const timer of timers.splice(0)) {
				timer.remainingMs -= 1_000;
				if (timer.remainingMs > 0) timers.push(timer);
				else timer.callback();
			}
		}
	}

	setOnline(isOnline: boolean, { isNoticed = true } = {}): void {
		this.connection.isOnline = isOnline;
		if (isNoticed && isOnline && !this.believesOnline) this.#visit?.sync.sendSoon();
		if (isNoticed) this.believesOnline = isOnline;
	}

	append(lesson: string, actions: ActionLog, assignment: string | null = null): Promise<ActionLog> {
		return this.visit.learners.logStore({ lesson, assignment }).append(actions);
	}

	/** Appends, and lets the commit happen. */
	async work(lesson: string, actions: ActionLog, assignment: string | null = null): Promise<void> {
		await this.append(lesson, actions, assignment);
		await this.wait();
	}

	log(lesson: string, assignment: string | null = null): Promise<ActionLog> {
		return this.append(lesson, [], assignment);
	}
}
