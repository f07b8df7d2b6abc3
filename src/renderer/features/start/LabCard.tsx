/**
 * The card of a bundled lab. A click anywhere outside its other buttons opens the lab in free play, or opens its
 * real outage.
 */
import { Columns2, Play } from "lucide-react";
import type { ReactElement } from "react";
import { formatShortDuration } from "../../../shared/time-text.ts";
import { useApp } from "../../parts/context.ts";
import { LabOptionsButton } from "../../parts/LabOptionsButton.tsx";
import type { LabSummary } from "../../state/contract-types.ts";
import { strings } from "../../strings.ts";
import { type Contrast, contrasts } from "./state/contrasts.ts";
import { ClusterThumbnail } from "./Thumbnail.tsx";

export function LabCard({ lab }: { readonly lab: LabSummary }): ReactElement {
	const app = useApp();
	const { id, title, shows, durationUs, nodeCount, cluster } = lab;
	const contrast = contrasts.get(id);
	const isOutage = lab.topic === "real-outages";
	const { watchOutage } = strings.startPage;
	return (
		<div className="card lab-card">
			<div className="card-head">
				<ClusterThumbnail cluster={cluster} />
				<h4>{title}</h4>
			</div>
			<p>{shows}</p>
			<p className="card-facts">
				{id} · {formatShortDuration(durationUs)} · {strings.start.nodes(nodeCount)}
			</p>
			{contrast !== undefined && <ContrastRuns lab={lab} contrast={contrast} />}
			<div className="card-foot">
				<button
					type="button"
					className="card-go"
					aria-label={isOutage ? `${watchOutage}: ${title}` : strings.freePlay.startOf(title)}
					onClick={() => void (isOutage ? app.watchOutage(lab) : app.freePlay.openCard(id))}
				>
					<Play size={16} aria-hidden="true" /> {isOutage ? watchOutage : strings.freePlay.title}
				</button>
				{contrast === undefined && !isOutage && (
					<button
						type="button"
						className="button quiet"
						aria-label={strings.freePlay.playScenarioOf(title)}
						title={strings.freePlay.scenarioAbout(durationUs)}
						onClick={() => void app.startLab(lab)}
					>
						{strings.freePlay.scenario}
					</button>
				)}
				<LabOptionsButton lab={lab} />
			</div>
		</div>
	);
}

/** A button for each of the two scenarios on its own, and one for both. */
function ContrastRuns({ lab, contrast }: { readonly lab: LabSummary; readonly contrast: Contrast }): ReactElement {
	const app = useApp();
	const [failingName, defaultName] = contrast.names;
	const runs = [
		{ name: failingName, variant: contrast.variant },
		{ name: defaultName, variant: null },
	];
	return (
		<div className="card-runs">
			{runs.map(({ name, variant }) => (
				<button
					key={name}
					type="button"
					className="button"
					aria-label={strings.contrasts.startOne(lab.title, name)}
					onClick={() => void app.startLab(lab, { variant })}
				>
					<Play size={14} aria-hidden="true" /> {name}
				</button>
			))}
			<button
				type="button"
				className="button"
				aria-label={strings.contrasts.startBothOf(lab.title)}
				onClick={() => void app.beside.startContrast(lab, contrast)}
			>
				<Columns2 size={14} aria-hidden="true" /> {strings.contrasts.startBoth}
			</button>
		</div>
	);
}
