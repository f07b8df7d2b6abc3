/**
 * Compares the status sentence with the kernel's own events, its check results and the memory of its services. Only the
 * sentence uses the account of the run.
 */

import { expect } from "vitest";
import { CheckSet } from "../../../src/core/checks/check-set.ts";
import type { Kernel } from "../../../src/core/kernel.ts";
import { captionFactNames, readCaptions } from "../../../src/drawing/run-captions.ts";
import { RunAccount } from "../../../src/main/run/run-account.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import { assessSituation, type SituationInput } from "../../../src/renderer/features/run/status/situation.ts";
import { describeSituation } from "../../../src/renderer/features/run/status/status-sentence.ts";
import { isActiveAt } from "../../../src/shared/health/health.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import type { Unit } from "../health/work-ledger.ts";
import { observeWork } from "../health/work-truth.ts";
import type { LabMoment } from "./lab-truth.ts";
import { findWorkingLeader, inspectAll } from "./service-truth.ts";
import { checkFaultClaims, isMajorityStopped } from "./status-faults.ts";
import { UserTruth } from "./status-user.ts";

/** The built-in labs whose requests succeed at all do so far more often. */
const recentUs = 6 * usPerSecond;

export class StatusOracle {
	readonly #account: RunAccount;
	readonly #checks: CheckSet;
	readonly #units: readonly Unit[];
	readonly #user: UserTruth;

	/** Create it before the kernel's first event. */
	constructor(kernel: Kernel) {
		const { plan, log } = kernel;
		this.#account = new RunAccount(plan, registry);
		this.#checks = new CheckSet(plan, registry);
		this.#units = observeWork(kernel);
		this.#user = new UserTruth(kernel);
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

	/** @returns the sentence */
	check(moment: LabMoment): string {
		const { plan, atUs } = moment;
		const input = this.windowInput(moment);
		const situation = assessSituation(input);
		const { headline, text, tone } = describeSituation(situation, plan);
		const sentence = `${headline}: ${text}`;
		const context = `“${sentence}” at ${atUs} µs`;
		const isAboutUser = this.#user.isPresent;
		const hasButton = situation.symptoms !== null;
		expect(sentence.split(" ").length, context).toBeLessThanOrEqual(isAboutUser ? 20 : 15);
		expect(sentence.length, context).toBeLessThanOrEqual(isAboutUser && !hasButton ? 96 : 88);
		if (isAboutUser) this.#user.check(sentence, moment, context);
		expect(sentence).not.toContain("because");
		checkFaultClaims(text, moment, context, situation.lostQuorum ?? "");
		// Only a lost quorum has a known cause.
		if ((tone === "bad" || tone === "warning") && situation.lostQuorum === null)
			for (const faults of situation.faults.filter((wording) => text.toLowerCase().includes(wording.toLowerCase())))
				expect(text, context).toContain(`. Meanwhile, ${faults}.`);

		const claimsOutage = headline === "Not working" || headline === "Partly working";
		const claimsLostQuorum = /needs \d+ of|never work again/.test(text);
		const isOutageDrawn = input.health.outages.some((outage) => isActiveAt(outage, atUs));
		// Only the user's next command can end the outage.
		if (text.endsWith("try the command again.")) expect([isOutageDrawn, claimsOutage], context).toEqual([true, false]);
		else if (isOutageDrawn || !(claimsLostQuorum || this.#user.isStranded(moment)))
			expect(claimsOutage, context).toBe(isOutageDrawn);
		const isUnsafe = this.#checks
			.verdicts(atUs)
			.some(({ result, expression }) => result === "failed" && expression.startsWith("holds"));
		expect(tone === "bad", context).toBe(isUnsafe || headline === "Not working");
		expect(tone === "good", context).toBe(headline === "Working");
		// What a user has noticed takes the place of the quorum.
		const claimsTrouble = claimsLostQuorum || (isAboutUser && claimsOutage);
		if (isMajorityStopped(moment) && headline !== "Check failed") expect(claimsTrouble, context).toBe(true);

		const servers = inspectAll(moment, "store");
		const leader = findWorkingLeader(servers, moment);
		if (servers.length > 0 && leader === undefined) expect(tone, context).not.toBe("good");
		if (claimsLostQuorum || /no leader/i.test(text)) expect(leader, context).toBeUndefined();
		if (text.endsWith("try the command again.")) expect(leader, context).toBeDefined();
		for (const { name, state } of servers)
			if (new RegExp(`${name}\\b[^.]* no vote`).test(text) && state.role !== "starting")
				expect(state.hasLostDisk, context).toBe(true);
		if (!isAboutUser) this.#checkWork(sentence, moment, context);
		return sentence;
	}

	#checkWork(sentence: string, { atUs, window }: LabMoment, context: string): void {
		const countSince = (wanted: Unit["outcome"], sinceUs: number): number =>
			this.#units.filter(({ outcome, endUs }) => outcome === wanted && endUs !== null && endUs >= sinceUs).length;
		const hasRequests = window.view.nodes.some(({ requests }) => requests !== undefined);
		const sinceUs = hasRequests ? atUs - recentUs : 0;
		if (/^(?:Working|Unhealthy)/.test(sentence)) expect(countSince("served", sinceUs), context).toBeGreaterThan(0);
		// Only for requests: whether a lost delivery has failed or still waits is a matter of opinion.
		if (hasRequests && /(?:are failing|has failed)\.$/.test(sentence))
			expect(countSince("failed", sinceUs), context).toBeGreaterThan(0);
	}
}
