/**
 * Executes command lines. A plain command is applied as it is. From any other rule the runner derives plain commands:
 * for the current leader, for each matching link, for a later time, for each repetition, after a trigger, and at the
 * end of a duration. They are logged with the origin `rule`. They follow from the plan, the seed and the given lines,
 * so a replay derives them again.
 */
import type { Command } from "../../shared/command/command.ts";
import { formatCommand } from "../../shared/command/command-format.ts";
import { resolveTemplate, withoutOffNodes } from "../../shared/command/command-resolution.ts";
import {
	formatRule,
	parseRule,
	plainCommand,
	type Repetition,
	type Rule,
	repetitionsMax,
} from "../../shared/command/command-rule.ts";
import type { Trigger } from "../../shared/command/command-trigger.ts";
import { isFromHiddenFault } from "../../shared/command/hidden-fault.ts";
import type { LoggedCommand } from "../../shared/command/logged-command.ts";
import { remainingLine } from "../../shared/command/skipped-commands.ts";
import type { CommandOrigin } from "../../shared/events/event-schema.ts";
import type { Plan, ScheduledCommand } from "../../shared/plan/plan.ts";
import { CurrentFacts } from "../checks/current-facts.ts";
import type { EventLog } from "../event-log.ts";
import { ActiveFaults } from "./active-faults.ts";
import { applyCommand, type CommandTargets, commandRejectionReason } from "./apply-command.ts";
import { type ControlQueue, type GivenRule, sourceOf } from "./control-queue.ts";
import { Triggers } from "./triggers.ts";

export interface GivenLine {
	readonly atUs: number;
	/** Canonical. */
	readonly line: string;
	readonly origin: CommandOrigin;
}

/** The plain commands that a rule gives at one time. */
export interface Firing {
	readonly rule: Rule;
	readonly atUs: number;
	readonly commands: readonly Command[];
	/** None of its commands was possible, as when there is no leader. */
	readonly isRefused: boolean;
}

export class RuleRunner {
	onFiring: ((firing: Firing) => void) | null = null;
	readonly #plan: Plan;
	readonly #targets: CommandTargets;
	readonly #control: ControlQueue;
	readonly #facts: CurrentFacts;
	readonly #triggers: Triggers;
	readonly #faults: ActiveFaults;
	/** What `skip` commands have named so far. */
	readonly #skipped: ScheduledCommand[] = [];
	#sequence = 0;

	constructor({
		plan,
		log,
		control,
		targets,
	}: {
		readonly plan: Plan;
		readonly log: EventLog;
		readonly control: ControlQueue;
		readonly targets: CommandTargets;
	}) {
		this.#plan = plan;
		this.#targets = targets;
		this.#control = control;
		this.#facts = new CurrentFacts(plan);
		this.#triggers = new Triggers(plan, log, this.#facts);
		this.#faults = new ActiveFaults(plan);
		log.observe(this.#facts);
	}

	/** The longest window in which no trigger can both be caused and become due. */
	get windowUsMax(): number {
		return this.#triggers.windowUsMax;
	}

	/** A copy of the faults in force, for the forecast. */
	copyActiveFaults(): ActiveFaults {
		return this.#faults.copy();
	}

	/** Executes a line from the scenario or a user. Call at a window boundary. */
	run(given: GivenLine): void {
		const rule = { ...parseRule(given.line, this.#plan), source: given };
		if (rule.startUs === null) this.#start(rule, given);
		else this.#postpone({ ...rule, startUs: null }, rule.startUs, given);
	}

	#postpone(rule: GivenRule, atUs: number, given: GivenLine): void {
		this.log(given, atUs < given.atUs ? "its time has passed" : null);
		const run = (): void =>
			rule.timing === null
				? this.#fire(rule, atUs)
				: this.#start(rule, { atUs, line: formatRule(rule, this.#plan), origin: "rule" });
		if (atUs === given.atUs) run();
		else if (atUs > given.atUs) this.#control.add({ kind: "firing", atUs, rule, run });
	}

	#start(rule: GivenRule, given: GivenLine): void {
		const { timing } = rule;
		if (timing === null) this.#runNow(rule, given);
		else if (timing.kind === "every") this.#startRepeating(rule, timing, given);
		else {
			this.log(given, null);
			this.#triggers.arm(timing, given.atUs, (atUs) => this.#scheduleFiring(rule, timing, { atUs, count: 1 }));
		}
	}

	/** A repeating trigger is armed again after its command, so that the command's own events do not count. */
	#scheduleFiring(
		rule: GivenRule,
		trigger: Trigger,
		{ atUs, count }: { readonly atUs: number; readonly count: number },
	): void {
		if (this.#remainingLine(rule.source) === null) return;
		const run = (): void => {
			this.#fire(rule, atUs);
			if (trigger.kind === "when" || count === repetitionsMax) return;
			this.#triggers.armAgain(trigger, (nextUs) =>
				this.#scheduleFiring(rule, trigger, { atUs: nextUs, count: count + 1 }),
			);
		};
		this.#control.add({ kind: "firing", atUs, rule: { ...rule, timing: null }, run });
	}

	/** Logs a command as applied, or as refused if there is a reason. */
	log({ atUs, line, origin }: GivenLine, rejectionReason: string | null): void {
		const command = { sequence: ++this.#sequence, origin, line };
		if (rejectionReason === null) this.#targets.events.commandApplied(atUs, command);
		else this.#targets.events.commandRefused(atUs, command, rejectionReason);
	}

	#runNow(rule: GivenRule, given: GivenLine): void {
		const plain = plainCommand(rule, this.#plan);
		if (plain !== null) {
			this.#apply(plain, given, rule);
			return;
		}
		const commands = this.#resolve(rule);
		this.log(given, typeof commands === "string" ? commands : null);
		if (typeof commands !== "string") this.#applyDerived(commands, rule, given.atUs);
	}

	/** Repetitions before the rule is given are skipped. */
	#startRepeating(rule: GivenRule, { periodUs, fromUs, count }: Repetition, given: GivenLine): void {
		const firstUs = fromUs ?? given.atUs;
		const repeat = (index: number, nowUs: number): void => {
			if (index >= count) return;
			const atUs = firstUs + index * periodUs;
			if (atUs > nowUs) {
				const timing: Repetition = { kind: "every", periodUs, fromUs: atUs, toUs: null, count: count - index };
				this.#control.add({ kind: "firing", atUs, rule: { ...rule, timing }, run: () => repeat(index, atUs) });
			} else {
				this.#fire(rule, atUs);
				repeat(index + 1, atUs);
			}
		};
		const skippedCount = Math.max(0, Math.ceil((given.atUs - firstUs) / periodUs));
		this.log(given, skippedCount < count ? null : "all its times have passed");
		repeat(skippedCount, given.atUs);
	}

	#fire(rule: GivenRule, atUs: number): void {
		const commands = this.#resolve(rule);
		if (typeof commands === "string") {
			this.onFiring?.({ rule, atUs, commands: [], isRefused: true });
			this.log({ atUs, line: formatRule({ ...rule, timing: null }, this.#plan), origin: "rule" }, commands);
		} else {
			const isSkipped = (command: Command): boolean =>
				remainingLine(this.#derivedLine(command, atUs), this.#skipped, this.#plan) === null;
			this.#applyDerived(
				commands.filter((command) => !isSkipped(command)),
				rule,
				atUs,
			);
		}
	}

	/** Takes lines of the scenario out of the queue, and stops those that are rules. Faults that have begun still end. */
	#skip(skipped: readonly ScheduledCommand[]): void {
		this.#skipped.push(...skipped);
		const removed = this.#control.remove((entry) => {
			const source = sourceOf(entry);
			return source !== null && entry.kind !== "ending" && this.#remainingLine(source) !== source.line;
		});
		for (const source of removed.flatMap((entry) => sourceOf(entry) ?? [])) {
			const line = this.#remainingLine(source);
			if (line === null) continue;
			const rule = { ...parseRule(line, this.#plan), source };
			this.#control.add({ kind: "firing", atUs: source.atUs, rule, run: () => this.#fire(rule, source.atUs) });
		}
	}

	#remainingLine(source: LoggedCommand): string | null {
		const canBeSkipped = source.origin === "lab" && !isFromHiddenFault(source, this.#plan);
		return canBeSkipped ? remainingLine(source, this.#skipped, this.#plan) : source.line;
	}

	/** The rule's commands at this time, or why none of them is possible. */
	#resolve({ template }: Rule): readonly Command[] | string {
		const commands = resolveTemplate(
			withoutOffNodes(template, (node) => this.#targets.cluster.state(node).status === "off"),
			this.#plan,
			(candidates) => this.#facts.findLeader(candidates),
			(source) => this.#facts.findNumber(source),
		);
		if (typeof commands === "string") return commands;
		const reasons = commands.map((command) => this.#rejectionReason(command));
		return reasons.includes(null) ? commands : [...new Set(reasons)].join("; ");
	}

	#applyDerived(commands: readonly Command[], rule: GivenRule, atUs: number): void {
		this.onFiring?.({ rule, atUs, commands, isRefused: false });
		for (const command of commands) this.#apply(command, this.#derivedLine(command, atUs), rule);
	}

	#derivedLine(command: Command, atUs: number): GivenLine {
		return { atUs, line: formatCommand(command, this.#plan), origin: "rule" };
	}

	#apply(command: Command, given: GivenLine, { durationUs, source }: GivenRule): void {
		const reason = this.#rejectionReason(command);
		this.log(given, reason);
		if (reason !== null) return;
		if (command.kind === "skip") {
			this.#skip(command.skipped);
			return;
		}
		const accepted =
			"nodes" in command
				? {
						...command,
						nodes: command.nodes.filter((node) => this.#rejectionReason({ ...command, nodes: [node] }) === null),
					}
				: command;
		applyCommand(command, given.atUs, this.#targets);
		if (durationUs === null) {
			this.#faults.set(accepted);
			return;
		}
		const fault = this.#faults.begin(accepted);
		const atUs = given.atUs + durationUs;
		this.#control.add({ kind: "ending", atUs, fault, source, run: () => this.#revert(this.#faults.end(fault), atUs) });
	}

	#revert(commands: readonly Command[], atUs: number): void {
		for (const command of commands) {
			const reason = commandRejectionReason(command, this.#targets);
			this.log(this.#derivedLine(command, atUs), reason);
			if (reason === null) applyCommand(command, atUs, this.#targets);
		}
	}

	#rejectionReason(command: Command): string | null {
		const { kind } = command;
		const isExtension =
			(kind === "crash" || kind === "pause") && command.nodes.some((node) => this.#faults.isTemporary(kind, node));
		return isExtension ? null : commandRejectionReason(command, this.#targets);
	}
}
