/**
 * Lesson drawing of thousands of drives: racks by region with the copies of a few blocks, and counts of degraded and lost blocks. The student can
 * destroy a rack.
 */
import { HardDrive } from "lucide-react";
import { type ReactElement, useMemo } from "react";
import { stateSampled } from "../../../os/drives/fact-names.ts";
import { useStore } from "../../state/store.ts";
import { useRunFacts } from "../drawing/use-run-facts.ts";
import { viewStrings } from "../parts/strings.ts";
import type { DrawingProps } from "../service-view.ts";
import type { BlockCopy } from "./block-copies.ts";
import { buildDriveRacks, type RackModel } from "./drawing-model.ts";
import { lessonDrivesStrings as labels } from "./lesson-strings.ts";
import { useBlockCopies } from "./use-block-copies.ts";
import "../drawing/boxes.css";
import "./drives-drawing.css";

const factNames = [stateSampled];
const hueCount = 6;

export function DrivesDrawing({ run, isInteractive, acceptsCommands, command }: DrawingProps): ReactElement {
	const facts = useRunFacts(run, factNames);
	const view = useStore(run.store, ({ shown }) => shown?.view);
	const { plan } = run;
	const { regions, health } = useMemo(() => buildDriveRacks({ plan, facts, view }), [plan, facts, view]);
	const copies = useBlockCopies(run);
	const copiesIn = ({ nodes }: RackModel): readonly BlockCopy[] =>
		(copies ?? []).filter(({ node }) => nodes.includes(plan.nodes[node]?.name ?? ""));
	const canAct = acceptsCommands && isInteractive;
	return (
		<section className="places" aria-label={labels.label} aria-busy={copies === undefined}>
			<div className="places-regions">
				{regions.map(({ name, racks }) => (
					<article key={name} className="place is-empty">
						<strong className="place-name">{labels.region(name)}</strong>
						{racks.map((rack) => (
							<Rack key={rack.name} rack={rack} copies={copiesIn(rack)} canAct={canAct} command={command} />
						))}
					</article>
				))}
			</div>
			{copies?.length !== 0 && <p className="soft">{copies ? labels.copiesKey : viewStrings.loading}</p>}
			{health !== null && (
				<dl className="drive-data">
					<div>
						<dt>{labels.degradedBlocks}</dt>
						<dd>
							<strong>{health.missing.toLocaleString("en")}</strong>{" "}
							<span className="soft">{labels.ofTotal(health.blocks)}</span>
						</dd>
					</div>
					<div>
						<dt>{labels.lostBlocks}</dt>
						<dd>
							<strong className={health.lost > 0 ? "tone-bad" : ""}>{health.lost.toLocaleString("en")}</strong>
						</dd>
					</div>
				</dl>
			)}
			{health !== null && <p className="soft">{labels.sampled}</p>}
		</section>
	);
}

interface RackProps extends Pick<DrawingProps, "command"> {
	readonly rack: RackModel;
	readonly copies: readonly BlockCopy[];
	readonly canAct: boolean;
}

function Rack({ rack, copies, canAct, command }: RackProps): ReactElement {
	const { region, name, nodes, driveCount, failedDrives, liveNodes, isWiped } = rack;
	const isDown = liveNodes === 0;
	const downText = isWiped ? labels.destroyed : labels.down;
	const destroy = (): void => command(...["crash", "wipe"].map((verb) => `${verb} ${nodes.join(" ")}`));
	return (
		<div className={isDown ? "drive-rack is-down" : "drive-rack"}>
			<span>
				<strong>{labels.rack(name)}</strong>
				<span className={isDown ? "tone-bad" : "soft"}>{isDown ? downText : labels.drives(driveCount)}</span>
				{!isDown && <span className={failedDrives > 0 ? "tone-bad" : "soft"}>{labels.failed(failedDrives)}</span>}
			</span>
			<ul className="drive-copies">
				{copies.map(({ block, node, drive, isLost }) => (
					<li key={`${block} ${node} ${drive}`} className={isLost ? "is-lost" : `hue-${block % hueCount}`}>
						<HardDrive aria-hidden="true" />
						<span aria-hidden="true">{block}</span>
						<span className="hidden-visually">{labels.copy(block, isLost)}</span>
					</li>
				))}
			</ul>
			{canAct && !isDown && (
				<button
					type="button"
					className="button"
					aria-label={labels.destroyLabel(`${labels.region(region)}, ${labels.rack(name)}`)}
					onClick={destroy}
				>
					{labels.destroyButton}
				</button>
			)}
		</div>
	);
}
