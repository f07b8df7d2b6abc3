/** What a node does and holds: its faults, its services' details and its shelves. Many rows lead to their event. */
import type { ReactElement } from "react";
import { factorText } from "../../../../../drawing/band-amounts.ts";
import { outlineLab } from "../../../../../drawing/lab-outline.ts";
import { captionsByName } from "../../../../../os/profiles.ts";
import { capitalise } from "../../../../../shared/check/check-sentence.ts";
import { describeFaults } from "../../../../../shared/command/fault-events.ts";
import type { NodeView } from "../../../../../shared/events/snapshot.ts";
import { groupBy } from "../../../../../shared/group-by.ts";
import type { Detail, SelectedToken } from "../../../../../shared/view/shelves.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { captionFeedOf } from "../../../../views/caption-feed.ts";
import { isLoadKnown } from "../../state/run-state.ts";

const labels = strings.inspect;
const rowsMax = 100;

type Row = Detail & { readonly token?: SelectedToken };

function useRows(node: number, view: NodeView): readonly Row[] {
	const run = useRun();
	const {
		byNode,
		whileStopped,
		gauges = [],
		shelves = [],
		detailsOf,
	} = useStore(captionFeedOf(run), (captions) => captions);
	const faults = [
		...(view.factorMilli === 1_000 ? [] : [labels.cpuFactor(factorText(view.factorMilli))]),
		...describeFaults(view.faults ?? {}),
	];
	const caption = (view.status === "up" ? byNode : whileStopped)?.get(node);
	const outline = outlineLab(run.plan, captionsByName);
	const amounts = gauges.flatMap(({ place, texts }) =>
		outline.places.some((each) => each.id === place && each.node === node) ? texts.slice(0, 1) : [],
	);
	const loadPercent = useRunState(isLoadKnown) && view.hasRates ? Math.round(view.utilisationRatio * 100) : 0;
	const load = amounts.length === 0 && loadPercent > 0 ? [labels.busy(loadPercent)] : [];
	const activities = new Set([...(caption === undefined ? [] : [caption.text]), ...amounts, ...load]);
	const places = outline.shelves.filter(({ nodes }) => nodes.includes(node));
	const shelved = places.flatMap(({ id, noun }) => {
		const { tokens = [], unlistedCount = 0 } = shelves.find(({ place }) => place === id) ?? {};
		const label = capitalise(noun[1]);
		const omittedCount = unlistedCount + Math.max(0, tokens.length - rowsMax);
		return [
			...tokens.slice(0, rowsMax).map((token) => ({ label, text: token.description, event: token.event, token })),
			...(omittedCount > 0 ? [{ label, text: labels.more(omittedCount) }] : []),
		];
	});
	const details = detailsOf?.(node) ?? [];
	return [
		...faults.map((text) => ({ label: labels.faults, text })),
		...[...activities].map((text) => ({ label: labels.now, text })),
		...details.slice(0, rowsMax),
		...(details.length > rowsMax ? [{ label: "", text: labels.more(details.length - rowsMax) }] : []),
		...shelved,
	];
}

export function Holdings({ node, view }: { readonly node: number; readonly view: NodeView }): ReactElement | null {
	const { selection } = useRun();
	const rows = useRows(node, view);
	if (rows.length === 0) return null;
	return (
		<dl className="holdings">
			{groupBy(rows, ({ label }) => label).map((group) => (
				<div key={group[0].label}>
					<dt>{group[0].label}</dt>
					{group.map(({ text, event, token }, position) => (
						// biome-ignore lint/suspicious/noArrayIndexKey: two rows can be equal, and the focus should stay in its place
						<dd key={position}>
							{event === undefined ? (
								text
							) : (
								<button type="button" onClick={() => selection.inspect({ kind: "event", index: event }, token)}>
									{text}
								</button>
							)}
						</dd>
					))}
				</div>
			))}
		</dl>
	);
}
