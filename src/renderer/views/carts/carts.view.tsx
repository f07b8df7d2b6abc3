/**
 * Carts view: where carts are stored (in each server's memory or in the database) and each shopper's items. Confirmed
 * items that later disappeared are crossed out.
 */

import type { ReactElement } from "react";
import { type DatabaseAccess, databaseFacts, readDatabaseAccess } from "../../../os/carts/view/database.ts";
import {
	type CartRow,
	cartFacts,
	readCarts,
	type ServerStorage,
	type StoredCart,
} from "../../../os/carts/view/model.ts";
import { cartsStrings as labels } from "../../../os/carts/view/strings.ts";
import { CartsDrawing } from "./CartsDrawing.tsx";
import "./carts.css";
import type { ViewProps } from "../../../shared/view/view.ts";
import { Badge, StatusBadge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink, highlightClass, useHighlight } from "../parts/FactLink.tsx";
import { Legend, type LegendItem } from "../parts/Legend.tsx";
import { memoRow } from "../parts/memo-row.ts";
import { Section } from "../parts/Section.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView } from "../service-view.ts";

/** Rows are padded to this many cells so that they line up. */
const cellsMin = 8;
/** A lab can have a thousand shoppers. */
const rowsMax = 200;

function CartsView(props: ViewProps): ReactElement {
	const { rows, servers, database, losses } = readCarts(props);
	if (servers.length === 0 && rows.length === 0) return <EmptyView />;
	const access = database === null ? null : readDatabaseAccess(props);
	const isDatabaseStopped = access !== null && access.kind in labels.unusable;
	return (
		<div className="view">
			<StatusLine isHeldUp={isDatabaseStopped}>
				{isDatabaseStopped && <Badge tone="bad" icon="warning" text={labels.databaseStopped} />}
				{rows.length === 0 ? (
					<Badge tone="quiet" icon="empty" text={labels.noCarts} />
				) : losses.itemCount === 0 ? (
					<Badge tone="good" icon="check" text={labels.nothingLost(rows.length)} />
				) : (
					<Badge tone="bad" icon="cross" text={labels.lossSummary(losses.itemCount, losses.cartCount)} />
				)}
			</StatusLine>
			<Section title={labels.storageTitle} aside={<span className="soft">{labels.storageHint}</span>}>
				<ul className="carts-shelves">
					{servers.map((storage) => (
						<ServerCarts key={storage.node} storage={storage} />
					))}
					{database !== null && access !== null && <DatabaseCarts carts={database} access={access} />}
				</ul>
			</Section>
			<Section title={labels.shoppersTitle} aside={<Legend items={legend} />}>
				{rows.length === 0 && <p className="soft">{labels.noCarts}</p>}
				<ul className="carts-rows">
					{rows.slice(0, rowsMax).map((row) => (
						<Shopper key={row.cart} row={row} />
					))}
				</ul>
			</Section>
		</div>
	);
}

const ServerCarts = memoRow(function ServerCarts({
	storage: { name, status, location, carts, lostCarts, eventIndex },
}: {
	readonly storage: ServerStorage;
}): ReactElement {
	const isEmpty = carts.length === 0;
	return (
		<li className={`carts-shelf ${status === "up" ? "" : "is-down"}`}>
			<p className="carts-shelf-head">
				<FactLink sourceEvents={eventIndex} className="view-link">
					<strong>{name}</strong>
				</FactLink>
				<StatusBadge status={status} />
				<span className="soft">
					{location === "memory" ? (isEmpty ? labels.noCartsOnServer : labels.inMemory) : labels.stateless}
				</span>
			</p>
			<Chips carts={carts} />
			{lostCarts.length > 0 && (
				<p className="carts-gone">
					<Badge tone="bad" icon="fire" text={labels.cartsLost(lostCarts.length)} />
				</p>
			)}
			<Chips carts={lostCarts} modifier="is-gone" />
		</li>
	);
});

const DatabaseCarts = memoRow(function DatabaseCarts({
	carts,
	access,
}: {
	readonly carts: readonly StoredCart[];
	readonly access: DatabaseAccess;
}): ReactElement {
	return (
		<li className="carts-shelf is-database">
			<p className="carts-shelf-head">
				<strong>{access.kind === "primaries" || access.kind === "noPrimary" ? labels.written : labels.database}</strong>
				<AccessBadge access={access} />
			</p>
			<Chips carts={carts} />
		</li>
	);
});

function AccessBadge({ access }: { readonly access: DatabaseAccess }): ReactElement {
	if (access.kind === "primaries") return <Badge tone="quiet" icon="disk" text={labels.primaries(access.names)} />;
	if (access.kind !== "serving") return <Badge tone="bad" icon="cross" text={labels.unusable[access.kind]} />;
	const { userCount, runningCount } = access;
	const tone = userCount < runningCount ? "warning" : "accent";
	return <Badge tone={tone} icon="disk" text={labels.usable(userCount, runningCount)} />;
}

function Chips({
	carts,
	modifier = "",
}: {
	readonly carts: readonly StoredCart[];
	readonly modifier?: string;
}): ReactElement | null {
	if (carts.length === 0) return null;
	return (
		<ul className={`carts-chips ${modifier}`}>
			{carts.slice(0, rowsMax).map(({ cart, items: { length: itemCount }, eventIndex }) => (
				<li key={cart}>
					<FactLink sourceEvents={eventIndex} className="carts-chip number" title={labels.cartChip(cart, itemCount)}>
						<span className="hidden-visually">{labels.cartChip(cart, itemCount)}</span>
						<span aria-hidden="true">
							{shortName(cart)}
							<b>{itemCount}</b>
						</span>
					</FactLink>
				</li>
			))}
		</ul>
	);
}

/** `shoppers-12` becomes `12`. */
function shortName(cart: string): string {
	return /-(\d+)$/.exec(cart)?.[1] ?? cart;
}

const Shopper = memoRow(function Shopper({ row }: { readonly row: CartRow }): ReactElement {
	const { cart, items, lost, servedBy, eventIndex } = row;
	const emptyCells = Math.max(0, cellsMin - items.length - lost.length);
	return (
		<li className={`carts-row ${lost.length > 0 ? "has-lost" : ""} ${highlightClass(useHighlight(eventIndex))}`}>
			<FactLink sourceEvents={eventIndex} className="view-link carts-name of-box" title={cart}>
				{labels.cart(shortName(cart))}
				<span className="hidden-visually">, {cart}</span>
			</FactLink>
			<ol className="carts-cells" aria-label={labels.itemListLabel(cart)}>
				{items.map((item) => (
					<li key={item} className="carts-cell is-there" title={labels.cellPresent(item)}>
						<span className="hidden-visually">{labels.cellPresent(item)}</span>
					</li>
				))}
				{lost.map((item) => (
					<li key={`lost ${item}`} className="carts-cell is-lost" title={labels.cellLost(item)}>
						<span className="hidden-visually">{labels.cellLost(item)}</span>
						<span aria-hidden="true">✕</span>
					</li>
				))}
				{Array.from({ length: emptyCells }, (_, slot) => slot).map((slot) => (
					<li key={`empty ${slot}`} className="carts-cell" aria-hidden="true" />
				))}
			</ol>
			{lost.length > 0 ? (
				<span className="carts-lost">{labels.lostItems(lost.join(", "))}</span>
			) : (
				<span className="soft number" title={labels.servedBy(servedBy)}>
					{items.length}
					<span className="hidden-visually"> {labels.itemsServedBy(servedBy)}</span>
				</span>
			)}
		</li>
	);
});

const legend: readonly LegendItem[] = [
	{ id: "there", symbol: <span className="carts-cell is-there" />, text: labels.legend.present },
	{ id: "lost", symbol: <span className="carts-cell is-lost">✕</span>, text: labels.legend.lost },
];

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: [...cartFacts, ...databaseFacts],
	Component: CartsView,
	LessonDrawing: CartsDrawing,
};
