/** Finds the mistakes in a design task that the lab compiler does not see. Starts no run. Pure. */

import { parseCheck } from "../check/check-grammar.ts";
import { parseScheduled } from "../command/command-grammar.ts";
import { parseRule } from "../command/command-rule.ts";
import { nodeName } from "../command/command-targets.ts";
import { writtenWords } from "../command/written-line.ts";
import type { PlainMap } from "../encoding/plain-value.ts";
import type { LabProblem, Path } from "../lab/problems.ts";
import { isProgramReference } from "../lab/program-references.ts";
import { toEntries } from "../lab/sections.ts";
import type { ServiceInfo } from "../lab/services.ts";
import { effectiveType } from "../lab/settings.ts";
import type { Entry } from "../lab/shape.ts";
import { substituteNumber } from "../lab/topology.ts";
import { repairConfig } from "../lab/value-repair.ts";
import type { Plan } from "../plan/plan.ts";
import { globMatches } from "../plan/plan-index.ts";
import { suggestionHint } from "../text/nearest.ts";
import { GrammarError } from "../text/scanner.ts";
import { formatDurationUs } from "../units.ts";
import { serviceNameOf } from "./machines.ts";
import { kindOfPlaceholder, kindsOfPart, placeholderPattern, placeholdersIn, randomDelayUsOf } from "./placements.ts";
import { reviewDesign } from "./review.ts";
import { type DesignPart, type DesignTask, isGiven, isOpenSetting, readTask } from "./task.ts";

const byNameText = "students name their own machines, so select them by role, such as role:web";
const reservedKinds = ["machine", "region", "link"];

/**
 * @param nodes stand in for the placeholders, in this order
 * @throws GrammarError
 */
function parseWithNodes(line: string, plan: Plan, nodes: readonly number[]): { atUs: number; hasFixedTime: boolean } {
	const placeholders = placeholdersIn([line]);
	const names = [...plan.nodes, ...plan.switches].map(({ name }) => name);
	const samples = nodes.slice(0, placeholders.length);
	const sampleNames = samples.map((node) => names[node]);
	const linkEnds = plan.links.slice(0, 1).flatMap(({ a, b }) => [names[a], names[b]]);
	const sample = line.replaceAll(placeholderPattern, (placeholder) =>
		kindOfPlaceholder(placeholder) === "link"
			? linkEnds.join(" ")
			: String(sampleNames[placeholders.indexOf(placeholder) % samples.length]),
	);
	// The links of a placeholder depend on the design, so the samples get all of them.
	const sampleLinks = plan.links
		.slice(0, 1)
		.flatMap((link) => samples.flatMap((a) => names.map((_, b) => ({ ...link, a, b }))));
	const linked = { ...plan, links: [...plan.links, ...sampleLinks] };
	const command = parseScheduled(sample, linked);
	const { timing, startUs } = parseRule(command.line, linked);
	return { atUs: command.atUs, hasFixedTime: timing === null && startUs === null };
}

class TaskChecker {
	readonly problems: DesignTask["source"]["problems"];
	readonly #task: DesignTask;
	readonly #plan: Plan;
	/** With other names for all machines, as in a student's design. */
	readonly #renamed: Plan;
	readonly #services: readonly ServiceInfo[];

	constructor(task: DesignTask, plan: Plan, services: readonly ServiceInfo[]) {
		this.problems = task.source.problems.createEmpty();
		this.#task = task;
		this.#plan = plan;
		this.#services = services;
		const nodes = plan.nodes.map((node, index) => (isGiven(task, node.name) ? node : { ...node, name: `M_${index}_` }));
		this.#renamed = { ...plan, nodes };
	}

	#report(path: Path, message: string): void {
		const range = this.#task.source.locate(path);
		this.problems.add(range.offset, message, range);
	}

	#requireKnown({ value, path }: Entry<string>, noun: string, known: readonly string[]): void {
		if (!known.some((name) => globMatches(value, name)))
			this.#report(path, `unknown ${noun}: ${value}${suggestionHint(value, known)}`);
	}

	#tryParse<Result>(path: Path, parse: () => Result, message?: string): Result | undefined {
		try {
			return parse();
		} catch (error) {
			if (!(error instanceof GrammarError)) throw error;
			this.#report(path, message ?? error.complaint);
			return undefined;
		}
	}

	checkReferences(): void {
		const { given, regions, settings, parts, links, advice } = this.#task.rules;
		const nodeNames = this.#plan.nodes.map(({ name }) => name);
		const settingNames = this.#services.flatMap((each) => each.settings?.map(({ key }) => `${each.name}.${key}`) ?? []);
		const partIds = parts.map(({ id }) => id);
		const fixedNames = [
			...nodeNames.filter((name) => isGiven(this.#task, name)),
			...this.#plan.switches.map(({ name }) => name),
		];
		for (const entry of toEntries(given, ["design", "given"])) this.#requireKnown(entry, "node", nodeNames);
		for (const entry of toEntries(regions, ["design", "regions"]))
			this.#requireKnown(entry, "region", this.#plan.regions);
		for (const entry of toEntries(settings, ["design", "settings"])) this.#requireKnown(entry, "setting", settingNames);
		const checkIds = this.#plan.checks.map(({ id }) => id);
		for (const { value, path } of toEntries(advice, ["design", "advice"]))
			this.#requireKnown({ value: value.check, path }, "check", checkIds);
		for (const [index, id] of partIds.entries())
			if (reservedKinds.includes(id) || partIds.indexOf(id) < index)
				this.#report(["design", "parts", index, "id"], `the id ${id} is taken`);
		for (const { value: link, path } of toEntries(links, ["design", "links"]))
			for (const value of link.between.flat())
				if (value !== "machine" && !partIds.includes(value) && !fixedNames.some((name) => globMatches(value, name)))
					this.#report([...path, "between"], `expected the id of a part, a given node or a switch; found ${value}`);
	}

	/** The starting design need not use every part, so the compiler has not seen all of them. */
	checkServices({ value: node, path: nodePath }: Entry<DesignPart["node"]>): void {
		for (const { value: entry, path } of toEntries(node.services, [...nodePath, "services"])) {
			const name = serviceNameOf(entry);
			const service = this.#services.find((candidate) => candidate.name === name);
			if (service === undefined) {
				const known = this.#services.map((candidate) => candidate.name);
				if (!isProgramReference(name)) this.#requireKnown({ value: name, path }, "service", known);
				continue;
			}
			const { settings = [] } = service;
			const config = repairConfig(substituteNumber((entry.config ?? {}) as PlainMap, 1) as PlainMap, settings, {});
			try {
				service.configure(config);
			} catch (error) {
				this.#report([...path, "config"], (error as Error).message);
			}
			for (const { key, type } of settings) {
				const isList = effectiveType(type, config[key]).kind === "servers";
				if (!isList || isOpenSetting(this.#task, { service: name, key })) continue;
				if ([config[key] ?? []].flat().some((target) => this.#namesMachine(String(target))))
					this.#report([...path, "config", key], byNameText);
			}
		}
	}

	#namesMachine(target: string): boolean {
		return (
			target !== "*" && this.#plan.nodes.some(({ name }) => !isGiven(this.#task, name) && globMatches(target, name))
		);
	}

	checkIndependenceOfNames(): void {
		const { checks, story, freePlay } = this.#task.sections;
		for (const { value, path } of checks.entries)
			this.#tryParse([...path, "expression"], () => parseCheck(value.expression, this.#renamed), byNameText);
		for (const { value, path } of story) this.#tryParse(path, () => parseScheduled(value, this.#renamed), byNameText);
		for (const key of ["services", "actions"] as const)
			for (const [index, { nodes }] of (freePlay[key] ?? []).entries())
				if (this.#namesMachine(nodes))
					this.#report(["freePlay", key, index, "nodes"], "students name their own machines, so use * or a @region");
	}

	/** Parses the command with arbitrary nodes. @returns its time, if it is valid */
	#checkCommand({ value: line, path }: Entry<string>): number | undefined {
		const kinds = [...reservedKinds, ...this.#task.rules.parts.flatMap(kindsOfPart)];
		for (const value of placeholdersIn([line]).map(kindOfPlaceholder))
			this.#requireKnown({ value, path }, "placeholder", kinds);
		const namesMachine = writtenWords(line).some((word) => this.#namesMachine(word));
		const message = namesMachine ? "students name their own machines, so write <machine> or a part's id" : undefined;
		const sample = this.#tryParse(path, () => this.#parseSample(line), message);
		if (sample === undefined) return undefined;
		if (!sample.hasFixedTime) this.#report(path, "expected one fixed time, without every or when");
		return sample.atUs;
	}

	/** The command may also name a node that stands in for a placeholder, so a second choice of nodes is tried. */
	#parseSample(line: string): ReturnType<typeof parseWithNodes> {
		const plan = this.#renamed;
		const nodes = [...plan.nodes.keys()];
		try {
			return parseWithNodes(line, plan, nodes);
		} catch (error) {
			if (!(error instanceof GrammarError)) throw error;
			const rank = (node: number): number => Number(isGiven(this.#task, nodeName(node, this.#plan)));
			const machinesFirst = nodes.toSorted((a, b) => rank(a) - rank(b));
			return parseWithNodes(line, plan, machinesFirst);
		}
	}

	/** Invariants alone would pass a design that stops answering. */
	checkFaults(): void {
		const times = toEntries(this.#task.rules.faults, ["design", "faults"])
			.flatMap(({ value, path }) => toEntries(value.commands, [...path, "commands"]))
			.flatMap((entry) => this.#checkCommand(entry) ?? []);
		const lastUs = Math.max(0, ...times) + randomDelayUsOf(this.#task);
		const isServed = this.#plan.checks.some(({ expression }) => {
			const { subject, when } = parseCheck(expression, this.#plan);
			if (subject.kind !== "deadline" || when.from.kind !== "at") return false;
			return when.from.us >= lastUs && when.from.us + subject.limitUs < this.#plan.untilUs;
		});
		const time = formatDurationUs(lastUs);
		if (!isServed)
			this.#report(
				["design", "faults"],
				`a fault can begin as late as ${time}, and the task must check that users are served after it: add a check such as answered 100% of visit within 1s after ${time}, whose time limit ends before the run does`,
			);
	}
}

/**
 * @param plan of the task's lab, which has compiled
 * @throws QuorateError `lab-invalid` if the lab has no `design` section
 */
export function findTaskProblems(
	taskText: string,
	plan: Plan,
	catalogue: Iterable<ServiceInfo>,
): readonly LabProblem[] {
	const task = readTask(taskText);
	const services = [...catalogue];
	const checker = new TaskChecker(task, plan, services);
	checker.checkReferences();
	for (const [index, { node }] of task.rules.parts.entries())
		checker.checkServices({ value: node, path: ["design", "parts", index, "node"] });
	for (const node of task.topology.nodes) if (isGiven(task, node.plan.name)) checker.checkServices(node.entry);
	checker.checkIndependenceOfNames();
	checker.checkFaults();
	// A wrong rule would be reported again for each machine of the starting design.
	return checker.problems.count > 0 ? checker.problems.list() : reviewDesign(task, taskText, services).problems;
}
