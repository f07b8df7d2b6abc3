/** The topology's legend. The bar has room for two lines of it; a button shows the rest. */
import { ChevronDown } from "lucide-react";
import { type ReactElement, useLayoutEffect, useMemo, useRef, useState } from "react";
import type { LegendEntry, TopologyLegend } from "../../../../application/drawing/topology/legend.ts";
import { commonLinkLabel } from "../../../../application/drawing/topology/link-labels.ts";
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

export function Legend({ legend }: { readonly legend: TopologyLegend }): ReactElement {
	const { plan } = useRun();
	const commonLatency = useMemo(() => commonLinkLabel(plan), [plan]);
	const omitted = useRunState((state) => state.listed?.flightsOmitted ?? 0);
	const [isOpen, setOpen] = useState(false);
	const [isClipped, setClipped] = useState(false);
	const frameRef = useRef<HTMLDivElement>(null);
	useLayoutEffect(() => {
		const frame = frameRef.current;
		const list = frame?.firstElementChild;
		if (!frame || !list) return;
		const observer = new ResizeObserver(() => setClipped(list.clientHeight > frame.clientHeight + 1));
		observer.observe(frame);
		observer.observe(list);
		return () => observer.disconnect();
	}, []);
	const [notable, ordinary] = useMemo(
		() =>
			[legend.notable, legend.ordinary].map((entries) =>
				// biome-ignore lint/suspicious/noArrayIndexKey: a role can have the name of another entry
				entries.map((entry, index) => <Entry key={`${index} ${entry.text}`} entry={entry} />),
			),
		[legend],
	);
	return (
		<>
			<div ref={frameRef} className={`legend-frame ${isOpen ? "is-open" : ""}`}>
				<div className="legend">
					{notable}
					{omitted > 0 && <span>{labels.omitted(omitted)}</span>}
					{commonLatency !== "" && <span>{labels.commonDelay(commonLatency)}</span>}
					{ordinary}
				</div>
			</div>
			<button
				type="button"
				className={`button quiet legend-button ${isOpen || isClipped ? "" : "is-unused"}`}
				aria-label={labels.legend}
				aria-expanded={isOpen}
				title={labels.wholeLegend}
				onClick={() => setOpen(!isOpen)}
			>
				<ChevronDown size={16} aria-hidden="true" /> <span>{labels.legend}</span>
			</button>
		</>
	);
}
