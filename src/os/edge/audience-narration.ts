/** Tells when the viewers of an audience stall, continue or give up. An audience reports once a second. Pure. */
import type { FactValue } from "../../shared/fact.ts";
import type { Narration, Source } from "../../shared/narration/narration.ts";
import { pluralise } from "../../shared/plural.ts";
import { formatThousands } from "../../shared/units.ts";
import { Period, tellProblemAtEnd } from "../common/period-narration.ts";
import { audienceStated } from "./fact-names.ts";

type Audience = FactValue<typeof audienceStated>;

const initialState: Audience = { viewers: 0, playing: 0, stalled: 0, finished: 0, failed: 0, stalls: 0 };

class AudienceNarration {
	readonly #run: Narration;
	readonly #name: string;
	readonly #stalls: Period;
	#state = initialState;
	#stateBeforeStalls = initialState;

	constructor(run: Narration, name: string) {
		this.#run = run;
		this.#name = name;
		this.#stalls = new Period(run, {
			topic: "stalls in an audience",
			label: "film stopped",
			beginText: `at ${name}, the film stopped`,
			lastingText: `the film at ${name} had not continued`,
			levelPrefix: " for ",
		});
		tellProblemAtEnd(run, () => {
			const { failed, viewers } = this.#state;
			if (failed === 0 || failed === viewers) return null;
			return { text: `viewers at ${name} had given up`, detail: `: ${this.#share(failed)}`, label: "viewers gave up" };
		});
	}

	onState(state: Audience, source: Source): void {
		const before = this.#state;
		this.#state = state;
		this.#tellGiveUps(before);
		this.#tellStalls(before, source);
		if (before.finished < state.viewers && state.finished === state.viewers)
			this.#run.tell({
				topic: "audiences that finished",
				tone: "progress",
				text: `all viewers at ${this.#name} had seen the whole film`,
				label: "all viewers finished",
			});
	}

	/** A restart brings new viewers. */
	onCrash(): void {
		this.#stalls.end({
			tone: "problem",
			text: `${this.#name} crashed while its viewers were waiting for the film`,
			label: "viewers gone",
		});
		this.#state = initialState;
	}

	#tellGiveUps(before: Audience): void {
		const { failed, viewers } = this.#state;
		if (failed <= before.failed) return;
		const isAll = failed === viewers;
		this.#run.tell({
			topic: isAll ? "audiences that gave up" : "times when viewers gave up",
			tone: "problem",
			importance: isAll ? "major" : "normal",
			text: `${isAll ? "all" : "some"} viewers at ${this.#name} had given up`,
			detail: `: ${this.#share(failed)}`,
			label: "viewers gave up",
		});
	}

	#tellStalls(before: Audience, source: Source): void {
		const { stalled, stalls, failed } = this.#state;
		const name = this.#name;
		if (!this.#stalls.isOpen) this.#stateBeforeStalls = before;
		if (stalled > 0) {
			this.#stalls.update({ count: stalled, text: `${this.#share(stalled)} viewers` }, source);
			return;
		}
		const stallCount = pluralise(stalls - this.#stateBeforeStalls.stalls, "stall");
		const detail = `, after ${stallCount}`;
		if (!this.#stalls.isOpen && stalls > before.stalls) {
			const text = `at ${name}, the film had stopped briefly`;
			this.#run.tell({
				topic: "brief stalls",
				tone: "problem",
				text,
				detail: `: ${stallCount}`,
				label: "brief stalls",
			});
		} else if (failed > this.#stateBeforeStalls.failed)
			this.#stalls.end({
				tone: "problem",
				text: `the wait at ${name} had ended with viewers giving up`,
				detail,
				label: "viewers gone",
			});
		else
			this.#stalls.end({
				tone: "recovery",
				text: `at ${name}, the film had continued for all viewers`,
				detail,
				label: "stalls over",
			});
	}

	#share(count: number): string {
		return `${formatThousands(count)} of ${formatThousands(this.#state.viewers)}`;
	}
}

export function narrateAudiences(run: Narration): void {
	const audiences = new Map(
		run.nodesOf("audience").map((node) => [node, new AudienceNarration(run, run.nameOf(node))]),
	);
	run.onFact(audienceStated, (state, source) => audiences.get(source.node)?.onState(state, source));
	run.onEvent("nodeCrashed", (_event, { node }) => audiences.get(node)?.onCrash());
}
