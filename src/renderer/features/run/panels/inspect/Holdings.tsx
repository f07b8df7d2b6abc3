/** The details that a node's services give, and the things on its shelves. Each leads to its event. */
import type { ReactElement } from "react";
import { outlineLab } from "../../../../../drawing/lab-outline.ts";
import { captionsByName } from "../../../../../os/profiles.ts";
import { capitalise } from "../../../../../shared/check/check-sentence.ts";
import type { Detail, SelectedToken, Shelf, ShelfPlace } from "../../../../../shared/view/shelves.ts";
import { useRun } from "../../../../parts/context.ts";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { captionFeedOf } from "../../../../views/caption-feed.ts";

const rowsMax = 100;

export function Holdings({ node }: { readonly node: number }): ReactElement {
	const run = useRun();
	const { shelves = [], detailsOf } = useStore(captionFeedOf(run), (captions) => captions);
	const places = outlineLab(run.plan, captionsByName).shelves.filter(({ nodes }) => nodes.includes(node));
	return (
		<>
			{places.map((place) => {
				const shelf = shelves.find((each) => each.place === place.id);
				return shelf && <ShelfRows key={place.id} place={place} shelf={shelf} />;
			})}
			<Rows title={strings.inspect.details} rows={detailsOf?.(node) ?? []} />
		</>
	);
}

function ShelfRows({ place, shelf }: { readonly place: ShelfPlace; readonly shelf: Shelf }): ReactElement {
	const rows = shelf.tokens.map((token) => ({ label: "", text: token.description, event: token.event, token }));
	return <Rows title={capitalise(place.noun[1])} rows={rows} unlistedCount={shelf.unlistedCount ?? 0} />;
}

interface RowsProps {
	readonly title: string;
	readonly rows: readonly (Detail & { readonly token?: SelectedToken })[];
	readonly unlistedCount?: number;
}

function Rows({ title, rows, unlistedCount = 0 }: RowsProps): ReactElement | null {
	const { selection } = useRun();
	if (rows.length === 0) return null;
	const omittedCount = unlistedCount + Math.max(0, rows.length - rowsMax);
	return (
		<section className="block">
			<header>
				<h3>{title}</h3>
			</header>
			<ul className="inspect-list holdings">
				{rows.slice(0, rowsMax).map(({ label, text, event, token }, position) => (
					// biome-ignore lint/suspicious/noArrayIndexKey: two rows can be equal, and the focus should stay in its place
					<li key={position}>
						{label !== "" && <span className="soft">{label}</span>}
						{event === undefined ? (
							<span>{text}</span>
						) : (
							<button type="button" onClick={() => selection.inspect({ kind: "event", index: event }, token)}>
								{text}
							</button>
						)}
					</li>
				))}
				{omittedCount > 0 && <li className="soft">{strings.workspace.moreMessages(omittedCount)}</li>}
			</ul>
		</section>
	);
}
