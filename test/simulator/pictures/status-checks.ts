/**
 * Compares the status sentence with the kernel's own events, its check results and the memory of its services. Only the
 * sentence uses the account of the run.
 */

import { expect } from "vitest";
import { captionFactNames, readCaptions } from "../../../src/application/drawing/run-captions.ts";
import { CheckSet } from "../../../src/core/checks/check-set.ts";
import type { Kernel } from "../../../src/core/kernel.ts";
import { RunAccount } from "../../../src/main/run/run-account.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import { assessSituation, type SituationInput } from "../../../src/renderer/features/explore/status/situation.ts";
import { describeSituation } from "../../../src/renderer/features/explore/status/status-sentence.ts";
import { isActiveAt } from "../../../src/shared/overview/health.ts";
import { formatAccountTime } from "../../../src/shared/time-text.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import type { LabMoment } from "./lab-truth.ts";
import { OutageTruth } from "./outage-truth.ts";
import { findWorkingLeader, inspectAll } from "./service-truth.ts";

/** Requests are failing if one has failed this recently. */
const failingUs = usPerSecond;
/** The built-in labs whose requests succeed at all do so far more often. */
const recentUs = 6 * usPerSecond;

/** The count covers all players and audiences, so it is at least the number that their labels show as stalled. */
function checkStalls(sentence: string, { plan, window }: LabMoment, context: string): void {
	const count = /(\d+) stalls? interrupted/.exec(sentence)?.[1];
	if (count === undefined) return;
	const { entries } = window.facts.query(new Set(captionFactNames(plan, captionsByName)));
	const { byNode } = readCaptions({ plan, facts: entries, cluster: window.view }, captionsByName);
	const shown = [...byNode.values()].map(({ text }) =>
		text.endsWith(" stalled") ? Number.parseInt(text, 10) || 1 : 0,
	);
	expect(Number(count), context).toBeGreaterThanOrEqual(shown.reduce((sum, stalled) => sum + stalled, 0));
}

export class StatusOracle {
	readonly #account: RunAccount;
	readonly #checks: CheckSet;
	readonly #truth: OutageTruth;

	/** Create it before the kernel's first event. */
	constructor(kernel: Kernel) {
		const { plan, log } = kernel;
		this.#account = new RunAccount(plan, registry);
		this.#checks = new CheckSet(plan, registry);
		this.#truth = new OutageTruth(kernel);
		log.observe(this.#account);
		log.observe(this.#checks);
	}

	/** Not truth: what the window gets. */
	windowInput({ plan, atUs, window: { view, facts } }: LabMoment): SituationInput {
		const health = { ...this.#account.healthAt({ atUs, reachedUs: atUs }), eventCount: view.events };
		const { entries } = facts.query(new Set(captionFactNames(plan, captionsByName)));
		const { conclusion } = readCaptions({ plan, facts: entries, cluster: view }, captionsByName);
		return { plan, snapshot: { view, checks: this.#checks.verdicts(atUs) }, health, conclusion, account: "current" };
	}

	/** @returns the sentence before any cause is known */
	check(moment: LabMoment): string {
		const { plan, atUs } = moment;
		const input = this.windowInput(moment);
		const causes = { plan, periods: input.health.faults, status: "running", failures: [] } as const;
		const { headline, text, tone } = describeSituation(assessSituation(input), causes);
		const sentence = `${headline}: ${text}`;
		const context = `“${sentence}” at ${atUs} µs`;
		const hasFailedCheck = input.snapshot?.checks.some(({ result }) => result === "failed") === true;
		const isFailing = this.#truth.endsUs("error").some((us) => atUs - us < failingUs);
		this.#truth.observe(moment);
		const isOutage = this.#truth.verdictAt(atUs, atUs) === "outage";
		const drawn = input.health.outages.find((outage) => isActiveAt(outage, atUs));
		if (isOutage) expect(drawn, context).toBeDefined();
		const since = /^(?:Not working|Errors|Waiting) since (\S+ \S+)/.exec(headline)?.[1];
		expect(since, context).toBe(drawn && formatAccountTime(drawn.fromUs));
		const successesUs = this.#truth.endsUs("ok");
		const isStale = successesUs.length > 0 && successesUs.every((us) => atUs - us > recentUs);
		if (isStale) expect(tone, context).not.toBe("good");
		const servers = inspectAll(moment, "store");
		const leader = findWorkingLeader(servers, moment);
		const claimsRecovery = headline.startsWith("Works again, but");
		if (isFailing || (hasFailedCheck && !claimsRecovery)) expect(tone, context).toBe("bad");
		if (claimsRecovery) {
			const lacksLeader = servers.length > 0 && leader === undefined;
			expect([hasFailedCheck, isOutage, lacksLeader], context).toEqual([true, false, false]);
		}
		if (servers.length > 0 && leader === undefined) expect(tone, context).not.toBe("good");
		expect(headline.startsWith("Working"), context).toBe(tone === "good");
		if (/^Check failed|^\d+ checks failed/.test(headline)) expect(hasFailedCheck, context).toBe(true);
		if (/^Not working.*no leader/.test(sentence)) expect(leader, context).toBeUndefined();
		expect(sentence).not.toContain("because");
		this.#checkNumbers(sentence, atUs, context);
		checkStalls(sentence, moment, context);
		return sentence;
	}

	#checkNumbers(sentence: string, atUs: number, context: string): void {
		const numberOf = (pattern: RegExp): number => Number(pattern.exec(sentence)?.[1]?.replaceAll(",", ""));
		const sinceUs = Math.round(numberOf(/since ([\d.]+) s/) * usPerSecond);
		if (!Number.isNaN(sinceUs)) expect(sinceUs, context).toBeLessThanOrEqual(atUs);
		const [successesUs, errorsUs] = [this.#truth.endsUs("ok"), this.#truth.endsUs("error")];
		// Other labs have no requests, or those of files.
		if (successesUs.length + errorsUs.length === 0) return;
		const successCount = numberOf(/([\d,]+) [a-z ]+ succeeded/);
		if (!Number.isNaN(successCount)) expect(successCount, context).toBe(successesUs.length);
		if (sentence.includes("without an error")) expect(errorsUs, context).toEqual([]);
		const errorCount = numberOf(/^Errors since [\d.]+ s: ([\d,]+) [a-z ]+ failed/);
		if (!Number.isNaN(errorCount)) expect(errorCount, context).toBe(errorsUs.filter((us) => us >= sinceUs).length);
	}
}
