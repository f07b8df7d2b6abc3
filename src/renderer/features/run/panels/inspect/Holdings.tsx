/** What a node does and holds: its faults, its services' details, and the things on its shelves, which lead to their events. */
import type { ReactElement } from "react";
import { factorText } from "../../../../../drawing/band-amounts.ts";
import { outlineLab } from "../../../../../drawing/lab-outline.ts";
import { captionsByName } from "../../../../../os/profiles.ts";
import { capitalise } from "../../../../../shared/check/check-sentence.ts";
import { describeFaults } from "../../../../../shared/command/fault-events.ts";
import type { NodeView } from "../../../../../shared/events/snapshot.ts";
import { groupBy } from "../../../../../shared/group-by.ts";
import type { Detail, SelectedToken } from "../../../../../shared/view/shelves.ts";
import { useRun } from "../../../../parts/context.ts";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { captionFeedOf } from "../../../../views/caption-feed.ts";

const labels = strings.inspect;
const rowsMax = 100;

type Row = Detail & { readonly token?: SelectedToken };

function useRows(node: number, view: NodeView): readonly Row[] {
	const run = useRun();
	const { byNode, whileStopped, shelves = [], detailsOf } = useStore(captionFeedOf(run), (captions) => captions);
	const faults = [
		...(view.factorMilli === 1_000 ? [] : [labels.cpuFactor(factorText(view.factorMilli))]),
		...describeFaults(view.faults ?? {}),
	];
	const caption = (view.status === "up" ? byNode : whileStopped)?.get(node);
	const places = outlineLab(run.plan, captionsByName).shelves.filter(({ nodes }) => nodes.includes(node));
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
		...(caption === undefined ? [] : [{ label: labels.now, text: caption.text }]),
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
