/** Clients, balancers, web servers, caches and carts. */
import { cartAnswered, cartKept } from "../../../../src/os/carts/fact-names.ts";
import { registry } from "../../../../src/os/registry.ts";
import { parseDurationUs, usPerSecond } from "../../../../src/shared/units.ts";
import type { Memory } from "../observed-lab.ts";
import { inMemory, type OraclesByPlace, type Question, wasRecently } from "../oracle.ts";
import { type Range, rangeOf, sizeOf, sumOf, type Truth } from "../truth.ts";

/** How often these services publish their state. */
const reportUs = { audience: 1_000_000, edge: 500_000 };

export function settingOf({ truth, node }: Pick<Question, "truth" | "node">, service: string, key: string): unknown {
	return (
		truth.setting(node, service, key) ?? registry.get(service)?.settings?.find((each) => each.key === key)?.default
	);
}

/** A client's requests are its spans without a parent. */
function requestsOf({ truth, node }: Question): { readonly waitingCount: number; ended(status: string): number } {
	const starts = truth.events("spanStarted", node).filter(({ fields }) => fields.parentNode === "");
	const roots = new Set(starts.map(({ fields }) => fields.spanSequence));
	const ends = truth.events("spanFinished", node).filter(({ fields }) => roots.has(fields.spanSequence));
	const finished = new Set(ends.map(({ fields }) => fields.spanSequence));
	const lastSecond = Math.floor(truth.atUs / usPerSecond) - 1;
	const recent = ends.filter(({ atUs }) => Math.floor(atUs / usPerSecond) === lastSecond);
	return {
		waitingCount: truth.remembered(starts).filter(({ fields }) => !finished.has(fields.spanSequence)).length,
		ended: (status) => recent.filter(({ fields }) => fields.status === status).length,
	};
}

/** By server. */
export function beliefsOf(truth: Truth, balancer: string): ReadonlyMap<string, string> {
	const servers = (truth.memory(balancer, "balancer").servers ?? {}) as Record<string, { readonly state: string }>;
	return new Map(Object.entries(servers).map(([name, { state }]) => [name, state]));
}

export const believed = (truth: Truth, balancer: string, wanted: string): readonly string[] =>
	[...beliefsOf(truth, balancer)].flatMap(([name, state]) => (state === wanted ? [name] : []));

const dependenciesOf = (memory: Memory): readonly Memory[] => (memory.dependencies ?? []) as readonly Memory[];
const totalOf = (field: string) => (memory: Memory) => sumOf(dependenciesOf(memory).map((each) => Number(each[field])));

/** The share of the last whole second in which the node's cores worked, also on what finishes only later. */
function busyPercent({ truth, node }: Question): Range {
	const toUs = Math.floor(truth.atUs / usPerSecond) * usPerSecond;
	const overlapUs = (fromUs: number, endUs: number): number =>
		Math.max(0, Math.min(endUs, toUs) - Math.max(fromUs, toUs - usPerSecond));
	const { log, plan } = truth.lab;
	const pauseEndsUs = [...log.of("nodeResumed", node), ...log.of("nodeCrashed", node)].map(({ atUs }) => atUs);
	const pauses = log.of("nodePaused", node).map(({ atUs }) => ({
		fromUs: atUs,
		endUs: Math.min(...pauseEndsUs.filter((endUs) => endUs >= atUs)),
	}));
	const workUs = log.of("computeFinished", node).map(({ atUs, fields }) => {
		const startedUs = Number(fields.startedUs);
		const pausedUs = pauses.map(({ fromUs, endUs }) => overlapUs(Math.max(fromUs, startedUs), Math.min(endUs, atUs)));
		return overlapUs(startedUs, atUs) - Math.max(0, ...pausedUs);
	});
	const percent = (100 * sumOf(workUs)) / (usPerSecond * Number(plan.nodes[truth.names.indexOf(node)]?.cores));
	// The log has no event for the start of work, so the job in progress may be missing.
	return { min: percent - 5, max: percent + 0.5 };
}

/** The report may be from between two samples, so each count has its own bounds. */
function edgeHitPercent(question: Question): Range {
	const hits = inMemory("edge", "hits", reportUs.edge)(question);
	const others = inMemory("edge", ({ misses, joined }) => Number(misses) + Number(joined), reportUs.edge)(question);
	const percent = (hitCount: number, otherCount: number): number =>
		(100 * hitCount) / Math.max(1, hitCount + otherCount);
	return { min: Math.floor(percent(hits.min, others.max)), max: percent(hits.max, others.min) };
}

function cartOf({ truth, node, token, numbers: [number] }: Question): readonly number[] {
	const key = String(token?.key);
	const writes = truth.facts(cartKept, node || undefined).filter(({ body }) => body.key === key);
	const body = writes.at(-1)?.body;
	return [key.endsWith(`-${number}`) ? Number(number) : -1, body && "items" in body ? body.items.length : -1];
}

/** The last number also counts the items that the cart's shopper has missed. */
function incompleteCartOf(question: Question): readonly number[] {
	const { truth, node, token } = question;
	const isOwn = ({ body }: { readonly body: { readonly key: string } }): boolean => body.key === token?.key;
	const kept = truth.facts(cartKept, node || undefined).findLast(isOwn)?.body;
	const answer = truth.facts(cartAnswered).findLast(isOwn)?.body;
	const items = [...(kept && "items" in kept ? kept.items : []), ...(answer && "lost" in answer ? answer.lost : [])];
	return [...cartOf(question), new Set(items).size];
}

export const webOracles: OraclesByPlace = {
	caption: {
		"# requests? waits?": (question) => requestsOf(question).waitingCount,
		"# errors? a second": (question) => requestsOf(question).ended("error"),
		"no errors": (question) => requestsOf(question).ended("error") === 0 && requestsOf(question).ended("ok") > 0,
		"every WORD fails": (question) => requestsOf(question).ended("ok") === 0 && requestsOf(question).ended("error") > 0,
		"believes # (?:is|are) up": ({ truth, node }) => believed(truth, node, "up").length,
		"believes none is up": ({ truth, node }) => believed(truth, node, "up").length === 0,
		"believes WORD is down": ({ truth, node, words }) =>
			believed(truth, node, "down")
				.filter((server) => truth.node(server)?.status !== "off")
				.join() === words[0],
		"believed (up|down)": ({ truth, node, words }) => {
			const beliefs = truth.running("balancer").flatMap((balancer) => beliefsOf(truth, balancer).get(node) ?? []);
			return [...new Set(beliefs.filter((state) => state !== "unknown"))].join() === words[0];
		},
		"waits up to TIME": (question) => parseDurationUs(String(settingOf(question, "web-server", "callTimeout"))),
		"breaker (open|half-open|closed)(?:: .+)?": wasRecently("web-server", (memory, { words }) =>
			dependenciesOf(memory).some(({ breaker }) => breaker === words[0]),
		),
		"pool full(?:: .+)?": wasRecently("web-server", (memory) =>
			dependenciesOf(memory).some(({ busy, pool }) => busy === pool),
		),
		"full, # waiting": inMemory("web-server", "waiting"),
		"#% hits so far": inMemory("cache", ({ hits, misses }) =>
			Math.floor((100 * Number(hits)) / (Number(hits) + Number(misses))),
		),
		"# carts? in memory": inMemory("cart-server", "cartsInMemory"),
		"keeps no carts": wasRecently("cart-server", ({ keeps }) => keeps !== "memory"),
		"# watching": inMemory("audience", "playing", reportUs.audience),
		"# stalled": inMemory("audience", "stalled", reportUs.audience),
		"#% cache hits": edgeHitPercent,
		"no cache": wasRecently("edge", ({ policy }) => policy === "off"),
		"# items? cached": inMemory("edge", "things", reportUs.edge),
		"# films?": inMemory("origin", ({ films }) => sizeOf(films)),
		"(playing|stalled)": wasRecently("player", ({ phase }, { words }) => phase === words[0]),
		"film WORD": wasRecently("player", ({ phase }, { words }) => phase === words[0]),
	},
	"gauge busy": { "#% busy": busyPercent },
	"gauge queued": { "# requests? waits?": inMemory("balancer", "waiting", 0) },
	"gauge requests": { "# requests? waits?": inMemory("web-server", "waiting", 0) },
	"gauge concurrency": {
		"# of # workers?": (question) => ["working", "workers"].map((field) => inMemory("web-server", field, 0)(question)),
	},
	"gauge pool": {
		"# of # connections?": ({ truth, node }) => {
			const dependencies = dependenciesOf(truth.memory(node, "web-server"));
			return ["busy", "pool"].map((field) => Math.max(...dependencies.map((each) => Number(each[field]))));
		},
	},
	"gauge attempts": {
		"# attempts? for # calls?": (question) =>
			["attempts", "calls"].map((field) => inMemory("web-server", totalOf(field), 0)(question)),
	},
	"gauge items": {
		"(?:empty: )?# of # items?": (question) => {
			const { truth, node } = question;
			const { items, size } = truth.memory(node, "cache");
			// Its web servers may ask for fewer items than it has room for.
			return [Number(items), rangeOf([Math.max(1, Number(items)), Number(size)])];
		},
	},
	"token carts.memory": { "cart #: # (?:items?|lost)": cartOf, "cart #: # of #": incompleteCartOf },
	"token carts.database": {
		"cart #: # items?": (question) => cartOf({ ...question, node: "" }),
		"cart #: # of #": (question) => incompleteCartOf({ ...question, node: "" }),
	},
	"token carts.missed": {
		"(.+)": ({ truth, node, text }) =>
			truth.facts(cartAnswered, node).some(({ body }) => "lost" in body && body.lost.includes(text)),
	},
};
