/** Says what a failure shows about a design, in the words of its task. Pure. */

import { repairKindOf } from "../../shared/command/command.ts";
import { commandSentence } from "../../shared/command/command-sentence.ts";
import { verticesOf } from "../../shared/command/command-targets.ts";
import { serviceNameOf } from "../../shared/design/machines.ts";
import type { NodePlan, Plan } from "../../shared/plan/plan.ts";
import { faultLine, scheduledFaultLine } from "../../shared/search/fault-kinds.ts";
import type { SearchFailure } from "../../shared/search/search-spec.ts";
import type { ServiceTables } from "../context.ts";
import type { Fault } from "../faults/fault.ts";
import type { DesignTest } from "./design-test.ts";

const runs = ({ services }: NodePlan, service: string): boolean => services.some((each) => each.service === service);

const hostsOf = (service: string, { nodes }: Plan): readonly NodePlan[] => nodes.filter((node) => runs(node, service));

/** Students know a service by the simplest part that has it, provided that all its hosts do that part's work. */
function titleOf(services: ServiceTables, service: string, plan: Plan, { rules }: DesignTest): string {
	const [simplest] = rules.parts
		.map(({ title, node }) => ({ title, services: (node.services ?? []).map(serviceNameOf) }))
		.filter(({ services }) => services.includes(service))
		.filter(({ services }) => hostsOf(service, plan).every((host) => services.every((each) => runs(host, each))))
		.sort((a, b) => a.services.length - b.services.length);
	return (simplest ?? services.profiles.find(({ name }) => name === service))?.title ?? service;
}

/** The nodes that the faults crash. Empty if the failure also needs another kind of fault, or a run decides them. */
function crashedNodes(faults: readonly Fault[], plan: Plan): readonly NodePlan[] {
	const vertices: number[] = [];
	for (const { command } of faults) {
		if (command.kind !== "crash" || command.nodes.some(({ standing }) => standing !== null)) return [];
		vertices.push(...verticesOf(command.nodes));
	}
	return plan.nodes.filter((_, vertex) => vertices.includes(vertex));
}

/** Names only a loss that stops a service for certain. Other counts would point at machines that may be enough. */
function diagnose(services: ServiceTables, faults: readonly Fault[], plan: Plan, test: DesignTest): string {
	const lastUs = Math.max(...faults.map(({ atUs }) => atUs));
	// Machines that are down one after the other are never missing together.
	if (faults.some(({ atUs, durationUs }) => durationUs > 0 && atUs + durationUs <= lastUs)) return "";
	const crashed = crashedNodes(faults, plan);
	const [first] = crashed;
	if (first === undefined) return "";
	const titlesOf = (group: readonly string[]): string =>
		[...new Set(group.map((service) => `“${titleOf(services, service, plan, test)}”`))].join(" or ");
	const crashedServices = [...new Set(crashed.flatMap((node) => node.services.map(({ service }) => service)))];
	const sole = crashed.length === 1 ? crashedServices.filter((service) => hostsOf(service, plan).length === 1) : [];
	if (sole.length > 0) {
		const remark =
			sole.length === crashedServices.length && test.machines.find(({ name }) => name === first.name)?.part?.sole;
		const reason = remark || `No other machine works as ${titlesOf(sole)}.`;
		return `${reason} So ${first.name} is a single point of failure.`;
	}
	const leftCount = (service: string): number =>
		hostsOf(service, plan).filter((node) => !crashed.includes(node)).length;
	const lost = crashedServices.filter((service) => leftCount(service) === 0);
	const sentences = lost.length === 0 ? [] : [`No machine is left that works as ${titlesOf(lost)}.`];
	for (const service of crashedServices.filter((name) => services.registry.get(name)?.needs?.needsMajority)) {
		const left = leftCount(service);
		const count = hostsOf(service, plan).length;
		const majority = Math.floor(count / 2) + 1;
		const share = `${left} of the ${count} machines that work as ${titlesOf([service])}`;
		if (left > 0 && left < majority)
			sentences.push(`Only ${share} ${left === 1 ? "is" : "are"} left, but a majority of ${count} is ${majority}.`);
	}
	return sentences.join(" ");
}

function describeFault(fault: Fault, later: readonly Fault[], plan: Plan): string {
	const isRepaired = later.some(({ command }) => command.kind === repairKindOf(fault.command.kind));
	const sentence = commandSentence({ atUs: fault.atUs, line: faultLine(fault) }, plan, isRepaired);
	const crashed = crashedNodes([fault], plan);
	const lostRegion = plan.regions.find((_, region) =>
		plan.nodes.every((node) => crashed.includes(node) === (node.region === region)),
	);
	const remark = crashed.length > 1 && lostRegion !== undefined ? ` That is the whole region ${lostRegion}.` : "";
	return (sentence ?? scheduledFaultLine(fault)) + remark;
}

interface DesignFailure {
	readonly check: string;
	readonly faults: readonly Fault[];
	readonly plan: Plan;
	/** The failure is known to need each of the faults. */
	readonly isShrunk: boolean;
}

export function describeDesignFailure(
	services: ServiceTables,
	test: DesignTest,
	{ check, faults, plan, isShrunk }: DesignFailure,
): NonNullable<SearchFailure["design"]> {
	const advice = test.rules.advice?.find((entry) => entry.check === check)?.text ?? "";
	return {
		faults: faults.map((fault, index) => describeFault(fault, faults.slice(index + 1), plan)),
		diagnosis: (isShrunk && diagnose(services, faults, plan, test)) || advice,
	};
}
