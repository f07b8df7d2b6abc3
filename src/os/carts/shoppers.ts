/**
 * One node that simulates many shoppers. Each one fills a cart item by item, checks it at the end, and publishes the
 * answers as facts. A shopper with two tabs adds items from both at the same time.
 *
 * Items and times are drawn when the node starts. So they do not depend on the shop, and two shops can be compared.
 */
import type {
	Inspection,
	NodeContext,
	PlainValue,
	Service,
	ServiceDefinition,
	Signal,
	Task,
} from "../../core/node-api.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { offerActions } from "../common/actions.ts";
import { endlessConfig, endlessSetting } from "../common/config/endless.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { requestMessage } from "../common/http/contract.ts";
import { Targets } from "../common/http/targets.ts";
import { type CartAnswer, CartClient, cartClientNames } from "./client.ts";
import { cartAnswered, shoppersDefault } from "./fact-names.ts";
import { cartInvariants } from "./invariants.ts";

export const startTimer = "shoppers.start";
export const thinkTimer = "shoppers.think";
/** An added item; ends with an error if the shop did not confirm it. */
export const addSpan = "carts.add";
/** The check of the cart before paying. */
export const checkSpan = "carts.look";
/** Confirmed items that are missing, of all shoppers; published when all have finished. */
export const lostMeasure = "shoppers.lost";
/** Shoppers who have paid. */
export const paidMeasure = "shoppers.paid";

const catalogue = [
	...[
		"umbrella",
		"kettle",
		"lamp",
		"novel",
		"scarf",
		"teapot",
		"globe",
		"puzzle",
		"candle",
		"basket",
		"mirror",
		"clock",
	],
	...[
		"blanket",
		"compass",
		"violin",
		"hammock",
		"lantern",
		"easel",
		"thermos",
		"kite",
		"whistle",
		"abacus",
		"telescope",
		"tricycle",
	],
];

const settings = [
	{
		key: "target",
		label: "Target",
		help: "The node that receives the shop's requests. With several, the next is tried when one fails.",
		type: { kind: "node", allowsMany: true },
		isRequired: true,
		isBasic: true,
	},
	{
		key: "shoppers",
		label: "Shoppers",
		help: "The number of shoppers.",
		type: { kind: "integer", from: 1, to: 1_000, unit: "shoppers" },
		default: shoppersDefault,
		isBasic: true,
	},
	{
		key: "things",
		label: "Items",
		help: "The items that each shopper buys.",
		type: { kind: "integer", from: 1, to: catalogue.length, unit: "items" },
		default: 8,
		isBasic: true,
	},
	{
		key: "tabs",
		label: "Tabs",
		help: "The browser tabs that each shopper uses at a time.",
		type: { kind: "integer", from: 1, to: 4, unit: "tabs" },
		default: 1,
	},
	{
		key: "arrive",
		label: "Arrive within",
		help: "All shoppers begin within this time.",
		type: { kind: "duration", from: "0us", to: "1h" },
		default: "3s",
	},
	{
		key: "think",
		label: "Pause",
		help: "The mean pause before each item.",
		type: { kind: "duration", from: "0us", to: "1h" },
		default: "1s",
	},
	{
		key: "timeout",
		label: "Timeout",
		help: "The longest wait for one answer.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "2s",
	},
	{
		key: "tries",
		label: "Tries",
		help: "The number of tries for one request.",
		type: { kind: "integer", from: 1, to: 100, unit: "tries" },
		default: 8,
	},
	endlessSetting("Each shopper checks out and is followed by a new one. The command shop sends one more."),
] as const satisfies readonly Setting[];

type ShoppersConfig = ConfigOf<typeof settings>;

function configure(given: PlainValue, lab?: LabContext): ShoppersConfig {
	const { config, remarkUnless } = readSettings("shoppers", settings, given, lab);
	remarkUnless(
		"arrive",
		(untilUs) => config.arriveUs <= untilUs,
		(until) => `the run ends (${until}) before all shoppers have arrived`,
	);
	return config;
}

interface PlannedItem {
	readonly item: string;
	/** Pause after the previous item of the same tab. */
	readonly pauseUs: number;
}

interface Visit {
	readonly shopper: Shopper;
	/** One for each tab. */
	readonly lists: readonly (readonly PlannedItem[])[];
}

class Shopper {
	readonly #ctx: NodeContext;
	readonly cart: string;
	readonly #client: CartClient;
	/** In the order in which the shop confirmed them. */
	readonly #confirmed: string[] = [];
	lost: readonly string[] = [];

	constructor(ctx: NodeContext, number: number, targets: Targets, { timeoutUs, tries }: ShoppersConfig) {
		this.#ctx = ctx;
		this.cart = `${ctx.self.name}-${number}`;
		this.#client = new CartClient(ctx, { targets, cart: this.cart, visitor: number, timeoutUs, tries });
	}

	*add(item: string): Task {
		const span = this.#ctx.startSpan(addSpan);
		const after = this.#confirmed.length;
		span.finish(this.#publishAnswer(item, after, yield* this.#client.add(item)), { cart: this.cart, item });
	}

	*checkCart(): Task {
		const span = this.#ctx.startSpan(checkSpan);
		const after = this.#confirmed.length;
		span.finish(this.#publishAnswer(null, after, yield* this.#client.show()), { cart: this.cart });
	}

	*checkOut(): Task {
		// Before the request, because an empty cart is correct from then on. A cart with a loss stays in the view.
		if (this.lost.length === 0) this.#ctx.fact(cartAnswered, { key: this.cart, gone: true });
		yield* this.#client.checkOut();
	}

	/** Publishes the content of an answer. */
	#publishAnswer(item: string | null, after: number, answer: CartAnswer): "ok" | "error" {
		if (!answer.ok) return "error";
		const { items, by } = answer.value;
		this.lost = this.#confirmed.slice(0, after).filter((thing) => !items.includes(thing));
		if (item !== null) this.#confirmed.push(item);
		this.#ctx.fact(cartAnswered, { key: this.cart, item, items, after, lost: this.lost, by });
		return "ok";
	}
}

class Shoppers {
	readonly #ctx: NodeContext;
	readonly #config: ShoppersConfig;
	readonly #targets: Targets;
	readonly #shoppers = new Set<Shopper>();
	#arrived = 0;
	#lostByLeavers = 0;
	#paid = 0;

	constructor(ctx: NodeContext, config: ShoppersConfig) {
		this.#targets = new Targets("shoppers", ctx.peers, config.target);
		this.#ctx = ctx;
		this.#config = config;
	}

	*boot(): Task {
		const { shoppers, arriveUs, endless } = this.#config;
		if (endless) yield* this.#waitUntilOpen();
		for (let count = 0; count < shoppers; count++) {
			const startUs = this.#ctx.random.below(arriveUs + 1);
			const visit = this.#planVisit();
			this.#ctx.after(1 + startUs, startTimer, () => (endless ? this.#shopForEver(visit) : this.#shop(visit)));
		}
	}

	sendShopper(): string {
		const visit = this.#planVisit();
		this.#ctx.after(1, startTimer, () => this.#shop(visit));
		return `A new shopper has taken the cart ${visit.shopper.cart} and wants ${pluraliseUngrouped(this.#config.things, "item")}.`;
	}

	/** The database first has to elect a leader, which is no outage of the shop. */
	*#waitUntilOpen(): Task {
		const { timeoutUs } = this.#config;
		const client = new CartClient(this.#ctx, { targets: this.#targets, cart: this.#ctx.self.name, timeoutUs });
		while (!(yield* client.show()).ok) yield* this.#ctx.sleep(timeoutUs, startTimer);
	}

	#planVisit(): Visit {
		const { random } = this.#ctx;
		const { thinkUs, things, tabs } = this.#config;
		const shopper = new Shopper(this.#ctx, ++this.#arrived, this.#targets, this.#config);
		this.#shoppers.add(shopper);
		const list = random.shuffle(catalogue).slice(0, things);
		const planned = list.map((item): PlannedItem => ({ item, pauseUs: 1 + random.exponential(thinkUs) }));
		const share = Math.ceil(things / tabs);
		return { shopper, lists: Array.from({ length: tabs }, (_, tab) => planned.slice(tab * share, (tab + 1) * share)) };
	}

	*#shopForEver(first: Visit): Task {
		for (let visit = first; ; visit = this.#planVisit()) yield* this.#shop(visit);
	}

	*#shop({ shopper, lists }: Visit): Task {
		const tabs = lists.map((planned) => ({ planned, done: this.#ctx.signal<null>() }));
		for (const { planned, done } of tabs) this.#ctx.spawn(this.#tab(shopper, planned, done));
		for (const { done } of tabs) yield* done.wait();
		yield* shopper.checkCart();
		this.#paid++;
		this.#ctx.measure(paidMeasure, this.#paid);
		if (this.#config.endless) {
			this.#shoppers.delete(shopper);
			this.#lostByLeavers += shopper.lost.length;
			yield* shopper.checkOut();
		} else if (this.#paid === this.#arrived) this.#ctx.measure(lostMeasure, this.#lost);
	}

	*#tab(shopper: Shopper, planned: readonly PlannedItem[], done: Signal<null>): Task {
		for (const { item, pauseUs } of planned) {
			yield* this.#ctx.sleep(pauseUs, thinkTimer);
			yield* shopper.add(item);
		}
		done.fire(null);
	}

	get #lost(): number {
		return [...this.#shoppers].reduce((sum, { lost }) => sum + lost.length, this.#lostByLeavers);
	}

	inspect(): Inspection {
		return { shoppers: this.#arrived, paid: this.#paid, lost: this.#lost };
	}
}

export const shoppersDefinition: ServiceDefinition = {
	name: "shoppers",
	version: 1,
	names: [
		...cartClientNames,
		startTimer,
		thinkTimer,
		addSpan,
		checkSpan,
		lostMeasure,
		paidMeasure,
		cartAnswered,
		...cartInvariants.map(({ name }) => name),
	],
	invariants: cartInvariants,
	settings,
	needs: { requires: [{ service: "cart-server" }], calls: [{ message: requestMessage }] },
	freePlay: { config: endlessConfig, actions: [{ title: "Send a shopper", request: "shop" }] },
	configure,
	start(ctx, config: ShoppersConfig): Service {
		const shoppers = new Shoppers(ctx, config);
		return {
			boot: () => shoppers.boot(),
			inspect: () => shoppers.inspect(),
			...offerActions(config.endless, { shop: () => shoppers.sendShopper() }),
		};
	},
};
