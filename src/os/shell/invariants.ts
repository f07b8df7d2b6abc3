/**
 * The guarantee of the Unix shell: its user cannot tell the cluster from one computer, except by waiting and by I/O
 * errors. Each line is repeated on a model. After a change that has failed, the model keeps both possibilities, until a
 * later answer rules one out. Pure.
 */
import type { ClusterView, Fact, Invariant, InvariantFold, NodeEvent } from "../../core/node-api.ts";
import { type FactValue, isFact } from "../../shared/fact.ts";
import { readShellConfig } from "./config.ts";
import { lineTyped } from "./fact-names.ts";
import { answerOf } from "./unix/answer.ts";
import { type Computer, emptyComputer, runOnModel } from "./unix/model.ts";
import type { ShellError } from "./unix/shell-error.ts";

type Line = FactValue<typeof lineTyped>;

/** Beyond this, the invariant judges no further lines. It takes eight failed changes that no later line has read. */
const possibilitiesMax = 256;
const quotedLengthMax = 80;

/** With a second user, the order of the lines would not be known. */
function findOnlyUser(cluster: Pick<ClusterView, "nodesWith">): string | null {
	const [shell, ...others] = cluster.nodesWith("shell");
	if (shell === undefined || others.length > 0 || cluster.nodesWith("files-user").length > 0) return null;
	return readShellConfig(shell.config).unix ? shell.name : null;
}

function quote(text: string): string {
	return JSON.stringify(text.length > quotedLengthMax ? `${text.slice(0, quotedLengthMax)}...` : text);
}

function isSame(a: Computer, b: Computer): boolean {
	const isEqual = (content: Uint8Array, other: Uint8Array | undefined): boolean =>
		content === other || (content.length === other?.length && content.every((byte, index) => byte === other[index]));
	return (
		a.directory === b.directory &&
		a.files.size === b.files.size &&
		[...a.files].every(([path, content]) => isEqual(content, b.files.get(path))) &&
		[...a.outputs].every(([pid, output]) => b.outputs.get(pid) === output)
	);
}

function isAnswer({ state, checksum }: Line, outcome: string | ShellError): boolean {
	const expected = answerOf(outcome);
	return expected.state === state && expected.checksum === checksum;
}

/** What one possibility becomes through a line: nothing if it cannot have given this answer. */
interface Step {
	readonly next: readonly Computer[];
	readonly expected: string | ShellError;
}

function stepThroughResult(computer: Computer, line: Line): Step {
	const expected = computer.outputs.get(line.pid ?? 0) ?? "";
	const outputs = new Map([...computer.outputs].filter(([pid]) => pid !== line.pid));
	return { expected, next: line.state !== "done" || isAnswer(line, expected) ? [{ ...computer, outputs }] : [] };
}

function stepThroughLine(computer: Computer, line: Line): Step {
	const { state, isFull = false, changes = 0 } = line;
	const isCutShort = state === "ioError" || state === "interrupted" || isFull;
	if (isCutShort && changes === 0) return { expected: "", next: [computer] };
	const { outcome, versions, after } = runOnModel(computer, line.line, line);
	const expected = outcome ?? "";
	if (isCutShort) {
		// The last change that it began is in doubt, unless it was refused.
		const possible = versions.slice(changes - 1, isFull ? changes : changes + 1);
		return { expected, next: changes < versions.length ? possible.map((files) => ({ ...computer, files })) : [] };
	}
	// A command such as `kill` has refused, for a reason that only the cluster knows.
	if (outcome === null) return { expected, next: state === "refused" ? [computer] : [] };
	return { expected, next: isAnswer(line, outcome) ? [after] : [] };
}

function describeViolation(node: string, line: Line, expected: string | ShellError): string {
	const received = line.isResult ? (line.answer ?? "").replace(/^.*\n?/, "") : (line.answer ?? "");
	const right = answerOf(expected).answer;
	let same = 0;
	while (same < received.length && received[same] === right[same]) same++;
	// Both quotes begin at the line with the first difference.
	const from = same < quotedLengthMax ? 0 : received.lastIndexOf("\n", same - 1) + 1;
	const typed = `${node} answered ${quote(line.line)}`;
	if (received === right) return `${typed} with a text that differs from one computer's after the part that is shown`;
	return `${typed} with ${quote(received.slice(from))}, but one computer answers ${quote(right.slice(from))}`;
}

class OneComputerFold implements InvariantFold {
	readonly #user: string | null;
	/** Empty once there were too many, or none was left. */
	#possibilities: readonly Computer[] = [emptyComputer];
	#running: Line | null = null;
	#hasAnswer = false;

	constructor(cluster: ClusterView) {
		this.#user = findOnlyUser(cluster);
	}

	undecided(): string | null {
		if (this.#user === null) return "the lab needs exactly one user, whose shell has unix: on";
		return this.#hasAnswer ? null : "no line was answered";
	}

	onFact(fact: Fact): string | null {
		if (fact.node !== this.#user || !isFact(fact, lineTyped)) return null;
		const line = fact.value;
		if (line.state === "running") this.#running = line;
		if (line.answer === null) return null;
		if (line.key === this.#running?.key) this.#running = null;
		if (line.state === "done") this.#hasAnswer = true;
		const steps = this.#possibilities.map((each) => (line.isResult ? stepThroughResult : stepThroughLine)(each, line));
		const next = steps.flatMap((step) => step.next);
		this.#keep(next);
		const [first] = steps;
		return first === undefined || next.length > 0 ? null : describeViolation(fact.node, line, first.expected);
	}

	/** The shell loses its directory and its processes. The running line may have made any number of its changes. */
	onNodeEvent({ node, kind }: NodeEvent): null {
		if (node !== this.#user || kind !== "crashed") return null;
		const running = this.#running;
		this.#running = null;
		const versions = this.#possibilities.flatMap((computer) =>
			running === null ? [computer.files] : runOnModel(computer, running.line).versions,
		);
		// Without its reports, the model cannot know what a line such as `top > FILE` has written.
		const isUnknown = (computer: Computer): boolean =>
			running?.line.includes(">") === true && runOnModel(computer, running.line).outcome === null;
		this.#keep(this.#possibilities.some(isUnknown) ? [] : versions.map((files) => ({ ...emptyComputer, files })));
		return null;
	}

	#keep(computers: readonly Computer[]): void {
		const distinct: Computer[] = [];
		for (const computer of computers) if (!distinct.some((other) => isSame(other, computer))) distinct.push(computer);
		this.#possibilities = distinct.length > possibilitiesMax ? [] : distinct;
	}
}

export const shellInvariants: readonly Invariant[] = [
	{
		name: "shell.oneComputer",
		shows: "Every answer is the one that a single computer would give, or an I/O error.",
		facts: [lineTyped],
		appliesTo: (cluster) => findOnlyUser(cluster) !== null,
		start: (cluster) => new OneComputerFold(cluster),
	},
];
