/**
 * The cluster with buttons to destroy a region and to open the file. A lesson hides the block servers to conceal where
 * the copies are, so these stay in the drawing, without their shelves.
 */
import { Flame, FolderOpen } from "lucide-react";
import { type ReactElement, useState } from "react";
import { outlineLab } from "../../../application/drawing/lab-outline.ts";
import { captionWiped } from "../../../os/files/view/lesson.ts";
import { captionsByName } from "../../../os/profiles.ts";
import { fileUseOf, readLaptops, shellFacts } from "../../../os/shell/view/model.ts";
import { withoutLabShelves } from "../../../shared/view/node-shelves.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import { useStore } from "../../state/store.ts";
import { captionFeedOf } from "../caption-feed.ts";
import { ClusterDrawing } from "../drawing/ClusterDrawing.tsx";
import { useConcealed } from "../drawing/use-concealed.ts";
import { useRunFacts } from "../drawing/use-run-facts.ts";
import type { DrawingProps } from "../service-view.ts";
import { lessonFilesStrings as labels } from "./lesson-strings.ts";
import "./files-drawing.css";

export function FilesDrawing(props: DrawingProps): ReactElement {
	const [legendList, setLegendList] = useState<HTMLElement | null>(null);
	const { hide, isConcealed } = useConcealed(props, "files-blocks");
	const ofLab = useStore(captionFeedOf(props.run), (captions) => captions.byNode);
	const nodes = useStore(props.run.store, (state) => state.shown?.view.nodes);
	const byNode = new Map([...ofLab, ...captionWiped(nodes ?? [])]);
	const captions = { byNode, leaders: new Set<number>(), ...(isConcealed && { shelves: [], arrows: [] }) };
	return (
		<div className="files-drawing">
			<div className="files-cluster">
				<ClusterDrawing
					{...props}
					hide={hide}
					captions={captions}
					hidesLoad
					// Beside so few copies, their sum would look like further ones.
					outlineForLesson={withoutLabShelves}
					legendList={legendList}
				/>
			</div>
			<ul ref={setLegendList} className="lesson-legend" />
			<div className="files-actions">{props.acceptsCommands && props.isInteractive && <Actions {...props} />}</div>
		</div>
	);
}

function Actions({ run, command }: DrawingProps): ReactElement {
	const { plan } = run;
	const facts = useRunFacts(run, shellFacts);
	const [laptop] = readLaptops({ plan, facts, nameOf: ({ name }) => plan.names[name] ?? "" });
	const file = laptop?.history.map(fileUseOf).findLast((use) => use?.word === "save")?.name;
	const servers = nodesWith(plan, "files-blocks");
	const regions = outlineLab(plan, captionsByName).groups.flatMap(({ region, title, nodes }) => {
		const names = nodes.filter((node) => servers.includes(node)).map((node) => plan.nodes[node]?.name);
		return region === undefined || names.length === 0 ? [] : [{ title, targets: names.join(" ") }];
	});
	/** Simulates a fire: the servers restart with empty drives. */
	const destroy = (targets: string): void =>
		command(...["crash", "wipe", "restart"].map((verb) => `${verb} ${targets}`));
	const open = (): void => command(`ask ${laptop?.name} ${JSON.stringify(`open ${file}`)}`);
	return (
		<>
			{regions.map(({ title, targets }) => (
				<button key={title} type="button" className="button" onClick={() => destroy(targets)}>
					<Flame aria-hidden="true" /> {labels.destroy(title)}
				</button>
			))}
			{file !== undefined && (
				<button type="button" className="button" onClick={open}>
					<FolderOpen aria-hidden="true" /> {labels.open(file)}
				</button>
			)}
		</>
	);
}
