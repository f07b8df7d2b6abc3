/** Compares the compiler's warnings about calls that no service answers with what the nodes of real runs log. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { ServiceDefinition } from "../../../src/core/node-api.ts";
import { compile } from "../../../src/engine/run/lab-text.ts";
import { labsFolder, readLabFile } from "../../../src/main/catalog/lab-catalog.ts";
import { registry } from "../../../src/os/registry.ts";
import { parseLogEntry } from "../../../src/shared/events/recorded-texts.ts";
import { type CompiledLab, compileLab } from "../../../src/shared/lab/compile.ts";
import { LabProblemsError } from "../../../src/shared/lab/problems.ts";
import { findCalls, namesNodes } from "../../../src/shared/lab/service-calls.ts";
import { isOfferedService } from "../../../src/shared/program/program.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { runPlan } from "../../support/runs/lab-run.ts";

const catalogue = [...registry.values()];
/** `misbehaving` hangs its node, and the message that it sends is too large to be delivered. */
const services = catalogue.filter(({ name }) => isOfferedService(name) && name !== "misbehaving");
/**
 * `db-client` sends nothing to a `replica` that is no server, and has a warning of its own for that. `web-server` calls
 * only on request; test/teaching/lab-editor/dependencies.gate.test.ts has its warnings.
 */
const hasTargets = ({ name, settings = [] }: ServiceDefinition): boolean =>
	!["db-client", "web-server"].includes(name) && settings.some(namesNodes);

/** Without these, a service does not compile, sends nothing in a short run, or does too much. */
const extraSettings: { readonly [service: string]: object } = {
	crowd: { visitors: 5 },
	"drives-coordinator": { unitsPerDrive: 0.1 },
	"name-service": { choose: "any" },
	shoppers: { arrive: "100ms" },
	"register-client": { think: "100ms" },
	"quorum-store": { replicas: 1, read: 1, write: 1 },
	"exercise-register-probe": { from: "100ms" },
	"maelstrom-client": { workload: "echo", timeLimit: "1s", recovery: "0s" },
};

/** These judges need several nodes. The helpers answer the messages of programs. */
const fellowTargets: { readonly [service: string]: readonly string[] } = {
	"exercise-register-probe": ["lin-kv"],
	"exercise-register-judge": ["lin-kv", "seq-kv"],
};

function entryOf(
	{ name, settings = [] }: ServiceDefinition,
	self: string,
	target: string,
	choices: object = {},
): object {
	const targets = settings.filter(
		(setting) => namesNodes(setting) && name !== "web-server" && !["peers", "calls"].includes(setting.key),
	);
	const others = name === "store" ? [self] : (fellowTargets[name] ?? []);
	const config = Object.fromEntries(targets.map(({ key }) => [key, others.length > 0 ? [...others, target] : target]));
	return { service: name, config: { ...config, ...extraSettings[name], ...choices } };
}

function compilePair(a: object, b: object | undefined, helpers: readonly string[]): CompiledLab | undefined {
	const nodes = [
		{ name: "a", services: [a] },
		{ name: "b", services: b === undefined ? [] : [b] },
		...helpers.map((service) => ({ name: service, services: [{ service }] })),
	];
	const links = [{ between: ["*", "*"], latency: "1ms" }];
	// This judge takes its time to ask every node.
	const duration = helpers.includes("seq-kv") ? "8s" : "1200ms";
	const text = JSON.stringify({ id: "pair", title: "Pair", shows: "Pair.", duration, nodes, links });
	try {
		return compileLab({ text, fileName: "", services: catalogue });
	} catch (error) {
		if (error instanceof LabProblemsError) return undefined;
		throw error;
	}
}

/** The services without which it does not start its work. */
function helpersOf(service?: ServiceDefinition): readonly string[] {
	const required = (service?.needs?.requires ?? [])
		.filter(
			({ service: helper, atBoot }) => helper === "coupling-lead" || (atBoot && ["store", "origin"].includes(helper)),
		)
		.map(({ service: helper }) => helper);
	const database = service?.name.startsWith("queue") ? ["db-server"] : [];
	return [...required, ...database, ...(fellowTargets[service?.name ?? ""] ?? [])];
}

/** @returns whether the compiler warned; undefined if the lab is refused, or a node stops */
function compare(lab: CompiledLab | undefined, title: string): boolean | undefined {
	if (lab === undefined) return undefined;
	const list = new EventList(lab.plan);
	runPlan(lab.plan, 1, { observers: [list] });
	if (list.of("nodeCrashed").length > 0) return undefined;
	const logged = list.of("logLine").filter(({ body }) => parseLogEntry(String(body))?.code === "messageUnhandled");
	const predicted = findCalls(lab.plan.nodes, catalogue).flatMap(({ unserved }) => unserved);
	const isWarned = lab.locatedWarnings.some(({ cause }) => cause?.code === "receiver-unserved");
	expect
		.soft({ isWarned, nodes: [...new Set(predicted)].sort() }, title)
		.toEqual({ isWarned: logged.length > 0, nodes: [...new Set(logged.map(({ node }) => node))].sort() });
	return isWarned;
}

function comparePair(a: ServiceDefinition, b?: ServiceDefinition, choices: object = {}): boolean | undefined {
	const helpers = [...new Set([...helpersOf(a), ...helpersOf(b)])].filter(
		(helper) => helper !== a.name && (helper !== b?.name || helper.endsWith("-kv")),
	);
	const lab = compilePair(entryOf(a, "a", "b"), b && entryOf(b, "b", "a", choices), helpers);
	return compare(lab, `${a.name} beside ${b?.name} ${JSON.stringify(choices)}`);
}

test.each(services.filter(hasTargets))("$name is warned about exactly if its target does not answer", (caller) => {
	const outcomes = [undefined, ...services].map((other) => comparePair(caller, other));
	expect(outcomes).toContain(true);
	expect(outcomes).toContain(false);
});

test("a service that finds its receivers by itself is warned about exactly if one does not answer", () => {
	const outcomes = services.flatMap((service) => {
		const choices = (service.settings ?? []).flatMap(({ key, type }) =>
			type.kind === "choice" && service.needs?.isCluster ? type.choices.map((choice) => ({ [key]: choice })) : [],
		);
		return [comparePair(service), ...[{}, ...choices].map((choice) => comparePair(service, service, choice))];
	});
	expect(outcomes.filter((isWarned) => isWarned === false).length).toBeGreaterThan(50);
});

test("no built-in lab, lesson or example is warned about, in any variant", () => {
	const resources = join(labsFolder(), "..");
	const paths = readdirSync(resources, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".yaml"));
	expect(paths.length).toBeGreaterThan(30);
	for (const path of paths) {
		const lab = readLabFile(join(resources, path), path);
		for (const variant of ["", ...compile(lab, registry, {}).description.variants.map(({ id }) => id)]) {
			const { locatedWarnings } = compile(lab, registry, { variant });
			expect(
				locatedWarnings.filter(({ cause }) => cause?.code === "receiver-unserved"),
				`${path} ${variant}`,
			).toEqual([]);
		}
	}
});
