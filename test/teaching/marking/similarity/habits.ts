/**
 * Personal habits, which make one made-up student's program differ from another's with the same plan. All students
 * draw from the same short list, so no habit is unique.
 */
import type { Choices } from "./choices.ts";

/** A pattern, and the ways in which students write it instead. */
const habits: readonly (readonly [RegExp, ...string[]])[] = [
	[/^(\w+)\+\+;$/gm, "$1 += 1;", "$1 = $1 + 1;", "++$1;"],
	[/if \((\w+\.ok)\)/g, "if ($1 === true)", "if ($1 && !isStopped)"],
	[/if \(!(\w+\.ok|\w+\.has\(\w+\))\)/g, "if ($1 === false)", "if ($1 !== true)"],
	[/^if \((\w+\.has\(\w+\))\)/gm, "const known = $1;\nif (known)", "if ($1 === true)"],
	[/^return (\{ \w+: .*\});$/gm, "const response = $1;\nreturn response;", "return Promise.resolve($1);"],
	[/^return \{\};$/gm, "return { ok: true };", "return { received: messages.size };", "return;"],
	[
		/^const (\w+) = (await node\.call\(.*\));$/gm,
		"let $1;\ntry {\n$1 = $2;\n} catch (error) {\n$1 = { ok: false };\n}",
		"const $1 = ($2) ?? { ok: false };",
		"let $1 = null;\n$1 = $2;",
	],
	[
		/^(.*node\.(?:call|send)\(\S+, \S+, )(\{ [^{}]+ \})(.*)$/gm,
		"const payload = $2;\n$1payload$3",
		"$1{ ...$2, from: node.id }$3",
		"$1Object.assign($2, { sentAt: node.now() })$3",
	],
	[/"(\d+)ms"/g, "$1", '$1 + "ms"', "$1 + node.random() * 20"],
	[/^(node\.on\("\w+", (?:async )?)(\(.*\)) => \{$/gm, "$1function $2 {"],
	[
		/^(node\.on\("\w+", (?:async )?)\(\{ ([\w, ]+) \}\) => \{$/gm,
		"$1(request) => {\nconst { $2 } = request;",
		"$1({ $2 }, { from }) => {",
		"$1(request, info) => {\nconst { $2 } = request;\nlastSender = info.from;",
	],
	[
		/^node\.on\(.*\{ (\w+).*\{$/gm,
		'$&\nif ($1 === undefined) throw node.error(12, "bad request");',
		"$&\nif ($1 == null) return {};",
		"$&\nhistory.push({ $1, at: node.now() });",
		"$&\nstats.requests++;",
	],
	[
		/^await node\.disk\.put\((\w+), (.+)\);$/gm,
		"const entry = $2;\nawait node.disk.put($1, entry);",
		"node.disk.put($1, $2);",
	],
	[/node\.disk\.(get|put)\((\w+)/g, 'node.disk.$1("payment/" + $2', "node.disk.$1(String($2)"],
	[/^(const \w+ = )(.+\.ok) \? (.+) : null;$/gm, "$1($2 && $3) || null;", "$1!$2 ? null : $3;"],
	[/(\w+)\.length === 0/g, "$1.length < 1", "$1.length <= 0"],
	[/while \(true\)/g, "for (;;)", "while (!isStopped)"],
	[/of (node\.peers|backends)\)/g, "of [...$1])", "of $1.slice())", "of $1.filter((other) => other !== node.id))"],
	[/^messages\.add\((\w+)\);$/gm, "if (!messages.has($1)) messages.add($1);", "$&\nhistory.push($1);"],
	[
		/^node\.show\(\(\) => \(\{ (.*) \}\)\);$/gm,
		"node.show(() => {\nreturn { $1 };\n});",
		"node.show(() => ({ $1, stats }));",
		"node.show(() => ({ id: node.id, $1 }));",
		"node.show(() => ({ $1, recent: history.slice(-5) }));",
	],
];

/** Declared if a habit uses them. */
const variables = { isStopped: "false", lastSender: "null", history: "[]", stats: "{ requests: 0 }" };

/** @param ratio the chance of each habit */
export function withHabits(c: Choices, source: string, ratio: number): string {
	const changed = habits.reduce(
		(text, [pattern, ...forms]) => (c.chance(ratio) ? text.replaceAll(pattern, c.usual(...forms)) : text),
		source,
	);
	const declarations = Object.entries(variables).map(([name, value]) =>
		changed.includes(name) ? `let ${name} = ${value};\n` : "",
	);
	return changed.replace("(node) {\n", `$&${declarations.join("")}`);
}
