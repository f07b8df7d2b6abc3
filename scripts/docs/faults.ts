/** The commands that change a running cluster, the requests that count as faults, and the faults that a search draws. */
import { registry } from "../../src/os/registry.ts";
import { type CommandKind, commandKinds, descriptors, repairKindOf } from "../../src/shared/command/command.ts";
import { joinWords } from "../../src/shared/command/command-verbs.ts";
import { faultKindInfo } from "../../src/shared/search/fault-kinds.ts";
import { code, table } from "./markdown.ts";

function headOf(kind: CommandKind): string {
	const { alias, verb, keyword = "" } = descriptors[kind].grammar;
	return joinWords(alias ?? verb, keyword);
}

function endingOf(kind: CommandKind): string {
	const repair = repairKindOf(kind);
	if (repair !== null) return code(headOf(repair));
	const { inverse } = descriptors[kind];
	if (inverse === null) return "";
	return inverse.kind === "reset" ? "the earlier value" : "the opposite step";
}

export function faultTable(): string {
	// Only the watchdog gives `halt`.
	const kinds = commandKinds.filter((kind) => kind !== "halt");
	const rows = kinds.map((kind) => {
		const { grammar, help } = descriptors[kind];
		return [code(joinWords(headOf(kind), grammar.examples[0])), help, endingOf(kind)];
	});
	return table(["example", "effect", "`for` ends it with"], rows);
}

export function faultKindTable(): string {
	const rows = Object.values(faultKindInfo).map(({ word, summary }) => [code(word), summary]);
	return table(["kind", "fault"], rows);
}

export function faultRequestList(): string {
	const lines = [...registry.values()].flatMap(({ name, faultRequests = [] }) => {
		const words = faultRequests.map(({ word }) => code(word));
		return words.length === 0 ? [] : [`- ${code(name)}: ${words.join(", ")}`];
	});
	return lines.sort().join("\n");
}
