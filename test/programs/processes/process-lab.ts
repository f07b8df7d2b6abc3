/** A short Maelstrom workload against real processes. */

import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";

export const fakeNodePath = join(import.meta.dirname, "fake-node.mjs");

export function processLab({
	workload = "echo",
	count = 1,
	story = [] as readonly string[],
	services = [] as readonly string[],
} = {}): {
	readonly text: string;
	readonly plan: Plan;
} {
	const config = {
		workload,
		rate: 50,
		startAfter: "10ms",
		timeLimit: "400ms",
		recovery: "600ms",
		timeout: "300ms",
		availability: 0,
	};
	const servers = Array.from({ length: count }, (_, index) => ({
		name: `n${index}`,
		role: "server",
		services: [{ service: "process" }],
	}));
	const clients = servers.map((_, index) => ({
		name: `c${index + 1}`,
		role: "client",
		services: [{ service: "maelstrom-client", config }],
	}));
	const text = JSON.stringify({
		id: "processes",
		title: "Processes",
		shows: "A test.",
		duration: "1400ms",
		nodes: [...servers, ...clients, ...services.map((name) => ({ name, services: [{ service: name }] }))],
		links: [{ between: ["*", "*"], latency: "1ms" }],
		story,
		checks: ["valid-replies", "progress", "consistent"].map((id) => ({
			id,
			expression: `holds maelstrom.${id.replace("-r", "R")}`,
			shows: id,
		})),
	});
	return { text, plan: labPlan("processes", {}, text) };
}

export function playBack(plan: Plan, untilUs = plan.untilUs) {
	const list = new EventList(plan);
	const outcome = runPlan(plan, 1, { observers: [list], untilUs });
	const bodies = (kind: "nodeCrashed" | "logLine" | "messageSent", node?: string): string[] =>
		list.of(kind, node).map(({ body }) => String(body));
	return { ...outcome, bodies };
}

export const readPids = (pidFile: string): readonly string[] =>
	existsSync(pidFile) ? readFileSync(pidFile, "utf8").trim().split("\n") : [];

/** The processes of the file that still run. A killed orphan stays a zombie until the system collects it. */
export function survivors(pidFile: string): readonly string[] {
	const { stdout, error } = spawnSync("ps", ["-o", "stat=,pid=", "-p", readPids(pidFile).join(",")], {
		encoding: "utf8",
	});
	if (error !== undefined) throw error;
	return stdout.split("\n").filter((line) => !/^\s*(Z|$)/.test(line));
}
