/** Tells whom the members suspect, consider dead and consider alive again, and whether they are right. Pure. */

import type { FactValue } from "../../shared/fact.ts";
import type { Narration, Narrator, Source } from "../../shared/narration/narration.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { listText } from "../../shared/narration/turning-point-text.ts";
import { usPerSecond } from "../../shared/units.ts";
import { tellProblemAtEnd } from "../common/period-narration.ts";
import { opinionChanged } from "./fact-names.ts";
import { serviceName } from "./membership.ts";

type State = FactValue<typeof opinionChanged>["state"];

/** An opinion spreads over a few protocol periods. */
const togetherUs = 3 * usPerSecond;

function tellOpinion(run: Narration, state: State, target: string, { node }: Source): void {
	const member = run.nodeOf(target);
	const common = { nodes: [node, member], togetherUs };
	if (state === "alive") {
		const text = `${who} considered ${target} alive again`;
		run.tell({ ...common, topic: "withdrawn suspicions", tone: "recovery", text, label: `${target} alive again` });
		return;
	}
	const isRunning = run.faults.on(member, "down", "paused") === null;
	const opinion = state === "dead" ? `considered ${target} dead` : `suspected that ${target} had crashed`;
	run.tell({
		...common,
		topic: state === "dead" ? "declarations of death" : "suspicions",
		tone: isRunning ? "problem" : "progress",
		importance: state === "dead" ? "major" : "normal",
		text: `${who} ${opinion}${isRunning ? ", although it was running" : ""}`,
		label: state === "dead" ? `${target} considered dead` : `${target} suspected by ${who}`,
	});
}

/** An opinion's `life` is 0 until news of that member has arrived. */
function narrateFirstContacts(run: Narration): void {
	const members = run.nodesOf(serviceName);
	const strangers = new Map<number, Set<string>>();
	run.onFact(opinionChanged, ({ key, life }, { node }) => {
		if (life === 0) return;
		const names = strangers.get(node) ?? new Set(members.filter((member) => member !== node).map(run.nameOf));
		strangers.set(node, names);
		if (!names.delete(key) || names.size > 0) return;
		const text = `${who} had news of every other member`;
		run.tell({
			topic: "first contacts",
			tone: "progress",
			importance: "minor",
			text,
			label: "members known",
			togetherUs,
		});
	});
}

export const membershipNarrator: Narrator = {
	start(run) {
		narrateFirstContacts(run);
		/** For each observer, the members that it does not consider alive. */
		const doubts = new Map<number, Map<number, State>>();
		tellProblemAtEnd(run, () => {
			const running = run.nodesOf(serviceName).filter((node) => run.faults.on(node, "down", "paused") === null);
			const nodes = running.filter((node) => running.some((observer) => doubts.get(observer)?.get(node) === "dead"));
			if (nodes.length === 0) return null;
			return {
				text: "running nodes were still considered dead",
				detail: `: ${listText(nodes.map(run.nameOf))}`,
				label: "still considered dead",
				nodes,
			};
		});
		run.onEvent("nodeCrashed", (_event, { node }) => doubts.delete(node));
		run.onFact(opinionChanged, ({ key, state }, source) => {
			const states = doubts.get(source.node) ?? new Map<number, State>();
			doubts.set(source.node, states);
			const member = run.nodeOf(key);
			if (member < 0 || (states.get(member) ?? "alive") === state) return;
			if (state === "alive") states.delete(member);
			else states.set(member, state);
			tellOpinion(run, state, key, source);
		});
	},
};
