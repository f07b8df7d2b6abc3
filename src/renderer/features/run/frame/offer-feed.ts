/** Reads the user's commands from the log, and keeps the offer of Try this at the displayed time. No rendering. */
import { readEventPage } from "../../../../contract/event-page.ts";
import { CommandOwnerFold } from "../../../../shared/command/command-owners.ts";
import { plainCommand } from "../../../../shared/command/command-rule.ts";
import { loggedCommandOf, parseLoggedRule } from "../../../../shared/command/logged-command.ts";
import type { ProjectionSnapshot } from "../../../../shared/events/snapshot.ts";
import { LatestRequest } from "../../../state/latest-request.ts";
import { Store } from "../../../state/store.ts";
import { readLeaders } from "../state/feeds/leaders.ts";
import type { RunController } from "../state/run-controller.ts";
import { activeFaultsOf } from "../status/fault-groups.ts";
import { ExperimentProgress, type Offer, type UserCommand } from "./experiment-steps.ts";

const pageSize = 200;

class OfferFeed {
	/** The offer is null until the log has been read. */
	readonly store = new Store<{ readonly offer: Offer | null }>({ offer: null });
	readonly #run: RunController;
	readonly #owners: CommandOwnerFold;
	/** In log order. */
	readonly #commands: (UserCommand & { readonly index: number })[] = [];
	/** The log has been read up to here. */
	#nextIndex = 0;
	#appliedCount = 0;

	constructor(run: RunController) {
		this.#run = run;
		this.#owners = new CommandOwnerFold(run.plan);
	}

	/** @returns a function that stops the feed */
	start(): () => void {
		const requests = new LatestRequest<ProjectionSnapshot>({ run: (view, signal) => this.#update(view, signal) });
		let shownVersion = "";
		const refresh = (): void => {
			const view = this.#run.state.listed?.view;
			const version = `${view?.commandsApplied} ${view?.faults.at(-1)?.index}`;
			if (view === undefined || version === shownVersion) return;
			shownVersion = version;
			requests.request(view);
		};
		refresh();
		const unsubscribe = this.#run.store.subscribe(refresh);
		return () => {
			unsubscribe();
			requests.close();
		};
	}

	async #update(view: ProjectionSnapshot, signal: AbortSignal): Promise<void> {
		const { plan } = this.#run;
		const progress = new ExperimentProgress(plan);
		while (this.#appliedCount < view.commandsApplied && this.#nextIndex < view.events)
			if (!(await this.#readPage(view.events, progress.needsLeaders, signal))) return;
		for (const command of this.#commands) if (command.index < view.events) progress.take(command);
		this.store.set({ offer: progress.offer(activeFaultsOf(view, plan)) });
	}

	/** @returns false if a query was cancelled or has failed */
	async #readPage(endIndex: number, needsLeaders: boolean, signal: AbortSignal): Promise<boolean> {
		const run = this.#run;
		const range = { fromIndex: this.#nextIndex, toIndex: endIndex - 1, fromUs: null, toUs: null };
		const filter = { kinds: ["commandApplied" as const], nodes: null, text: null };
		const page = await run.queryLog("log.events", { ...range, ...filter, limit: pageSize, backwards: false }, signal);
		if (page === undefined || signal.aborted) return false;
		const events = readEventPage(page);
		for (const event of events) {
			const logged = loggedCommandOf(event);
			const rule = parseLoggedRule(logged.line, run.plan);
			const command = rule && plainCommand(rule, run.plan);
			const asksForLeaders = needsLeaders && command !== null && "nodes" in command && event.atUs > 0;
			const leaders = asksForLeaders ? await readLeaders(run, event.atUs - 1, signal) : [];
			if (leaders === undefined || signal.aborted) return false;
			const isOfUser = this.#owners.take(logged) === "user";
			if (isOfUser && command !== null) this.#commands.push({ index: event.index, command, leaders });
			this.#nextIndex = event.index + 1;
			this.#appliedCount++;
		}
		if (events.length === 0) this.#nextIndex = endIndex;
		return true;
	}
}

const feeds = new WeakMap<RunController, OfferFeed>();

/** It outlasts Try this, which only one tab has. */
export function offerFeedOf(run: RunController): OfferFeed {
	const feed = feeds.get(run) ?? new OfferFeed(run);
	feeds.set(run, feed);
	return feed;
}
