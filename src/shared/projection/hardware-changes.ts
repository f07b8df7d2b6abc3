/** Folds the lasting changes of the nodes' clocks and drives. Pure. */

import { verticesOf } from "../command/command-targets.ts";
import { loggedCommandOf, parseLoggedRule } from "../command/logged-command.ts";
import { ClockSteps, correctionMeasure } from "../events/clock-steps.ts";
import { type DecodedEvent, decodeRecord, offsetOf, readUs } from "../events/event-record.ts";
import { type HardwareView, unchangedHardware, uncorrectedStepUs } from "../events/snapshot.ts";
import type { Plan } from "../plan/plan.ts";

/** A line such as `every 5s 3 times clock a +2s for 1s`, whose steps the kernel takes back by itself. */
interface TimedStepRule {
	readonly nodes: readonly number[];
	readonly deltaUs: number;
	readonly durationUs: number;
}

const measuredNameOffset = offsetOf("measured", "name");
const measuredValueOffset = offsetOf("measured", "value");
const timedRulesMax = 100;

function parseTimedStep(line: string, plan: Plan): TimedStepRule | null {
	const rule = parseLoggedRule(line, plan);
	if (rule?.template.kind !== "clockStep" || rule.durationUs === null) return null;
	return { nodes: verticesOf(rule.template.nodes), deltaUs: rule.template.deltaUs, durationUs: rule.durationUs };
}

export class HardwareChanges {
	readonly #plan: Plan;
	readonly #correctionName: number;
	/** By node, the latest value of `correctionMeasure`. */
	#correctionsUs = new Map<number, number>();
	#byNode = new Map<number, HardwareView>();
	#steps: ClockSteps;
	#timedRules: readonly TimedStepRule[] = [];
	/** Whether the kernel derived the latest command from a rule. */
	#isDerived = false;

	constructor(plan: Plan) {
		this.#plan = plan;
		this.#steps = new ClockSteps(plan);
		this.#correctionName = plan.names.indexOf(correctionMeasure);
	}

	clone(): HardwareChanges {
		const copy = new HardwareChanges(this.#plan);
		copy.#byNode = new Map(this.#byNode);
		copy.#correctionsUs = new Map(this.#correctionsUs);
		copy.#steps = this.#steps.clone();
		copy.#timedRules = this.#timedRules;
		copy.#isDerived = this.#isDerived;
		return copy;
	}

	/** Undefined while the node's clock and drives are as in the lab. */
	of(node: number): HardwareView | undefined {
		return this.#byNode.get(node);
	}

	/** Applies the control event at `start`. */
	apply(words: Int32Array, start: number): void {
		const event = decodeRecord(words, start);
		if (typeof event === "string") return;
		if (event.kind === "commandApplied") this.#applyCommand(event);
		if (this.#plan.nodes[event.node] === undefined) return;
		this.#steps.take(event);
		const before = this.#byNode.get(event.node) ?? unchangedHardware;
		const change = this.#changeOf(event, before);
		if (change !== null) this.#byNode.set(event.node, { ...before, ...change });
	}

	/** Accepts any measurement. */
	onMeasured(words: Int32Array, start: number, node: number): void {
		if (words[start + measuredNameOffset] !== this.#correctionName) return;
		const correctionUs = readUs(words, start + measuredValueOffset);
		const changeUs = correctionUs - (this.#correctionsUs.get(node) ?? 0);
		this.#correctionsUs.set(node, correctionUs);
		const before = this.#byNode.get(node);
		if (before === undefined) return;
		const stepUs = uncorrectedStepUs(before);
		// A much smaller change was computed before the step, or by a master, whose own clock is the reference.
		if (Math.abs(changeUs) < Math.abs(stepUs) / 2) return;
		this.#byNode.set(node, { ...before, correctedStepUs: before.correctedStepUs + stepUs });
	}

	/** The correction is in memory, so the steps apply again after a restart. */
	onCrash(node: number): void {
		this.#correctionsUs.delete(node);
		const before = this.#byNode.get(node);
		if (before !== undefined) this.#byNode.set(node, { ...before, correctedStepUs: 0 });
	}

	#applyCommand(event: DecodedEvent): void {
		const { line, origin } = loggedCommandOf(event);
		this.#isDerived = origin === "rule";
		// A derived command never has a duration.
		const rule = this.#isDerived ? null : parseTimedStep(line, this.#plan);
		if (rule !== null) this.#timedRules = [...this.#timedRules, rule].slice(-timedRulesMax);
	}

	#changeOf(event: DecodedEvent, before: HardwareView): Partial<HardwareView> | null {
		if (event.kind === "driveFailed") return { failedDrives: before.failedDrives + 1 };
		if (event.kind === "diskWiped")
			return { wiped: { firstUs: before.wiped?.firstUs ?? event.atUs, lastUs: event.atUs } };
		if (event.kind === "clockDriftChanged") return { driftPpm: Number(event.fields.driftPpm) };
		return event.kind === "clockStepped" ? this.#stepClock(event, before) : null;
	}

	#stepClock({ node, atUs, fields }: DecodedEvent, before: HardwareView): Partial<HardwareView> {
		const deltaUs = Number(fields.deltaUs);
		const pending = before.timedClockSteps.filter((step) => step.untilUs >= atUs);
		// A step that makes up for a drift is no fault.
		const isCleared = pending.length === 0 && before.correctedStepUs === 0 && this.#steps.totalUs(node) === 0;
		const lasting = { clockStepUs: isCleared ? 0 : before.clockStepUs + deltaUs, timedClockSteps: pending };
		if (!this.#isDerived) return lasting;
		const ended = pending.findIndex((step) => step.untilUs === atUs && step.deltaUs === -deltaUs);
		if (ended >= 0) return { timedClockSteps: pending.toSpliced(ended, 1) };
		const rule = this.#timedRules.findLast((timed) => timed.deltaUs === deltaUs && timed.nodes.includes(node));
		if (rule === undefined) return lasting;
		return { timedClockSteps: [...pending, { deltaUs, untilUs: atUs + rule.durationUs }] };
	}
}
