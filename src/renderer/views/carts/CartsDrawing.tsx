/** Lesson drawing of a shop: its servers with their carts, and the database if it stores them. */
import { type ReactElement, useMemo } from "react";
import type { RunController } from "../../features/explore/state/run-controller.ts";
import { useStore } from "../../state/store.ts";
import { NodeButton } from "../drawing/NodeButton.tsx";
import { useRunFacts } from "../drawing/use-run-facts.ts";
import type { DrawingProps } from "../view.ts";
import { buildShopModel, type CartModel } from "./drawing-model.ts";
import { lessonCartsStrings as labels } from "./lesson-strings.ts";
import { cartFacts } from "./model.ts";
import "../drawing/boxes.css";
import "./carts-drawing.css";

export function CartsDrawing({ run, isInteractive }: DrawingProps): ReactElement {
	const facts = useRunFacts(run, cartFacts);
	const view = useStore(run.store, ({ shown }) => shown?.view);
	const { plan } = run;
	const { servers, database, lostItems, affectedCustomers } = useMemo(
		() => buildShopModel({ plan, facts, view }),
		[plan, facts, view],
	);
	// Shown only after a fault, because it would give away the lesson's answer.
	const hasSummary = affectedCustomers > 0 || servers.some(({ status }) => status !== "up");
	return (
		<section className="shop" aria-label={labels.label}>
			<div className="shop-servers">
				{servers.map(({ carts, ...server }) => (
					<article key={server.name} className={server.status === "up" ? "shop-box" : "shop-box is-down"}>
						<NodeButton model={server} run={run} isInteractive={isInteractive} />
						{carts.length === 0 ? (
							<p className="soft">{labels.noCarts}</p>
						) : (
							<Carts carts={carts} run={run} isInteractive={isInteractive} />
						)}
					</article>
				))}
			</div>
			{database !== null && (
				<article className="shop-box shop-database">
					<strong className="shop-title">{labels.database}</strong>
					<div className="shop-nodes">
						{database.nodes.map((node) => (
							<NodeButton key={node.name} model={node} run={run} nodeRole="database" isInteractive={isInteractive} />
						))}
					</div>
					<Carts carts={database.carts} run={run} isInteractive={isInteractive} />
				</article>
			)}
			{hasSummary && (
				<p className="shop-sum">
					<strong className={affectedCustomers > 0 ? "tone-bad" : "tone-good"}>
						{affectedCustomers > 0 ? labels.lost(lostItems, affectedCustomers) : labels.nothingLost}
					</strong>
					<span className="shop-legend soft">
						<i className="shop-item" /> {labels.item}
						{affectedCustomers > 0 && (
							<>
								<i className="shop-item is-lost" /> {labels.lostItem}
							</>
						)}
					</span>
				</p>
			)}
		</section>
	);
}

interface CartsProps {
	readonly carts: readonly CartModel[];
	readonly run: RunController;
	readonly isInteractive: boolean;
}

function Carts({ carts, run, isInteractive }: CartsProps): ReactElement {
	const selectedEvent = useStore(run.store, ({ selection }) => (selection?.kind === "event" ? selection.index : null));
	return (
		<ul className="shop-carts" aria-label={labels.carts}>
			{carts.map((cart) => (
				<li key={cart.number}>
					{isInteractive && !cart.isLost ? (
						<button
							type="button"
							className="shop-cart"
							aria-pressed={selectedEvent === cart.eventIndex}
							onClick={() => void run.select({ kind: "event", index: cart.eventIndex })}
						>
							<CartRow cart={cart} />
						</button>
					) : (
						<p className={cart.isLost ? "shop-cart is-gone" : "shop-cart"}>
							<CartRow cart={cart} />
						</p>
					)}
				</li>
			))}
		</ul>
	);
}

function CartRow({ cart: { number, itemCount, lostCount, isLost } }: { readonly cart: CartModel }): ReactElement {
	return (
		<>
			<span className="shop-cart-name">{labels.cart(number)}</span>
			<span className="hidden-visually">{isLost ? labels.lostInCrash : labels.itemSummary(itemCount, lostCount)}</span>
			<span className="shop-items" aria-hidden="true">
				{Array.from({ length: itemCount + lostCount }, (_, item) => (
					// biome-ignore lint/suspicious/noArrayIndexKey: items are interchangeable
					<i key={item} className={isLost || item >= itemCount ? "shop-item is-lost" : "shop-item"} />
				))}
			</span>
		</>
	);
}
