/**
 * Runs a crowd, a load balancer and web servers inline on the real kernel, without a lab file, and offers queries for
 * service tests.
 */
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import type { PlainValue } from "../../../src/core/node-api.ts";
import { registry } from "../../../src/os/registry.ts";
import type { LinkModel } from "../../../src/shared/plan/plan.ts";
import { EventList, type ListedEvent } from "../kernel/event-list.ts";
import { type TinyNode, tinyPlan } from "../kernel/tiny-plan.ts";

type Config = { readonly [key: string]: PlainValue };

export interface FrontDoorOptions {
	readonly crowd?: Config;
	readonly balancer?: Config;
	readonly webServer?: Config;
	readonly servers?: number;
	readonly cores?: number;
	/** Link model of all links. */
	readonly physics?: Partial<LinkModel>;
	/** Overrides for the links between the balancer and the servers. */
	readonly serverPhysics?: Partial<LinkModel>;
	readonly story?: readonly (readonly [atUs: number, line: string])[];
	readonly untilUs?: number;
	readonly seed?: number;
	/** Called every 100 ms of simulation time. */
	readonly onSample?: (kernel: Kernel) => void;
}

export interface Visit {
	readonly startedUs: number;
	readonly finishedUs: number;
	readonly latencyUs: number;
	readonly ok: boolean;
	readonly status: number;
	readonly outcome: string;
	readonly method: string;
}

export class FrontDoorRun {
	readonly kernel: Kernel;
	readonly list: EventList;
	readonly untilUs: number;

	constructor(options: FrontDoorOptions) {
		const plan = buildPlan(options);
		this.untilUs = plan.untilUs;
		this.kernel = new Kernel({ plan, seed: options.seed ?? 1, executor: new InlineExecutor(registry) });
		this.list = new EventList(plan);
		this.kernel.log.observe(this.list);
		for (let atUs = 100_000; atUs < plan.untilUs; atUs += 100_000) {
			this.kernel.advance({ untilUs: atUs });
			options.onSample?.(this.kernel);
		}
		this.kernel.advance({ untilUs: plan.untilUs });
	}

	get visits(): Visit[] {
		return this.list
			.of("spanFinished", "crowd")
			.filter(({ fields }) => fields.name === "visit")
			.map((event): Visit => {
				const {
					status,
					outcome = "",
					method = "GET",
				} = event.body as { status: number; outcome?: string; method?: string };
				const startedUs = event.fields.startedUs as number;
				const ok = event.fields.status === "ok";
				return { startedUs, finishedUs: event.atUs, latencyUs: event.atUs - startedUs, ok, status, outcome, method };
			});
	}

	/** Requests sent to a server (or to any, if undefined) in [fromUs, toUs). */
	requestsTo(server: string | undefined, fromUs = 0, toUs = Number.POSITIVE_INFINITY): ListedEvent[] {
		return this.list
			.of("messageSent", "balancer")
			.filter(
				({ atUs, fields }) => fields.name === "http.request" && fields.inReplyTo === 0 && atUs >= fromUs && atUs < toUs,
			)
			.filter(({ fields }) => server === undefined || fields.to === server);
	}

	lines(node: string): string[] {
		return this.list.of("logLine", node).map(({ body }) => String(body));
	}

	inspect(node: string, service: string): { readonly [field: string]: PlainValue } {
		return this.kernel.inspect(this.kernel.plan.nodes.findIndex(({ name }) => name === node))?.[service] ?? {};
	}

	/** A server's peak utilisation over any one-second window, from 0 to 1 across all cores. */
	maxUtilisation(server: string): number {
		const cores = this.kernel.plan.nodes.find(({ name }) => name === server)?.cores ?? 1;
		return busiestSecondUs(this.list.of("computeFinished", server)) / (cores * 1_000_000);
	}
}

export function runFrontDoor(options: FrontDoorOptions): FrontDoorRun {
	return new FrontDoorRun(options);
}

export function serverNames(servers = 5): string[] {
	return Array.from({ length: servers }, (_, index) => `web-${index + 1}`);
}

function buildPlan(options: FrontDoorOptions) {
	const {
		crowd,
		balancer,
		webServer,
		servers = 5,
		cores = 1,
		physics = {},
		serverPhysics = {},
		story = [],
		untilUs = 10_000_000,
	} = options;
	const web: TinyNode = {
		role: "web",
		cores,
		services: [{ service: "web-server", config: { meanWork: "4ms", ...webServer } }],
	};
	const nodes: { readonly [name: string]: TinyNode } = {
		crowd: {
			role: "client",
			services: [{ service: "crowd", config: { target: "balancer", visitors: 1_000, ratePerSecond: 500, ...crowd } }],
		},
		balancer: { role: "balancer", services: [{ service: "balancer", config: { servers: "web-*", ...balancer } }] },
		...Object.fromEntries(serverNames(servers).map((name) => [name, web])),
	};
	const links = [
		{ a: "crowd", b: "balancer" },
		...serverNames(servers).map((name) => ({ a: "balancer", b: name, physics: serverPhysics })),
	];
	return tinyPlan(
		{ nodes, links, physics: { jitter: { kind: "uniform", maxUs: 500 }, ...physics }, story, untilUs },
		registry,
	);
}

/**
 * Returns the most CPU time used in any one-second window. Cumulative CPU time is piecewise linear, so the busiest
 * window starts or ends at a breakpoint.
 */
function busiestSecondUs(computed: readonly ListedEvent[]): number {
	const edges = computed.flatMap(({ atUs, fields }) => [
		[fields.startedUs as number, 1],
		[atUs, -1],
	]) as [number, number][];
	edges.sort((a, b) => a[0] - b[0]);
	const breakpointsUs = [0];
	const cumulativeUs = [0];
	const slopes = [0];
	let busyCores = 0;
	for (const [atUs, change] of edges) {
		const last = breakpointsUs.length - 1;
		cumulativeUs.push((cumulativeUs[last] as number) + busyCores * (atUs - (breakpointsUs[last] as number)));
		breakpointsUs.push(atUs);
		busyCores += change;
		slopes.push(busyCores);
	}
	const cpuTimeUntil = (atUs: number): number => {
		let low = 0;
		let high = breakpointsUs.length - 1;
		while (low < high) {
			const middle = (low + high + 1) >>> 1;
			if ((breakpointsUs[middle] as number) <= atUs) low = middle;
			else high = middle - 1;
		}
		return (cumulativeUs[low] as number) + (slopes[low] as number) * (atUs - (breakpointsUs[low] as number));
	};
	const starts = breakpointsUs.flatMap((atUs) => [atUs, Math.max(0, atUs - 1_000_000)]);
	return starts.reduce((max, startUs) => Math.max(max, cpuTimeUntil(startUs + 1_000_000) - cpuTimeUntil(startUs)), 0);
}
