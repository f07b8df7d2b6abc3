/** Runs the lab `one-computer` with typed lines and faults, and generates random lines for it. */

import { CheckSet } from "../../../src/core/checks/check-set.ts";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import type { Choices } from "../../../src/engine/faults/choices.ts";
import { sha256Hex } from "../../../src/main/files/hash.ts";
import { registry } from "../../../src/os/registry.ts";
import { lineTyped } from "../../../src/os/shell/fact-names.ts";
import { formatAttachmentClause } from "../../../src/shared/command/attachment-clause.ts";
import type { FactValue } from "../../../src/shared/fact.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { FactList } from "../../simulator/faults/fact-list.ts";
import { labPlan, labText } from "../runs/lab-run.ts";
import { randomShellLine } from "../shell/random-lines.ts";

export type Answered = FactValue<typeof lineTyped> & { readonly answer: string };

export const secondUs = 1_000_000;

export function askLine(line: string, attachmentId?: string): string {
	return `ask laptop ${JSON.stringify(line)}${formatAttachmentClause({ attachmentId })}`;
}

export function answeredLines(facts: FactList): readonly Answered[] {
	return facts.of(lineTyped).flatMap(({ value }) => (value.answer === null ? [] : [value as Answered]));
}

const plans = new Map<string, Plan>();

/** @param edits texts of the lab file, each with its replacement */
export function oneComputerPlan(edits: { readonly [text: string]: string } = {}): Plan {
	const key = JSON.stringify(edits);
	const text = Object.entries(edits).reduce((lab, [from, to]) => lab.replaceAll(from, to), labText("one-computer"));
	const plan = plans.get(key) ?? { ...labPlan("one-computer", {}, text), story: [], untilUs: 3_600 * secondUs };
	plans.set(key, plan);
	return plan;
}

/** A user at the terminal, who can also give faults. */
export class OneComputer {
	readonly kernel: Kernel;
	readonly facts: FactList;
	readonly #checks: CheckSet;
	readonly #attachments: Map<string, Uint8Array>;
	#nowUs = 0;

	constructor({ seed = 1, plan: labPlan = oneComputerPlan() } = {}) {
		this.#attachments = new Map(labPlan.attachments);
		const plan = { ...labPlan, attachments: this.#attachments };
		this.kernel = new Kernel({ plan, seed, executor: new InlineExecutor(registry) });
		this.facts = new FactList(plan);
		this.#checks = new CheckSet(plan, registry);
		this.kernel.log.observe(this.facts);
		this.kernel.log.observe(this.#checks);
	}

	get answers(): readonly Answered[] {
		return answeredLines(this.facts);
	}

	get isBusy(): boolean {
		return this.facts.exchangesWith("laptop").some(({ answer }) => answer === null);
	}

	/** Of `shell.oneComputer`. */
	get violation(): string | null {
		const verdict = this.#checks.verdicts(this.#nowUs).find(({ id }) => id === "one-computer");
		return verdict?.result === "failed" ? verdict.observed : null;
	}

	/** The violation, and the failures of programs. */
	get problems(): readonly string[] {
		return [...this.facts.failures, ...(this.violation === null ? [] : [this.violation])];
	}

	wait(seconds: number): void {
		this.#nowUs += Math.round(seconds * secondUs);
		while (this.kernel.advance({ untilUs: this.#nowUs }) !== "until");
	}

	command(line: string): void {
		this.kernel.command(line);
	}

	/** Lets later commands name these bytes. @returns their id */
	attach(content: Uint8Array | string): string {
		const bytes = typeof content === "string" ? new TextEncoder().encode(content) : content;
		const id = sha256Hex(bytes);
		this.#attachments.set(id, bytes);
		return id;
	}

	/** Does not wait for the answer. */
	send(line: string, attachment?: Uint8Array | string): void {
		this.command(askLine(line, attachment === undefined ? undefined : this.attach(attachment)));
	}

	/** Types a line, and waits for its answer. */
	run(line: string, attachment?: Uint8Array | string): Answered {
		// Lines that were just sent must arrive first.
		this.wait(0.001);
		const before = this.facts.exchangesWith("laptop").length;
		this.send(line, attachment);
		do this.wait(0.25);
		while (this.facts.exchangesWith("laptop")[before]?.answer == null && this.#nowUs < this.kernel.plan.untilUs);
		return this.answers.findLast((answered) => answered.line === line && answered.isResult !== true) as Answered;
	}

	type(line: string): string {
		return this.run(line).answer;
	}
}

const files = ["a.txt", "b.txt", "книга", "docs/a.txt", "docs/c.txt"];
const texts = ["milk and eggs", "'call  Ada'", "日本語 の テキスト", "fire 🔥 in the rack", "-n half a li"];

/** The first lines of a session, so that most later ones find their files. */
export const firstLines: readonly string[] = ["mkdir docs", "lorem 40KB > a.txt", "echo one > b.txt"];

const filters = ["wc", "words", "grep -c fire", "grep -n rack", "grep -iv THE"];

/** A line that changes files. */
export function randomChange(choices: Choices): string {
	const file = choices.pick(files);
	const other = choices.pick(files);
	return choices.pick([
		`echo ${choices.pick(texts)} > ${file}`,
		`echo ${choices.pick(texts)} >> ${file}`,
		`lorem ${1 + choices.below(90_000)} > ${file}`,
		// These take long enough for most outages to begin in the middle of a change.
		`for i in 1 2 3 4; do echo $i >> ${file}; done`,
		choices.pick([`cp ${file} a.txt b.txt docs`, "cp -r docs old", "mv docs old; mv old docs", "mkdir -p d/e/f/g"]),
		`${choices.pick(["cp", "mv"])} ${file} ${choices.pick([other, "docs/"])}`,
		`${choices.pick(filters)} ${file} > ${other}`,
		choices.pick([`rm ${file}`, "rm -r docs", "mkdir -p docs/x/y", `touch ${file} ${other}`, `nodes > ${file}`]),
	]);
}

function randomRead(choices: Choices): string {
	const file = choices.pick(files);
	return choices.pick([
		`cat ${file}`,
		`${choices.pick(filters)} ${choices.pick([file, "*.txt"])}${choices.pick(["", "", " &", " | tail -2"])}`,
		choices.pick(["ls", "ls -l docs", "ls -la", `head -3 ${file} | wc`, "pwd", "cd docs", "cd", `whereis ${file}`]),
	]);
}

function randomProcessLine(choices: Choices): string {
	const ending = choices.pick(["", " &"]);
	const pid = 1 + choices.below(4);
	return choices.pick([
		`primes ${1 + choices.below(400_000)}${ending}`,
		`primes ${1 + choices.below(2_000_000)} -j ${10 + choices.below(30)}${ending}`,
		`collatz ${2 + choices.below(16_000)}${ending}`,
		choices.pick(["ps", "ps -l", "top", "df", "wait", "^C", "^C"]),
		choices.pick([`kill ${pid}`, `move ${pid} ${choices.pick(["b2", "c4"])}`]),
	]);
}

/** One of the lines that are compared with bash. Under faults, the files can only be guessed. */
function randomBashLine(choices: Choices): string {
	return randomShellLine(choices, { directory: "", files: [...files, "a.txt", "b.txt"], directories: ["", "docs"] });
}

export function randomLine(choices: Choices): string {
	return choices.pick([randomChange, randomRead, randomProcessLine, randomBashLine, randomBashLine])(choices);
}
