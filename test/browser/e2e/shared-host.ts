/** Returns a web host to the state in which it started, with the calls that a window has. */
import { readdirSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import type { Page } from "playwright-core";
import { expect } from "vitest";
import type { LabClient } from "../../../src/contract/client.ts";
import { QuorateError } from "../../../src/shared/errors.ts";
import { connectWithCookie } from "../../support/hosts/web-host-process.ts";
import { eventually } from "./window-driver.ts";

/** Entries of a library that the host reads again for each call, so that deleting them makes it forget them. */
const forgettableEntries = [
	".assignments",
	".course-plans",
	".courses",
	".drafts",
	".layouts",
	".marking",
	".positions",
	".progress.db",
	".trash",
	"lessons",
];
/** A lock file, and folders that the host empties by itself when a window disconnects. */
const harmlessEntries = [".editor-lock", ".incoming", ".scratch"];
/** The host keeps the results of these jobs in memory. */
const batchKinds = ["measurement", "search", "sweep", "test"];
const unusedDraftId = "0".repeat(16);
const discardedPrefix = "discarded ";

/** Connects a client with the page's login. */
async function connectAs(page: Page): Promise<LabClient> {
	const cookies = await page.context().cookies();
	return connectWithCookie(new URL(page.url()), cookies.map(({ name, value }) => `${name}=${value}`).join("; "));
}

export class SharedHost {
	readonly client: LabClient;
	readonly #page: Page;
	readonly #library: string;
	readonly #runningJobIds = new Set<string>();
	#hasRunBatch = false;
	#discardedCount = 0;

	/** @param page has logged in to the host */
	static async connect(page: Page, library: string): Promise<SharedHost> {
		return new SharedHost(await connectAs(page), page, library);
	}

	private constructor(client: LabClient, page: Page, library: string) {
		this.client = client;
		this.#page = page;
		this.#library = library;
		client.on("job", ({ job }) => {
			if (job.state === "running") this.#runningJobIds.add(job.id);
			else this.#runningJobIds.delete(job.id);
			if (batchKinds.includes(job.kind)) this.#hasRunBatch = true;
		});
	}

	/** The host drops a connection that misses a ping, as this one does while another test file blocks the worker. */
	async isConnected(): Promise<boolean> {
		try {
			await this.client.call("runs.list", {});
			return true;
		} catch (error) {
			if (error instanceof QuorateError && error.code === "cancelled") return false;
			throw error;
		}
	}

	/**
	 * Ends all runs and empties the library. Call it after all pages have left Quorate.
	 * @returns false if the host still has state that a later test could notice
	 */
	async reset(): Promise<boolean> {
		await this.#waitForLastWrites();
		if (this.#hasRunBatch || this.#runningJobIds.size > 0) return false;
		// Shares all sessions, so that this client sees them.
		rmSync(join(this.#library, ".owners"), { recursive: true, force: true });
		try {
			await this.#discardSessions();
		} catch (error) {
			// The page left while a run was starting, as it can just after an Undo.
			if (error instanceof QuorateError && error.code === "session-locked") return false;
			throw error;
		}
		const { runs } = await this.client.call("runs.list", {});
		if (runs.some(({ session }) => !session.startsWith(discardedPrefix))) return false;
		for (const name of forgettableEntries) rmSync(join(this.#library, name), { recursive: true, force: true });
		return readdirSync(this.#library).every((name) => harmlessEntries.includes(name));
	}

	/** A page sends its unsaved changes as it unloads. */
	async #waitForLastWrites(): Promise<void> {
		await expect.poll(() => this.#countWindows(), eventually).toBe(0);
		// These calls queue behind the writes of their stores.
		await Promise.all([
			this.client.call("progress.list", {}),
			this.client.call("drafts.read", { draft: unusedDraftId }),
		]);
	}

	/** Only the handshake tells the number of connections. */
	async #countWindows(): Promise<number> {
		const probe = await connectAs(this.#page);
		const { windows } = await probe.welcome;
		probe.close();
		return windows - [probe, this.client].length;
	}

	async #discardSessions(): Promise<void> {
		const { client } = this;
		const { runs } = await client.call("runs.list", {});
		for (const { id, kind } of runs) if (kind === "live") await client.call("runs.stop", { runId: id });
		const sessionFiles = readdirSync(this.#library).filter((name) => name.endsWith(".quorate"));
		for (const file of sessionFiles) {
			// The host remembers a run by the name of its session, which the next test may use again.
			const discarded = `${discardedPrefix}${++this.#discardedCount}`;
			await client.call("sessions.rename", { session: basename(file, ".quorate"), to: discarded });
			await client.call("sessions.trash", { session: discarded });
		}
	}
}
