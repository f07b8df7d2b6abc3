/** Tracks the teacher's work that tests runs. It takes up to minutes, and outlives its dialog. No rendering. */
import type { AppHost } from "../../../shell/app-host.ts";
import type { Messages } from "../../../shell/messages.ts";
import { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";

type SeedTestsHost = Pick<AppHost, "client" | "state"> & { readonly messages: Messages };

interface SeedTestProgress {
	/** Of the assignment or course. */
	readonly title: string;
	readonly done: number;
	readonly total: number;
}

export class SeedTests {
	readonly store = new Store<{ readonly progress: SeedTestProgress | null }>({ progress: null });
	readonly #host: SeedTestsHost;

	constructor(host: SeedTestsHost) {
		this.#host = host;
	}

	/**
	 * Runs one piece of work at a time, because progress pushes do not name theirs.
	 * @returns undefined after a failure or a refusal, which has been reported
	 */
	async run<Result>(title: string, work: () => Promise<Result>): Promise<Result | undefined> {
		const host = this.#host;
		const running = this.store.get().progress;
		if (running !== null) {
			host.messages.notify("note", strings.teaching.waitFor(running.title), { isOfDialog: host.state.dialog !== null });
			return undefined;
		}
		const { dialog } = host.state;
		this.store.set({ progress: { title, done: 0, total: 0 } });
		const unsubscribe = host.client.on("assignmentProgress", (counts) =>
			this.store.set({ progress: { title, ...counts } }),
		);
		try {
			return await work();
		} catch (error) {
			host.messages.fail(error, { isOfDialog: dialog !== null && host.state.dialog === dialog });
			return undefined;
		} finally {
			unsubscribe();
			this.store.set({ progress: null });
		}
	}
}
