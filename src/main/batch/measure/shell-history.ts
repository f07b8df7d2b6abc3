/** Reads from a session which lines of its Unix shell can be measured, and which lines have made its files. */

import { changeBegun } from "../../../os/files/fact-names.ts";
import { hasRunTasks, isLineStart, lineTyped } from "../../../os/shell/fact-names.ts";
import type { ShellLine } from "../../../shared/batch/question.ts";
import { savedFileName } from "../../../shared/command/saved-file.ts";
import { decodeOrNull } from "../../../shared/events/preview.ts";
import { type FactValue, isMalformedFact } from "../../../shared/fact.ts";
import { runsUnixShell } from "../../../shared/plan/node-noun.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { withoutAmpersand } from "../../../shared/shell/ampersand.ts";
import { withoutNoPythonMark } from "../../../shared/shell/no-python-mark.ts";
import { joinShellWords } from "../../../shared/text/shell-words.ts";
import { usPerMs } from "../../../shared/units.ts";
import { decodeEvent } from "../../export/source.ts";
import type { StoredEvent } from "../../session-store/reader.ts";
import { factNameOf } from "../../timeline/cluster-sampler.ts";

const offeredLinesMax = 20;
const assignmentPattern = /(^|[;&|]\s*)(export\s+)?\w+=/;

type LineFact = FactValue<typeof lineTyped>;

interface Entry {
	readonly text: string;
	/** In which it began. */
	readonly directory: string;
	latest: LineFact;
	changesFiles: boolean;
	readsInput: boolean;
}

export interface MeasurableLine {
	readonly line: string;
	/** The lines that make the files as they are now, and then enter the line's directory. */
	readonly earlier: readonly ShellLine[];
}

const isSave = ({ line }: ShellLine): boolean => savedFileName(line) !== undefined;

/** An earlier version of a file does not matter if only saves have followed it. */
function dropReplacedSave(lines: ShellLine[], save: string): void {
	const position = lines.findLastIndex((other) => other.line === save || !isSave(other));
	if (lines[position]?.line === save) lines.splice(position, 1);
}

export class ShellHistory {
	/** The log up to this time gives the same history. */
	untilUs = 0;
	readonly #shell: number;
	readonly #lineName: number;
	readonly #changeName: number;
	/** By key, in the order in which they began. */
	readonly #entries = new Map<string, Entry>();
	#running: Entry | null = null;
	/** By process. A change does not say which line has made it, so all of these count as its authors. */
	readonly #inBackground = new Map<number, Entry>();
	#directory = "/";

	constructor({ nodes, names }: Plan) {
		this.#shell = nodes.findIndex(runsUnixShell);
		this.#lineName = names.indexOf(lineTyped);
		this.#changeName = names.indexOf(changeBegun);
	}

	apply(stored: StoredEvent): void {
		const name = factNameOf(stored);
		if (name < 0 || (name !== this.#lineName && name !== this.#changeName)) return;
		const { node, atUs, body } = decodeEvent(stored);
		if (node !== this.#shell) return;
		if (name === this.#changeName) {
			for (const entry of [this.#running, ...this.#inBackground.values()])
				if (entry !== null) entry.changesFiles = true;
			return;
		}
		const value = decodeOrNull(body);
		if (isMalformedFact(lineTyped, value)) return;
		this.#onLine(value as LineFact);
		this.untilUs = (Math.floor(atUs / usPerMs) + 1) * usPerMs;
	}

	#onLine(fact: LineFact): void {
		const { key, line, directory = "/", answer, pid } = fact;
		if (fact.isResult === true) {
			if (pid !== undefined && fact.state !== "running" && fact.state !== "output") this.#inBackground.delete(pid);
			return;
		}
		if (isLineStart(fact)) {
			const text = withoutNoPythonMark(line).trim();
			this.#running = { text, directory, latest: fact, changesFiles: false, readsInput: false };
			this.#entries.set(key, this.#running);
		}
		const entry = this.#entries.get(key);
		if (fact.state === "input" && this.#running !== null) this.#running.readsInput = true;
		if (entry === undefined) return;
		entry.latest = fact;
		entry.readsInput ||= fact.readsInput === true;
		if (answer === null) return;
		this.#running = null;
		this.#directory = directory;
		for (const process of fact.background ?? []) this.#inBackground.set(process, entry);
	}

	/** Nobody types in a measurement, so it cannot repeat a line that has read the terminal or was interrupted. */
	get #repeatable(): readonly Entry[] {
		const hasEnded = ({ state }: LineFact): boolean => state === "done" || state === "refused";
		return [...this.#entries.values()].filter(({ latest, readsInput }) => hasEnded(latest) && !readsInput);
	}

	#linesFor(lastDirectory: string): readonly ShellLine[] {
		const lines: ShellLine[] = [];
		let directory = "/";
		const enter = (wanted: string): void => {
			if (wanted !== directory) lines.push({ line: joinShellWords(["cd", wanted], "posix") });
			directory = wanted;
		};
		for (const { text, latest, ...entry } of this.#repeatable) {
			if (!entry.changesFiles && !assignmentPattern.test(text)) continue;
			enter(entry.directory);
			// Without the version that the editor expected, so that earlier saves can be left out.
			const line = latest.editor === undefined ? text : joinShellWords(["save", `/${latest.editor.path}`]);
			if (isSave({ line })) dropReplacedSave(lines, line);
			lines.push({ line, ...(latest.attachment !== undefined && { attachment: latest.attachment }) });
			if (latest.background !== undefined) lines.push({ line: "wait" });
			directory = latest.directory ?? directory;
		}
		enter(lastDirectory);
		return lines;
	}

	/** A line that the session has run is measured in its directory, and any other in the present one. */
	measurable(line: string): MeasurableLine {
		const typed = this.#repeatable.findLast(({ text }) => withoutAmpersand(text) === withoutAmpersand(line));
		return { line: withoutAmpersand(line), earlier: this.#linesFor(typed?.directory ?? this.#directory) };
	}

	/** The lines that have run tasks, the latest first. */
	get lines(): readonly string[] {
		const ran = this.#repeatable.filter(({ latest }) => hasRunTasks(latest));
		return [...new Set(ran.map(({ text }) => withoutAmpersand(text)).reverse())].slice(0, offeredLinesMax);
	}
}
