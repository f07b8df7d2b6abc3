/**
 * Predicts the faults and repairs that are due at a known time, by a dry run of the control queue on copies of the
 * kernel's state. It follows `RuleRunner`, and never changes the run.
 *
 * Left out: the start of a spare, hidden faults, drive wear, rules that still wait for their trigger, commands that
 * the node's status will rule out, and the end of a fault whose target is not known yet, unless it is a crash or a
 * pause.
 */
import {
	acceptedStatusesOf,
	type Command,
	type CommandKind,
	type CommandTemplate,
	descriptors,
} from "../../shared/command/command.ts";
import { type CommandOwner, ownerOf } from "../../shared/command/command-owners.ts";
import { resolveTemplate, targetsOf, withoutOffNodes } from "../../shared/command/command-resolution.ts";
import { parseRule, type Repetition, type Rule } from "../../shared/command/command-rule.ts";
import { nodeName, verticesOf } from "../../shared/command/command-targets.ts";
import { isSpeedUp, plannedMarkOf } from "../../shared/command/control-marks.ts";
import { isFromHiddenFault } from "../../shared/command/hidden-fault.ts";
import type { EventKind } from "../../shared/events/event-schema.ts";
import { type PlannedFault, plannedFaultsMax } from "../../shared/events/planned-fault.ts";
import type { NodeStatusView } from "../../shared/events/snapshot.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { ActiveFaults } from "./active-faults.ts";
import { type ControlEntry, ControlQueue, type GivenRule, sourceOf } from "./control-queue.ts";
import type { NodeState } from "./node-state.ts";

export interface ForecastInput {
	readonly plan: Plan;
	/** Only read. */
	readonly control: ControlQueue;
	/** A copy, which the forecast changes. */
	readonly faults: ActiveFaults;
	readonly nodes: readonly Pick<NodeState, "status" | "bootToken">[];
	/** Exclusive. */
	readonly untilUs: number;
}

/** Enough for the boots and drives of a large cluster, which are in the queue too. */
const entriesMax = 20_000;
const stepsMax = 500;
const standingSubjects = { leader: "the leader", followers: "each follower" } as const;
const statusAfter: { readonly [kind in CommandKind]?: NodeStatusView } = {
	crash: "down",
	restart: "booting",
	pause: "paused",
	resume: "up",
};

/** The earliest planned faults, in order: those of at most `stepsMax` commands, and at most `plannedFaultsMax`. */
export function forecastFaults(input: ForecastInput): readonly PlannedFault[] {
	return new Forecast(input).run();
}

class Forecast {
	readonly #input: ForecastInput;
	readonly #queue = new ControlQueue();
	readonly #planned: PlannedFault[] = [];
	/** Null once a command for the leader may have changed the node's status. */
	readonly #statuses: (NodeStatusView | null)[];
	/** For a node that is starting, when it is up. */
	readonly #readyUs = new Map<number, number>();
	/** Of the entry that is being applied. */
	#owner: CommandOwner = "scenario";

	constructor(input: ForecastInput) {
		this.#input = input;
		this.#statuses = input.nodes.map(({ status }) => status);
	}

	run(): readonly PlannedFault[] {
		const { control, untilUs } = this.#input;
		let queuedCount = 0;
		for (const entry of control.peek(entriesMax)) {
			if (entry.kind === "boot") this.#expectBoot(entry);
			else if (entry.kind !== "wear" && !this.#isHidden(entry)) {
				this.#queue.add(entry);
				if (++queuedCount === stepsMax) break;
			}
		}
		for (let step = 0; step < stepsMax && this.#queue.nextUs < untilUs; step++) {
			const countBefore = this.#planned.length;
			this.#apply(this.#queue.take());
			// A part of a command would give a wrong count of nodes.
			if (this.#planned.length > plannedFaultsMax) return this.#planned.slice(0, countBefore);
		}
		return this.#planned;
	}

	#expectBoot({ node, atUs, bootToken }: Extract<ControlEntry, { readonly kind: "boot" }>): void {
		if (bootToken !== this.#input.nodes[node]?.bootToken) return;
		this.#statuses[node] = "booting";
		this.#readyUs.set(node, atUs);
	}

	#isHidden(entry: ControlEntry): boolean {
		return entry.kind === "command" && entry.origin === "lab" && isFromHiddenFault(entry, this.#input.plan);
	}

	#apply(entry: ControlEntry): void {
		const { plan, faults } = this.#input;
		const { atUs } = entry;
		const source = sourceOf(entry);
		this.#owner = (source && ownerOf(source, plan)) ?? "scenario";
		if (entry.kind === "command") this.#start({ ...parseRule(entry.line, plan), source: entry }, atUs);
		else if (entry.kind === "firing") this.#start(entry.rule, atUs);
		else if (entry.kind === "ending") for (const command of faults.end(entry.fault)) this.#recordEnding(command, atUs);
	}

	#recordEnding(command: Command, atUs: number): void {
		const countBefore = this.#planned.length;
		this.#record(this.#narrow(command, atUs), atUs);
		// The values of a clock step do not show that it takes back an earlier one.
		if (command.kind !== "clockStep") return;
		for (const step of this.#planned.splice(countBefore)) this.#planned.push({ ...step, mark: "repair" });
	}

	#start(rule: GivenRule, nowUs: number): void {
		const { startUs, timing } = rule;
		if (startUs !== null && startUs !== nowUs) {
			if (startUs > nowUs) this.#schedule({ ...rule, startUs: null }, startUs);
		} else if (timing === null) this.#fire(rule, nowUs);
		else if (timing.kind === "every") this.#repeat(rule, timing, nowUs);
	}

	#schedule(rule: GivenRule, atUs: number): void {
		this.#queue.add({ kind: "firing", atUs, rule, run: () => {} });
	}

	#repeat(rule: GivenRule, timing: Repetition, nowUs: number): void {
		const { periodUs, count } = timing;
		const firstUs = timing.fromUs ?? nowUs;
		let index = Math.max(0, Math.ceil((nowUs - firstUs) / periodUs));
		if (index < count && firstUs + index * periodUs === nowUs) {
			this.#fire(rule, nowUs);
			index++;
		}
		if (index < count)
			this.#schedule({ ...rule, startUs: null, timing: { ...timing, fromUs: firstUs } }, firstUs + index * periodUs);
	}

	#fire(rule: GivenRule, atUs: number): void {
		const { plan, faults } = this.#input;
		const { durationUs, source } = rule;
		const template = withoutOffNodes(rule.template, (node) => this.#statuses[node] === "off");
		// A partition begins and ends in the same way for every leader, so any candidate can stand in.
		if (template.kind !== "partition" && targetsOf(template).some(({ standing }) => standing !== null)) {
			this.#recordUnresolved({ ...rule, template }, atUs);
			this.#scheduleUnresolvedEnd({ ...rule, template }, atUs);
			return;
		}
		const commands = resolveTemplate(template, plan, (candidates) => candidates[0] ?? null);
		if (typeof commands === "string") return;
		for (const command of commands) {
			const effective = this.#narrow(command, atUs);
			const accepted = this.#withExtensions(command, effective);
			this.#record(effective, atUs);
			if (durationUs === null) faults.set(accepted);
			else
				this.#queue.add({
					kind: "ending",
					atUs: atUs + durationUs,
					fault: faults.begin(accepted),
					source,
					run: () => {},
				});
		}
	}

	#statusAt(node: number, atUs: number): NodeStatusView | null {
		const status = this.#statuses[node] ?? null;
		return status === "booting" && (this.#readyUs.get(node) ?? 0) <= atUs ? "up" : status;
	}

	/** Removes the nodes whose status will reject the command. */
	#narrow(command: Command, atUs: number): Command {
		if (!("nodes" in command)) return command;
		const allowed = acceptedStatusesOf(command.kind);
		const accepts = (node: number): boolean => {
			const status = this.#statusAt(node, atUs);
			return status === null || allowed.includes(status);
		};
		return { ...command, nodes: command.nodes.filter(accepts) };
	}

	/** Crashing or pausing a node again causes no event, but extends its temporary fault. */
	#withExtensions(command: Command, effective: Command): Command {
		if ((command.kind !== "crash" && command.kind !== "pause") || !("nodes" in effective)) return effective;
		const affected = new Set(effective.nodes);
		const isAccepted = (node: number): boolean =>
			affected.has(node) || this.#input.faults.isTemporary(command.kind, node);
		return { ...command, nodes: command.nodes.filter(isAccepted) };
	}

	#record(command: Command, atUs: number): void {
		const { plan } = this.#input;
		if (!("nodes" in command)) {
			this.#add(command, { atUs, subject: "link" in command ? `link ${command.link}` : "" });
			return;
		}
		const status = statusAfter[command.kind];
		for (const node of command.nodes) {
			// A restart first stops a running node.
			const isRunning = ["up", "paused"].includes(this.#statusAt(node, atUs) ?? "");
			const target = { atUs, node, subject: nodeName(node, plan) };
			if (command.kind === "restart" && isRunning) this.#add({ kind: "crash", nodes: [node] }, target);
			if (this.#statuses[node] !== "off") this.#add(command, target);
			if (status !== undefined) this.#statuses[node] = status;
			if (status === "booting") this.#readyUs.set(node, atUs + (plan.nodes[node]?.bootDelayUs ?? 0));
		}
	}

	/** Records a command whose target depends on who is the leader at that time. */
	#recordUnresolved({ template }: Rule, atUs: number): void {
		if (!("nodes" in template)) {
			this.#add(template, { atUs, subject: "" });
			return;
		}
		for (const { standing, vertices } of template.nodes) {
			if (standing !== null) this.#add(template, { atUs, subject: standingSubjects[standing] });
			else for (const node of vertices) this.#add(template, { atUs, node, subject: nodeName(node, this.#input.plan) });
		}
		if (statusAfter[template.kind] !== undefined)
			for (const node of verticesOf(template.nodes)) if (this.#statuses[node] !== "off") this.#statuses[node] = null;
	}

	/** The repair has the same subject as its fault, such as "the leader". */
	#scheduleUnresolvedEnd(rule: GivenRule, atUs: number): void {
		const { template, durationUs } = rule;
		if (durationUs === null || (template.kind !== "crash" && template.kind !== "pause")) return;
		const repair = { kind: template.kind === "crash" ? "restart" : "resume", nodes: template.nodes } as const;
		this.#schedule({ ...rule, template: repair, startUs: null, timing: null, durationUs: null }, atUs + durationUs);
	}

	#add(
		command: Command | CommandTemplate,
		{ atUs, subject, node = -1 }: Pick<PlannedFault, "atUs" | "subject"> & { readonly node?: number },
	): void {
		// A descriptor lists its direct effect first. Commands without one, such as `ask`, are not faults.
		const [kind] = Object.keys(descriptors[command.kind].events) as readonly EventKind[];
		if (kind === undefined) return;
		const mark = plannedMarkOf(command, { kind, node }, this.#input.plan);
		if (mark === null) return;
		const speed = command.kind === "slow" && { isSpeedUp: isSpeedUp(command) };
		this.#planned.push({ atUs, kind, mark, subject, owner: this.#owner, ...speed });
	}
}
