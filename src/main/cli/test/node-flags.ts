/** The options of `quorate test` that name the nodes under test, and count their clients. */
import type { WorkloadName } from "../../../os/maelstrom/config.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { namePattern } from "../../../shared/plan/plan-index.ts";
import { readTextFile } from "../../files/text-file.ts";
import { numberedNodes, serviceNames } from "../../maelstrom/workload-lab.ts";
import { printable } from "../format.ts";
import { parseWholeNumber } from "../run-flags.ts";

export interface NodeFlags {
	readonly nodeCount?: string;
	readonly nodes?: string;
	readonly node?: readonly string[];
	readonly nodesFile?: string;
	readonly concurrency?: string;
}

/** With these, the generated lab stays below the limit of links. */
const nodeCountMax = 100;
const clientLinksMax = 10_000;
const clientCountMax = 500;

const nodeCountDefault = 5;
const nodesFileBytesMax = 65_536;
const quotedLengthMax = 70;
/** In a list of nodes, a command would take it for its own word. */
const durationKeyword = "for";

function findNameProblem(name: string, index: number, names: readonly string[]): string | null {
	if (!namePattern.test(name)) return "a name begins with a letter, and has up to 63 letters, digits, - and _";
	if (/^c\d+$/.test(name)) return "c0, c1 and so on are the clients";
	if (serviceNames.some((service) => service === name)) return "that is a service";
	if (name === durationKeyword) return "that word is part of the commands for faults";
	return names.indexOf(name) < index ? "another node has that name" : null;
}

/** In Maelstrom's order. Null if no option names a node. */
function givenNames({ nodesFile, nodes, node = [] }: NodeFlags): readonly string[] | null {
	if (nodesFile === undefined && nodes === undefined && node.length === 0) return null;
	const text =
		nodesFile === undefined
			? ""
			: readTextFile(nodesFile, { fileName: nodesFile, bytesMax: nodesFileBytesMax, expected: "list" });
	return [...text.split("\n"), ...(nodes?.split(",") ?? []), ...node]
		.map((name) => name.trim())
		.filter((name) => name !== "");
}

/** As in Maelstrom, `--node-count` overrides the names. @throws QuorateError `usage`, `lab-not-found`, `lab-invalid` */
export function parseNodes(flags: NodeFlags): readonly string[] {
	if (flags.nodeCount !== undefined)
		return numberedNodes(parseWholeNumber("--node-count", flags.nodeCount, { min: 1, max: nodeCountMax }));
	const names = givenNames(flags) ?? numberedNodes(nodeCountDefault);
	if (names.length < 1 || names.length > nodeCountMax)
		throw new QuorateError("usage", `A test needs 1 to ${nodeCountMax} nodes; found ${names.length}`);
	for (const [index, name] of names.entries()) {
		const problem = findNameProblem(name, index, names);
		if (problem !== null)
			throw new QuorateError(
				"usage",
				`A node cannot be called "${printable(name.slice(0, quotedLengthMax))}": ${problem}`,
			);
	}
	return names;
}

export const clientCountMaxFor = (nodeCount: number): number =>
	Math.min(clientCountMax, Math.floor(clientLinksMax / nodeCount));

/** @throws QuorateError `usage` */
export function parseClientCount({ concurrency }: NodeFlags, workload: WorkloadName, nodeCount: number): number {
	const text = concurrency ?? (workload === "lin-kv" && 2 * nodeCount * nodeCount <= clientLinksMax ? "2n" : "1n");
	const [, digits, perNode] = /^(\d{1,9})(n?)$/.exec(text) ?? [];
	const count = Number(digits) * (perNode === "n" ? nodeCount : 1);
	const max = clientCountMaxFor(nodeCount);
	if (count >= 1 && count <= max) return count;
	throw new QuorateError(
		"usage",
		`--concurrency must be a number such as 10, or 2n for two per node, and give 1 to ${max} clients; found "${text}"`,
	);
}
