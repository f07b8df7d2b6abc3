/** Lesson drawing of a shop: its servers with their carts, and the database if it stores them. */
import { type ReactElement, useMemo, useState } from "react";
import { databaseFacts } from "../../../os/carts/view/database.ts";
import { cartFacts } from "../../../os/carts/view/model.ts";
import type { RunController } from "../../features/explore/state/run-controller.ts";
import { useStore } from "../../state/store.ts";
import { NodeButton } from "../drawing/NodeButton.tsx";
import { nodesRunning } from "../drawing/node-models.ts";
import { useRunFacts } from "../drawing/use-run-facts.ts";
import type { DrawingProps } from "../service-view.ts";
import { buildShopModel, type CartModel, type DatabaseModel, type ShopModel } from "./drawing-model.ts";
import { lessonCartsStrings as labels } from "./lesson-strings.ts";
import "../drawing/boxes.css";
import "./carts-drawing.css";

const factNames = [...cartFacts, ...databaseFacts];

export function CartsDrawing({ run, isInteractive, acceptsCommands }: DrawingProps): ReactElement {
	const facts = useRunFacts(run, factNames);
	const view = useStore(run.store, ({ shown }) => shown?.view);
	const { plan } = run;
	const { servers, database, losses } = useMemo(() => buildShopModel({ plan, facts, view }), [plan, facts, view]);
	const selection = useCartSelection(run);
	// Commands apply to nodes, so carts are only selectable as the answer to a question.
	const cartSelection = isInteractive && !acceptsCommands ? selection : null;
	const hasCarts = [...servers, database].some((store) => store !== null && store.carts.length > 0);
	const hasFault = servers.some(({ status }) => status !== "up");
	const [balancer] = nodesRunning("balancer", plan, view);
	return (
		<section className="shop" aria-label={labels.label}>
			{balancer !== undefined && (
				<div className="shop-balancer" data-nodes={balancer.node}>
					<NodeButton model={balancer} run={run} nodeRole="balancer" isInteractive={false} />
					<span className="soft">{labels.balancer}</span>
				</div>
			)}
			<div className="shop-servers">
				{servers.map(({ carts, ...server }) => (
					<article key={server.name} className={server.status === "up" ? "shop-box" : "shop-box is-down"}>
						<NodeButton model={server} run={run} isInteractive={isInteractive} />
						{carts.length === 0 ? (
							<p className="soft">{labels.noCarts}</p>
						) : (
							<Carts carts={carts} selection={cartSelection} />
						)}
					</article>
				))}
			</div>
			{database !== null && (
				<article className={database.lacks === null ? "shop-box shop-database" : "shop-box is-down"}>
					<DatabaseHeading database={database} />
					<div className="shop-nodes">
						{database.nodes.map((node) => (
							<NodeButton key={node.name} model={node} run={run} nodeRole="database" isInteractive={isInteractive} />
						))}
					</div>
					<Carts carts={database.carts} selection={cartSelection} />
				</article>
			)}
			{hasCarts && <Summary losses={losses} hasFault={hasFault} />}
		</section>
	);
}

function DatabaseHeading({ database }: { readonly database: DatabaseModel }): ReactElement {
	const { nodes, runningCount, lacks } = database;
	return (
		<p className="shop-head">
			<strong className="shop-title">{labels.database}</strong>{" "}
			<span className={lacks === null ? "soft" : "tone-bad"}>
				{(lacks === null ? labels.running : labels.without[lacks])(runningCount, nodes.length)}
			</span>
		</p>
	);
}

interface SummaryProps extends Pick<ShopModel, "losses"> {
	/** Before a fault, a statement about losses would give away the lesson's answer. */
	readonly hasFault: boolean;
}

function Summary({ losses: { itemCount, cartCount }, hasFault }: SummaryProps): ReactElement {
	const hasLoss = itemCount > 0;
	return (
		<p className="shop-sum">
			<strong className={hasLoss ? "tone-bad" : "tone-good"}>
				{hasLoss ? labels.lost(itemCount, cartCount) : hasFault && labels.nothingLost}
			</strong>
			<span className="shop-legend soft">
				<i className="shop-item" /> {labels.item}
				{hasLoss && (
					<>
						<i className="shop-item is-lost" /> {labels.lostItem}
					</>
				)}
			</span>
		</p>
	);
}

interface CartSelection {
	isSelected(cart: CartModel): boolean;
	select(cart: CartModel): void;
}

/** Several carts can select the same event, so this remembers which of them the student pressed. */
function useCartSelection(run: RunController): CartSelection {
	const selectedEvent = useStore(run.store, ({ selection }) => (selection?.kind === "event" ? selection.index : null));
	const [pressed, setPressed] = useState<CartModel | null>(null);
	return {
		isSelected: ({ eventIndex, number, state }) =>
			eventIndex === selectedEvent &&
			(pressed?.eventIndex === eventIndex ? pressed.number === number && pressed.state === state : state !== "lost"),
		select(cart) {
			setPressed(cart);
			void run.selection.select({ kind: "event", index: cart.eventIndex });
		},
	};
}

interface CartsProps {
	readonly carts: readonly CartModel[];
	/** Null if the carts cannot be selected. */
	readonly selection: CartSelection | null;
}

function Carts({ carts, selection }: CartsProps): ReactElement {
	return (
		<ul className="shop-carts" aria-label={labels.carts} data-solid>
			{carts.map((cart) => {
				const className = cart.state === "lost" ? "shop-cart is-gone" : "shop-cart";
				return (
					<li key={cart.number}>
						{selection === null ? (
							<p className={className}>
								<CartRow cart={cart} />
							</p>
						) : (
							<button
								type="button"
								className={className}
								aria-pressed={selection.isSelected(cart)}
								onClick={() => selection.select(cart)}
							>
								<CartRow cart={cart} />
							</button>
						)}
					</li>
				);
			})}
		</ul>
	);
}

function CartRow({ cart: { number, itemCount, lostCount, state } }: { readonly cart: CartModel }): ReactElement {
	return (
		<>
			<span className="shop-cart-name">{labels.cart(number)}</span>
			<span className="hidden-visually">
				{state === "lost" ? labels.lostInCrash(lostCount) : labels.itemSummary(itemCount, lostCount)}
			</span>
			<span className="shop-items" aria-hidden="true">
				{Array.from({ length: itemCount + lostCount }, (_, item) => (
					// biome-ignore lint/suspicious/noArrayIndexKey: items are interchangeable
					<i key={item} className={item >= itemCount ? "shop-item is-lost" : "shop-item"} />
				))}
			</span>
			{state === "new" && <span className="shop-cart-note tone-bad">{labels.newCart}</span>}
		</>
	);
}
