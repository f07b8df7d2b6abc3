/**
 * Resolves a name to the addresses of available servers, the nearest to the client first. It checks the servers with a
 * small request through the same balancer that viewers use. Each answer says how long it is valid; after that time all
 * clients know of a change.
 *
 * Must not know: what the servers serve, or how clients use an answer.
 */

import type {
	Inspection,
	Message,
	NodeContext,
	PeerInfo,
	PlainValue,
	Service,
	ServiceDefinition,
	Task,
} from "../../core/node-api.ts";
import { required } from "../../shared/errors.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import { listNames } from "../../shared/lab/service-calls.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { selectsNode } from "../../shared/plan/plan-index.ts";
import { selectServers } from "../balancer/backend.ts";
import { Health, type HealthRule } from "../balancer/health.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { type HttpRequest, type HttpResponse, isHttpResponse, requestMessage } from "../common/http/contract.ts";
import { defaultName, healthPath, nameServiceName, type Resolution, resolveMessage } from "./contract.ts";
import { serverChecked } from "./fact-names.ts";
import { distanceKm, placeOf, places } from "./places.ts";

export const healthTimer = "names.health";

const settings = [
	{ key: "name", label: "Name", help: "The name that it resolves.", type: { kind: "text" }, default: defaultName },
	{
		key: "servers",
		label: "Servers",
		help: "The servers of this name.",
		type: { kind: "servers" },
		default: "role:door",
		isBasic: true,
	},
	{
		key: "choose",
		label: "Order of servers",
		help: "Which servers come first in an answer.",
		type: {
			kind: "choice",
			choices: ["nearest", "any"],
			labels: { nearest: "the servers nearest to the client", any: "in the order of the lab" },
		},
		default: "nearest",
		isBasic: true,
	},
	{
		key: "answers",
		label: "Addresses",
		help: "The number of addresses in an answer.",
		type: { kind: "integer", from: 1, to: 100, unit: "addresses" },
		default: 1,
	},
	{
		key: "ttl",
		label: "Time to live",
		help: "How long an answer is valid.",
		type: { kind: "duration", from: "0us", to: "1d" },
		default: "2s",
		isBasic: true,
	},
	{
		key: "healthChecks",
		label: "Health checks",
		help: "Whether it checks the servers.",
		type: { kind: "choice", choices: ["on", "off"], labels: { off: "all servers are considered available" } },
		default: "on",
	},
	{
		key: "healthPeriod",
		label: "Health check every",
		help: "The time between two health checks.",
		onlyWith: { key: "healthChecks", choices: ["on"] },
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "300ms",
	},
	{
		key: "healthTimeout",
		label: "Health check timeout",
		help: "The longest wait for a health check.",
		onlyWith: { key: "healthChecks", choices: ["on"] },
		type: { kind: "duration", from: "1us", to: "1h" },
		default: "200ms",
		isTimeout: true,
	},
	{
		key: "healthFailures",
		label: "Failed checks until down",
		help: "Failed checks in a row until a server is left out.",
		onlyWith: { key: "healthChecks", choices: ["on"] },
		type: { kind: "integer", from: 1, to: 1_000, unit: "checks" },
		default: 2,
	},
	{
		key: "healthSuccesses",
		label: "Good checks until up",
		help: "Successful checks in a row until a server is used again.",
		onlyWith: { key: "healthChecks", choices: ["on"] },
		type: { kind: "integer", from: 1, to: 1_000, unit: "checks" },
		default: 2,
	},
] as const satisfies readonly Setting[];

interface NameServiceConfig extends ConfigOf<typeof settings> {
	readonly healthRule: HealthRule;
}

function configure(given: PlainValue, lab?: LabContext): NameServiceConfig {
	const { config } = readSettings(nameServiceName, settings, given, lab);
	return { ...config, healthRule: { failures: config.healthFailures, successes: config.healthSuccesses } };
}

interface NamedServer {
	readonly name: string;
	readonly region: string;
	readonly health: Health;
}

class NameService {
	readonly #ctx: NodeContext;
	readonly #config: NameServiceConfig;
	readonly #servers: readonly NamedServer[];
	/** Servers by distance, for each region that has sent a request. */
	readonly #byDistance = new Map<string, readonly NamedServer[]>();
	#tally = { answered: 0, empty: 0, healthChecks: 0 };

	constructor(ctx: NodeContext, config: NameServiceConfig) {
		this.#ctx = ctx;
		this.#config = config;
		this.#servers = selectServers(ctx.peers, config.servers).map(({ name, region }) => ({
			name,
			region,
			health: new Health(config.healthRule),
		}));
		if (config.choose === "nearest") for (const server of this.#servers) requirePlace(server);
	}

	boot(): void {
		if (!this.#config.healthChecks) return;
		for (const server of this.#servers) {
			const check = () => this.#check(server);
			this.#ctx.spawn(check());
			this.#ctx.every(this.#config.healthPeriodUs, healthTimer, check);
		}
	}

	*#check({ name, health }: NamedServer): Task {
		this.#tally.healthChecks++;
		const request: HttpRequest = { visitor: 0, path: healthPath, method: "HEAD" };
		const result = yield* this.#ctx.call<HttpResponse>(name, requestMessage, request, {
			timeoutUs: this.#config.healthTimeoutUs,
		});
		const isHealthy = result.ok && isHttpResponse(result.body) && result.body.status === 200;
		if (health.report(isHealthy) === undefined) return;
		this.#ctx.fact(serverChecked, { key: name, state: health.state });
		this.#ctx.log(
			`${name} is ${health.state === "up" ? "available" : "not available: viewers get the addresses of other servers"}`,
			health.state === "up" ? "info" : "warn",
		);
	}

	answer(message: Message<PlainValue>): void {
		if (message.copy > 0) return;
		const requested = (message.body as { readonly name?: PlainValue } | null)?.name;
		const addresses = requested === this.#config.name ? this.#addressesFor(message.from) : [];
		if (addresses.length === 0) this.#tally.empty++;
		this.#tally.answered++;
		this.#ctx.reply(message, { addresses, ttlUs: this.#config.ttlUs } satisfies Resolution);
	}

	#addressesFor(client: string): readonly string[] {
		const node = this.#ctx.nodes.find(({ name }) => name === client);
		const { region } = required(node, "the client's node");
		const all = this.#config.choose === "nearest" ? this.#nearestFirst(region) : this.#servers;
		const isEligible = ({ health }: NamedServer): boolean => !this.#config.healthChecks || health.state === "up";
		return all
			.filter(isEligible)
			.slice(0, this.#config.answers)
			.map(({ name }) => name);
	}

	/** A client in an unknown region gets the servers in the order of the lab. */
	#nearestFirst(region: string): readonly NamedServer[] {
		const known = this.#byDistance.get(region);
		if (known !== undefined) return known;
		const from = placeOf(region);
		const kmTo = (server: NamedServer): number => (from === undefined ? 0 : distanceKm(from, requirePlace(server)));
		// The sort is stable: equal distances keep the order of the lab.
		const sorted = this.#servers.map((server) => ({ server, km: kmTo(server) })).sort((a, b) => a.km - b.km);
		const servers = sorted.map(({ server }) => server);
		this.#byDistance.set(region, servers);
		return servers;
	}

	inspect(): Inspection {
		return {
			name: this.#config.name,
			servers: Object.fromEntries(this.#servers.map(({ name, health }) => [name, health.state])),
			...this.#tally,
		};
	}
}

function requirePlace({ name, region }: Pick<PeerInfo, "name" | "region">) {
	const place = placeOf(region);
	if (place !== undefined) return place;
	throw new Error(
		`name-service: ${name} is in the unknown region ${JSON.stringify(region)}; known regions: ${places.map((known) => known.name).join(", ")}`,
	);
}

function findUnmetNeed(given: PlainValue, self: string, { nodes, regions }: Plan): string | undefined {
	const { choose, servers } = configure(given);
	if (choose !== "nearest") return undefined;
	const unplaced = nodes
		.filter((node) => node.name !== self && servers.some((pattern) => selectsNode(pattern, node)))
		.filter(({ region }) => placeOf(regions[region] ?? "") === undefined)
		.map(({ name }) => name);
	if (unplaced.length === 0) return undefined;
	const known = places.map(({ name }) => name).join(", ");
	return `the setting choose: any, or a known region for ${listNames(unplaced)} (${known})`;
}

export const nameServiceDefinition: ServiceDefinition = {
	name: nameServiceName,
	version: 2,
	names: [resolveMessage, requestMessage, healthTimer, serverChecked],
	settings,
	needs: {
		isPassive: true,
		linksTo: [{ to: "role:door" }],
		calls: [{ message: requestMessage }],
	},
	findUnmetNeed,
	configure,
	start(ctx, config: NameServiceConfig): Service {
		const names = new NameService(ctx, config);
		return {
			boot: () => names.boot(),
			on: { [resolveMessage]: (message: Message<PlainValue>) => names.answer(message) },
			inspect: () => names.inspect(),
		};
	},
};
