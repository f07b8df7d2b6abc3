/**
 * The cluster with buttons to destroy a region and to open the file. A lesson hides the block servers to conceal where
 * the copies are, so these stay in the drawing, without their shelves.
 */
import { Flame, FolderOpen } from "lucide-react";
import type { ReactElement } from "react";
import { outlineLab } from "../../../drawing/lab-outline.ts";
import {
	captionWiped,
	concealPlaces,
	listFireCommands,
	outlineForLesson,
	outlineWithSum,
	placeDirectory,
	readDirectory,
} from "../../../os/files/view/lesson.ts";
import { filesFacts } from "../../../os/files/view/model.ts";
import { planGrid } from "../../../os/files/view/outline.ts";
import { captionsByName } from "../../../os/profiles.ts";
import { fileUseOf, readLaptops, shellFacts } from "../../../os/shell/view/model.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import { useStore } from "../../state/store.ts";
import { captionFeedOf } from "../caption-feed.ts";
import { ClusterWithFooter } from "../drawing/ClusterWithFooter.tsx";
import { useConcealed } from "../drawing/use-concealed.ts";
import { useRunFacts } from "../drawing/use-run-facts.ts";
import { useViewProps } from "../drawing/use-view-props.ts";
import type { DrawingProps } from "../service-view.ts";
import { lessonFilesStrings as labels } from "./lesson-strings.ts";
import { useSenderArrows } from "./use-sender.ts";

const noFactNames: readonly string[] = [];

export function FilesDrawing(props: DrawingProps): ReactElement {
	const { hide, isConcealed } = useConcealed(props, "files-blocks");
	const ofLab = useStore(captionFeedOf(props.run), (captions) => captions);
	const directory = placeDirectory(props.run.plan);
	const viewProps = useViewProps(props.run, directory === undefined ? noFactNames : filesFacts);
	const senderArrows = useSenderArrows(props.run);
	const hasOneBlock = planGrid(props.run.plan)?.blockCount === 1;
	const captions = {
		byNode: new Map([...(directory ? [] : ofLab.byNode), ...captionWiped(viewProps.cluster?.nodes ?? [])]),
		leaders: new Set<number>(),
		...(hasOneBlock && !props.isWalkthrough && { arrows: [...(ofLab.arrows ?? []), ...senderArrows] }),
		...(directory && { shelves: [...(ofLab.shelves ?? []), readDirectory(viewProps, directory)] }),
		...(isConcealed && { shelves: concealPlaces(ofLab.shelves ?? []), arrows: [] }),
	};
	return (
		<ClusterWithFooter
			{...props}
			hide={hide}
			captions={captions}
			hidesLoad
			outlineForLesson={isConcealed ? outlineWithSum : outlineForLesson}
		>
			{props.acceptsCommands && props.isInteractive && <Actions {...props} />}
		</ClusterWithFooter>
	);
}

function Actions({ run, command }: DrawingProps): ReactElement {
	const { plan } = run;
	const facts = useRunFacts(run, shellFacts);
	const [laptop] = readLaptops({ plan, facts, nameOf: ({ name }) => plan.names[name] ?? "" });
	const file = laptop?.history.map(fileUseOf).findLast((use) => use?.word === "save")?.name;
	const servers = nodesWith(plan, "files-blocks");
	const regions = outlineLab(plan, captionsByName).groups.filter(
		({ region, nodes }) => region !== undefined && nodes.some((node) => servers.includes(node)),
	);
	const open = (): void => command(`ask ${laptop?.name} ${JSON.stringify(`open ${file}`)}`);
	return (
		<>
			{regions.map(({ title, nodes }) => (
				<button key={title} type="button" className="button" onClick={() => command(...listFireCommands(plan, nodes))}>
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
