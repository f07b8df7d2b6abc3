/** Tells when a cycle of waiting nodes forms, and whether the node that reports one is in it. Pure. */

import type { Narration, Narrator, Source } from "../../shared/narration/narration.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { listText } from "../../shared/narration/turning-point-text.ts";
import { narrateRecoveries } from "../common/group/recovery-narration.ts";
import { PendingWork } from "../common/period-narration.ts";
import { releaseMessage, serviceName } from "./deadlock.ts";
import { deadlockFound, resourceHeld, resourceWanted } from "./fact-names.ts";
import { WaitForGraph } from "./invariants.ts";

class DeadlockNarration {
	readonly #run: Narration;
	readonly #members: readonly number[];
	/** As the invariants see it, for judging reports. */
	readonly #published = new WaitForGraph();
	/** Without the resources whose release is in transit: a cycle through one of them ends by itself. */
	readonly #lasting = new WaitForGraph();

	constructor(run: Narration) {
		this.#run = run;
		this.#members = run.nodesOf(serviceName);
	}

	onHeld(resource: number, holder: number | null): void {
		if (!(resource in this.#members)) return;
		this.#published.setHolder(resource, holder);
		this.#change(holder ?? -1, () => this.#lasting.setHolder(resource, holder));
	}

	onWanted(member: number, resource: number | null): void {
		if (!(member in this.#members)) return;
		this.#published.setWanted(member, resource);
		this.#change(member, () => this.#lasting.setWanted(member, resource));
	}

	onReleaseSent(to: number, { node }: Source): void {
		const resource = this.#members.indexOf(to);
		if (this.#lasting.holderOf(resource) === this.#members.indexOf(node)) this.#lasting.setHolder(resource, null);
	}

	onCrash({ node }: Source): void {
		this.#lasting.setWanted(this.#members.indexOf(node), null);
		this.#lasting.setHolder(this.#members.indexOf(node), null);
	}

	onFound(member: number): void {
		const isReal = this.#published.cycleThrough(member).length > 0;
		const predicate = isReal
			? "detected a deadlock and gave up waiting"
			: "gave up waiting, although it was in no deadlock";
		this.#run.tell({
			topic: "reports of a deadlock",
			tone: isReal ? "recovery" : "problem",
			text: `${who} ${predicate}`,
			commonText: `a node ${predicate}`,
			label: isReal ? "deadlock detected" : "false alarm",
		});
	}

	/** Applies a change of the graph, and tells if it has closed a cycle through the member. */
	#change(member: number, apply: () => void): void {
		const wasInCycle = this.#lasting.cycleThrough(member).length > 0;
		apply();
		const cycle = this.#lasting.cycleThrough(member);
		if (wasInCycle || cycle.length === 0) return;
		const nodes = cycle.map((index) => this.#members[index] ?? -1).sort((a, b) => a - b);
		this.#run.tell({
			topic: "deadlocks",
			tone: "problem",
			importance: "major",
			text: "a deadlock formed",
			detail: `: ${listText(nodes.map(this.#run.nameOf))} waited for each other`,
			label: "deadlock",
			nodes,
		});
	}
}

function narrateWaits(run: Narration): void {
	const pending = new PendingWork(run, {
		predicate: "still waited for a resource",
		subjectNoun: "nodes",
		label: "still waiting",
	});
	run.onFact(resourceWanted, ({ resource }, source) => {
		pending.end(source.node);
		if (resource !== null) pending.begin(source.node, source.name, source);
	});
	run.onEvent("nodeCrashed", (_event, { node }) => pending.end(node));
}

export const deadlockNarrator: Narrator = {
	start(run) {
		narrateWaits(run);
		narrateRecoveries(run, serviceName);
		const narration = new DeadlockNarration(run);
		run.onFact(resourceHeld, ({ resource, holder }) => narration.onHeld(resource, holder));
		run.onFact(resourceWanted, ({ member, resource }) => narration.onWanted(member, resource));
		run.onFact(deadlockFound, ({ member }) => narration.onFound(member));
		run.onSent(releaseMessage, ({ to }, source) => narration.onReleaseSent(to, source));
		run.onEvent("nodeCrashed", (_event, source) => narration.onCrash(source));
	},
};
