/** Compares what the status says of a Unix shell's user with the spans of the laptop and the machines' cores. */
import { expect } from "vitest";
import type { Kernel } from "../../../src/core/kernel.ts";
import { coreUsed } from "../../../src/os/jobs/fact-names.ts";
import { commandSpan } from "../../../src/os/shell/fact-names.ts";
import { asMap } from "../../../src/shared/encoding/plain-value.ts";
import { WorkLedger } from "../health/work-ledger.ts";
import type { LabMoment } from "./lab-truth.ts";

export class UserTruth {
	readonly #laptop: number;
	readonly #openSpans = new Set<unknown>();
	/** The first word of each command that has failed. */
	readonly #failedWords: string[] = [];
	/** The machines that have run a task. */
	readonly #workers = new Set<string>();
	#hasTyped = false;

	/** Create it before the kernel's first event. */
	constructor(kernel: Kernel) {
		this.#laptop = kernel.plan.nodes.findIndex(({ services }) =>
			services.some(({ config }) => asMap(config).unix === "on"),
		);
		if (!this.isPresent) return;
		const events = new WorkLedger(kernel);
		events.on("spanStarted", ({ fields }) => {
			if (fields.name !== commandSpan) return;
			this.#hasTyped = true;
			this.#openSpans.add(fields.spanSequence);
		});
		events.on("spanFinished", ({ fields, body }) => {
			if (fields.name !== commandSpan) return;
			this.#openSpans.delete(fields.spanSequence);
			if (fields.status !== "ok") this.#failedWords.push(String((body as { readonly word: unknown }).word));
		});
		events.onFact(coreUsed, (_, node) => this.#workers.add(node));
	}

	get isPresent(): boolean {
		return this.#laptop >= 0;
	}

	/** The laptop does not run, or reaches no running name server. */
	isStranded({ kernel, plan, canTalk }: LabMoment): boolean {
		if (!this.isPresent) return false;
		const isUp = (node: number): boolean => kernel.nodes[node]?.status === "up";
		const isServing = (node: number): boolean =>
			plan.nodes[node]?.services.some(({ service }) => service === "store") === true && isUp(node);
		return (
			!isUp(this.#laptop) || ![...plan.nodes.keys()].some((node) => isServing(node) && canTalk(this.#laptop, node))
		);
	}

	check(sentence: string, moment: LabMoment, context: string): void {
		expect(sentence, context).not.toMatch(/\bnodes?\b/);
		if (sentence.includes("typed nothing")) expect(this.#hasTyped, context).toBe(false);
		if (/(?:seen|caused) no error/.test(sentence)) expect(this.#failedWords, context).toEqual([]);
		const [, errorCount] = /(\d+) I\/O errors?/.exec(sentence) ?? [];
		if (errorCount !== undefined) expect(this.#failedWords, context).toHaveLength(Number(errorCount));
		const [, failedWord] = /working: (\S+).* ended with an I\/O error/.exec(sentence) ?? [];
		if (failedWord !== undefined) expect(this.#failedWords, context).toContain(failedWord);
		if (/ is (?:still )?waiting/.test(sentence)) expect(this.#openSpans.size, context).toBeGreaterThan(0);
		const [, finisher] = /finished on ([a-z]+\d+)/.exec(sentence) ?? [];
		if (finisher !== undefined) expect([...this.#workers], context).toContain(finisher);
		if (this.isStranded(moment)) expect(sentence, context).not.toMatch(/^(?:Working|Ready)/);
		else expect(sentence, context).not.toMatch(/no working terminal|cannot reach any name server/);
	}
}
