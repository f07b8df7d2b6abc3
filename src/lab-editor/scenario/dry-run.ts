/**
 * Works out when each line of a scenario is in force, without running the lab. It follows the kernel's `RuleRunner`.
 * What services do to nodes, such as a power cut, is not known here. Pure.
 */

import type { Target } from "../../shared/command/addresses.ts";
import { type Command, type CommandTemplate, descriptors, inverseOf } from "../../shared/command/command.ts";
import { resolveTemplate, targetsOf, withoutOffNodes } from "../../shared/command/command-resolution.ts";
import { verticesOf } from "../../shared/command/command-targets.ts";
import { type SlotSetting, settingsOf } from "../../shared/command/fault-slots.ts";
import type { LineMeaning } from "../../shared/command/line-parts.ts";
import type { NoEffectCode } from "../../shared/lab/problem-cause.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { type Acceptance, FaultLedger, type Hold, type Holder, type HoldState, isSameCommand } from "./fault-ledger.ts";
import { isRepair } from "./fault-offers.ts";

/** The fault is in force on all targets of its line, on some of them, or only if the run decides so. */
export type Extent = "all" | "some" | "maybe";

export interface Span {
	readonly fromUs: number;
	/** Exclusive; at most the end of the run. */
	readonly toUs: number;
	readonly extent: Extent;
}

/** One time at which a line gives its command. */
interface FiringForecast {
	readonly atUs: number;
	/** Whether any target accepts the command. */
	readonly acceptance: Acceptance;
	/** Null unless the command is certain to change nothing. */
	readonly noEffect: NoEffectCode | null;
	/** All its targets are spares that it switches on. */
	readonly isSwitchOn?: true;
}

export interface LineForecast {
	readonly firings: FiringForecast[];
	readonly spans: Span[];
	/** Indices of the lines that end or replace its fault. */
	readonly endedBy: Set<number>;
}

export interface Forecast {
	readonly lines: readonly LineForecast[];
	/** The end of the run, or an earlier time if the scenario has too many commands to follow. */
	readonly knownUntilUs: number;
}

/** Keeps typing fluent: the forecast is made again after each keystroke. */
const stepsMax = 200_000;
/** Stands in for a filter that comes from a fact. Any value but 0 is a fault. */
const placeholderFilter = 1;
/** The order at equal times, as in the kernel's control queue. */
const ranks = { ending: 0, line: 1, repetition: 2 } as const;

export const hasStanding = (template: CommandTemplate): boolean =>
	targetsOf(template).some(({ standing }) => standing !== null);

/** Expands the template to the commands for all its possible targets, with any node as the leader. */
export function candidateCommands(template: CommandTemplate, plan: Plan): readonly Command[] {
	const widen = (target: Target): Target => ({ ...target, standing: null });
	let widened = template;
	if ("nodes" in template) widened = { ...template, nodes: template.nodes.map(widen) };
	else if ("groups" in template) widened = { ...template, groups: template.groups.map((group) => group.map(widen)) };
	else if ("isOneWay" in template) widened = { ...template, from: widen(template.from), to: widen(template.to) };
	else if (template.kind === "ask") widened = { ...template, node: widen(template.node) };
	const commands = resolveTemplate(
		widened,
		plan,
		() => null,
		() => placeholderFilter,
	);
	return typeof commands === "string" ? [] : commands;
}

/** Whether the command only ends faults: a repair, or a return to the lab's own value. */
export function isRepairing(template: CommandTemplate, plan: Plan): boolean {
	const { inverse } = descriptors[template.kind];
	if (inverse?.kind !== "reset") return isRepair(template.kind);
	if (typeof inverse.rejectionReason?.(template, plan) === "string") return false;
	const settings = candidateCommands(template, plan).flatMap(settingsOf);
	return settings.every(({ command }) => isSameCommand(inverseOf(command, plan), command));
}

/** Why a line never changes anything; null if it may. */
export function noEffectOf({ firings }: { readonly firings: readonly FiringForecast[] }): NoEffectCode | null {
	return firings.every(({ noEffect }) => noEffect !== null) ? (firings[0]?.noEffect ?? null) : null;
}

/** Turns the changes of one firing's slots into spans. */
class Firing implements Holder {
	readonly line: number;
	readonly #slotCount: number;
	readonly #forecast: LineForecast;
	readonly #ledger: FaultLedger;
	readonly #counts = { on: 0, maybe: 0, off: 0 };
	#sinceUs: number;

	constructor(options: { line: number; slotCount: number; forecast: LineForecast; ledger: FaultLedger }) {
		this.line = options.line;
		this.#slotCount = options.slotCount;
		this.#forecast = options.forecast;
		this.#ledger = options.ledger;
		this.#sinceUs = options.ledger.nowUs;
	}

	onChange({ from, to }: { readonly from: HoldState; readonly to: HoldState }): void {
		this.closeSpan();
		this.#counts[from]--;
		this.#counts[to]++;
	}

	onEnded(byLine: number): void {
		if (byLine !== this.line) this.#forecast.endedBy.add(byLine);
	}

	closeSpan(): void {
		const { on, maybe } = this.#counts;
		const { spans } = this.#forecast;
		const fromUs = this.#sinceUs;
		const toUs = this.#ledger.nowUs;
		this.#sinceUs = toUs;
		if (fromUs === toUs || on + maybe === 0) return;
		const extent = on === this.#slotCount ? "all" : on > 0 ? "some" : "maybe";
		const last = spans.at(-1);
		if (last?.toUs === fromUs && last.extent === extent) spans[spans.length - 1] = { ...last, toUs };
		else spans.push({ fromUs, toUs, extent });
	}
}

class DryRun {
	readonly #plan: Plan;
	readonly #ledger: FaultLedger;
	readonly #forecasts: LineForecast[] = [];
	readonly #firings: Firing[] = [];
	/** As the JSON of their commands. A drive fails only once. */
	readonly #failedDrives = new Set<string>();
	/** The latest crash of a leader. */
	#leaderCrash: { readonly atUs: number; readonly candidates: readonly number[] } | undefined;
	/** After any fault but a crash, a deposed leader can still claim to lead. */
	#canHaveTwoLeaders = false;
	/** The next entry is the last. */
	readonly #queue: { readonly atUs: number; readonly rank: number; run(): void }[] = [];

	constructor(meanings: readonly (LineMeaning | null)[], plan: Plan) {
		this.#plan = plan;
		this.#ledger = new FaultLedger(plan);
		for (const [line, meaning] of meanings.entries()) {
			this.#forecasts.push({ firings: [], spans: [], endedBy: new Set() });
			if (meaning !== null) this.#schedule(meaning.atUs, ranks.line, () => this.#start(line, meaning));
		}
	}

	run(untilUs: number): Forecast {
		const ledger = this.#ledger;
		let next = this.#queue.pop();
		for (; next !== undefined && next.atUs < untilUs && ledger.stepCount < stepsMax; next = this.#queue.pop()) {
			ledger.nowUs = next.atUs;
			ledger.stepCount++;
			next.run();
		}
		ledger.nowUs = Math.min(untilUs, next?.atUs ?? untilUs);
		for (const firing of this.#firings) firing.closeSpan();
		return { lines: this.#forecasts, knownUntilUs: ledger.nowUs };
	}

	#schedule(atUs: number, rank: number, run: () => void): void {
		const later = this.#queue.findLastIndex((entry) => (entry.atUs === atUs ? entry.rank > rank : entry.atUs > atUs));
		this.#queue.splice(later + 1, 0, { atUs, rank, run });
	}

	#start(line: number, meaning: LineMeaning): void {
		const { atUs, timing, template } = meaning;
		this.#canHaveTwoLeaders ||= timing.kind !== "once" && timing.kind !== "every" && template.kind !== "crash";
		if (timing.kind === "once") this.#fire(line, meaning);
		else if (timing.kind === "every") {
			const firstUs = timing.fromUs ?? atUs;
			const repeat = (index: number): void => {
				if (index >= timing.count) return;
				const dueUs = firstUs + index * timing.periodUs;
				if (dueUs > this.#ledger.nowUs) this.#schedule(dueUs, ranks.repetition, () => repeat(index));
				else {
					this.#fire(line, meaning);
					repeat(index + 1);
				}
			};
			repeat(Math.max(0, Math.ceil((atUs - firstUs) / timing.periodUs)));
		} else for (const command of candidateCommands(template, this.#plan)) this.#ledger.expect(command);
	}

	/** Whether the command looks for a leader that has crashed at this very instant. */
	#lacksLeader(template: CommandTemplate): boolean {
		const crash = this.#leaderCrash;
		if (crash?.atUs !== this.#ledger.nowUs || this.#canHaveTwoLeaders) return false;
		return targetsOf(template).some(
			({ standing, vertices }) => standing !== null && vertices.every((node) => crash.candidates.includes(node)),
		);
	}

	/** Such a node is no target of a fault, so a fault of its whole group is still in force on all targets. */
	#isForOffNode({ command }: SlotSetting): boolean {
		return command.kind !== "restart" && "nodes" in command && command.nodes.every((node) => this.#ledger.isOff(node));
	}

	#fire(line: number, { template, durationUs }: LineMeaning): void {
		const ledger = this.#ledger;
		const forecast = this.#forecasts[line] as LineForecast;
		if (this.#lacksLeader(template)) {
			forecast.firings.push({ atUs: ledger.nowUs, acceptance: "no", noEffect: "no-leader" });
			return;
		}
		const [target, ...otherTargets] = targetsOf(template);
		if (template.kind !== "crash") this.#canHaveTwoLeaders = true;
		else if (target?.standing === "leader" && otherTargets.length === 0)
			this.#leaderCrash = { atUs: ledger.nowUs, candidates: target.vertices };
		const switchedOn = withoutOffNodes(template, (node) => ledger.isOff(node));
		const candidates = candidateCommands(switchedOn, this.#plan).flatMap(settingsOf);
		const reachable = candidates.filter((setting) => !this.#isForOffNode(setting));
		const settings = reachable.length > 0 ? reachable : candidates;
		const holder = new Firing({ line, slotCount: settings.length, forecast, ledger });
		this.#firings.push(holder);
		// Steps of a clock add up, so each has a slot of its own.
		const isAdditive = descriptors[template.kind].inverse?.kind === "opposite";
		const endUs = ledger.nowUs + (durationUs ?? Number.POSITIVE_INFINITY);
		const options = { holder, endUs, isKnownTarget: !hasStanding(template) };
		// A restart also acts on a node that is running.
		const needsFault = template.kind !== "restart" && isRepairing(template, this.#plan);
		const isPartitioned = template.kind === "heal" && ledger.isPartitioned;
		const noFault = isPartitioned ? "partition-in-force" : "nothing-to-repair";
		const isSwitchOn =
			template.kind === "restart" && verticesOf(targetsOf(switchedOn)).every((node) => ledger.isOff(node));
		const holds: Hold[] = [];
		const answers = new Set<Acceptance>();
		const reasons = new Set<NoEffectCode | null>();
		for (const { slot, command } of settings) {
			const setting = { slot: isAdditive ? `${slot} ${this.#firings.length}` : slot, command };
			const hasNoFault = needsFault && !ledger.canRepair(setting);
			const reason = hasNoFault ? noFault : ledger.isInForce(setting, endUs) ? "fault-in-force" : null;
			const { acceptance, hold } = this.#apply(setting, options);
			answers.add(acceptance);
			reasons.add(reason ?? (acceptance === "no" ? "command-refused" : null));
			if (hold !== undefined) holds.push(hold);
		}
		const acceptance = answers.has("yes") ? "yes" : answers.has("maybe") ? "maybe" : "no";
		const [noEffect = null] = reasons.has(null) ? [] : reasons;
		forecast.firings.push({ atUs: ledger.nowUs, acceptance, noEffect, ...(isSwitchOn && { isSwitchOn }) });
		if (durationUs === null) return;
		this.#schedule(endUs, ranks.ending, () => {
			for (const hold of holds) ledger.end(hold);
		});
	}

	#apply(
		setting: SlotSetting,
		{ holder, endUs, isKnownTarget }: Pick<Hold, "holder" | "endUs"> & { readonly isKnownTarget: boolean },
	): { readonly acceptance: Acceptance; readonly hold?: Hold } {
		const ledger = this.#ledger;
		const { command } = setting;
		const node = "nodes" in command ? command.nodes[0] : "node" in command ? command.node : undefined;
		const byStatus = node === undefined ? "yes" : ledger.acceptance(command, node);
		if (byStatus === "no" || this.#failedDrives.has(JSON.stringify(command))) return { acceptance: "no" };
		if (command.kind === "failDrive" && isKnownTarget) this.#failedDrives.add(JSON.stringify(command));
		// Only the run knows whether a message is in transit.
		const isCertain = isKnownTarget && byStatus === "yes" && !("sequence" in command);
		const hasEnd = Number.isFinite(endUs);
		const isFault = hasEnd || ledger.isLasting(setting);
		// A node refuses a repair only if there is nothing to repair.
		if (isCertain || (isKnownTarget && !isFault)) ledger.endFaults(setting, { line: holder.line, hasEnd });
		else ledger.doubtFaults(setting);
		if (command.kind === "restart") ledger.boot(command.nodes, isCertain);
		const acceptance = isCertain ? "yes" : "maybe";
		return isFault ? { acceptance, hold: ledger.begin(setting, { holder, endUs, isCertain }) } : { acceptance };
	}
}

/** @param meanings in the order of the scenario; null for a line with an error */
export function forecastScenario(meanings: readonly (LineMeaning | null)[], plan: Plan, untilUs: number): Forecast {
	return new DryRun(meanings, plan).run(untilUs);
}
