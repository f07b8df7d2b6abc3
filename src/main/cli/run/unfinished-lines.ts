/** Tells which lines of a Unix shell had no answer when the run ended, and what their programs had printed. */
import { firstLine } from "../../../shared/events/preview.ts";
import type { ShellLine } from "../../simulation/cluster-protocol.ts";
import { printable } from "../format.ts";
import { indentOutput } from "./event-line-text.ts";

const lineCharsMax = 200;

export class UnfinishedLines {
	/** By node, and then by key. */
	readonly #lines = new Map<number, Map<string, NonNullable<ShellLine["line"]>>>();

	receive({ node, line }: ShellLine): void {
		const lines = this.#lines.get(node) ?? new Map();
		this.#lines.set(node, lines);
		if (line === null) lines.clear();
		else if (line.state === "running") lines.set(line.key, line);
		else lines.delete(line.key);
	}

	/** Only of programs that have printed something, or wait for input. */
	notes(): readonly string[] {
		const lines = [...this.#lines.values()].flatMap((ofNode) => [...ofNode.values()]);
		return lines.flatMap(({ line, printed, readsInput }) => {
			if (printed === undefined) return [];
			const state = readsInput === true ? "waiting for input" : "running";
			const note = `Note: "${printable(firstLine(line, lineCharsMax))}" was still ${state} when the run ended.`;
			return printed === "" ? note : `${note} It had printed:\n${indentOutput(printed)}`;
		});
	}
}
