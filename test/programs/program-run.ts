/** Compiles a lab around program sources and runs it inline on the real kernel. */
import { InlineExecutor } from "../../src/core/inline-executor.ts";
import { InvariantMonitor } from "../../src/core/invariants.ts";
import { Kernel } from "../../src/core/kernel.ts";
import { judgeInvariant } from "../../src/os/program/judge.ts";
import { registry } from "../../src/os/registry.ts";
import { attachFiles } from "../../src/shared/program/attached-files.ts";
import { type ProgramError, parseProgramError } from "../../src/shared/program/program-error.ts";
import { EventList } from "../support/kernel/event-list.ts";
import { labPlan } from "../support/runs/lab-run.ts";

export interface ProgramRunOptions {
	/** The first file runs on n1, n2 and so on. `client.js` runs on c1, as a judge. */
	readonly files: { readonly [path: string]: string };
	readonly count?: number;
	/** Further keys of each n node. */
	readonly node?: object;
	readonly config?: object;
	readonly story?: readonly string[];
	readonly duration?: string;
	readonly seed?: number;
	/** Inspects every node at this interval. */
	readonly inspectEveryUs?: number;
}

/** Every link has a latency of 10 ms. */
function programLab({
	files,
	count = 1,
	node = {},
	config = {},
	story = [],
	duration = "3s",
}: ProgramRunOptions): string {
	const services = [{ service: `./${Object.keys(files)[0]}`, config }];
	const servers = Array.from({ length: count }, (_, index) => ({ name: `n${index + 1}`, services, ...node }));
	const nodes = [
		...servers,
		...("client.js" in files ? [{ name: "c1", services: [{ service: "./client.js", judge: true }] }] : []),
	];
	const links = nodes.flatMap((a, index) =>
		nodes.slice(index + 1).map((b) => ({ between: [a.name, b.name], latency: "10ms" })),
	);
	const lab = { format: 1, id: "test", title: "Test", shows: "Test.", duration, nodes, links, story };
	return attachFiles(JSON.stringify(lab), new Map(Object.entries(files)));
}

export function runProgram(options: ProgramRunOptions) {
	const plan = labPlan("test", {}, programLab(options));
	const kernel = new Kernel({ plan, seed: options.seed ?? 1, executor: new InlineExecutor(registry) });
	const list = new EventList(plan);
	const judge = new InvariantMonitor(plan, [judgeInvariant]);
	kernel.log.observe(list);
	kernel.log.observe(judge);
	const inspectAll = () => plan.nodes.map((_, index) => kernel.inspect(index)?.program);
	const { inspectEveryUs = plan.untilUs } = options;
	for (let untilUs = inspectEveryUs; untilUs < plan.untilUs; untilUs += inspectEveryUs) {
		kernel.advance({ untilUs });
		inspectAll();
	}
	kernel.advance({ untilUs: plan.untilUs });
	const crashes = list
		.of("nodeCrashed")
		.flatMap(({ fields, body }) => (fields.reason === "exception" ? [String(body)] : []));
	const run = {
		plan,
		list,
		crashes,
		error: parseProgramError(crashes[0] ?? "") as ProgramError | null,
		states: inspectAll(),
		verdict: judge.verdicts()[0]!,
		digest: kernel.log.digest(),
		log: (node?: string): string[] => list.of("logLine", node).map(({ body }) => String(body)),
		sent: (node?: string): unknown[] =>
			list.of("messageSent", node).map(({ body }) => JSON.parse((body as string[])[1]!)),
	};
	kernel.close();
	return run;
}

/** A program of the API whose default function has this body, from line 2 on. */
export const withNode = (body: string): string => `export default async function (node) {\n${body}\n}`;

/** Runs `body` on the n nodes, and `client` on c1. */
export function runApi(
	body: string,
	{ client, ...options }: Omit<ProgramRunOptions, "files"> & { readonly client?: string } = {},
) {
	return runProgram({
		...options,
		files: { "main.js": withNode(body), ...(client !== undefined && { "client.js": withNode(client) }) },
	});
}
