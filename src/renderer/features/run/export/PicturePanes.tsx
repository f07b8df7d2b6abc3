/** The export dialog's panes for the timeline and the cluster. */
import { type ReactElement, type ReactNode, useState } from "react";
import { useApp, useRun } from "../../../parts/context.ts";
import { strings } from "../../../strings.ts";
import { type PaneProps, scopeOf } from "./export-settings.ts";
import { Checkbox, Pane, PartChoice, PreviewFrame } from "./PaneParts.tsx";
import { copyPicture, type Picture, savePicture } from "./picture-output.ts";
import { svgUrl } from "./png.ts";
import { drawTimeline, visibleTimelineScope } from "./timeline-picture.ts";
import { useClusterPicture } from "./use-picture.ts";
import { type Preview, type ReloadablePreview, usePreview } from "./use-preview.ts";

const labels = strings.export;

export function PicturePreview({ preview }: { readonly preview: Preview<Picture> }): ReactElement {
	return (
		<PreviewFrame preview={preview}>
			{({ svg, subject }) => <img className={`of-${subject}`} src={svgUrl(svg)} alt={labels.picturePreview} />}
		</PreviewFrame>
	);
}

interface PicturePaneProps extends PaneProps {
	readonly preview: ReloadablePreview<Picture>;
	readonly children: ReactNode;
}

function PicturePane({ preview, settings, change, children }: PicturePaneProps): ReactElement {
	const app = useApp();
	const run = useRun();
	const picture = preview.status === "ready" ? preview.value : undefined;
	const [copied, setCopied] = useState<Picture | null>(null);
	const copy = async (): Promise<void> => {
		setCopied(null);
		if (picture !== undefined && (await copyPicture(app, picture))) setCopied(picture);
	};
	const actions = (["svg", "png"] as const).map((extension) => ({
		label: labels.saveAs[extension],
		perform: async () => savePicture(app, run, await preview.current(), extension),
	}));
	const aside = (
		<>
			<button type="button" className="button" disabled={picture === undefined} onClick={() => void copy()}>
				{labels.copy}
			</button>
			<span role="status">{copied === picture && labels.copied}</span>
		</>
	);
	// A preview can reload by itself. A button that is disabled between press and release would lose the click.
	return (
		<Pane actions={actions} isDisabled={preview.value === undefined} aside={aside}>
			<PicturePreview preview={preview} />
			<div className="export-options">
				{children}
				<Checkbox
					label={labels.dark}
					isChecked={settings.theme === "dark"}
					onChange={(isDark) => change({ theme: isDark ? "dark" : "light" })}
				/>
			</div>
		</Pane>
	);
}

export function TimelinePane(props: PaneProps): ReactElement {
	const run = useRun();
	const { settings, change } = props;
	const storyChoice = settings.part === "request" ? props.storyChoice : null;
	const isEveryEvent = settings.isEveryEvent && storyChoice === null;
	const visible = visibleTimelineScope(run, props.visible, isEveryEvent);
	const options = { scope: scopeOf(settings.part, visible), theme: settings.theme, isEveryEvent };
	const preview = usePreview([settings.part, options, storyChoice?.subject], (signal) =>
		drawTimeline(run, { ...options, storyChoice }, signal),
	);
	return (
		<PicturePane {...props} preview={preview}>
			<PartChoice {...props} visible={visible} hasRequest={props.storyChoice !== null} />
			<Checkbox
				label={labels.everyEvent}
				isChecked={isEveryEvent}
				isDisabled={storyChoice !== null}
				onChange={(isChecked) => change({ isEveryEvent: isChecked })}
			/>
		</PicturePane>
	);
}

export function ClusterPane(props: PaneProps): ReactElement {
	const { settings, change, storyChoice, moment } = props;
	const preview = useClusterPicture({
		...moment,
		theme: settings.theme,
		storyChoice: settings.hasStory ? storyChoice : null,
	});
	return (
		<PicturePane {...props} preview={preview}>
			{storyChoice !== null && (
				<Checkbox
					label={"story" in storyChoice ? labels.shownStory : labels.failureStory}
					isChecked={settings.hasStory}
					onChange={(hasStory) => change({ hasStory })}
				/>
			)}
		</PicturePane>
	);
}
