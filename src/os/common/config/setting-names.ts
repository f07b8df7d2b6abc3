/**
 * Checks the names in a setting against the lab. Only the compiler has a lab; a node that starts relies on its result.
 * Pure.
 */
import type { PlainValue } from "../../../shared/codec.ts";
import { type LabContext, SettingError } from "../../../shared/lab/lab-context.ts";
import type { Path } from "../../../shared/lab/problems.ts";
import { effectiveType, isConfigMap } from "../../../shared/lab/settings.ts";
import { selectsNode } from "../../../shared/plan/plan-index.ts";
import { suggestionHint } from "../../../shared/text/nearest.ts";
import { mustBe, type SettingRule, shown } from "./setting-value.ts";

export interface NameRule {
	readonly key: string;
	/** Such as "a film that the origin has". */
	readonly expected: string;
	readonly known: readonly string[];
}

/** The names in a text, a list or the keys of a mapping, each with its path. */
function listNames(key: string, value: PlainValue): readonly (readonly [name: string, path: Path])[] {
	if (isConfigMap(value)) return Object.keys(value).map((name) => [name, [key, name]]);
	return Array.isArray(value) ? value.map((name, index) => [String(name), [key, index]]) : [[String(value), [key]]];
}

export function findUnknownNames(
	service: string,
	{ key, expected, known }: NameRule,
	value: PlainValue,
): SettingError[] {
	return listNames(key, value)
		.filter(([name]) => !known.includes(name))
		.map(
			([name, path]) =>
				new SettingError({
					service,
					path,
					isKey: isConfigMap(value),
					...mustBe(key, `${expected}; got ${shown(name)}${suggestionHint(name, known)}`),
				}),
		);
}

function findUnmatchedPatterns(
	service: string,
	key: string,
	value: PlainValue,
	others: LabContext["nodes"],
): SettingError[] {
	return listNames(key, value).flatMap(([pattern, path]) => {
		if (others.some((node) => selectsNode(pattern, node))) return [];
		const known = [...new Set(others.map(({ name, role }) => (pattern.startsWith("role:") ? `role:${role}` : name)))];
		const expected = "another node's name, a pattern such as web-* or a role such as role:web";
		const requirement = `${expected}; no other node fits ${shown(pattern)}${suggestionHint(pattern, known)}`;
		return [new SettingError({ service, path, code: "setting-unresolved", ...mustBe(key, requirement) })];
	});
}

/** @param value has the setting's type */
export function findUnknownNodes(
	service: string,
	{ key, type: declared }: SettingRule,
	value: PlainValue,
	lab: LabContext,
): SettingError[] {
	const type = effectiveType(declared, value);
	const others = () => lab.nodes.filter(({ name }) => name !== lab.self);
	const among = (nodes: LabContext["nodes"], expected: string) =>
		findUnknownNames(service, { key, expected, known: nodes.map(({ name }) => name) }, value);
	if (type.kind === "node") return among(others(), "the name of another node");
	if (type.kind === "nodes") return among(lab.nodes, "the name of a node");
	if (type.kind === "serverWeights") return among(others(), "a mapping of names of other nodes to numbers");
	return type.kind === "servers" ? findUnmatchedPatterns(service, key, value, others()) : [];
}
