/** The panel of the Clock tool: sliders for the offset and the rate of one node's clock, and whether a jump matters. */
import { Wrench, X } from "lucide-react";
import { type ReactElement, useId, useMemo, useRef } from "react";
import { labDriftPpm } from "../../../../../shared/events/clock-steps.ts";
import { ppmPerPercent } from "../../../../../shared/text/quantities.ts";
import { skewText } from "../../../../../shared/time-text.ts";
import { useApp, useRun, useRunState } from "../../../../parts/context.ts";
import { IconButton } from "../../../../parts/IconButton.tsx";
import { strings } from "../../../../strings.ts";
import { rejectAtEnd } from "../../actions/free-play-actions.ts";
import { commandDestination } from "../../state/commands/run-commands.ts";
import { selectTool } from "../../state/commands/tool.ts";
import { isAtEnd, isPlaying } from "../../state/run-state.ts";
import { Slider } from "../slider/Slider.tsx";
import type { SliderScale } from "../slider/slider-scale.ts";
import { ClockReads } from "./ClockReads.tsx";
import {
	type ClockSource,
	driftLine,
	driftPpmOf,
	isWrongInLab,
	jumpLine,
	offsetRepair,
	offsetUsOf,
	rateRepair,
} from "./clock-commands.ts";
import "./clock.css";

const labels = strings.clock;
const offsetScale: SliderScale = { kind: "linear", min: -5_000_000, max: 5_000_000, step: 250_000 };
/** From half to double. 200 ppm is a poor quartz. */
const ratePercents = [-50, -40, -30, -20, -10, -5, -1, -0.02, 0, 0.02, 1, 5, 10, 25, 50, 75, 100];
const rateScale: SliderScale = { kind: "steps", values: ratePercents.map((percent) => percent * ppmPerPercent) };

interface ClockPanelProps {
	readonly node: number;
	/** In a comparison, which runs a change applies to. */
	readonly scope?: string;
	/** Where no tool bar can end the tool. */
	readonly hasCloseButton?: boolean;
}

export function ClockPanel({ node, scope, hasCloseButton = false }: ClockPanelProps): ReactElement | null {
	const app = useApp();
	const run = useRun();
	const { plan } = run;
	const titleId = useId();
	const panelRef = useRef<HTMLElement>(null);
	/** The offset that a command on its way will give. */
	const pendingOffsetUs = useRef<number | null>(null);
	const snapshot = useRunState((state) => state.listed);
	const nodeRoles = useRunState((state) => state.nodeRoles);
	// A command would then wait for a time at which the offset is not known yet.
	const isDisabled = useRunState((state) => state.runAhead !== null);
	const startsBranch = useRunState((state) => commandDestination(state) === "branch" && !isAtEnd(state));
	const listed = useMemo(() => snapshot && { plan, node, snapshot, nodeRoles }, [plan, node, snapshot, nodeRoles]);
	if (listed === null) return null;

	/** `listed` is throttled. */
	const readLatest = (): ClockSource => ({ ...listed, snapshot: run.state.shown ?? listed.snapshot });
	const send = async (lines: string | readonly string[]): Promise<boolean> => {
		const { x = 0, y = 0 } = panelRef.current?.getBoundingClientRect() ?? {};
		if (isAtEnd(run.state)) {
			rejectAtEnd(app, run, { x, y });
			return false;
		}
		const isAccepted = await run.command(lines, { x, y });
		// The workbench repeats its run for every command.
		const { current, workbenchRun } = app.state;
		if (current === null && workbenchRun !== run) workbenchRun?.selection.showClock(node);
		return isAccepted;
	};
	const setOffset = async (offsetUs: number): Promise<boolean> => {
		const deltaUs = offsetUs - (pendingOffsetUs.current ?? offsetUsOf(readLatest()));
		if (deltaUs === 0) return false;
		pendingOffsetUs.current = offsetUs;
		const isAccepted = await send(jumpLine(listed, deltaUs));
		if (pendingOffsetUs.current === offsetUs) pendingOffsetUs.current = null;
		return isAccepted;
	};
	const repair = async (): Promise<void> => {
		const source = readLatest();
		const isGaining = isPlaying(run.state) && commandDestination(run.state) === "present";
		if (!isGaining || rateRepair(source).length === 0) {
			await send([...rateRepair(source), ...offsetRepair(source)]);
			return;
		}
		// The clock gains until its rate is reset, so only then is its offset known.
		if (!(await send(rateRepair(source)))) return;
		const now = await app.attempt(run.client.call("nodes.inspect", { runId: run.id, node, atUs: null }));
		if (now === undefined) return;
		const view = { ...source.snapshot.view, virtualUs: now.atUs };
		const lines = offsetRepair({ ...source, snapshot: { view, clocks: source.snapshot.clocks.with(node, now) } });
		if (lines.length > 0) await send(lines);
	};

	const offsetUs = offsetUsOf(listed);
	const driftPpm = driftPpmOf(listed);
	const canRepair = rateRepair(listed).length + offsetRepair(listed).length > 0;
	return (
		<section ref={panelRef} className="clock-panel" aria-labelledby={titleId}>
			<header>
				<h2 id={titleId}>
					{labels.titleStart} <span>{plan.nodes[node]?.name}</span> {scope !== undefined && <small>{scope}</small>}
				</h2>
				{canRepair && (
					<button type="button" className="button" disabled={isDisabled} onClick={() => void repair()}>
						<Wrench aria-hidden="true" /> {isWrongInLab(listed) ? labels.reset : strings.faultTools.repair}
					</button>
				)}
				{hasCloseButton && <IconButton icon={X} label={labels.close} onClick={() => run.selection.arm(selectTool)} />}
			</header>
			<Slider
				label={labels.offset}
				help={labels.offsetHelp}
				scale={offsetScale}
				normal={0}
				value={skewText(offsetUs) === "" ? 0 : offsetUs}
				isDisabled={isDisabled}
				format={labels.offsetValue}
				onCommit={setOffset}
			/>
			<Slider
				label={labels.rate}
				help={labels.rateHelp}
				scale={rateScale}
				normal={labDriftPpm(node, plan)}
				value={driftPpm ?? 0}
				isDisabled={isDisabled}
				format={(ppm) => (driftPpm === null && ppm === 0 ? labels.varyingRate : labels.rateValue(ppm))}
				onCommit={(ppm) => send(driftLine(listed, ppm))}
			/>
			<ClockReads node={node} />
			{startsBranch && <p className="soft">{labels.startsBranch}</p>}
		</section>
	);
}
