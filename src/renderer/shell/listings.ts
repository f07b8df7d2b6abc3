/** Loads the lists of labs, lessons, sessions and runs from the lab service. No rendering. */
import type { LabClient } from "../../contract/client.ts";
import { builtInNeeds } from "../../contract/material-needs.ts";
import type { Store } from "../state/store.ts";
import { userLanguage } from "../state/user-language.ts";
import type { AppState } from "./app-state.ts";
import type { Messages } from "./messages.ts";

export interface ListingsDependencies {
	readonly store: Store<AppState>;
	readonly client: LabClient;
	readonly messages: Messages;
}

export class Listings {
	readonly #store: Store<AppState>;
	readonly #client: LabClient;
	readonly #messages: Messages;
	#lastSessionsRequestId = 0;
	#lastCatalogueRequestId = 0;
	#shownCatalogueRequestId = 0;
	/** Labs and lessons are shown only after these. */
	#prerequisites: Promise<unknown> = Promise.resolve();

	constructor({ store, client, messages }: ListingsDependencies) {
		this.#store = store;
		this.#client = client;
		this.#messages = messages;
		client.on("library", () => void this.refreshSessions());
		client.on("ownFiles", () => void this.#refreshCatalogue());
	}

	async refreshSessions(): Promise<void> {
		const requestId = ++this.#lastSessionsRequestId;
		const reply = await this.#messages.attempt(this.#client.call("sessions.list", {}));
		// Responses can arrive out of order; only the latest request counts.
		if (reply !== undefined && requestId === this.#lastSessionsRequestId) this.#store.set({ sessions: reply.sessions });
	}

	async refreshRuns(): Promise<void> {
		const reply = await this.#messages.attempt(this.#client.call("runs.list", {}));
		if (reply !== undefined) this.#store.set({ runs: reply.runs });
	}

	/** @param prerequisite awaited before labs and lessons are shown */
	async refreshAll(prerequisite: Promise<unknown>): Promise<void> {
		this.#prerequisites = Promise.all([
			this.#messages.attempt(prerequisite),
			this.refreshRuns(),
			this.refreshSessions(),
		]);
		await this.#refreshCatalogue();
	}

	async #refreshCatalogue(): Promise<void> {
		const requestId = ++this.#lastCatalogueRequestId;
		const listingCourses = this.#messages.attempt(this.#client.call("courses.list", { language: userLanguage() }));
		const [courses, labs, lessons, stored] = await Promise.all([
			listingCourses,
			this.#messages.attempt(this.#client.call("labs.list", {})),
			this.#messages.attempt(this.#client.call("lessons.list", { language: userLanguage() })),
			// A course that is being installed adds assignments.
			listingCourses.then(() => this.#messages.attempt(this.#client.call("progress.listAssignments", {}))),
			this.#prerequisites,
		]);
		if (requestId < this.#shownCatalogueRequestId) return;
		this.#shownCatalogueRequestId = requestId;
		const { lacks } = this.#store.get();
		const isUsable = ({ id }: { readonly id: string }): boolean =>
			!builtInNeeds(id).some((need) => lacks.includes(need));
		this.#store.set({
			hasListings: true,
			courses: courses?.courses ?? [],
			invalidCourses: courses?.invalid ?? [],
			storedAssignments: stored?.assignments ?? [],
			labs: labs?.labs.filter(isUsable) ?? [],
			invalidLabs: labs?.invalid ?? [],
			lessons: lessons?.lessons.filter(isUsable) ?? [],
			allLessons: lessons?.lessons ?? [],
			invalidLessons: lessons?.invalid ?? [],
		});
	}
}
