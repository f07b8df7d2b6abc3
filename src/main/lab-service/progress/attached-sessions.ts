/** Finds the sessions that a learner's lesson logs link to, and never one of another learner. */

import { QuorateError } from "../../../shared/errors.ts";
import type { SessionLink } from "../../../teaching/lesson/progress/action-log.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import type { Owner } from "../connection/connection.ts";
import type { Library } from "../library/library.ts";
import type { ProgressService } from "./progress-service.ts";

export interface AttachedSessionsDependencies {
	readonly library: Library;
	readonly fileReader: ReaderClient;
	readonly progress: Pick<ProgressService, "hasAttached">;
	flush(session: string): Promise<void>;
}

interface AttachedSession {
	readonly path: string;
	readonly notes: readonly string[];
}

export interface FoundSessions {
	readonly sessions: readonly AttachedSession[];
	/** The number of links whose session is not in this library, or cannot be read. */
	readonly missingSessions: number;
}

export class AttachedSessions {
	readonly #dependencies: AttachedSessionsDependencies;

	constructor(dependencies: AttachedSessionsDependencies) {
		this.#dependencies = dependencies;
	}

	/** An id has several sessions if its session was changed on two computers. */
	async find(learner: Owner, links: readonly SessionLink[]): Promise<FoundSessions> {
		if (learner === null || links.length === 0) return { sessions: [], missingSessions: links.length };
		const { library } = this.#dependencies;
		const owned = [...(await library.owners.ownedBy(learner))].filter(([session]) => library.has(session));
		const sessionsById = Map.groupBy(owned, ([, { id }]) => id);
		const found = new Map<string, AttachedSession>();
		let missingSessions = 0;
		for (const { id, session: name } of new Map(links.map((link) => [link.id ?? link.session, link])).values()) {
			try {
				const sessions =
					id === undefined
						? await this.#findByName(learner, name)
						: (sessionsById.get(id) ?? []).map(([session]) => session);
				if (sessions.length === 0) missingSessions++;
				for (const session of sessions) found.set(session, await this.#read(session));
			} catch (error) {
				if (!(error instanceof QuorateError) || error.code === "internal") throw error;
				missingSessions++;
			}
		}
		return { sessions: [...found.values()], missingSessions };
	}

	/** For the links that releases up to 0.8.0 have stored. */
	async #findByName(learner: string, session: string): Promise<readonly string[]> {
		const { library, fileReader, progress } = this.#dependencies;
		if (!library.isVisible(session, learner)) return [];
		const { content } = await fileReader.query("summary", { path: library.requirePath(session) });
		if (content === null) return [];
		return (await progress.hasAttached({ learner, session, createdMs: content.createdMs })) ? [session] : [];
	}

	async #read(session: string): Promise<AttachedSession> {
		const { library, fileReader, flush } = this.#dependencies;
		await flush(session);
		const path = library.requirePath(session);
		return { path, notes: (await fileReader.query("notes", { path })).notes.map(({ text }) => text) };
	}
}
