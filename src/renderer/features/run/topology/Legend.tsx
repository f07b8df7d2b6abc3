/** The topology's legend, which the View menu shows over the drawing. */
import { X } from "lucide-react";
import { type ReactElement, useMemo } from "react";
import type { LegendEntry, TopologyLegend } from "../../../../drawing/topology/legend.ts";
import { commonLinkLabel } from "../../../../drawing/topology/link-labels.ts";
import { LegendSymbol } from "../../../drawing/LegendSymbol.tsx";
import { useRun, useRunState } from "../../../parts/context.ts";
import { strings } from "../../../strings.ts";

const labels = strings.topology;

function Entry({ entry }: { readonly entry: LegendEntry }): ReactElement {
	return (
		<span>
			<LegendSymbol entry={entry} />
			{entry.text}
		</span>
	);
}

interface LegendProps {
	readonly legend: TopologyLegend;
	readonly showsWiring: boolean;
	readonly onClose: () => void;
}

export function Legend({ legend, showsWiring, onClose }: LegendProps): ReactElement {
	const { plan } = useRun();
	const commonLatency = useMemo(() => commonLinkLabel(plan), [plan]);
	const omitted = useRunState((state) => state.listed?.flightsOmitted ?? 0);
	const [notable, ordinary] = useMemo(
		() =>
			[[...legend.key, ...legend.notable], legend.ordinary].map((entries) =>
				// biome-ignore lint/suspicious/noArrayIndexKey: a role can have the name of another entry
				entries.map((entry, index) => <Entry key={`${index} ${entry.text}`} entry={entry} />),
			),
		[legend],
	);
	return (
		<section className="legend-frame" aria-label={labels.legend}>
			<div className="legend">
				{notable}
				{omitted > 0 && <span>{labels.omitted(omitted)}</span>}
				{showsWiring && commonLatency !== "" && <span>{labels.commonDelay(commonLatency)}</span>}
				{ordinary}
			</div>
			<button type="button" className="button quiet icon" aria-label={labels.hideLegend} onClick={onClose}>
				<X aria-hidden="true" />
			</button>
		</section>
	);
}
