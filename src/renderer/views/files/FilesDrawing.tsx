/**
 * Lesson drawing of a file replicated across regions: which servers hold it and whether the user can open it. The
 * student can destroy a region. A region whose servers are hidden does not tell what it stores.
 */
import { Building2, Flame, FolderOpen, Image, ImageOff, Laptop } from "lucide-react";
import { type ReactElement, useMemo } from "react";
import { planIndexOf } from "../../../shared/plan/plan-index.ts";
import { useStore } from "../../state/store.ts";
import { NodeButton } from "../drawing/NodeButton.tsx";
import { useRunFacts } from "../drawing/use-run-facts.ts";
import type { DrawingProps } from "../service-view.ts";
import { buildFileLocations, type FileLocations, fileLocationFacts, type RegionModel } from "./drawing-model.ts";
import { lessonFilesStrings as labels } from "./lesson-strings.ts";
import "../drawing/boxes.css";
import "./files-drawing.css";

export function FilesDrawing({ run, hide, isInteractive, acceptsCommands, command }: DrawingProps): ReactElement {
	const facts = useRunFacts(run, fileLocationFacts);
	const view = useStore(run.store, ({ shown }) => shown?.view);
	const canAct = acceptsCommands && isInteractive;
	const { plan } = run;
	const { regions, user } = useMemo(() => buildFileLocations({ plan, facts, view }), [plan, facts, view]);
	const hidden = new Set(hide.flatMap((pattern) => planIndexOf(plan).nodesMatching(pattern)));
	return (
		<section className="places" aria-label={labels.label}>
			{user !== null && <User user={user} canAct={canAct} command={command} />}
			<div className="places-regions">
				{regions.map((region) =>
					region.servers.every(({ node }) => hidden.has(node)) ? (
						<article key={region.name} className="place is-empty">
							<strong className="place-name">{labels.region(region.name)}</strong>
							<Building2 className="places-picture" strokeWidth={1.6} aria-hidden="true" />
							<span className="soft">{labels.dataCentre(region.servers.length)}</span>
						</article>
					) : (
						<Region key={region.name} region={region} run={run} canAct={canAct} command={command} />
					),
				)}
			</div>
		</section>
	);
}

interface RegionProps extends Pick<DrawingProps, "run" | "command"> {
	readonly region: RegionModel;
	readonly canAct: boolean;
}

function Region({ region, run, canAct, command }: RegionProps): ReactElement {
	/** Simulates a fire: the servers restart with empty drives. */
	const destroy = (): void => {
		const names = region.servers.map(({ name }) => name).join(" ");
		command(...["crash", "wipe", "restart"].map((verb) => `${verb} ${names}`));
	};
	return (
		<article className={region.availableCount === 0 ? "place is-empty" : "place"}>
			<p className="place-head">
				<strong className="place-name">{labels.region(region.name)}</strong>{" "}
				<span className="soft">{labels.replicaCount(region)}</span>
			</p>
			<ul className="place-servers">
				{region.servers.map(({ replica, ...server }) => (
					<li key={server.name} className="place-server">
						<NodeButton model={server} run={run} isInteractive={canAct} />
						{replica !== "none" && <ReplicaIcon replica={replica} />}
					</li>
				))}
			</ul>
			{canAct && (
				<button type="button" className="button" onClick={destroy}>
					<Flame aria-hidden="true" /> {labels.destroy(labels.region(region.name))}
				</button>
			)}
			{region.isRebuilt && (
				<p className="place-note tone-bad">
					<Flame aria-hidden="true" /> {labels.rebuilt}
				</p>
			)}
		</article>
	);
}

function ReplicaIcon({ replica }: { readonly replica: keyof typeof labels.replica }): ReactElement {
	const Icon = replica === "destroyed" ? ImageOff : Image;
	return <Icon className={`place-copy is-${replica}`} role="img" aria-label={labels.replica[replica]} />;
}

interface UserProps extends Pick<DrawingProps, "command"> {
	readonly user: NonNullable<FileLocations["user"]>;
	readonly canAct: boolean;
}

function User({ user: { laptop, file, state }, canAct, command }: UserProps): ReactElement {
	const open = (): void => command(`ask ${laptop} ${JSON.stringify(`open ${file}`)}`);
	const isBad = state === "lost" || state === "notSaved" || state === "unavailable";
	const isGood = state === "saved" || state === "opened";
	return (
		<div className="places-laptop" role="status">
			<Laptop className="places-picture" strokeWidth={1.6} aria-hidden="true" />
			<strong className={isBad ? "tone-bad" : isGood ? "tone-good" : ""}>{labels.state(file)[state]}</strong>
			{canAct && file !== "" && (
				<button type="button" className="button" onClick={open}>
					<FolderOpen aria-hidden="true" /> {labels.open(file)}
				</button>
			)}
		</div>
	);
}
