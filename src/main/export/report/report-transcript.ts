/** The report's copy of the terminals: each line that was typed in a shell, and its answer. */
import { lineTyped } from "../../../os/shell/fact-names.ts";
import { decodeOrNull } from "../../../shared/events/preview.ts";
import { type FactValue, isMalformedFact } from "../../../shared/fact.ts";
import { isOneComputer } from "../../../shared/plan/node-noun.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { pluralise } from "../../../shared/plural.ts";
import { withoutNoPythonMark } from "../../../shared/shell/no-python-mark.ts";
import { screenText } from "../../../shared/text/screen-text.ts";
import { formatLineDuration } from "../../../shared/time-text.ts";
import { idOf, kindOf } from "../../session-store/log-location.ts";
import type { StoredEvent } from "../../session-store/reader.ts";
import { factNameOf } from "../../timeline/cluster-sampler.ts";
import { decodeEvent } from "../source.ts";
import { folded, htmlElement, rowsMax, table, text, timeCell } from "./report-html.ts";

/** More than a shell prints. A forged file can have any length. */
const textCharsMax = 10_000;

type Line = FactValue<typeof lineTyped>;

interface Entry {
	readonly node: number;
	/** When it was typed, or for the result of a background process, when it was printed. */
	readonly atUs: number;
	line: Line;
	/** Its laptop crashed before the answer. */
	isLost: boolean;
}

export class Transcript {
	/** In order of time. */
	readonly entries: Entry[] = [];
	/** The number of answers beyond the limit. */
	omittedCount = 0;
	/** The lines that the shell refused without asking the cluster, which are left out. */
	mistypedCount = 0;
	readonly #nameIndex: number;
	readonly #fromUs: number;
	/** By node and key. */
	readonly #unanswered = new Map<string, Entry>();

	/** @param fromUs lines that were answered earlier are left out */
	constructor(plan: Plan, fromUs = 0) {
		this.#nameIndex = plan.names.indexOf(lineTyped);
		this.#fromUs = fromUs;
	}

	apply(stored: StoredEvent): void {
		if (this.#nameIndex < 0) return;
		if (kindOf(stored) === idOf.nodeCrashed) this.#onCrash(decodeEvent(stored).node);
		if (factNameOf(stored) !== this.#nameIndex) return;
		const { node, atUs, body } = decodeEvent(stored);
		const value = decodeOrNull(body);
		if (!isMalformedFact(lineTyped, value)) this.#onLine({ node, atUs, line: value as Line, isLost: false });
	}

	#onLine(latest: Entry): void {
		const { node, atUs, line } = latest;
		const id = `${node} ${line.key}`;
		const known = this.#unanswered.get(id);
		const isMistyped = line.state === "refused" && line.tookUs === 0 && line.isResult !== true;
		if (isMistyped && atUs >= this.#fromUs) this.mistypedCount++;
		if (known === undefined && this.entries.length === rowsMax) {
			if (line.answer !== null && !isMistyped) this.omittedCount++;
			return;
		}
		const entry = known ?? latest;
		entry.line = line;
		if (known === undefined) this.entries.push(entry);
		if (line.answer === null) return void this.#unanswered.set(id, entry);
		this.#unanswered.delete(id);
		// The output of the program that has read a line already shows it.
		if (atUs < this.#fromUs || line.state === "input" || isMistyped)
			this.entries.splice(this.entries.indexOf(entry), 1);
	}

	#onCrash(node: number): void {
		for (const [id, entry] of this.#unanswered) {
			if (entry.node !== node) continue;
			entry.isLost = true;
			this.#unanswered.delete(id);
		}
	}
}

/** Each line is escaped by itself, so that a bidirectional control ends with its line. */
function linesHtml(value: string): string {
	const cut = value.length > textCharsMax ? `${value.slice(0, textCharsMax).toWellFormed()}…` : value;
	return cut.split("\n").map(text).join("\n");
}

function waitText({ line: { answer, state, tookUs = 0 }, isLost }: Entry): string {
	if (state === "output") return "";
	if (answer === null) return isLost ? "lost in a crash" : "no answer yet";
	return tookUs === 0 ? "" : formatLineDuration(tookUs);
}

function terminalCell({ line, printed, answer: finalAnswer, ok, state, status, isResult }: Line): string {
	const answer = screenText(finalAnswer ?? printed ?? "");
	const hasFailed = state === undefined ? !ok : state === "ioError";
	const typed = isResult ? [] : [htmlElement("b", `$ ${linesHtml(withoutNoPythonMark(line))}`)];
	const output = answer === "" ? [] : [htmlElement("samp", linesHtml(answer), hasFailed ? "bad" : "")];
	const ending =
		status === undefined || isResult ? [] : [htmlElement("samp", `The program ended with status ${status}.`, "bad")];
	return htmlElement("td", [...typed, ...output, ...ending].join("\n"), "terminal mono");
}

/** Empty if nothing was typed. It is open, and so printed, where the terminal is the lab's subject. */
export function transcriptSection({ entries, omittedCount, mistypedCount }: Transcript, plan: Plan): string {
	if (entries.length === 0) return "";
	const hasSeveral = entries.some(({ node }) => node !== entries[0]?.node);
	const rows = entries.map((entry) => {
		const place = hasSeveral ? htmlElement("td", text(plan.nodes[entry.node]?.name ?? "")) : "";
		const wait = htmlElement("td", text(waitText(entry)), "number");
		return `<tr>${timeCell(entry.atUs)}${place}${terminalCell(entry.line)}${wait}</tr>`;
	});
	const columns = [
		{ name: "Time" },
		...(hasSeveral ? [{ name: "Typed on" }] : []),
		{ name: "Terminal" },
		{ name: "Took", isNumber: true },
	];
	const omissions = [
		mistypedCount > 0 && `${pluralise(mistypedCount, "mistyped line is", "mistyped lines are")} left out.`,
		omittedCount > 0 && `${pluralise(omittedCount, "more line is", "more lines are")} in the session.`,
	].filter(Boolean);
	const content = [
		table(columns, rows, ""),
		omissions.length === 0 ? "" : htmlElement("p", omissions.join(" "), "shows"),
	];
	return folded("What was typed and answered", content, { isOpen: isOneComputer(plan) });
}
