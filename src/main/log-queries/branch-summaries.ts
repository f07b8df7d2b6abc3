/** Names each branch of a session by what differs from its parent, and finds how it went. Runs on a reader thread. */
import { LRUCache } from "lru-cache";
import type { BranchSummary } from "../../contract/log-calls.ts";
import type { ServiceRegistry } from "../../core/node-api.ts";
import { readStoredResult } from "../../shared/check/result.ts";
import { describeBranchChange } from "../../shared/command/command-differences.ts";
import { oneLine } from "../../shared/events/preview.ts";
import type { Health } from "../../shared/health/health.ts";
import type { ScheduledCommand } from "../../shared/plan/plan.ts";
import type { SessionBranch } from "../../shared/session/session.ts";
import { fingerprintOf, type LogLocation } from "../session-store/log-location.ts";
import { AccountIndex } from "./account-index.ts";
import { manualCommands } from "./manual-commands.ts";
import type { ScanContext } from "./sliced-scan.ts";

const cachedBranchesMax = 500;
const titleCharsMax = 120;

function outcomeOf({ head, forkUs }: SessionBranch, health: Health): BranchSummary["outcome"] {
	const { outages, checkFailures, faults, work, start } = health;
	if (head.untilUs <= forkUs) return "unknown";
	if (outages.some(({ endUs }) => endUs === null)) return "outage";
	const hasFailedAtEnd = head.verdicts.some((verdict) => readStoredResult(verdict, head.finished) === "failed");
	if (hasFailedAtEnd || checkFailures.length > 0) return "checkFailed";
	const isUntested = faults.some(({ endUs, servedUs }) => endUs === null && servedUs === null);
	const hasServed = work.rows.some(({ servedCount }) => servedCount > 0);
	if (!hasServed || isUntested || start?.endUs === null) return "unknown";
	return outages.some(({ endUs }) => endUs !== null && endUs > forkUs) ? "recovered" : "works";
}

/** The writer stores these names for a branch that was given none. */
const hasOwnName = ({ name, branch }: SessionBranch): boolean => !["", "trunk", `branch ${branch}`].includes(name);

export class BranchSummaries {
	readonly #registry: ServiceRegistry;
	readonly #commands = new LRUCache<string, readonly ScheduledCommand[]>({ max: cachedBranchesMax });
	readonly #outcomes = new LRUCache<string, BranchSummary["outcome"]>({ max: cachedBranchesMax });

	constructor(registry: ServiceRegistry) {
		this.#registry = registry;
	}

	/** @param hasOutcomes false saves reading the log of every branch */
	async query(
		location: LogLocation,
		hasOutcomes: boolean,
		contextOf: (location: LogLocation) => ScanContext,
	): Promise<readonly BranchSummary[]> {
		const { branches, plan, header } = contextOf(location).log().session;
		const commandsByBranch = new Map<number, readonly ScheduledCommand[]>();
		const summaries: BranchSummary[] = [];
		for (const entry of branches) {
			const { branch, parent, head } = entry;
			const context = contextOf({ ...location, branch, committedEvents: 0, isFinished: false });
			const key = [location.path, fingerprintOf(header), branch, head.eventCount, head.untilUs, head.finished].join();
			const commands = this.#commands.get(key) ?? (await manualCommands(context));
			this.#commands.set(key, commands);
			commandsByBranch.set(branch, commands);
			if (hasOutcomes && !this.#outcomes.has(key)) {
				// Not from the cache of indexes, where it would evict those of the displayed runs.
				const account = await new AccountIndex(plan, this.#registry).query(context, { fromUs: 0, toUs: head.untilUs });
				this.#outcomes.set(key, outcomeOf(entry, account.health));
			}
			const parentCommands = commandsByBranch.get(parent) ?? commands;
			const title = hasOwnName(entry) ? entry.name : describeBranchChange({ commands, parentCommands }, plan);
			summaries.push({ branch, title: oneLine(title, titleCharsMax), outcome: this.#outcomes.get(key) ?? "unknown" });
		}
		return summaries;
	}
}
